using System.Text;
using Ha.Core.Model.Safety;
using Ha.Core.Protocol.Packets;

namespace Ha.Core.Engine.State;

/// <summary>What this node knows of one other node.</summary>
internal sealed class Peer
{
    /// <summary>Creates the record of a node that was not heard yet.</summary>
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

    /// <summary>Node name.</summary>
    public string Name { get; }

    /// <summary>Node name as it stands in packets.</summary>
    public byte[] NameUtf8 { get; }

    /// <summary>Receive window: duplicates, losses, generations.</summary>
    public SequenceTracker Sequence { get; }

    /// <summary>Links in the order of the media.</summary>
    public ImmutableArray<Link> Links { get; }

    /// <summary>Membership state.</summary>
    public NodeState State { get; set; }

    /// <summary>Which software speaks for it.</summary>
    public NodeProduct Product { get; set; }

    /// <summary>Heartbeat generation of its present life; 0 before it was heard.</summary>
    public uint Generation { get; set; }

    /// <summary>Its UUID; all zero before it was heard.</summary>
    public Guid Uuid { get; set; }

    /// <summary>Status as it announced it.</summary>
    public HeartbeatStatus Status { get; set; }

    /// <summary>Silence after which it is dead: its own announcement (<c>dt</c>).</summary>
    public TimeSpan Deadtime { get; set; }

    /// <summary>When this node has heard it.</summary>
    public HeartbeatArrivals Heartbeats { get; } = new();

    /// <summary>When it has heard this node.</summary>
    public PeerEcho Echo { get; } = new();

    /// <summary>The view it says it is in.</summary>
    public ViewId AnnouncedView { get; set; }

    /// <summary>
    /// It has acted in a view of its own, and has not told since what it runs. That outlasts a life: resources do.
    /// </summary>
    public bool MayHaveStarted { get; set; }

    /// <summary>Its last report; null before the first of this life.</summary>
    public NodeReport? Report { get; set; }

    /// <summary>When that came in, moved forward by this node's own pauses.</summary>
    public MonotonicTime ReportedAt { get; set; }

    /// <summary>What is left of its life that is over.</summary>
    public PreviousGeneration Past { get; } = new();

    /// <summary>How its ha.cf lists the nodes.</summary>
    public PeerNodeList NodeList { get; } = new();

    /// <summary>Its hardware addresses as it told them last, also in an earlier life.</summary>
    public ImmutableArray<string> Hardware { get; set; } = [];

    /// <summary>When its report may be asked for again.</summary>
    public MonotonicTime NextReportRequest { get; set; }

    /// <summary>Whether self-fencing holds with its values; null before they are known.</summary>
    public PeerProtection? Protection { get; set; }

    /// <summary>It says that it hears nobody at all.</summary>
    public bool ReceivesNothing { get; set; }

    /// <summary>
    /// It is heard, but hears neither us nor anybody else: the sick one of the two. It is lost to us, whatever it does.
    /// </summary>
    public bool IsDeaf => ReceivesNothing && State == NodeState.HalfConnected;

    /// <summary>Whether messages for it must be clear text. A node that counts as dead may still receive them.
    /// </summary>
    public bool NeedsClearText => Heartbeats.CannotDecrypt && State != NodeState.Left;

    /// <summary>It is deaf, and claims addresses that this node holds.</summary>
    public bool ClaimsOurs { get; set; }

    /// <summary>Why it is in its state, for the operator.</summary>
    public string Reason { get; set; } = "";

    /// <summary>This peer in its present life.</summary>
    public Member Member => new(Index, Generation);

    /// <summary>Whether it counts as alive: statuses come in.</summary>
    public bool IsAlive =>
        State is NodeState.Joining or NodeState.Online or NodeState.Leaving or NodeState.HalfConnected;

    /// <summary>
    /// Whether it had heard us lately when it spoke last. Measured at its last status, not now: silence is death, and
    /// must not be taken for deafness.
    /// </summary>
    public bool ReceivesOurs(TimeSpan within) => Echo.Exists && Heartbeats.Last - Echo.SentAt <= within;

    /// <summary>A new life begins, or the old one is over: what was known of the old one is void.</summary>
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

    /// <summary>This node did not run for a while: silence during it does not count.</summary>
    public void DiscountStall(TimeSpan gap, MonotonicTime now)
    {
        Heartbeats.DiscountStall(gap, now);
        Echo.DiscountStall(gap, now);
        ReportedAt = MonotonicTime.Min(now, ReportedAt + gap);
        foreach (var link in Links) link.DiscountStall(gap, now);
    }
}
