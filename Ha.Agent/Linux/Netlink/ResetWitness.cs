using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Linux.Netlink;

/// <summary>
/// Captures some tickled connections outside this host's firewall. If clients reply but no reset leaves, they cannot
/// learn that their connections have ended.
/// </summary>
internal sealed class ResetWitness : IDisposable
{
    public const int MaxConnections = 8;

    private const int SeenBytes = 96;
    private const int MaxPackets = 256;
    private const int SixHeaderBytes = 40;
    private const byte Tcp = 6;
    private const byte Synchronize = 0x02;
    private const byte Reset = 0x04;

    private readonly HashSet<ClientConnection> connections;
    private readonly HashSet<ClientConnection> answered = [];
    private readonly int descriptor;
    private bool anyReset;

    public ResetWitness(IEnumerable<ClientConnection> connections)
    {
        this.connections = [.. connections.Take(MaxConnections)];
        descriptor = SocketFilter.OpenCapture(Filter());
    }

    /// <summary>Whether clients have answered, and none was reset.</summary>
    public bool SeesNoReset()
    {
        Span<byte> packet = stackalloc byte[SeenBytes];
        for (var i = 0; i < MaxPackets && TryTake(packet, out var length, out var isOutgoing); i++)
            Inspect(packet[..length], isOutgoing);
        return answered.Count > 0 && !anyReset;
    }

    public void Dispose()
    {
        if (descriptor >= 0) _ = Libc.Close(descriptor);
    }

    /// <summary>Matches packets whose source or destination port is a client's.</summary>
    private ulong[] Filter()
    {
        var ports = connections.Select(static connection => connection.ClientPort).Distinct().ToArray();
        var program = new List<ulong>(SocketFilter.LoadTransportOffset);
        for (var which = 0u; which < 2; which++)
        {
            program.Add(SocketFilter.Instruction(0x48, 0, 0, which * 2));
            for (var i = 0; i < ports.Length; i++)
            {
                // Skip the remaining comparisons (for the source port, the whole second half too) and the reject.
                var left = ports.Length - 1 - i + (which == 0 ? ports.Length + 1 : 0) + 1;
                program.Add(SocketFilter.Instruction(0x15, (byte)left, 0, ports[i]));
            }
        }

        return [.. program, SocketFilter.Refuse, SocketFilter.Accept(SeenBytes)];
    }

    private void Inspect(ReadOnlySpan<byte> packet, bool isOutgoing)
    {
        var isSix = packet.Length > 0 && packet[0] >> 4 == 6;
        var header = isSix ? SixHeaderBytes : packet.Length > 0 ? (packet[0] & 0xF) * 4 : 0;
        if (packet.Length < header + 14 || header < 20 || packet[isSix ? 6 : 9] != Tcp) return;
        var source = isSix ? BinaryPrimitives.ReadUInt128BigEndian(packet[8..])
            : RawSocketAddress.Mapped(BinaryPrimitives.ReadUInt32BigEndian(packet[12..]));
        var target = isSix ? BinaryPrimitives.ReadUInt128BigEndian(packet[24..])
            : RawSocketAddress.Mapped(BinaryPrimitives.ReadUInt32BigEndian(packet[16..]));
        var sourcePort = BinaryPrimitives.ReadUInt16BigEndian(packet[header..]);
        var targetPort = BinaryPrimitives.ReadUInt16BigEndian(packet[(header + 2)..]);
        var flags = packet[header + 13];
        if (isOutgoing)
            anyReset |= (flags & Reset) != 0 && connections.Contains(new(source, sourcePort, target, targetPort));
        else if ((flags & (Synchronize | Reset)) == 0
            && connections.TryGetValue(new(target, targetPort, source, sourcePort), out var one)) answered.Add(one);
    }

    private bool TryTake(Span<byte> packet, out int length, out bool isOutgoing) =>
        (length = Libc.ReceiveFrame(descriptor, packet, out _, out isOutgoing)) >= 0;
}
