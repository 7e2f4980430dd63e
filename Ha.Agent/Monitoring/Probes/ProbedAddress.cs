using Ha.Agent.Addresses.Vips;
using Ha.Agent.Linux.Netlink;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>A virtual IP on a shared link, as the prober knows it.</summary>
internal sealed class ProbedAddress(string resource, VirtualIpSettings settings, ProbedLink link)
    : SightedAddress(resource, NoPorts)
{
    private static readonly ushort[] NoPorts = [ProbeSegment.UnusedPort];

    private ImmutableArray<int> reportedPorts = [];

    public ProbedLink Link => link;

    public UInt128 Address { get; } = ClientConnection.ReadAddress(settings.Address.GetAddressBytes());

    /// <summary>0 if it has none.</summary>
    public ulong VirtualMac { get; } = CapturedFrame.ReadHardware(settings.Mac?.Address);

    /// <summary>Null until the engine has ordered an operation on it.</summary>
    public ManagedAddress? Local { get; set; }

    public bool IsHeld => Local is { Phase: AddressPhase.Held };

    public bool HasPorts => !ReferenceEquals(Ports, NoPorts);

    /// <summary>The host that has answered ARP for the address, at <see cref="ResolvedAt"/>.</summary>
    public AddressCopy Resolved { get; } = new(new(node: null));

    public MonotonicTime ResolvedAt { get; set; } = MonotonicTime.LongAgo;

    public MonotonicTime NextSearchAt { get; set; } = MonotonicTime.LongAgo;

    /// <summary>Until when the engine waits for the result of its last search.</summary>
    public MonotonicTime SoughtUntil { get; set; } = MonotonicTime.LongAgo;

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

    // Clients use a link-local address as their router, so they only resolve it.
    public override bool ReliesOnArp(AddressCopy copy) => link.Source == 0 || settings.Address.IsIPv6LinkLocal
        || (!HasPorts && copy.Address.SegmentAt == MonotonicTime.LongAgo);
}
