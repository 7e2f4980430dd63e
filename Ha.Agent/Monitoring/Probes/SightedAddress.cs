using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>The prober's results for a virtual IP, without its sockets. The simulator compiles this file too.</summary>
internal abstract class SightedAddress(string resource, ushort[] ports)
{
    public string Resource => resource;

    /// <summary>The TCP ports of its clients. Without any, one on which the kernel is expected to refuse.</summary>
    public ushort[] Ports { get; protected set; } = ports;

    /// <summary>One for each peer.</summary>
    public List<AddressCopy> Copies { get; } = [];

    public OwnSighting Own { get; } = new();

    /// <summary>
    /// Whether this node's frames arrive: blind after a missed probe until any host answers, and failed if the last
    /// search has found none.
    /// </summary>
    public Sight Uplink { get; set; }

    /// <summary>When any host on the link last answered this node.</summary>
    public MonotonicTime UplinkAnsweredAt { get; set; }

    /// <summary>
    /// Whether ARP is the best evidence: this node cannot send segments, or a firewall drops those to the unused port.
    /// </summary>
    public abstract bool ReliesOnArp(AddressCopy copy);
}

/// <summary>Another host on a link. Its addresses are remembered while it is lost; 0 means unknown.</summary>
/// <param name="node">Null for the host that answers ARP for a virtual IP, whichever that is.</param>
internal sealed class LinkPeer(string? node)
{
    public string? Node => node;

    public ulong Hardware { get; set; }

    /// <summary>Its own address on the link.</summary>
    public UInt128 Address { get; set; }

    /// <summary>The ARP requests or neighbour solicitations for that address.</summary>
    public ProbeSeries Resolution { get; } = new();

    /// <summary>The same for a virtual IP that it serves, while its own address gets no reply.</summary>
    public ProbeSeries VirtualResolution { get; } = new();

    public bool IsUnresolved =>
        Resolution is { HasAnswered: true, Result: Sight.Failed } && VirtualResolution.Result != Sight.Served;
}

/// <summary>The probes of one address of one host, on any of several ports.</summary>
internal sealed class PortSeries
{
    private int turn;
    private int sent;

    public ProbeSeries Series { get; } = new();

    /// <summary>The port that last answered; 0 if none has.</summary>
    public ushort Port { get; set; }

    /// <summary>When a segment last showed that the address serves.</summary>
    public MonotonicTime SegmentAt { get; set; } = MonotonicTime.LongAgo;

    public ushort NextPort(ushort[] ports) => ports[turn = (turn + 1) % ports.Length];

    // A handshake whose reset is late or lost must not meet the next SYN.
    public ushort NextSourcePort(int first, int count) => (ushort)(first + (sent = (sent + 1) % count));
}

/// <summary>What this node observes of one host for one virtual IP.</summary>
internal sealed class AddressCopy(LinkPeer peer)
{
    private bool wasOnline;

    public LinkPeer Peer => peer;

    /// <summary>The virtual IP on that host.</summary>
    public PortSeries Address { get; } = new();

    /// <summary>The same ports on the host's own address.</summary>
    public PortSeries Host { get; } = new();

    /// <summary>Null until each port has a result, so that a port that is not listed is known to be open.</summary>
    public ImmutableArray<int>? ClosedPorts { get; set; }

    /// <summary>Whether the peer has reported the address, and no other node has since.</summary>
    public bool IsHolder { get; set; }

    /// <summary>Whether the peer is the holder, or may have taken the address without a report.</summary>
    public bool IsProbed { get; set; }

    /// <summary>By its last report. A draining node accepts a SYN, but no client sends it one.</summary>
    public bool IsDraining { get; set; }

    /// <summary>Whether it was lost while it drained. Only its ARP reply can show that it has the address again.
    /// </summary>
    public bool MayHaveResumed { get; private set; }

    public bool HasResumed { get; set; }

    public Sight AddressSight => !IsProbed ? Sight.Blind
        : (peer.IsUnresolved ? Sight.Failed : Address.Series.Result) is var sight && (IsHolder || sight == Sight.Served)
            ? sight : Sight.Blind;

    public void Follow(ResourceSnapshot resource, ClusterSnapshot cluster)
    {
        var (isOnline, isStarted, isDraining, runsElsewhere) = (false, false, false, false);
        foreach (var node in cluster.Nodes) isOnline |= node.Name == peer.Node && node.State == NodeState.Online;
        foreach (var on in resource.Nodes)
        {
            if (on.Node != peer.Node) runsElsewhere |= on.State == ResourceState.Started;
            else (isStarted, isDraining) = (on.State == ResourceState.Started, on.Drain is not null);
        }

        // A node that has just booted would count as closed until its next slow probe.
        if (isOnline && !wasOnline)
        {
            if (peer.Resolution.Misses > 0) peer.Resolution.Hasten();
            Host.Series.Hasten();
        }

        wasOnline = isOnline;
        if (isOnline || isStarted || isDraining) IsDraining = isDraining && !isStarted;
        HasResumed &= !isOnline;
        IsDraining &= !HasResumed;
        MayHaveResumed = IsDraining && !isOnline;
        var wasHolder = IsHolder;
        IsHolder = isStarted || (!isOnline && wasHolder && !runsElsewhere && !IsDraining);
        // The peer of a node whose lease has ended takes the address, and its report may not arrive.
        var isShutOut = cluster.EarlyTakeover?.Closed?.Contains(resource.Id) == true;
        IsProbed = isStarted || ((!isOnline || isShutOut) && !IsDraining);
        // The misses of a node without the address say nothing about it as the holder.
        if (!IsProbed || (IsHolder && !wasHolder && Address.Series.Misses > 0))
            Address.Series.Restart();
    }
}
