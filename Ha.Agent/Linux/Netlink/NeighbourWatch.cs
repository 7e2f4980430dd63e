using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Linux.Netlink;

/// <summary>The kind of frame in which a host claims an address.</summary>
internal enum ClaimKind
{
    /// <summary>Ordinary ARP traffic with the address as its sender.</summary>
    Traffic = 0,

    /// <summary>Gratuitous ARP, or an unsolicited neighbour advertisement.</summary>
    Announcement = 1,

    /// <summary>The reply to an ARP probe, or a solicited neighbour advertisement.</summary>
    Response = 2,
}

/// <summary>A claim of an address by a host on the link.</summary>
/// <param name="HardwareAddress">Ethernet address of that host, 6 bytes.</param>
internal sealed record NeighbourClaim(int InterfaceIndex, IPAddress Address, byte[] HardwareAddress, ClaimKind Kind)
{
    /// <summary>Whether it answers a request.</summary>
    public bool IsReply { get; init; }

    /// <summary><c>02:00:00:00:00:99</c>.</summary>
    public string HardwareText => NeighbourFrames.Text(HardwareAddress);

    /// <summary>Whether it can be from an interface's link. A port's frames arrive on its bridge or bond.</summary>
    public bool ArrivesFor(NetworkInterface link) => link.Index == InterfaceIndex || link.IsPort;
}

/// <summary>Captures other hosts' claims: ARP senders and neighbour advertisement targets.</summary>
internal sealed class NeighbourWatch : IDisposable
{
    private const int PacketLevel = 263;
    private const int IgnoreOutgoing = 23;
    private const int BufferBytes = 2048;
    private const int ClaimsPerRead = 64;
    private const int NetworkHeader = NeighbourFrames.EthernetHeader;
    private const int Icmp6 = NetworkHeader + 40;
    private const byte SolicitedFlag = 0x40;

    private readonly byte[] buffer = new byte[BufferBytes];

    /// <summary>Readable when ARP packets wait; -1 while closed.</summary>
    public int Arp { get; private set; } = -1;

    /// <summary>Readable when neighbour advertisements wait; -1 while closed.</summary>
    public int Discovery { get; private set; } = -1;

    /// <summary>Does nothing if already open.</summary>
    public void Open()
    {
        if (Arp >= 0) return;
        Arp = Open(NeighbourFrames.ArpProtocol);
        Discovery = Open(NeighbourFrames.Ip6Protocol);
        // Classic BPF for next header 58 (ICMPv6), type 136, so that other IPv6 packets cause no wake-up.
        Require(SocketFilter.Attach(Discovery,
        [
            SocketFilter.Instruction(0x30, 0, 0, NetworkHeader + 6), SocketFilter.Instruction(0x15, 0, 3, 58),
            SocketFilter.Instruction(0x30, 0, 0, Icmp6),
            SocketFilter.Instruction(0x15, 0, 1, NeighbourFrames.NeighbourAdvertisement), SocketFilter.Accept(0xFFFF),
            SocketFilter.Refuse,
        ]));
    }

    public void Close()
    {
        if (Arp >= 0) _ = Libc.Close(Arp);
        if (Discovery >= 0) _ = Libc.Close(Discovery);
        Arp = Discovery = -1;
    }

    /// <summary>Reads a bounded number of pending frames.</summary>
    /// <param name="wanted">Whether an address, 4 or 16 bytes, is of interest.</param>
    /// <param name="otherReply">Receives the MAC address that has answered an ARP request for any other one.</param>
    public void Read(
        Func<ReadOnlyMemory<byte>, bool> wanted, List<NeighbourClaim> claims, Action<ReadOnlySpan<byte>> otherReply)
    {
        for (var i = 0; i < ClaimsPerRead && Take(Arp, out var length, out var link); i++)
        {
            if (length < NetworkHeader + 28) continue;
            var sender = buffer.AsMemory(NetworkHeader + 14, 4);
            var arp = buffer.AsSpan(NetworkHeader);
            var kind = KindOfArp(arp);
            var isReply = arp[7] == NeighbourFrames.ArpReply && kind != ClaimKind.Announcement;
            if (wanted(sender))
                claims.Add(new(link, new IPAddress(sender.Span), arp[8..14].ToArray(), kind) { IsReply = isReply });
            else if (isReply) otherReply(arp[8..14]);
        }

        for (var i = 0; i < ClaimsPerRead && Take(Discovery, out var length, out var link); i++)
        {
            if (length < Icmp6 + 24) continue;
            var target = buffer.AsMemory(Icmp6 + 8, 16);
            if (!wanted(target)) continue;
            var kind = (buffer[Icmp6 + 4] & SolicitedFlag) != 0 ? ClaimKind.Response : ClaimKind.Announcement;
            // The option may be missing; the frame's own sender is as good.
            claims.Add(
                new(link, new IPAddress(target.Span), buffer[6..12], kind) { IsReply = kind == ClaimKind.Response });
        }
    }

    public void Dispose() => Close();

    private static ClaimKind KindOfArp(ReadOnlySpan<byte> arp)
    {
        var target = arp[24..28];
        if (target.SequenceEqual(arp[14..18])) return ClaimKind.Announcement;
        return arp[7] == NeighbourFrames.ArpReply && !target.ContainsAnyExcept((byte)0)
            ? ClaimKind.Response : ClaimKind.Traffic;
    }

    private bool Take(int descriptor, out int length, out int link) =>
        (length = Libc.ReceiveFrame(descriptor, buffer, out link, out _)) >= 0;

    private int Open(ushort protocol)
    {
        var order = BinaryPrimitives.ReverseEndianness(protocol);
        var descriptor = Libc.Socket(Libc.Packet, Libc.Raw | Libc.NonBlocking | Libc.SocketCloseOnExec, order);
        if (descriptor < 0) Require(Marshal.GetLastPInvokeError());
        // Unsupported before Linux 4.20; there, outgoing frames are recognized by their sender.
        _ = Libc.SetOption(descriptor, PacketLevel, IgnoreOutgoing, 1);
        return descriptor;
    }

    private void Require(int errno)
    {
        if (errno == Errno.None) return;
        Close();
        throw new NetlinkException(
            $"cannot listen for address conflicts: {Errno.Text(errno)}; run as root or with CAP_NET_RAW");
    }
}
