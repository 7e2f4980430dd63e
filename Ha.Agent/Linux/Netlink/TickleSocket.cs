using Ha.Agent.Linux.Interop;
using Ha.Core.Primitives;

namespace Ha.Agent.Linux.Netlink;

/// <summary>
/// Sends tickle ACKs: out-of-window segments from a virtual IP to the clients of its former owner. The client replies
/// with its sequence numbers, and this host resets the unknown connection.
/// </summary>
internal sealed unsafe class TickleSocket : IDisposable
{
    private const int Tcp = 6;
    private const int SegmentBytes = 20;
    private const int PseudoHeaderBytes = 40;
    private const byte Acknowledgement = 0x10;
    private const byte Synchronize = 0x02;

    private readonly int four = Open(Libc.InterNetwork);
    private readonly int six = Open(Libc.InterNetwork6);

    /// <summary>Returns 0 or errno without blocking. Fails if the address is not on this host.</summary>
    /// <param name="interfaceIndex">The interface of the virtual IP, needed for link-local clients.</param>
    public int Send(ClientConnection to, int interfaceIndex)
    {
        var isFour = ClientConnection.IsIPv4(to.Own);
        var descriptor = isFour ? four : six;
        Span<byte> from = stackalloc byte[RawSocketAddress.MaxLength];
        Span<byte> client = stackalloc byte[RawSocketAddress.MaxLength];
        from = from[..RawSocketAddress.Write(from, to.Own, interfaceIndex)];
        client = client[..RawSocketAddress.Write(client, to.Client, interfaceIndex)];
        // Bind each time, so that nothing is sent from a released address.
        var errno = Libc.Bind(descriptor, from);
        if (errno != Errno.None) return errno;
        // Connection tracking (NAT, firewalls) drops three of four plain ACKs as out of the window, but passes a
        // SYN-ACK. A client answers that too (RFC 5961, section 4); the plain ACK is for those that do not.
        errno = Send(descriptor, client, to, Acknowledgement);
        return Send(descriptor, client, to, Synchronize | Acknowledgement) == Errno.None ? Errno.None : errno;
    }

    public void Dispose()
    {
        if (four >= 0) _ = Libc.Close(four);
        if (six >= 0) _ = Libc.Close(six);
    }

    private static int Send(int descriptor, ReadOnlySpan<byte> client, ClientConnection to, byte flags)
    {
        Span<byte> segment = stackalloc byte[SegmentBytes];
        Write(segment, to, flags);
        fixed (byte* data = segment, address = client)
        {
            var sent = Libc.SendTo(
                descriptor, data, SegmentBytes, Libc.MessageDontWait, address, (uint)client.Length);
            return sent < 0 ? Marshal.GetLastPInvokeError() : Errno.None;
        }
    }

    /// <summary>Writes the segment, with sequence and acknowledgement number 0.</summary>
    private static void Write(Span<byte> segment, ClientConnection to, byte flags)
    {
        segment.Clear();
        BinaryPrimitives.WriteUInt16BigEndian(segment, to.OwnPort);
        BinaryPrimitives.WriteUInt16BigEndian(segment[2..], to.ClientPort);
        segment[12] = SegmentBytes / 4 << 4;
        segment[13] = flags;

        Span<byte> summed = stackalloc byte[PseudoHeaderBytes + SegmentBytes];
        summed.Clear();
        var isFour = ClientConnection.IsIPv4(to.Own);
        // The IPv4 checksum excludes the prefix that maps the address into IPv6.
        BinaryPrimitives.WriteUInt128BigEndian(summed, isFour ? (uint)to.Own : to.Own);
        BinaryPrimitives.WriteUInt128BigEndian(summed[16..], isFour ? (uint)to.Client : to.Client);
        summed[35] = SegmentBytes;
        summed[39] = Tcp;
        segment.CopyTo(summed[PseudoHeaderBytes..]);
        BinaryPrimitives.WriteUInt16BigEndian(segment[16..], InternetChecksum.Of(summed));
    }

    // Failure is tolerated: a host without IPv6 has no IPv6 clients.
    private static int Open(int family)
    {
        var descriptor = Libc.Socket(family, Libc.Raw | Libc.NonBlocking | Libc.SocketCloseOnExec, Tcp);
        // A raw socket would otherwise receive every incoming segment.
        if (descriptor >= 0) _ = SocketFilter.Attach(descriptor, [SocketFilter.Refuse]);
        return descriptor;
    }
}
