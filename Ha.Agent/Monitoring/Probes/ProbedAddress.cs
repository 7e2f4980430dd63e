using Ha.Agent.Addresses.Vips;
using Ha.Agent.Linux.Netlink;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Monitoring.Probes;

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
    public ushort NextSourcePort() => (ushort)(ProbeSegment.FirstPort + (sent = (sent + 1) % ProbeSegment.PortCount));
}

/// <summary>What this node observes of one host for one virtual IP.</summary>
internal sealed class AddressCopy(LinkPeer peer)
{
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

    public Sight AddressSight => !IsProbed ? Sight.Blind
        : (peer.IsUnresolved ? Sight.Failed : Address.Series.Result) is var sight && (IsHolder || sight == Sight.Served)
            ? sight : Sight.Blind;
}

/// <summary>A virtual IP on a shared link, as the prober knows it.</summary>
internal sealed class ProbedAddress(string resource, VirtualIpSettings settings, ProbedLink link)
{
    private static readonly ushort[] NoPorts = [ProbeSegment.UnusedPort];

    private ImmutableArray<int> reportedPorts = [];

    public string Resource => resource;

    public ProbedLink Link => link;

    public UInt128 Address { get; } = ClientConnection.ReadAddress(settings.Address.GetAddressBytes());

    /// <summary>0 if it has none.</summary>
    public ulong VirtualMac { get; } = CapturedFrame.ReadHardware(settings.Mac?.Address);

    /// <summary>Null until the engine has ordered an operation on it.</summary>
    public ManagedAddress? Local { get; set; }

    public bool IsHeld => Local is { Phase: AddressPhase.Held };

    /// <summary>The TCP ports of its clients. Without any, one on which the kernel is expected to refuse.</summary>
    public ushort[] Ports { get; private set; } = NoPorts;

    public bool HasPorts => !ReferenceEquals(Ports, NoPorts);

    /// <summary>One for each peer.</summary>
    public List<AddressCopy> Copies { get; } = [];

    /// <summary>The host that has answered ARP for the address, at <see cref="ResolvedAt"/>.</summary>
    public AddressCopy Resolved { get; } = new(new(node: null));

    public MonotonicTime ResolvedAt { get; set; } = MonotonicTime.LongAgo;

    public MonotonicTime NextSearchAt { get; set; } = MonotonicTime.LongAgo;

    /// <summary>Until when the engine waits for the result of its last search.</summary>
    public MonotonicTime SoughtUntil { get; set; } = MonotonicTime.LongAgo;

    public OwnSighting Own { get; } = new();

    public void Expect(ushort[] ports)
    {
        Ports = ports.Length > 0 ? ports : NoPorts;
        reportedPorts = [.. ports.Select(static port => (int)port).Order().Take(PortScan.MaxClosed)];
    }

    public ImmutableArray<int>? ClosedPortsOf(AddressCopy copy) =>
        HostSightOf(copy) == Sight.Failed ? reportedPorts
        : copy.Host.Series.Result == Sight.Served && Ports.Length > 1 ? copy.ClosedPorts : null;

    public bool Is(VirtualIpSettings other, ProbedLink on) =>
        on == link && other.Address.Equals(settings.Address) && other.Mac == settings.Mac;

    // A firewall may close the unused port, and still admit the clients.
    public Sight HostSightOf(AddressCopy copy) => copy.Peer.IsUnresolved ? Sight.Failed
        : HasPorts || copy.Host.Series.HasAnswered ? copy.Host.Series.Result : Sight.Blind;

    /// <summary>Where clients send. This node's own virtual MAC address would lead to no other host.</summary>
    public ulong HardwareOf(AddressCopy copy) =>
        VirtualMac != 0 && copy.IsHolder && !IsHeld ? VirtualMac : copy.Peer.Hardware;

    /// <summary>
    /// Whether ARP is the best evidence: this node cannot send segments, or a firewall drops those to the unused port.
    /// </summary>
    public bool ReliesOnArp(AddressCopy copy) =>
        link.Source == 0 || (!HasPorts && copy.Address.SegmentAt == MonotonicTime.LongAgo);
}
