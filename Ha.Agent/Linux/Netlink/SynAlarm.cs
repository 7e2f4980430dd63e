using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Linux.Netlink;

/// <summary>
/// Two descriptors that become readable when a TCP SYN reaches this host, before any NAT. A node without clients sleeps
/// on them instead of polling. Their buffers are tiny: the kernel drops all further SYNs for them without a copy.
/// </summary>
internal sealed unsafe class SynAlarm : IDisposable
{
    private const uint Tcp = 6;
    private const uint Syn = 0x02;
    private const uint SynAndAck = 0x12;
    private const int MaxQueued = 16;

    // Load the protocol, compare it, load the TCP flags behind the IP header.
    private static readonly ulong[] FourFilter = Filter(
        SocketFilter.Instruction(0x30, 0, 0, 9), SocketFilter.Instruction(0x15, 0, 4, Tcp),
        SocketFilter.Instruction(0xB1, 0, 0, 0), SocketFilter.Instruction(0x50, 0, 0, 13));

    private static readonly ulong[] SixFilter = Filter(
        SocketFilter.Instruction(0x30, 0, 0, 6), SocketFilter.Instruction(0x15, 0, 3, Tcp),
        SocketFilter.Instruction(0x30, 0, 0, 53));

    /// <summary>The descriptor for IPv4; negative if the kernel has refused it.</summary>
    public int Four { get; } = Open(0x0800, FourFilter);

    /// <summary>The descriptor for IPv6; negative if the kernel has refused it.</summary>
    public int Six { get; } = Open(NeighbourFrames.Ip6Protocol, SixFilter);

    /// <summary>Whether a SYN has arrived since the last call. Always true without the descriptors.</summary>
    public bool Reset() => Drain(Four) | Drain(Six);

    public void Dispose()
    {
        if (Four >= 0) _ = Libc.Close(Four);
        if (Six >= 0) _ = Libc.Close(Six);
    }

    private static ulong[] Filter(params ReadOnlySpan<ulong> loadFlags) =>
    [
        .. loadFlags, SocketFilter.Instruction(0x54, 0, 0, SynAndAck), SocketFilter.Instruction(0x15, 1, 0, Syn),
        SocketFilter.Refuse, SocketFilter.Accept(1),
    ];

    private static bool Drain(int descriptor)
    {
        byte ignored;
        var count = 0;
        while (count < MaxQueued && Libc.Receive(descriptor, &ignored, 1, Libc.MessageDontWait) >= 0) count++;
        return count > 0 || descriptor < 0;
    }

    private static int Open(ushort protocol, ulong[] filter)
    {
        // With protocol 0 nothing arrives before the filter is attached.
        var descriptor = Libc.Socket(Libc.Packet, Libc.Datagram | Libc.NonBlocking | Libc.SocketCloseOnExec, 0);
        if (descriptor < 0) return descriptor;
        Span<byte> address = stackalloc byte[20];
        address.Clear();
        // Zero asks for the smallest buffer.
        _ = Libc.SetOption(descriptor, Libc.SocketLevel, Libc.ReceiveBuffer, address[..4]);
        MemoryMarshal.Write(address, (ushort)Libc.Packet);
        BinaryPrimitives.WriteUInt16BigEndian(address[2..], protocol);
        if (SocketFilter.Attach(descriptor, filter) == Errno.None && Libc.Bind(descriptor, address) == Errno.None)
            return descriptor;
        _ = Libc.Close(descriptor);
        return -1;
    }
}
