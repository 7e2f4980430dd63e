namespace Ha.Core.Engine.Fencing;

/// <summary>
/// The ping nodes as this node sees them: which answer, which are dead, and for how long that has been so.
/// </summary>
/// <remarks>
/// A ping node is dead only after unanswered requests for deadping, never because a stall prevented them. One that
/// flaps is trusted again after a delay that doubles each time. Only <see cref="Report"/> allocates.
/// </remarks>
internal sealed class PingWatch
{
    /// <summary>A ping node is dead only after this many consecutive lost requests.</summary>
    private const int MinMisses = 3;

    /// <summary>How often the time until a ping node is relied on again is doubled.</summary>
    private const int MaxDoublings = 4;

    private readonly TimeSpan deadping;
    private readonly PingNodeState[] nodes;
    private MonotonicTime steadySince;

    public PingWatch(ImmutableArray<string> names, TimeSpan deadping)
    {
        this.deadping = deadping;
        nodes = [.. names.Select(name => new PingNodeState(name))];
    }

    public bool Any => nodes.Length > 0;

    /// <summary>Whether the network behind this node is known to be gone: ping nodes have answered, and none does.
    /// </summary>
    public bool AllDead
    {
        get
        {
            var any = false;
            foreach (var node in nodes)
            {
                if (node.State is PingState.Own or PingState.Unknown || !node.HasReplied) continue;
                if (node.State != PingState.Dead) return false;
                any = true;
            }

            return any;
        }
    }

    /// <summary>The first that can be relied on; null when there is none.</summary>
    public string? Responding
    {
        get
        {
            foreach (var node in nodes)
            {
                if (node.State is PingState.Answers or PingState.Late) return node.Name;
            }

            return null;
        }
    }

    /// <returns>The state before; null when it has not changed.</returns>
    public PingState? Record(PingCompleted received, ClusterTime now)
    {
        var node = nodes[received.Node];
        var before = node.State;
        node.State = received.Sight switch
        {
            PingOutcome.Answered => StateAfterReply(node, now.Monotonic),
            PingOutcome.Missed => Miss(node, now.Monotonic),
            PingOutcome.Own => PingState.Own,
        };
        if (node.State == before) return null;
        node.Since = now.UnixMilliseconds;
        // Late is a doubt, not a change.
        if (!(IsSeen(before) && IsSeen(node.State))) steadySince = now.Monotonic;
        return before;
    }

    public void DiscountStall(TimeSpan gap)
    {
        foreach (var node in nodes) node.ReceivedAt += gap;
    }

    /// <summary>For the authority table: whether this node may take itself for connected.</summary>
    /// <param name="needsProof">True: a ping node must respond reliably. False: only the loss of all that have ever
    /// responded counts.</param>
    public PingEvidence Evidence(bool needsProof)
    {
        if (Responding is not null) return PingEvidence.Some;
        if (!needsProof) return AllDead ? PingEvidence.Lost : PingEvidence.NotConfigured;
        foreach (var node in nodes)
        {
            if (node.State != PingState.Own) return PingEvidence.Lost;
        }

        return PingEvidence.NotConfigured;
    }

    public ConnectivityReport Report(bool moves, MonotonicTime now) => new(
        moves, (long)(now - steadySince).TotalMilliseconds,
        [.. nodes.Select(static node => new PingReport(node.Name, node.State,
            node.Since == 0 ? null : DateTimeOffset.FromUnixTimeMilliseconds(node.Since)))]);

    public string NameOf(int node) => nodes[node].Name;

    public PingState StateOf(int node) => nodes[node].State;

    private static bool IsSeen(PingState state) => state is PingState.Answers or PingState.Late;

    private PingState StateAfterReply(PingNodeState node, MonotonicTime now)
    {
        node.ReceivedAt = now;
        node.Misses = 0;
        node.HasReplied = true;
        switch (node.State)
        {
            case PingState.Dead:
                node.ReturnedAt = now;
                return PingState.Returning;
            case PingState.Returning when now - node.ReturnedAt < Trial(node):
                return PingState.Returning;
            case PingState.Returning:
                node.ReturnedAt = now;
                return PingState.Answers;
            default:
                // Each quiet while takes one doubling back.
                if (node.Doublings > 0 && now - node.ReturnedAt >= 2 * Trial(node))
                {
                    node.Doublings--;
                    node.ReturnedAt = now;
                }

                return PingState.Answers;
        }
    }

    private PingState Miss(PingNodeState node, MonotonicTime now)
    {
        if (node.State is PingState.Unknown or PingState.Own)
        {
            node.ReceivedAt = now;
            node.Misses = 0;
            return PingState.Awaited;
        }

        if (node.State == PingState.Dead || ++node.Misses < MinMisses) return node.State;
        var silence = now - node.ReceivedAt;
        if (silence < deadping)
            return node.State == PingState.Answers && silence >= deadping / 2 ? PingState.Late : node.State;
        // Gone again before it was trusted, or soon after.
        if (node.ReturnedAt != default && now - node.ReturnedAt < 2 * Trial(node) + deadping)
            node.Doublings = Math.Min(node.Doublings + 1, MaxDoublings);
        return PingState.Dead;
    }

    private TimeSpan Trial(PingNodeState node) => deadping * (1 << node.Doublings);

    private sealed class PingNodeState(string name)
    {
        public string Name { get; } = name;

        public PingState State { get; set; }

        /// <summary>Wall clock of the last change, ms; 0: none yet.</summary>
        public long Since { get; set; }

        /// <summary>When it answered last, or was asked first.</summary>
        public MonotonicTime ReceivedAt { get; set; }

        public int Misses { get; set; }

        public bool HasReplied { get; set; }

        /// <summary>When it came back last, or was relied on again since; default: it never was away.</summary>
        public MonotonicTime ReturnedAt { get; set; }

        public int Doublings { get; set; }
    }
}
