using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Linux.Netlink;

/// <summary>A send-only packet socket for complete Ethernet frames.</summary>
internal sealed unsafe class FrameSocket : IDisposable
{
    /// <summary>The result of a frame that the budget does not allow; no errno is negative.</summary>
    public const int OverBudget = -1;

    private readonly int descriptor;
    private readonly ArpBudget? budget;

    /// <param name="purpose">Used in the error message.</param>
    public FrameSocket(string purpose, ArpBudget? budget = null)
    {
        this.budget = budget;
        descriptor = Libc.Socket(Libc.Packet, Libc.Raw | Libc.NonBlocking | Libc.SocketCloseOnExec, 0);
        if (descriptor >= 0) return;
        var errno = Marshal.GetLastPInvokeError();
        throw new NetlinkException(
            $"cannot open a packet socket for {purpose}: {Errno.Text(errno)}; run as root or with CAP_NET_RAW");
    }

    /// <summary>Returns 0, errno or <see cref="OverBudget"/>. Never waits or allocates.</summary>
    public int Send(int interfaceIndex, ReadOnlySpan<byte> frame, ArpPriority priority = ArpPriority.Probe)
    {
        if (BinaryPrimitives.ReadUInt16BigEndian(frame[12..]) == NeighbourFrames.ArpProtocol
            && budget?.TryTake(priority, Stopwatch.GetElapsedTime(0)) == false) return OverBudget;
        // struct sockaddr_ll
        Span<byte> to = stackalloc byte[20];
        to.Clear();
        MemoryMarshal.Write(to, (ushort)Libc.Packet);
        frame.Slice(12, 2).CopyTo(to[2..]);
        MemoryMarshal.Write(to[4..], interfaceIndex);
        to[11] = 6;
        frame[..6].CopyTo(to[12..]);
        fixed (byte* data = frame, address = to)
        {
            var sent = Libc.SendTo(
                descriptor, data, (nuint)frame.Length, Libc.MessageDontWait, address, (uint)to.Length);
            return sent < 0 ? Marshal.GetLastPInvokeError() : Errno.None;
        }
    }

    public void Dispose() => _ = Libc.Close(descriptor);
}
