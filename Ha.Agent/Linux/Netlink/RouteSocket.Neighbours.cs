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

    /// <summary>Triggers neighbour resolution without waiting for it. A resolved entry is unchanged.</summary>
    public void ResolveNeighbour(IPAddress neighbour, int interfaceIndex)
    {
        Span<byte> fixedPart = stackalloc byte[12];
        fixedPart.Clear();
        fixedPart[0] = Family(neighbour);
        MemoryMarshal.Write(fixedPart[4..], interfaceIndex);
        fixedPart[10] = InUse;
        var request = new NetlinkMessage(stackalloc byte[RequestBytes], NewNeighbour,
            Request | Acknowledge | Create | Exclusive, socket.NextSequence(), fixedPart);
        request.Add(NeighbourAddress, neighbour.GetAddressBytes());
        if (socket.Exchange(request) is var errno and not (Errno.None or Errno.Exists))
            throw new NetlinkException($"cannot resolve neighbor {neighbour}: {Errno.Text(errno)}");
    }

    /// <summary>Neighbours with packets queued for address resolution.</summary>
    public List<IPAddress> ListUnresolvedNeighbours(int interfaceIndex) =>
        ListNeighbours(interfaceIndex, static body => (MemoryMarshal.Read<ushort>(body.AsSpan(8)) & Incomplete) != 0);

    /// <summary>The addresses that the kernel has learnt for some hardware addresses behind an interface.</summary>
    public List<IPAddress> ListAddressesOf(IReadOnlyCollection<string> hardware, int interfaceIndex) =>
        ListNeighbours(interfaceIndex, body => NetlinkMessage.Find(body.AsSpan(12), NeighbourHardware)
            is { Length: 6 } found && hardware.Contains(NeighbourFrames.Text(found)));

    private List<IPAddress> ListNeighbours(int interfaceIndex, Func<byte[], bool> isWanted)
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
