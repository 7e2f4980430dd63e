using Ha.Api.Cluster.History;
using Ha.Api.Cluster.Status;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Storage;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;

namespace Ha.Api.Cluster.Groups;

/// <summary>Estimates the duration of a group's next move from its recent moves.</summary>
internal static class GroupMoves
{
    private const int MaxMoves = 10;

    // A restart of the whole cluster can give two plans the same id.
    private static readonly long MaxMicroseconds = (long)TimeSpan.FromHours(1).TotalMicroseconds;

    public static void MapMoves(this RouteGroupBuilder groups) =>
        groups.MapGet("/{id}/moves", List).WithName("listGroupMoves")
            .WithSummary("List a group's recent starts and moves")
            .WithDescription(
                $"Returns up to {MaxMoves} durations, newest first, each from the first action until all resources " +
                "were running and checked. Client downtime is shorter. Slashes in the id must be percent-encoded.")
            .WithProblems(ProblemType.UnknownGroup, ProblemType.StorageUnavailable);

    private static Results<Ok<Page<GroupMove>>, ProblemResult> List(
        string id, AgentClient agent, SqliteFile<HistoryContext> file)
    {
        var group = PathId.Decode(id);
        if (agent.State.Snapshot is not { } cluster) return StateReading.NoState;
        if (cluster.Groups.All(other => other.Id != group))
            return new ProblemResult(ProblemType.UnknownGroup, $"Group '{group}' does not exist.");
        return TypedResults.Ok(new Page<GroupMove>(file.Use(history => Find(history, group)), null));
    }

    private static ImmutableArray<GroupMove> Find(HistoryContext history, string group)
    {
        var ends = history.Events.AsNoTracking()
            .Where(row => row.Kind == EventKind.GroupActive && row.Subject == group && row.TransitionId != null)
            .OrderByDescending(static row => row.AtMicroseconds).Take(MaxMoves).ToList();
        return [.. ends.Select(end => (End: end, Begin: BeginOf(history, end)))
            .Where(static one => one.Begin is not null)
            .Select(static one => new GroupMove(UnixTime.FromMicroseconds(one.End.AtMicroseconds),
                (one.End.MonotonicMicroseconds - one.Begin!.MonotonicMicroseconds) / 1000, one.End.Sentence))];
    }

    // Both events must come from the same node and generation, so that they share a monotonic clock.
    private static EventRow? BeginOf(HistoryContext history, EventRow end) => history.Events.AsNoTracking()
        .Where(row => row.Kind == EventKind.TransitionStarted && row.TransitionId == end.TransitionId
            && row.Node == end.Node && row.AtMicroseconds > end.AtMicroseconds - MaxMicroseconds
            && row.AtMicroseconds <= end.AtMicroseconds && row.MonotonicMicroseconds <= end.MonotonicMicroseconds)
        .OrderByDescending(static row => row.AtMicroseconds).FirstOrDefault();
}
