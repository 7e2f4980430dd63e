namespace Ha.Web.Model;

/// <summary>How long the next move of a group can be expected to take.</summary>
public static class OutageText
{
    /// <param name="response">The group's last moves; null while loading.</param>
    public static string Of(ApiResponse<Page<GroupMove>>? response) => response switch
    {
        null => "…",
        { Value: null } => "unknown (failed to load earlier moves)",
        { Value.Items: [] } => "unknown (no earlier moves)",
        { Value.Items: [var one] } => $"under {Span(one.DurationMs)} (last move)",
        { Value.Items: var moves } => $"under {Span(Median(moves))} (median of the last {moves.Length} moves)",
    };

    /// <summary>Describes the failure detection time, as a lead-in to the duration of the move.</summary>
    public static string Noticed(GroupSnapshot group, ClusterSnapshot cluster, SimulationRequest? assumed)
    {
        var lost = cluster.Nodes.FirstOrDefault(node =>
            assumed?.FailNodes?.Contains(node.Name) == true && group.ActiveOn.Contains(node.Name));
        return lost is not null
            ? $"{Moment.Span(TimeSpan.FromMilliseconds(lost.DeadtimeMs))} to detect the failure of {lost.Name}, then "
            : assumed?.FailResources is { IsEmpty: false } ? "after detection, " : "";
    }

    private static long Median(ImmutableArray<GroupMove> moves) =>
        moves.Select(static move => move.DurationMs).Order().ElementAt(moves.Length / 2);

    // Rounds up, because "0.0 s" would read as a guarantee of no outage.
    private static string Span(long milliseconds) => milliseconds < 10_000
        ? $"{Math.Max(0.1, Math.Ceiling(milliseconds / 100.0) / 10):0.0} s"
        : Moment.Span(TimeSpan.FromSeconds(Math.Ceiling(milliseconds / 1000.0)));
}
