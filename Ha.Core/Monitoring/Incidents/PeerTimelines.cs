namespace Ha.Core.Monitoring.Incidents;

/// <summary>Owns the last known timelines of the other nodes, and notices when their evidence is lost.</summary>
internal sealed class PeerTimelines
{
    private readonly Dictionary<string, NodeTimeline> timelines = new(StringComparer.Ordinal);
    private bool hasLostEvidence;
    private bool clocksDiffered;

    public IEnumerable<NodeTimeline> All => timelines.Values;

    public NodeTimeline? Of(string node) => timelines.GetValueOrDefault(node);

    /// <summary>The timelines whose times mean the same as the local ones.</summary>
    public IEnumerable<NodeTimeline> Comparable(ClusterSnapshot cluster) => All.Where(timeline =>
        !cluster.Nodes.Any(node => node.Name == timeline.Node && node.ClockOffsetSeconds is not null));

    /// <param name="isFromOwner">Whether its own node has sent it, so that it is current.</param>
    /// <returns>False if a newer copy is known.</returns>
    public bool Add(NodeTimeline timeline, bool isFromOwner)
    {
        var known = Of(timeline.Node);
        if (!isFromOwner && known?.ObservedUntil > timeline.ObservedUntil) return false;
        // The node has been replaced, or reverted to a snapshot.
        hasLostEvidence |= known is not null && known.Led.Any(period =>
            period.To > timeline.CompleteFrom && !timeline.Led.Any(kept => kept.Contains(period.From)));
        timelines[timeline.Node] = timeline;
        return true;
    }

    /// <summary>Drops the timelines of removed nodes, and the entries that lie in the future.</summary>
    /// <returns>Whether evidence is missing with which earlier gaps were judged, so that they must stay as judged.
    /// </returns>
    public bool Update(ClusterSnapshot cluster, DateTimeOffset now)
    {
        var clocksDiffer = cluster.Nodes.Any(static node => node.ClockOffsetSeconds is not null);
        var isMissing = hasLostEvidence || clocksDiffer || clocksDiffered;
        (hasLostEvidence, clocksDiffered) = (false, clocksDiffer);
        foreach (var timeline in All.ToList())
        {
            if (!cluster.Nodes.Any(node => node.Name == timeline.Node)) isMissing |= timelines.Remove(timeline.Node);
            else if (Period.IsFuture(timeline.ObservedUntil, now)) timelines[timeline.Node] = timeline.Until(now);
        }

        return isMissing;
    }
}
