namespace Ha.Agent.Linux.Netlink;

/// <param name="IsUp">IFF_UP.</param>
/// <param name="HasCarrier">IFF_LOWER_UP.</param>
/// <param name="HardwareAddress">Ethernet address; empty when it has none.</param>
/// <param name="Kind">The driver of a virtual interface, such as <c>bond</c>; empty for hardware.</param>
/// <param name="ResolvesNeighbours">False with IFF_NOARP.</param>
/// <param name="IsPort">Whether it belongs to a bridge, bond or team, which has the addresses.</param>
internal sealed record NetworkInterface(
    int Index, string Name, bool IsUp, bool HasCarrier, bool IsLoopback, ReadOnlyMemory<byte> HardwareAddress,
    string Kind = "", bool ResolvesNeighbours = true, bool IsPort = false)
{
    /// <summary>Whether other hosts on the link can resolve the addresses of this interface.</summary>
    public bool IsShared => this is
        { IsUp: true, HasCarrier: true, IsLoopback: false, ResolvesNeighbours: true, HardwareAddress.IsEmpty: false };

    /// <summary>The index of the interface below a macvlan or VLAN; 0 if there is none.</summary>
    public int Parent { get; init; }

    /// <summary>The index of its bridge or bond; 0 if there is none.</summary>
    public int Master { get; init; }

    public int Mtu { get; init; }

    /// <summary>The kernel's count of lost and regained carriers.</summary>
    public int CarrierChanges { get; init; }

    /// <summary>Hardware address as <c>02:00:00:00:00:01</c>.</summary>
    public string HardwareText => NeighbourFrames.Text(HardwareAddress.Span);

    /// <summary>Whether the carrier was lost between two readings that both have it.</summary>
    public bool HasFlappedSince(NetworkInterface before) =>
        before.Index == Index && before.HasCarrier && HasCarrier && before.CarrierChanges != CarrierChanges;
}

/// <param name="Label">IPv4 label such as <c>eth0:0</c>; empty when there is none.</param>
/// <param name="IsRefused">Whether IPv6 duplicate address detection failed.</param>
/// <param name="IsSecondary">IPv4: an earlier address in the same subnet is the source address.</param>
internal sealed record InterfaceAddress(
    int InterfaceIndex, IPAddress Address, int PrefixLength, string Label, bool IsRefused = false,
    bool IsSecondary = false)
{
    /// <summary>IPv4: the address has moved, and remains only for established connections.</summary>
    public bool IsLeftBehind { get; init; }

    /// <summary>Whether an agent has added it. Linux keeps this mark since version 5.18.</summary>
    public bool IsMarked { get; init; }
}

/// <summary>The route that the kernel would take to an address.</summary>
/// <param name="IsConnected">True when the destination is on the link itself: no gateway, not this host.</param>
internal sealed record RouteFound(int InterfaceIndex, int PrefixLength, bool IsConnected);

/// <summary>How an address is reached over one interface.</summary>
/// <param name="Neighbour">The address to resolve: the destination itself, or its gateway.</param>
internal sealed record NextHop(IPAddress Neighbour, IPAddress Source);

/// <param name="Label">IPv4 label, beginning with the interface's name; null: none.</param>
/// <param name="Broadcast">IPv4 broadcast address; null: none.</param>
/// <param name="LeaseSeconds">The kernel removes the address unless it is renewed in time; 0: never.</param>
internal sealed record VipClaim(
    int InterfaceIndex, IPAddress Address, int PrefixLength, string? Label, IPAddress? Broadcast,
    uint LeaseSeconds = 0)
{
    /// <summary>
    /// Whether a wider subnet on the interface covers the address. It then needs no route of its own, which would make
    /// it a source address.
    /// </summary>
    public bool IsWithinOwn { get; init; }

    /// <summary>The address has moved, and remains as deprecated for established connections.</summary>
    public bool IsLeftBehind { get; init; }
}
