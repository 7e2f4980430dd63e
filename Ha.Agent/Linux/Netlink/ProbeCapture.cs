using Ha.Agent.Linux.Interop;
using static Ha.Agent.Linux.Interop.SocketFilter;

namespace Ha.Agent.Linux.Netlink;

/// <summary>What a <see cref="ProbeCapture"/> receives.</summary>
internal enum CaptureScope
{
    Nothing = 0,

    /// <summary>The replies to this host's probes, and the probes of other nodes.</summary>
    Probes,

    /// <summary>The same, and the ARP requests of all hosts.</summary>
    ProbesAndRequests,

    /// <summary>All handshakes, in both directions. The kernel then clones each packet that it sends.</summary>
    Handshakes,
}

/// <summary>Receives the prober's frames on all Ethernet interfaces, outside this host's firewall.</summary>
internal sealed unsafe class ProbeCapture : IDisposable
{
    private const int SeenBytes = 96, AddressBytes = 20, PacketLevel = 263, IgnoreOutgoing = 23;
    private const uint ProtocolField = 0xFFFFF000, HardwareTypeField = 0xFFFFF000 + 28; // SKF_AD_PROTOCOL, _HATYPE

    private CaptureScope scope;

    /// <exception cref="NetlinkException">The kernel refuses the socket.</exception>
    public ProbeCapture()
    {
        if (Descriptor < 0)
            throw new NetlinkException($"cannot open a packet socket: {Errno.Text(Marshal.GetLastPInvokeError())}");
        _ = Libc.SetOption(Descriptor, PacketLevel, IgnoreOutgoing, 1);
    }

    public int Descriptor { get; } = OpenCapture([Refuse]);

    /// <summary>Changes the filter, because closing a packet socket waits for the kernel.</summary>
    public void Receive(CaptureScope wanted)
    {
        if (wanted == scope || Attach(Descriptor, Filter(wanted)) != Errno.None) return;
        _ = Libc.SetOption(Descriptor, PacketLevel, IgnoreOutgoing, wanted == CaptureScope.Handshakes ? 0 : 1);
        scope = wanted;
    }

    /// <summary>Never waits or allocates.</summary>
    public bool TryRead(out CapturedFrame frame)
    {
        var packet = stackalloc byte[SeenBytes];
        var link = stackalloc byte[AddressBytes];
        var vector = new IoVector { Base = packet, Length = SeenBytes };
        var header = new MessageHeader { Name = link, NameLength = AddressBytes, Vectors = &vector, VectorCount = 1 };
        var length = (int)Libc.ReceiveMessage(Descriptor, &header, Libc.MessageDontWait);
        frame = length < 0 ? default : CapturedFrame.Parse(new(packet, length), new(link, AddressBytes));
        return length >= 0;
    }

    public void Dispose() => _ = Libc.Close(Descriptor);

    private static ulong[] Filter(CaptureScope scope) => scope == CaptureScope.Nothing ? [Refuse] :
    [
        Instruction(0x20, 0, 0, HardwareTypeField), Instruction(0x15, 1, 0, 1), Refuse,
        .. scope == CaptureScope.Handshakes ? [] : Neighbours(scope == CaptureScope.ProbesAndRequests),
        // Only TCP continues, and only with SYN or RST.
        Instruction(0x20, 0, 0, ProtocolField), Instruction(0x15, 0, 2, 0x0800), Instruction(0x30, 0, 0, 9),
        Instruction(0x05, 0, 0, 2), Instruction(0x15, 0, 2, NeighbourFrames.Ip6Protocol), Instruction(0x30, 0, 0, 6),
        Instruction(0x15, 1, 0, 6), Refuse, .. LoadTransportOffset,
        Instruction(0x50, 0, 0, 13), Instruction(0x45, 1, 0, ProbeSegment.Syn | ProbeSegment.Reset), Refuse,
        .. scope == CaptureScope.Handshakes ? Handshakes() : Probes(),
        Accept(SeenBytes), Refuse,
    ];

    private static ulong[] Neighbours(bool withRequests) =>
    [
        Instruction(0x20, 0, 0, ProtocolField), Instruction(0x15, 0, 4, NeighbourFrames.ArpProtocol),
        Instruction(0x28, 0, 0, 6), Instruction(0x15, 0, withRequests ? (byte)0 : (byte)1, NeighbourFrames.ArpReply),
        Accept(SeenBytes), Refuse,
        Instruction(0x15, 0, 5, NeighbourFrames.Ip6Protocol), Instruction(0x30, 0, 0, 6), Instruction(0x15, 0, 3, 58),
        Instruction(0x30, 0, 0, 40), Instruction(0x15, 0, 1, NeighbourFrames.NeighbourAdvertisement), Accept(SeenBytes),
    ];

    // A SYN, or a reset from the unused port.
    private static ulong[] Handshakes() =>
    [
        Instruction(0x45, 2, 0, ProbeSegment.Syn), Instruction(0x48, 0, 0, 0),
        Instruction(0x15, 0, 1, ProbeSegment.UnusedPort),
    ];

    // To a port of the prober, or from one with its window.
    private static ulong[] Probes() =>
    [
        .. ProbeSegment.TestPort(2, 5, 0), .. ProbeSegment.TestPort(0, 0, 3),
        Instruction(0x48, 0, 0, 14), Instruction(0x15, 0, 1, ProbeSegment.Window),
    ];
}
