using Ha.Api.Infrastructure.Agent;
using Ha.Api.Rest.Problems;
using Ha.Core.Contracts;

namespace Ha.Api.Cluster.Nodes;

internal static class JitterEndpoint
{
    public static void MapJitter(this RouteGroupBuilder api) =>
        api.MapGet("/jitter", Read).WithTags("Nodes").WithName("getJitter")
            .WithSummary("Get heartbeat jitter and deadtime advice")
            .WithDescription(
                "Returns this node's measurements since its agent started: the heartbeat intervals of each peer on " +
                "each link, and stalls of its own heartbeat loop. From these it derives the smallest safe deadtime " +
                "and the expected false failovers per year with the configured deadtime. Query each node separately.")
            .WithProblems(ProblemType.AgentRefused, ProblemType.AgentNotRunning, ProblemType.AgentNoAnswer);

    private static async Task<Results<Ok<JitterReport>, ProblemResult>> Read(
        AgentClient agent, CancellationToken cancel)
    {
        var reply = await agent.RequestAsync(new(ControlMethod.Jitter), cancel);
        return reply.Jitter is { } report ? TypedResults.Ok(report)
            : new ProblemResult(ProblemType.AgentRefused, "The local agent returned no jitter measurements.");
    }
}
