using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Ha.Agent.Interop;

namespace Ha.Agent.Connectivity;

/// <summary>
/// ICMP echo for one IP version (RFC 792, RFC 4443). Never blocks, and allocates nothing once open. A kernel filter
/// passes only echo replies.
/// </summary>
internal sealed unsafe class EchoSocket : IDisposable
{
    private const int HeaderLength = 8;
    private const int MarkLength = 8;
    private const int RequestLength = HeaderLength + MarkLength;
    private const int MaxDatagramLength = 256;
    private const int Icmp = 1;
    private const int Icmp6 = 58;
    private const int RawLevel = 255;
    private const int Filter = 1;
    private const byte AnswerV4 = 0;
    private const byte RequestV4 = 8;
    private const byte RequestV6 = 128;
    private const byte AnswerV6 = 129;

    private readonly byte[] request = new byte[RequestLength];
    private readonly byte[] buffer = new byte[MaxDatagramLength];
    private readonly bool isV6;

    private EchoSocket(int descriptor, bool isV6)
    {
        Descriptor = descriptor;
        this.isV6 = isV6;
        request[0] = isV6 ? RequestV6 : RequestV4;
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
        var answer = isV6 ? AnswerV6 : AnswerV4;
        filter[answer / 8] &= (byte)~(1 << (answer % 8));
        // Optional: without the filter, more packets are read and discarded.
        _ = Libc.SetOption(descriptor, isV6 ? Icmp6 : RawLevel, Filter, filter);
        return new EchoSocket(descriptor, isV6);
    }

    /// <summary>Sends one request. A send error counts as a missing reply.</summary>
    /// <param name="address">A <c>sockaddr</c>.</param>
    /// <param name="node">Echoed in the reply.</param>
    /// <param name="round">Echoed in the reply.</param>
    public void Ask(ReadOnlySpan<byte> address, ushort node, ushort round)
    {
        BinaryPrimitives.WriteUInt16BigEndian(request.AsSpan(4), node);
        BinaryPrimitives.WriteUInt16BigEndian(request.AsSpan(6), round);
        request.AsSpan(2, 2).Clear();
        // The kernel computes the ICMPv6 checksum, which covers the addresses.
        if (!isV6) BinaryPrimitives.WriteUInt16BigEndian(request.AsSpan(2), Checksum(request));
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
        var answer = buffer.AsSpan(0, (int)length);
        if (!isV6)
        {
            // IPv4 packets include their header, whose length is in the first byte.
            var header = answer.Length > 0 ? (answer[0] & 0x0F) * 4 : 0;
            if (header < 20 || header > answer.Length) return true;
            answer = answer[header..];
        }

        if (answer.Length != RequestLength || answer[0] != (isV6 ? AnswerV6 : AnswerV4)
            || !answer[HeaderLength..].SequenceEqual(request.AsSpan(HeaderLength))) return true;
        node = BinaryPrimitives.ReadUInt16BigEndian(answer[4..]);
        round = BinaryPrimitives.ReadUInt16BigEndian(answer[6..]);
        return true;
    }

    public void Dispose() => _ = Libc.Close(Descriptor);

    private static ushort Checksum(ReadOnlySpan<byte> message)
    {
        var sum = 0u;
        for (var i = 0; i < message.Length; i += 2) sum += BinaryPrimitives.ReadUInt16BigEndian(message[i..]);
        while (sum >> 16 != 0) sum = (sum & 0xFFFF) + (sum >> 16);
        return (ushort)~sum;
    }
}
