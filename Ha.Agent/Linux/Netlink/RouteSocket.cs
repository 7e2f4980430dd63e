using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Linux.Netlink;

/// <summary>
/// A synchronous rtnetlink client (about 20 us per address). Not thread-safe. Changes return 0 or errno; queries throw
/// on failure.
/// </summary>
internal sealed partial class RouteSocket : IDisposable
{
    private const int ResponseBytes = 64 * 1024;
    private const int RequestBytes = 256;
    private const int DumpAttempts = 3;

    private const ushort NewLink = 16;
    public const ushort GetLink = 18;
    private const ushort NewAddress = 20;
    private const ushort DeleteAddress = 21;
    private const ushort GetAddress = 22;
    private const ushort GetRoute = 26;

    private const ushort Request = 0x01;
    private const ushort Acknowledge = 0x04;
    private const ushort Replace = 0x100;
    private const ushort Exclusive = 0x200;
    private const ushort Dump = 0x300;
    private const ushort Create = 0x400;

    private const ushort AttributeAddress = 1;
    private const ushort AttributeLocal = 2;
    private const ushort AttributeLabel = 3;
    private const ushort AttributeBroadcast = 4;
    private const ushort AttributeLifetimes = 6;
    private const ushort AttributeFlags = 8;
    private const ushort AttributeProtocol = 11;
    private const uint NoRouteOfItsOwn = 0x200;
    private const byte NoDuplicateDetection = 0x02;
    private const byte DuplicateFound = 0x08;
    private const byte Deprecated = 0x20;
    private const byte Secondary = 0x01;

    /// <summary>Marks the agent's addresses and default routes. iproute2 assigns this number to no program.</summary>
    private const byte AgentProtocol = 104;

    private const ushort LinkHardwareAddress = 1;
    private const ushort LinkMtu = 4, LinkCarrierChanges = 35;
    public const ushort LinkName = 3;
    private const ushort LinkMaster = 10;
    private const ushort LinkInformation = 18;
    private const ushort LinkKind = 1, LinkPortKind = 4;
    private const uint LinkUp = 0x1;
    private const uint LinkLoopback = 0x8;
    private const uint LinkNoArp = 0x80;
    private const uint LinkLowerUp = 0x10000;

    private const ushort RouteDestination = 1;
    private const ushort RouteInterface = 4;
    private const ushort RouteGateway = 5;
    private const ushort RoutePreferredSource = 7;
    private const uint RouteFibMatch = 0x2000;
    private const byte RouteUnicast = 1;

    private readonly NetlinkSocket socket = new(NetlinkSocket.Routing, ResponseBytes);

    public RouteSocket()
    {
        if (socket.OpenError != Errno.None)
            throw new NetlinkException($"cannot open an rtnetlink socket: {Errno.Text(socket.OpenError)}");
    }

    /// <summary>Whether the last list kept changing while it was read, and may lack entries.</summary>
    public bool WasDumpInterrupted => socket.WasDumpInterrupted;

    /// <summary>Prebuilds the request for <see cref="Renew"/>.</summary>
    public byte[] BuildRenewal(VipClaim claim)
    {
        const ushort flags = Request | Acknowledge | Create | Replace;
        return BuildChange(stackalloc byte[RequestBytes], NewAddress, flags, claim).ToArray();
    }

    /// <summary>Renews a lease, restoring a missing address. Returns 0 or errno; does not allocate.</summary>
    /// <param name="renewal">From <see cref="BuildRenewal"/>.</param>
    public int Renew(byte[] renewal)
    {
        MemoryMarshal.Write(renewal.AsSpan(8), socket.NextSequence());
        return socket.Exchange(renewal);
    }

    public List<InterfaceAddress> ListAddresses() =>
        [.. List(GetAddress, 8, "list addresses").Select(static body => ReadAddress(body)).OfType<InterfaceAddress>()];

    public List<NetworkInterface> ListInterfaces() =>
        List(GetLink, 16, "list interfaces").ConvertAll(static body => ReadLink(body));

    public NetworkInterface? FindInterface(string name)
    {
        Span<byte> fixedPart = stackalloc byte[16];
        fixedPart.Clear();
        Span<byte> value = stackalloc byte[64];
        var length = Encoding.UTF8.GetBytes(name.AsSpan(0, Math.Min(name.Length, 15)), value);
        value[length] = 0;
        return Interface(fixedPart, LinkName, value[..(length + 1)]);
    }

    public NetworkInterface? FindInterface(int index)
    {
        Span<byte> fixedPart = stackalloc byte[16];
        fixedPart.Clear();
        MemoryMarshal.Write(fixedPart[4..], index);
        return Interface(fixedPart, 0, default);
    }

    public RouteFound? FindRoute(IPAddress address)
    {
        Span<byte> fixedPart = stackalloc byte[12];
        fixedPart.Clear();
        var bytes = address.GetAddressBytes();
        fixedPart[0] = Family(address);
        fixedPart[1] = (byte)(bytes.Length * 8);
        MemoryMarshal.Write(fixedPart[8..], RouteFibMatch);
        var body =
            Query(GetRoute, Request | Acknowledge, fixedPart, RouteDestination, bytes, "look up a route")
            .FirstOrDefault();
        if (body is null) return null;
        var attributes = body.AsSpan(12);
        var outgoing = NetlinkMessage.Find(attributes, RouteInterface);
        if (outgoing.Length != 4) return null;
        var direct = NetlinkMessage.Find(attributes, RouteGateway).IsEmpty && body[7] == RouteUnicast && body[1] > 0;
        return new RouteFound(MemoryMarshal.Read<int>(outgoing), body[1], direct);
    }

    /// <summary>Null if the interface has no route to the address, or the address is local.</summary>
    public NextHop? FindNextHop(IPAddress address, int interfaceIndex)
    {
        Span<byte> fixedPart = stackalloc byte[12];
        fixedPart.Clear();
        var bytes = address.GetAddressBytes();
        fixedPart[0] = Family(address);
        fixedPart[1] = (byte)(bytes.Length * 8);
        Span<byte> index = stackalloc byte[4];
        MemoryMarshal.Write(index, interfaceIndex);
        var body =
            Query(GetRoute, Request | Acknowledge, fixedPart, RouteDestination, bytes, "look up a route",
            RouteInterface, index).FirstOrDefault();
        if (body is null || body[7] != RouteUnicast) return null;
        var attributes = body.AsSpan(12);
        var source = NetlinkMessage.Find(attributes, RoutePreferredSource);
        if (source.Length != bytes.Length) return null;
        var gateway = NetlinkMessage.Find(attributes, RouteGateway);
        return new NextHop(gateway.Length == bytes.Length ? new IPAddress(gateway) : address, new IPAddress(source));
    }

    public void Dispose() => socket.Dispose();

    private static byte Family(IPAddress address) =>
        address.AddressFamily == AddressFamily.InterNetwork ? (byte)Libc.InterNetwork : (byte)Libc.InterNetwork6;

    private static string Text(ReadOnlySpan<byte> zeroTerminated) =>
        Encoding.UTF8.GetString(zeroTerminated.TrimEnd((byte)0));

    private ReadOnlySpan<byte> BuildChange(Span<byte> buffer, ushort type, ushort flags, VipClaim claim)
    {
        Span<byte> fixedPart = stackalloc byte[8];
        fixedPart.Clear();
        fixedPart[0] = Family(claim.Address);
        fixedPart[1] = (byte)claim.PrefixLength;
        var six = claim.Address.AddressFamily == AddressFamily.InterNetworkV6;
        if (six) fixedPart[2] = NoDuplicateDetection;
        MemoryMarshal.Write(fixedPart[4..], claim.InterfaceIndex);

        var request = new NetlinkMessage(buffer, type, flags, socket.NextSequence(), fixedPart);
        var address = claim.Address.GetAddressBytes();
        request.Add(AttributeLocal, address);
        request.Add(AttributeAddress, address);
        if (claim.Label is { } label && !six) request.Add(AttributeLabel, Encoding.UTF8.GetBytes(label + '\0'));
        if (claim.Broadcast is { } broadcast && !six) request.Add(AttributeBroadcast, broadcast.GetAddressBytes());
        if (type == NewAddress) request.Add(AttributeProtocol, [AgentProtocol]);
        if (type == NewAddress && (claim.LeaseSeconds > 0 || claim.IsLeftBehind || six))
        {
            // struct ifa_cacheinfo: preferred and valid seconds, two timestamps. IPv6 picks the newest of equal
            // addresses as the source. A preferred lifetime of 0 prevents that, and the address still responds.
            Span<byte> lifetimes = stackalloc byte[16];
            lifetimes.Clear();
            var valid = claim.LeaseSeconds > 0 ? claim.LeaseSeconds : uint.MaxValue;
            MemoryMarshal.Write(lifetimes, six || claim.IsLeftBehind ? 0 : valid);
            MemoryMarshal.Write(lifetimes[4..], valid);
            request.Add(AttributeLifetimes, lifetimes);
        }

        if (type == NewAddress && claim.IsWithinOwn)
        {
            Span<byte> more = stackalloc byte[4];
            // This attribute replaces the flags of the fixed part.
            MemoryMarshal.Write(more, NoRouteOfItsOwn | fixedPart[2]);
            request.Add(AttributeFlags, more);
        }

        return request.Finish();
    }

    private NetworkInterface? Interface(ReadOnlySpan<byte> fixedPart, ushort attribute, ReadOnlySpan<byte> value)
    {
        var body = Query(GetLink, Request | Acknowledge, fixedPart, attribute, value, "look up an interface")
            .FirstOrDefault();
        return body is null ? null : ReadLink(body);
    }

    internal static InterfaceAddress? ReadAddress(ReadOnlySpan<byte> body)
    {
        var attributes = body[8..];
        var address = NetlinkMessage.Find(attributes, AttributeLocal);
        if (address.IsEmpty) address = NetlinkMessage.Find(attributes, AttributeAddress);
        return address.Length is 4 or 16
            ? new InterfaceAddress(MemoryMarshal.Read<int>(body[4..]), new IPAddress(address), body[1],
                Text(NetlinkMessage.Find(attributes, AttributeLabel)),
                address.Length == 16 && (body[2] & DuplicateFound) != 0,
                address.Length == 4 && (body[2] & Secondary) != 0)
            {
                IsLeftBehind = address.Length == 4 && (body[2] & Deprecated) != 0,
                IsMarked = NetlinkMessage.Find(attributes, AttributeProtocol) is [AgentProtocol],
            }
            : null;
    }

    private static (int InterfaceIndex, IPAddress? Gateway)? ReadRoute(ReadOnlySpan<byte> body)
    {
        var attributes = body[12..];
        var outgoing = NetlinkMessage.Find(attributes, RouteInterface);
        if (outgoing.Length != 4) return null;
        var gateway = NetlinkMessage.Find(attributes, RouteGateway);
        return (MemoryMarshal.Read<int>(outgoing), gateway.Length is 4 or 16 ? new IPAddress(gateway) : null);
    }

    internal static NetworkInterface ReadLink(ReadOnlySpan<byte> body)
    {
        var attributes = body[16..];
        var flags = MemoryMarshal.Read<uint>(body[8..]);
        var hardware = NetlinkMessage.Find(attributes, LinkHardwareAddress);
        var kind = NetlinkMessage.Find(NetlinkMessage.Find(attributes, LinkInformation), LinkKind);
        return new NetworkInterface(
            MemoryMarshal.Read<int>(body[4..]), Text(NetlinkMessage.Find(attributes, LinkName)),
            (flags & LinkUp) != 0, (flags & LinkLowerUp) != 0, (flags & LinkLoopback) != 0,
            hardware.Length == 6 ? hardware.ToArray() : default(ReadOnlyMemory<byte>), Text(kind),
            (flags & LinkNoArp) == 0, !NetlinkMessage.Find(attributes, LinkMaster).IsEmpty
                && Text(NetlinkMessage.Find(NetlinkMessage.Find(attributes, LinkInformation), LinkPortKind)) != "vrf")
        {
            Parent = Number(attributes, LinkParent), Master = Number(attributes, LinkMaster),
            Mtu = Number(attributes, LinkMtu), CarrierChanges = Number(attributes, LinkCarrierChanges),
        };
    }

    private static int Number(ReadOnlySpan<byte> attributes, ushort wanted) =>
        NetlinkMessage.Find(attributes, wanted) is { Length: 4 } value ? MemoryMarshal.Read<int>(value) : 0;

    private List<byte[]> List(ushort type, int fixedBytes, string purpose) =>
        Query(type, Request | Acknowledge | Dump, new byte[fixedBytes], 0, default, purpose);

    /// <summary>Returns the response bodies; empty if the object does not exist.</summary>
    private List<byte[]> Query(
        ushort type, ushort flags, ReadOnlySpan<byte> fixedPart, ushort attribute, ReadOnlySpan<byte> value,
        string purpose, ushort attribute2 = 0, ReadOnlySpan<byte> value2 = default)
    {
        Span<byte> buffer = stackalloc byte[RequestBytes];
        for (var attempt = 1; ; attempt++)
        {
            var request = new NetlinkMessage(buffer, type, flags, socket.NextSequence(), fixedPart);
            if (attribute != 0) request.Add(attribute, value);
            if (attribute2 != 0) request.Add(attribute2, value2);
            var bodies = new List<byte[]>();
            var errno = socket.Exchange(request, body => bodies.Add(body.ToArray()));
            if (errno is Errno.NoDevice or Errno.NetworkUnreachable or Errno.HostUnreachable or Errno.NoDeviceAddress)
                return [];
            if (errno != Errno.None) throw new NetlinkException($"cannot {purpose}: {Errno.Text(errno)}");
            if (!socket.WasDumpInterrupted || attempt == DumpAttempts) return bodies;
        }
    }
}
