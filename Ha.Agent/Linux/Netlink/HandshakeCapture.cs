using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Linux.Netlink;

/// <summary>Captures the SYN-ACKs that other hosts send to this one, outside its firewall.</summary>
/// <param name="ports">The servers' ports; at most 255.</param>
internal sealed class HandshakeCapture(IReadOnlyList<int> ports) : IDisposable
{
    private const int SeenBytes = 96, MaxPackets = 1024, SixHeaderBytes = 40, LoopbackIndex = 1;
    private const uint SynAck = 0x12;

    private readonly int descriptor = SocketFilter.OpenCapture(Filter(ports));

    /// <summary>The servers that have accepted a connection.</summary>
    public HashSet<IPEndPoint> Read()
    {
        var servers = new HashSet<IPEndPoint>();
        Span<byte> packet = stackalloc byte[SeenBytes];
        for (var i = 0; i < MaxPackets && Libc.ReceiveFrame(descriptor, packet, out var link, out var isOwn) > 0; i++)
        {
            var isSix = packet[0] >> 4 == 6;
            if (isOwn || link == LoopbackIndex || packet[isSix ? 6 : 9] != (byte)ProtocolType.Tcp) continue;
            servers.Add(new(new IPAddress(isSix ? packet[8..24] : packet[12..16]),
                BinaryPrimitives.ReadUInt16BigEndian(packet[(isSix ? SixHeaderBytes : (packet[0] & 0xF) * 4)..])));
        }

        return servers;
    }

    public void Dispose()
    {
        if (descriptor >= 0) _ = Libc.Close(descriptor);
    }

    private static ulong[] Filter(IReadOnlyList<int> ports) =>
    [
        .. SocketFilter.LoadTransportOffset,
        // The flags, and then the source port.
        SocketFilter.Instruction(0x50, 0, 0, 13), SocketFilter.Instruction(0x54, 0, 0, SynAck),
        SocketFilter.Instruction(0x15, 1, 0, SynAck), SocketFilter.Refuse, SocketFilter.Instruction(0x48, 0, 0, 0),
        .. ports.Select((port, index) => SocketFilter.Instruction(0x15, (byte)(ports.Count - index), 0, (uint)port)),
        SocketFilter.Refuse, SocketFilter.Accept(SeenBytes),
    ];
}
