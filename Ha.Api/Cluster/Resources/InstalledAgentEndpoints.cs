using Ha.Api.Access.Users;
using Ha.Api.Cluster.Operations;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;

namespace Ha.Api.Cluster.Resources;

/// <summary>The resource agents and fence agents of this node, and their metadata.</summary>
internal static class InstalledAgentEndpoints
{
    // The agent allows a program 20 s to print its metadata.
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20) + AgentClient.CommandTimeout;

    public static void MapInstalledAgents(this RouteGroupBuilder api)
    {
        Map(api.MapGroup("/resource-agents").WithTags("Resources"), ControlMethod.ResourceAgents, "Resource",
            "ocf:heartbeat:Filesystem");
        Map(api.MapGroup("/fence-agents").WithTags("Fencing"), ControlMethod.FenceAgents, "Fence", "fence_ipmilan");
    }

    private static void Map(RouteGroupBuilder agents, ControlMethod method, string kind, string example)
    {
        var noun = $"{kind.ToLowerInvariant()} agent";
        agents.Need(Right.Configure).WithProblems(ProblemType.ChangeUnavailable, ProblemType.AgentRefused,
            ProblemType.AgentNotRunning, ProblemType.AgentNoAnswer);
        agents.MapGet("", (AgentClient agent, CancellationToken cancel) => ListAsync(method, agent, cancel))
            .WithName($"list{kind}Agents").WithSummary($"List the installed {noun}s")
            .WithDescription($"Returns the {noun}s of this node, such as {example}, sorted by id.");
        agents.MapGet("/{id}",
                (string id, AgentClient agent, CancellationToken cancel) => DescribeAsync(method, id, agent, cancel))
            .WithName($"get{kind}Agent").WithSummary($"Get a {noun}'s metadata")
            .WithDescription(
                $"Returns the parameters and recommended times of an installed {noun}. The node runs it to read its " +
                "metadata, and caches the result until the file changes.")
            .WithProblems(ProblemType.MalformedRequest, ProblemType.NotFound, ProblemType.Conflict);
    }

    private static async Task<Results<Ok<Page<InstalledAgent>>, ProblemResult>> ListAsync(
        ControlMethod method, AgentClient agent, CancellationToken cancel)
    {
        var reply = await agent.RequestAsync(new(method), cancel);
        return reply.Agents is { } agents
            ? TypedResults.Ok(new Page<InstalledAgent>(agents, null)) : AgentQueues.ProblemOf(reply);
    }

    private static async Task<Results<Ok<AgentDescription>, ProblemResult>> DescribeAsync(
        ControlMethod method, string id, AgentClient agent, CancellationToken cancel)
    {
        if (Text.CheckId(id, "id") is { } error) return ProblemResult.Malformed(error);
        var reply = await agent.RequestAsync(new(method) { Agent = id }, Timeout, cancel);
        return reply.Agent is { } description ? TypedResults.Ok(description) : AgentQueues.ProblemOf(reply);
    }
}
