using Ha.Agent.Linux.Interop;
using static Ha.Agent.Linux.Interop.SocketFilter;

namespace Ha.Agent.Linux.Netlink;

/// <summary>
/// Captures the SYNs and SYN-ACKs that arrive for some addresses, before any bridge, firewall or NAT. The kernel has no
/// event for a new socket, and those of conntrack would make it track every connection.
/// </summary>
internal sealed class SynCapture : IDisposable
{
    /// <summary>The most packets of one reading. The buffer holds them even if each occupies a page.</summary>
    public const int MaxPackets = 1000;

    private const int BufferBytes = MaxPackets * 4096, SeenBytes = 64, SixHeaderBytes = 40, MaxFiltered = 64;
    private const int PacketLevel = 263, IgnoreOutgoing = 23;
    private const uint Tcp = 6, Syn = 0x02;

    private IReadOnlySet<UInt128> addresses = ImmutableHashSet<UInt128>.Empty;

    public SynCapture()
    {
        _ = Libc.SetOption(Descriptor, PacketLevel, IgnoreOutgoing, 1);
        if (Libc.SetOption(Descriptor, Libc.SocketLevel, Libc.ReceiveBufferForce, BufferBytes) != Errno.None)
            _ = Libc.SetOption(Descriptor, Libc.SocketLevel, Libc.ReceiveBuffer, BufferBytes);
    }

    /// <summary>Readable while a packet waits; negative if the kernel has refused the capture.</summary>
    public int Descriptor { get; } = OpenCapture([Refuse]);

    public void Watch(IReadOnlySet<UInt128> targets) => _ = Attach(Descriptor, Filter(addresses = targets));

    /// <param name="found">Takes each connection, and the interface on which its packet has arrived.</param>
    /// <returns>False if packets may be missing.</returns>
    public bool Read(Action<ClientConnection, int> found)
    {
        Span<byte> packet = stackalloc byte[SeenBytes];
        for (var count = 0; count < MaxPackets; count++)
        {
            if (Libc.ReceiveFrame(Descriptor, packet, out var link, out _) < 0) return Descriptor >= 0;
            var connection = Parse(packet);
            // A client that uses the address as its source is on this host, and no other node can reach it.
            if (addresses.Contains(connection.Own) && connection.Client != connection.Own) found(connection, link);
        }

        return false;
    }

    public void Dispose()
    {
        if (Descriptor >= 0) _ = Libc.Close(Descriptor);
    }

    private static ClientConnection Parse(ReadOnlySpan<byte> packet)
    {
        var isSix = packet[0] >> 4 == 6;
        var ports = packet[(isSix ? SixHeaderBytes : (packet[0] & 0xF) * 4)..];
        return new(ClientConnection.ReadAddress(isSix ? packet[24..40] : packet[16..20]),
            BinaryPrimitives.ReadUInt16BigEndian(ports[2..]),
            ClientConnection.ReadAddress(isSix ? packet[8..24] : packet[12..16]),
            BinaryPrimitives.ReadUInt16BigEndian(ports));
    }

    private static ulong[] Filter(IReadOnlySet<UInt128> targets) =>
    [
        // The flags come first, because they reject most packets.
        .. LoadTransportOffset, Instruction(0x50, 0, 0, 13), Instruction(0x45, 1, 0, Syn), Refuse,
        // A peer's probe never becomes a connection.
        .. ProbeSegment.TestPort(0, 0, 3), Instruction(0x48, 0, 0, 14), Instruction(0x15, 0, 1, ProbeSegment.Window),
        Refuse,
        Instruction(0x30, 0, 0, 0), Instruction(0x35, 4, 0, 0x60),
        // For IPv4, and then for IPv6: compare the protocol, and load the last four bytes of the target.
        Instruction(0x30, 0, 0, 9), Instruction(0x15, 0, 4, Tcp), Instruction(0x20, 0, 0, 16),
        Instruction(0x05, 0, 0, 4),
        Instruction(0x30, 0, 0, 6), Instruction(0x15, 1, 0, Tcp), Refuse, Instruction(0x20, 0, 0, 36),
        .. targets.Take(MaxFiltered)
            .SelectMany(static target => new[] { Instruction(0x15, 0, 1, (uint)target), Accept(SeenBytes) }),
        targets.Count > MaxFiltered ? Accept(SeenBytes) : Refuse,
    ];
}
