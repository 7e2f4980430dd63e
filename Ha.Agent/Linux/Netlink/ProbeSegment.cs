using Ha.Core.Primitives;
using static Ha.Agent.Linux.Interop.SocketFilter;

namespace Ha.Agent.Linux.Netlink;

/// <summary>A TCP segment without data that the prober sends as a frame. IPv4 is mapped into IPv6.</summary>
/// <param name="SegmentSize">The MSS option, which only a SYN has.</param>
internal readonly record struct ProbeSegment(
    UInt128 Source, ushort SourcePort, UInt128 Target, ushort Port, uint Sequence, byte Flags, ushort SegmentSize)
{
    public const byte Syn = 0x02, Reset = 0x04, Ack = 0x10;

    /// <summary>The source ports, which lie above those that Linux assigns by default.</summary>
    public const ushort FirstPort = 61_008, PortCount = 16;

    /// <summary>Together with the source port, this window distinguishes a probe from a client's segment.</summary>
    public const ushort Window = 1001;

    /// <summary>The port that is probed on an address without a known one: discard (RFC 863).</summary>
    public const ushort UnusedPort = 9;

    public const int MaxFrameBytes = NeighbourFrames.EthernetHeader + 40 + 24;

    private const byte Tcp = 6, Hops = 64;

    /// <summary>The segment that ends the handshake which this SYN has begun.</summary>
    public ProbeSegment Abort => this with { Sequence = Sequence + 1, Flags = Reset };

    public static bool IsProbePort(int port) => port is >= FirstPort and < FirstPort + PortCount;

    /// <summary>Three BPF instructions that test whether a port of the TCP header at X is one of the prober.</summary>
    public static ulong[] TestPort(uint offset, byte whenTrue, byte whenFalse) =>
    [
        Instruction(0x48, 0, 0, offset), Instruction(0x54, 0, 0, 0x10000 - PortCount),
        Instruction(0x15, whenTrue, whenFalse, FirstPort),
    ];

    /// <param name="frame">Has room for <see cref="MaxFrameBytes"/>.</param>
    public Span<byte> Write(Span<byte> frame, ReadOnlySpan<byte> from, ulong to)
    {
        frame.Clear();
        CapturedFrame.WriteHardware(frame, to);
        from.CopyTo(frame[6..]);
        var (isFour, length) = (ClientConnection.IsIPv4(Target), Flags == Syn ? 24 : 20);
        BinaryPrimitives.WriteUInt16BigEndian(frame[12..], isFour ? (ushort)0x0800 : NeighbourFrames.Ip6Protocol);
        var ip = frame.Slice(NeighbourFrames.EthernetHeader, isFour ? 20 : 40);
        var addresses = ip[(isFour ? 12 : 8)..];
        ClientConnection.WriteAddress(addresses, Source);
        ClientConnection.WriteAddress(addresses[(addresses.Length / 2)..], Target);
        if (isFour)
        {
            (ip[0], ip[3], ip[6], ip[8], ip[9]) = (0x45, (byte)(ip.Length + length), 0x40, Hops, Tcp);
            BinaryPrimitives.WriteUInt16BigEndian(ip[10..], InternetChecksum.Of(ip));
        }
        else
        {
            (ip[0], ip[5], ip[6], ip[7]) = (0x60, (byte)length, Tcp, Hops);
        }

        var tcp = frame.Slice(NeighbourFrames.EthernetHeader + ip.Length, length);
        BinaryPrimitives.WriteUInt16BigEndian(tcp, SourcePort);
        BinaryPrimitives.WriteUInt16BigEndian(tcp[2..], Port);
        BinaryPrimitives.WriteUInt32BigEndian(tcp[4..], Sequence);
        (tcp[12], tcp[13]) = ((byte)(length / 4 << 4), Flags);
        BinaryPrimitives.WriteUInt16BigEndian(tcp[14..], Window);
        if (Flags == Syn) BinaryPrimitives.WriteUInt32BigEndian(tcp[20..], 0x0204_0000u | SegmentSize);
        BinaryPrimitives.WriteUInt16BigEndian(
            tcp[16..], InternetChecksum.Of(tcp, InternetChecksum.Sum(addresses) + length + Tcp));
        return frame[..Math.Max(60, NeighbourFrames.EthernetHeader + ip.Length + length)];
    }
}
