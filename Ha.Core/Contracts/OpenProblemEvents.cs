namespace Ha.Core.Contracts;

/// <summary>Finds the recent warnings and errors that still apply (<see cref="EventResolutions"/>).</summary>
public static class OpenProblemEvents
{
    /// <summary>Warnings and worse that have not ended, in the order of their times.</summary>
    /// <param name="events">Events of all nodes, in any order.</param>
    /// <param name="cluster">
    /// The present state; null: only events count. The event that ended a problem may be missing from the list, and
    /// some problems end without one.
    /// </param>
    public static ImmutableArray<JournalEntry> Of(IEnumerable<JournalEntry> events, ClusterSnapshot? cluster = null)
    {
        var open = new List<JournalEntry>();
        foreach (var entry in events.OrderBy(static entry => entry.Event.At).ThenBy(static entry => entry.Position))
        {
            open.RemoveAll(earlier => Ends(entry.Event, earlier.Event));
            if (entry.Event.Severity >= EventSeverity.Warning
                && EventResolutions.Of(entry.Event.Kind).Lifetime != TimeSpan.Zero) open.Add(entry);
        }

        return [.. open.Where(entry => cluster is null || Persists(entry.Event, cluster))];
    }

    private static bool Ends(ClusterEvent later, ClusterEvent problem)
    {
        var end = EventResolutions.Of(problem.Kind);
        var isSameNode = later.Node == problem.Node;
        // An agent that starts reports again what is still wrong.
        if (later.Kind == EventKind.AgentStarted) return isSameNode;
        return end.Events.Contains(later.Kind) && later.Subject == problem.Subject && (isSameNode || end.IsClusterWide)
            && later.Data.GetValueOrDefault(ServiceFinding.EventKey)
                == problem.Data.GetValueOrDefault(ServiceFinding.EventKey);
    }

    private static bool Persists(ClusterEvent problem, ClusterSnapshot cluster)
    {
        var end = EventResolutions.Of(problem.Kind);
        // A node that has been removed reports no end.
        return cluster.Nodes.Any(node => node.Name == problem.Node)
            && (end.Lifetime is not { } lifetime || cluster.TakenAt - problem.At < lifetime)
            && (end.Persists?.Invoke(cluster, problem) ?? true);
    }
}
