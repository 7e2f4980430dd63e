namespace Ha.Web.Model;

/// <param name="Steps">Oldest first; never empty.</param>
public sealed record IncidentPhase(string Title, ImmutableArray<ClusterEvent> Steps)
{
    /// <summary>Splits the events at the start and the end of the cluster's reaction.</summary>
    /// <param name="events">Events of all nodes, the oldest first.</param>
    public static ImmutableArray<IncidentPhase> Of(IEnumerable<ClusterEvent> events)
    {
        var phases = ImmutableArray.CreateBuilder<IncidentPhase>();
        List<ClusterEvent> steps = [];
        var (title, hasEnded) = ("Detection", false);
        foreach (var one in events)
        {
            var next = one.Kind == EventKind.TransitionStarted ? "Recovery"
                : hasEnded && !IsResult(one.Kind) ? "Follow-up" : null;
            if (next is not null && steps.Count > 0)
            {
                phases.Add(new IncidentPhase(title, [.. steps]));
                steps.Clear();
            }

            title = next ?? title;
            hasEnded = one.Kind == EventKind.TransitionCompleted || (hasEnded && next is null);
            steps.Add(one);
        }

        if (steps.Count > 0) phases.Add(new IncidentPhase(title, [.. steps]));
        return phases.ToImmutable();
    }

    // These events follow the end of a transition.
    private static bool IsResult(EventKind kind) => kind is EventKind.TransitionCompleted or EventKind.GroupActive
        or EventKind.GroupStopped or EventKind.GroupFailed or EventKind.CommandSucceeded;
}
