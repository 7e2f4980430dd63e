namespace Ha.Core.Monitoring.Incidents;

/// <summary>
/// Decides which member writes the incidents: the coordinator or, if its release tracks none, the first member that
/// does.
/// </summary>
internal sealed class Leadership(string localNode)
{
    /// <summary>The time in which new members send their timelines and incidents.</summary>
    private static readonly TimeSpan Exchange = TimeSpan.FromSeconds(4);

    /// <summary>Members that come and go delay alerts at most this long.</summary>
    private static readonly TimeSpan MaxSettling = TimeSpan.FromSeconds(10);

    /// <summary>Two leaders both vouch for this long, so that a handover leaves no period without evidence.</summary>
    private static readonly TimeSpan Overlap = TimeSpan.FromSeconds(3);

    private readonly Dictionary<string, long> trackers = [];
    private List<(string Name, long Generation)> members = [];
    private List<string> joining = [];
    private Period settling;
    private Period? learning;
    private Period? term;

    /// <summary>The leading node; null until this node has joined.</summary>
    public string? Leader { get; private set; }

    /// <summary>Whether a new member may still send evidence that changes the incidents.</summary>
    public bool IsSettling { get; private set; }

    /// <summary>The start of the period for which this node currently vouches; null if it does not.</summary>
    public DateTimeOffset? VouchesFrom { get; private set; }

    /// <summary>Increases whenever members are added or restart, who then need the whole state.</summary>
    public int Joins { get; private set; }

    /// <summary>A node has sent its timeline, so this generation of its agent tracks incidents.</summary>
    public void Add(NodeTimeline timeline) => trackers[timeline.Node] = timeline.Generation;

    /// <summary>This node has stalled or its clock was set back, and it knows nothing about that time.</summary>
    public void Stall() => (learning, term, members) = (null, null, []);

    public void Observe(ClusterSnapshot cluster, ViewSnapshot view, DateTimeOffset now)
    {
        // A stalled agent observes nothing, so another node must vouch that its clients were served.
        List<(string Name, long Generation)> current = [.. cluster.Nodes
            .Where(node => view.Members.Contains(node.Name) && !IsStalled(node))
            .OrderBy(node => node.Name != view.Coordinator).Select(static node => (node.Name, node.Generation))];
        // The heartbeats of a returning peer arrive before it is a member.
        List<string> arriving = [.. cluster.Nodes
            .Where(static node => node is { IsLocal: false, State: NodeState.Joining })
            .Select(static node => node.Name)];
        var hasNewMember = current.Except(members).Any(member => member.Name != localNode);
        if (hasNewMember || arriving.Except(joining).Any())
        {
            var from = settling.Contains(now) ? settling.From : now;
            settling = new(from, Period.Earlier(now + Exchange, from + MaxSettling));
        }

        if (hasNewMember) Joins++;
        (members, joining) = (current, arriving);
        IsSettling = settling.Contains(now);
        var reliableFrom = ReliableFrom(cluster, now);
        var previous = cluster.Nodes.FirstOrDefault(node => node.Name == Leader);
        var followsCoordinator = IsSettling && members.Exists(member => member.Name == view.Coordinator);
        Leader = followsCoordinator ? view.Coordinator : members.Find(member =>
            member.Name == localNode || trackers.GetValueOrDefault(member.Name, -1) == member.Generation).Name;
        if (Leader == localNode)
        {
            var from = Period.Later(reliableFrom, Period.Earlier(LastContact(cluster, previous, now), now) - Overlap);
            term = new(Period.Earlier(term?.From ?? from, from), now);
        }
        else if (now - term?.To > Overlap + Exchange)
        {
            term = null;
        }

        VouchesFrom = term?.From;
    }

    private static bool IsStalled(NodeSnapshot node) => node is not { HostRespondedAt: null, SilentSince: null };

    // A one-way peer stopped receiving a deadtime ago. Only probes show whether it has served clients in that time.
    private static DateTimeOffset LastContact(ClusterSnapshot cluster, NodeSnapshot? peer, DateTimeOffset now) =>
        (peer?.LastHeardAt ?? now) - TimeSpan.FromMilliseconds(IsProbedOneWay(cluster, peer) ? peer!.DeadtimeMs : 0);

    private static bool IsProbedOneWay(ClusterSnapshot cluster, NodeSnapshot? peer) =>
        peer?.State == NodeState.HalfConnected && cluster.ServiceProbes.Any(probe =>
            probe is { IsStandby: false, IsNeverReached: false } && probe.From == cluster.Node);

    // A node that has just joined others lacks their reports and probe results. But from the last heartbeat of a peer
    // that stalls or is lost, it has the only evidence.
    private DateTimeOffset ReliableFrom(ClusterSnapshot cluster, DateTimeOffset now)
    {
        var (from, to) = learning ?? new(now, members.Count > 1 ? now + Exchange : now);
        if (cluster.Nodes.FirstOrDefault(node => IsStalled(node)
            || (node.Name == Leader && node.State == NodeState.Dead)) is { LastHeardAt: { } heard })
            to = Period.Earlier(to, Period.Later(from, heard));
        if (cluster.Nodes.FirstOrDefault(node => node.Name == Leader && IsProbedOneWay(cluster, node)) is { } unheard)
            to = Period.Earlier(to, Period.Later(from, LastContact(cluster, unheard, now) - Overlap));
        learning = new(from, to);
        return to;
    }
}
