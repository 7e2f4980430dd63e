using Ha.Api.Cluster.Operations;
using Ha.Api.Cluster.Status;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;

namespace Ha.Api.Cluster.Groups;

internal static class GroupEndpoints
{
    public static void MapGroups(this RouteGroupBuilder api)
    {
        var groups = api.MapGroup("/groups").WithTags("Groups").WithProblems(ProblemType.NoState);
        groups.MapGet("", List).WithName("listGroups")
            .WithSummary("List resource groups")
            .WithDescription("Returns the groups in configuration order, each with its resources in start order.");
        groups.MapGet("/{**id}", Find).WithName("getGroup")
            .WithSummary("Get a resource group")
            .WithDescription(
                "The id of a group from haresources is the first resource on its line. Percent-encoding of slashes " +
                "is optional.")
            .WithProblems(ProblemType.UnknownGroup);
        groups.MapMoves();
        groups.MapPost("/{id}/cleanup", CleanUp).WithName("cleanUpGroup")
            .WithSummary("Clear a group's failures")
            .WithDescription(
                "Clears failures and blocks, and probes the group's resources again. After a failed stop, first " +
                "verify that all of its resources have stopped. Slashes in the id must be percent-encoded.")
            .WithMetadata(TakesIdempotencyKey.Yes)
            .WithProblems(CommandSender.Problems).WithProblems(ProblemType.UnknownGroup, ProblemType.KeyReused);
    }

    private static Results<Ok<Page<GroupSnapshot>>, ProblemResult> List(AgentClient agent) =>
        agent.State.Snapshot is { } snapshot
            ? TypedResults.Ok(new Page<GroupSnapshot>(snapshot.Groups, null))
            : StateReading.NoState;

    private static Results<Ok<GroupSnapshot>, ProblemResult> Find(string id, AgentClient agent)
    {
        var groupId = PathId.Decode(id);
        if (agent.State.Snapshot is not { } snapshot) return StateReading.NoState;
        return snapshot.Groups.FirstOrDefault(candidate => candidate.Id == groupId) is { } found
            ? TypedResults.Ok(found)
            : new ProblemResult(ProblemType.UnknownGroup, $"Group '{groupId}' does not exist.");
    }

    private static async Task<Results<AcceptedOperation, ProblemResult>> CleanUp(
        string id, CleanupRequest? request, CommandSender commands, HttpContext context)
    {
        var groupId = PathId.Decode(id);
        var errors = Text.Collect(Text.CheckId(groupId, "id"), Text.CheckReason(request?.Reason, "/reason"));
        if (!errors.IsEmpty) return ProblemResult.Malformed(errors);
        var command = CommandSender.Command(context, CommandKind.Cleanup, request?.Reason) with { Group = groupId };
        var fingerprint = $"cleanup {groupId} {request?.Reason}".Trim();
        return await commands.SendAsync(context, command, fingerprint);
    }
}
