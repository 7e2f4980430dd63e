using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Linux.Netlink;

internal sealed partial class RouteSocket
{
    private const ushort NewNeighbour = 28;
    private const ushort GetNeighbour = 30;
    private const ushort NeighbourAddress = 1;
    private const ushort NeighbourHardware = 2;
    private const ushort Incomplete = 0x01;
    private const byte InUse = 0x01;

    // NUD_NOARP: multicast and broadcast addresses.
    private const ushort NoResolution = 0x40;

    // Documentation addresses (RFC 5737, RFC 3849): the route to them is the default route. Nothing is sent to them.
    public static readonly IPAddress FarFour = IPAddress.Parse("203.0.113.113");
    public static readonly IPAddress FarSix = IPAddress.Parse("2001:db8:ffff:ffff::113");

    /// <summary>Triggers neighbour resolution without waiting for it. A resolved entry is unchanged.</summary>
    /// <param name="retriesFailed">Only for a neighbour that is not resolved: it would make a static entry dynamic.
    /// </param>
    public void ResolveNeighbour(IPAddress neighbour, int interfaceIndex, bool retriesFailed = false)
    {
        Span<byte> fixedPart = stackalloc byte[12];
        fixedPart.Clear();
        fixedPart[0] = Family(neighbour);
        MemoryMarshal.Write(fixedPart[4..], interfaceIndex);
        fixedPart[10] = InUse;
        var request = new NetlinkMessage(stackalloc byte[RequestBytes], NewNeighbour,
            (ushort)(Request | Acknowledge | Create | (retriesFailed ? 0 : Exclusive)), socket.NextSequence(),
            fixedPart);
        request.Add(NeighbourAddress, neighbour.GetAddressBytes());
        if (socket.Exchange(request) is var errno and not (Errno.None or Errno.Exists))
            throw new NetlinkException($"cannot resolve neighbor {neighbour}: {Errno.Text(errno)}");
    }

    /// <summary>Neighbours with packets queued for address resolution.</summary>
    public List<IPAddress> ListUnresolvedNeighbours(int interfaceIndex) =>
        ReadNeighbours(interfaceIndex, static body => (MemoryMarshal.Read<ushort>(body.AsSpan(8)) & Incomplete) != 0);

    /// <summary>The addresses that the kernel has learnt for some hardware addresses behind an interface.</summary>
    public List<IPAddress> ListNeighbours(int interfaceIndex, Func<string, bool> hasHardware) =>
        ReadNeighbours(interfaceIndex, body => (MemoryMarshal.Read<ushort>(body.AsSpan(8)) & NoResolution) == 0
            && NetlinkMessage.Find(body.AsSpan(12), NeighbourHardware) is { Length: 6 } found
            && hasHardware(NeighbourFrames.Text(found)));

    /// <summary>The hosts behind an interface whose MAC address the kernel knows.</summary>
    public List<(IPAddress Address, ulong Hardware)> ListResolvedNeighbours(int interfaceIndex)
    {
        List<(IPAddress, ulong)> found = [];
        foreach (var body in List(GetNeighbour, 12, "list neighbors"))
        {
            if (MemoryMarshal.Read<int>(body.AsSpan(4)) == interfaceIndex
                && (MemoryMarshal.Read<ushort>(body.AsSpan(8)) & NoResolution) == 0
                && NetlinkMessage.Find(body.AsSpan(12), NeighbourAddress) is { Length: 4 or 16 } address
                && NetlinkMessage.Find(body.AsSpan(12), NeighbourHardware) is { Length: 6 } hardware)
                found.Add((new(address), CapturedFrame.ReadHardware(hardware)));
        }

        return found;
    }

    /// <summary>Null if the interface has none.</summary>
    public IPAddress? FindDefaultGateway(AddressFamily family, int interfaceIndex)
    {
        var far = family == AddressFamily.InterNetwork ? FarFour : FarSix;
        return FindNextHop(far, interfaceIndex) is { } hop && !hop.Neighbour.Equals(far) ? hop.Neighbour : null;
    }

    /// <summary>The frame that asks which host has an address, from this host's own address if it has one.</summary>
    public byte[] BuildNeighbourRequest(IPAddress address, NetworkInterface link) =>
        FindNextHop(address, link.Index) is { } hop
            ? NeighbourFrames.AddressQuery(link.HardwareAddress.Span, hop.Source, address)
            : NeighbourFrames.Probe(link.HardwareAddress.Span, address);

    private List<IPAddress> ReadNeighbours(int interfaceIndex, Func<byte[], bool> isWanted)
    {
        var found = new List<IPAddress>();
        foreach (var body in List(GetNeighbour, 12, "list neighbors"))
        {
            if (MemoryMarshal.Read<int>(body.AsSpan(4)) != interfaceIndex || !isWanted(body)) continue;
            var address = NetlinkMessage.Find(body.AsSpan(12), NeighbourAddress);
            if (address.Length is 4 or 16) found.Add(new IPAddress(address));
        }

        return found;
    }
}
