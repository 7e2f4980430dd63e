using Ha.Agent.Linux.Interop;
using Ha.Agent.Node.Loop;
using Ha.Core.Compatibility.Vrrp;

namespace Ha.Agent.Addresses.Vrrp;

/// <summary>
/// Captures the advertisements on this host, also those that its own keepalived sends. It sends none.
/// </summary>
internal static unsafe class VrrpListener
{
    /// <summary>ETH_P_ALL in network byte order. No other protocol shows outgoing packets.</summary>
    private const int AllProtocols = 0x0300;

    private const int MaxPackets = 100_000;
    private const ushort LoadByte = 0x30, JumpIfEqual = 0x15;

    public static List<VrrpPacket> Listen(TimeSpan duration)
    {
        var descriptor =
            Libc.Socket(Libc.Packet, Libc.Datagram | Libc.NonBlocking | Libc.SocketCloseOnExec, AllProtocols);
        if (descriptor < 0) throw new IOException(Errno.Text(Marshal.GetLastPInvokeError()));
        using var handle = new Microsoft.Win32.SafeHandles.SafeFileHandle(descriptor, ownsHandle: true);
        // The protocol is byte 9 of an IPv4 header, and byte 6 of an IPv6 header.
        _ = SocketFilter.Attach(descriptor,
        [
            SocketFilter.Instruction(LoadByte, 0, 0, 9),
                SocketFilter.Instruction(JumpIfEqual, 2, 0, Advertisement.IpProtocol),
            SocketFilter.Instruction(LoadByte, 0, 0, 6),
            SocketFilter.Instruction(JumpIfEqual, 0, 1, Advertisement.IpProtocol),
            SocketFilter.Accept(VrrpPacket.MaxLength), SocketFilter.Refuse,
        ]);
        List<VrrpPacket> packets = [];
        var buffer = stackalloc byte[VrrpPacket.MaxLength];
        for (var end = LoopClocks.Monotonic + duration; LoopClocks.Monotonic < end && packets.Count < MaxPackets;)
        {
            LoopCalls.Poll([new() { Descriptor = descriptor, Events = Libc.PollIn }], end - LoopClocks.Monotonic);
            var length = (int)Libc.Receive(descriptor, buffer, VrrpPacket.MaxLength, 0);
            if (length > 0 && VrrpPacket.Read(new(buffer, length)) is { } packet) packets.Add(packet);
        }

        return packets;
    }
}
