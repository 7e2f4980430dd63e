using Ha.Api.Cluster.Status;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;

namespace Ha.Api.Cluster.Resources;

/// <summary>The results of this node's resource operations.</summary>
internal static class ResourceEndpoints
{
    public static void MapResources(this RouteGroupBuilder api)
    {
        api.MapInstalledAgents();
        var resources = api.MapGroup("/resources").WithTags("Resources").WithProblems(ProblemType.NoState,
            ProblemType.AgentRefused, ProblemType.AgentNotRunning, ProblemType.AgentNoAnswer);
        resources.MapGet("/{id}/results", Results).WithName("listResourceResults")
            .WithSummary("List a resource's recent operation results")
            .WithDescription(
                "Returns up to 32 results since the local agent started, newest first: 16 successful monitors and 16 " +
                "other operations, each with duration, exit code and output. The list is empty if no operation has " +
                "run on this node. Query each node separately. Slashes in the id must be percent-encoded.")
            .WithProblems(ProblemType.UnknownResource, ProblemType.MalformedRequest);
    }

    private static async Task<Results<Ok<Page<ResourceResult>>, ProblemResult>> Results(
        string id, AgentClient agent, CancellationToken cancel)
    {
        var resource = PathId.Decode(id);
        if (Text.CheckId(resource, "id") is { } error) return ProblemResult.Malformed([error]);
        if (agent.State.Snapshot is not { } snapshot) return StateReading.NoState;
        var reply = await agent.RequestAsync(new(ControlMethod.Results) { Resource = resource }, cancel);
        if (reply.Results is [var known]) return TypedResults.Ok(new Page<ResourceResult>(known.Results, null));
        // A configured resource exists even if no operation has run on it yet.
        return snapshot.Groups.Any(group => group.Resources.Any(other => other.Id == resource))
            ? TypedResults.Ok(new Page<ResourceResult>([], null))
            : new ProblemResult(ProblemType.UnknownResource, $"Resource '{resource}' does not exist.");
    }
}
