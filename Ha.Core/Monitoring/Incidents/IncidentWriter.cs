using Ha.Core.Monitoring.Observations;

namespace Ha.Core.Monitoring.Incidents;

/// <summary>
/// Decides which member gives the incidents their ids: the coordinator or, if that sends no observations, the first
/// member that does.
/// </summary>
internal sealed class IncidentWriter(string localNode)
{
    /// <summary>The time in which new members send their observations and incidents.</summary>
    private static readonly TimeSpan Exchange = TimeSpan.FromSeconds(4);

    /// <summary>Members that come and go delay alerts at most this long.</summary>
    private static readonly TimeSpan MaxSettling = TimeSpan.FromSeconds(10);

    private readonly Dictionary<string, long> observers = [];
    private List<(string Name, long Generation, bool IsMember)> present = [];
    private string? view;
    private Period settling;

    /// <summary>Null until this node has joined.</summary>
    public string? Name { get; private set; }

    /// <summary>Whether a new member may still send evidence that changes the incidents.</summary>
    public bool IsSettling { get; private set; }

    /// <summary>Increases whenever the members may have missed messages, and so need the whole state.</summary>
    public int Joins { get; private set; }

    public void NoteObserver(Track track) => observers[track.Observer] = track.Generation;

    /// <summary>This node has stalled, and the others may have gone on without it.</summary>
    public void NoteStall() => present = [];

    public void Observe(ClusterSnapshot cluster, ViewSnapshot current, DateTimeOffset now)
    {
        // The heartbeats of a returning peer arrive before it is a member. A stalled agent observes nothing.
        List<(string Name, long Generation, bool IsMember)> nodes = [.. cluster.Nodes
            .Where(node => (current.Members.Contains(node.Name) || node.State == NodeState.Joining)
                && node is { HostRespondedAt: null, SilentSince: null })
            .OrderBy(node => node.Name != current.Coordinator)
            .Select(node => (node.Name, node.Generation, current.Members.Contains(node.Name)))];
        var hasNewPeer = nodes.Except(present).Any(node => node.Name != localNode);
        if (hasNewPeer)
        {
            var from = settling.Contains(now) ? settling.From : now;
            settling = new(from, Period.Earlier(now + Exchange, from + MaxSettling));
        }

        if (hasNewPeer || view != current.Id) Joins++;
        (present, view, IsSettling) = (nodes, current.Id, settling.Contains(now));
        Name = nodes.Find(node => node.IsMember && (IsSettling || node.Name == localNode
            || observers.GetValueOrDefault(node.Name, -1) == node.Generation)).Name;
    }
}
