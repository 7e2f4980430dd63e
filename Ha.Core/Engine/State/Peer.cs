using System.Text;

namespace Ha.Core.Engine.State;

/// <summary>What this node knows of one other node.</summary>
internal sealed class Peer
{
    public Peer(int index, string name, int media, SequenceTracker sequence, TimeSpan deadtime)
    {
        Index = index;
        Name = name;
        NameUtf8 = Encoding.UTF8.GetBytes(name);
        Sequence = sequence;
        Deadtime = deadtime;
        Links = [.. Enumerable.Range(0, media).Select(_ => new Link())];
    }

    /// <summary>Index in the order of ha.cf.</summary>
    public int Index { get; }

    public string Name { get; }

    public byte[] NameUtf8 { get; }

    /// <summary>Receive window: duplicates, losses, generations.</summary>
    public SequenceTracker Sequence { get; }

    /// <summary>Links in the order of the media.</summary>
    public ImmutableArray<Link> Links { get; }

    public NodeState State { get; set; }

    public NodeProduct Product { get; set; }

    /// <summary>0 before its first packet.</summary>
    public uint Generation { get; set; }

    /// <summary>Empty before its first packet.</summary>
    public Guid Uuid { get; set; }

    public HeartbeatStatus Status { get; set; }

    /// <summary>Silence after which it is dead: its own announcement (<c>dt</c>).</summary>
    public TimeSpan Deadtime { get; set; }

    public HeartbeatArrivals Heartbeats { get; } = new();

    public PeerEcho Echo { get; } = new();

    public ViewId AnnouncedView { get; set; }

    /// <summary>
    /// It has had a view of its own and has not reported since. Like resources, this survives a restart.
    /// </summary>
    public bool MayHaveStarted { get; set; }

    /// <summary>Null before the first report of this generation.</summary>
    public NodeReport? Report { get; set; }

    /// <summary>When that came in, moved forward by this node's own pauses.</summary>
    public MonotonicTime ReportedAt { get; set; }

    public PreviousGeneration Past { get; } = new();

    public PeerNodeList NodeList { get; } = new();

    /// <summary>Its last reported MAC addresses, of any generation.</summary>
    public ImmutableArray<string> Hardware { get; set; } = [];

    public MonotonicTime NextReportRequest { get; set; }

    /// <summary>Whether self-fencing holds with its values; null before they are known.</summary>
    public PeerProtection? Protection { get; set; }

    /// <summary>Whether it reports that it receives no packets at all.</summary>
    public bool ReceivesNothing { get; set; }

    /// <summary>Such a peer is the faulty side of an asymmetric partition, and counts as lost.</summary>
    public bool IsDeaf => ReceivesNothing && State == NodeState.HalfConnected;

    /// <summary>
    /// Whether it is reachable, and runs a release before the previous one. The echo rules out a replayed heartbeat.
    /// </summary>
    public bool NeedsUpgrade => Product == NodeProduct.HaAppliance && Heartbeats.Protocol < ClusterProtocol.Previous
        && IsAlive && Echo.Exists;

    /// <summary>It is deaf, and claims addresses that this node holds.</summary>
    public bool ClaimsOurs { get; set; }

    /// <summary>Why it is in its state, for the operator.</summary>
    public string Reason { get; set; } = "";

    public Member Member => new(Index, Generation);

    public MonotonicTime SilentFrom => Heartbeats.Last + (Deadtime / 2);

    public bool IsAlive =>
        State is NodeState.Joining or NodeState.Online or NodeState.Leaving or NodeState.HalfConnected;

    /// <summary>
    /// Measured at its last heartbeat, so that a failed peer is not mistaken for an asymmetric partition.
    /// </summary>
    public bool ReceivesOurs(TimeSpan within) => Echo.Exists && Heartbeats.Last - Echo.SentAt <= within;

    /// <summary>Whether heartbeats have passed both ways within half a deadtime.</summary>
    public bool HasContact(MonotonicTime now, TimeSpan maxDeadtime) =>
        IsAlive && now < SilentFrom && ReceivesOurs(maxDeadtime / 2);

    public void EndGeneration()
    {
        AnnouncedView = ViewId.None;
        ReceivesNothing = false;
        ClaimsOurs = false;
        Past.UnprovenSince = null;
        Past.Report = Report ?? Past.Report;
        Report = null;
        Echo.Forget();
        NextReportRequest = default;
    }

    public void DiscountStall(TimeSpan gap, MonotonicTime now)
    {
        Heartbeats.DiscountStall(gap, now);
        Echo.DiscountStall(gap, now);
        ReportedAt = MonotonicTime.Min(now, ReportedAt + gap);
        foreach (var link in Links) link.DiscountStall(gap, now);
    }
}
