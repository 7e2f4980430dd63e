using Ha.Agent.Linux.Interop;
using static Ha.Agent.Linux.Netlink.IcmpEcho;

namespace Ha.Agent.Monitoring.Connectivity;

/// <summary>
/// ICMP echo for one IP version (RFC 792, RFC 4443). Never blocks, and allocates nothing once open. A kernel filter
/// passes only echo replies.
/// </summary>
internal sealed unsafe class EchoSocket : IDisposable
{
    private const int MarkLength = 8;
    private const int RequestLength = HeaderLength + MarkLength;
    private const int MaxDatagramLength = 256;
    private const int Icmp = 1;
    private const int Icmp6 = 58;
    private const int RawLevel = 255;
    private const int Filter = 1;

    private readonly byte[] request = new byte[RequestLength];
    private readonly byte[] buffer = new byte[MaxDatagramLength];
    private readonly bool isV6;

    private EchoSocket(int descriptor, bool isV6)
    {
        Descriptor = descriptor;
        this.isV6 = isV6;
        // A random payload keeps other processes and hosts from forging a reply.
        RandomNumberGenerator.Fill(request.AsSpan(HeaderLength));
    }

    /// <summary>Readable when a reply may have arrived.</summary>
    public int Descriptor { get; }

    public static EchoSocket? Open(bool isV6, out int errno)
    {
        var descriptor = Libc.Socket(isV6 ? Libc.InterNetwork6 : Libc.InterNetwork,
            Libc.Raw | Libc.NonBlocking | Libc.SocketCloseOnExec, isV6 ? Icmp6 : Icmp);
        errno = descriptor < 0 ? Marshal.GetLastPInvokeError() : Errno.None;
        if (descriptor < 0) return null;
        // A set bit blocks that ICMP type.
        Span<byte> filter = stackalloc byte[isV6 ? 32 : 4];
        filter.Fill(0xFF);
        var response = ReplyType(!isV6);
        filter[response / 8] &= (byte)~(1 << (response % 8));
        // Optional: without the filter, more packets are read and discarded.
        _ = Libc.SetOption(descriptor, isV6 ? Icmp6 : RawLevel, Filter, filter);
        return new EchoSocket(descriptor, isV6);
    }

    /// <summary>Sends one request. A send error counts as a missing reply.</summary>
    /// <param name="address">A <c>sockaddr</c>.</param>
    /// <param name="node">Echoed in the reply.</param>
    /// <param name="round">Echoed in the reply.</param>
    public void SendRequest(ReadOnlySpan<byte> address, ushort node, ushort round)
    {
        BinaryPrimitives.WriteUInt16BigEndian(request.AsSpan(4), node);
        BinaryPrimitives.WriteUInt16BigEndian(request.AsSpan(6), round);
        FinishRequest(request, !isV6);
        fixed (byte* data = request, to = address)
            _ = Libc.SendTo(Descriptor, data, RequestLength, Libc.MessageDontWait, to, (uint)address.Length);
    }

    /// <summary>Reads one packet; false if none is queued.</summary>
    /// <param name="node">From the request; -1 if the packet is not a reply to this socket.</param>
    /// <param name="round">From the request.</param>
    public bool TryRead(out int node, out ushort round)
    {
        node = -1;
        round = 0;
        nint length;
        fixed (byte* at = buffer) length = Libc.Receive(Descriptor, at, (nuint)buffer.Length, Libc.MessageDontWait);
        if (length < 0) return false;
        ReadOnlySpan<byte> response = buffer.AsSpan(0, (int)length);
        if (!isV6 && !TrySkipHeader(ref response)) return true;

        if (response.Length != RequestLength || response[0] != ReplyType(!isV6)
            || !response[HeaderLength..].SequenceEqual(request.AsSpan(HeaderLength))) return true;
        node = BinaryPrimitives.ReadUInt16BigEndian(response[4..]);
        round = BinaryPrimitives.ReadUInt16BigEndian(response[6..]);
        return true;
    }

    public void Dispose() => _ = Libc.Close(Descriptor);
}
