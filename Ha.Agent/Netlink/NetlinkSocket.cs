using System.Runtime.InteropServices;

namespace Ha.Agent.Netlink;

internal delegate void NetlinkReader(ReadOnlySpan<byte> body);

/// <summary>Sends netlink requests and streams their responses. Used by one thread at a time.</summary>
internal sealed unsafe class NetlinkSocket : IDisposable
{
    public const int Routing = 0;
    public const int SocketDiagnosis = 4;
    public const int Netfilter = 12;

    /// <summary>NLM_F_REQUEST | NLM_F_DUMP.</summary>
    public const ushort Dump = 0x301;

    /// <summary>NLM_F_REQUEST | NLM_F_ACK.</summary>
    public const ushort Command = 0x005;

    private const ushort Error = 2;
    private const ushort Done = 3;

    private readonly byte[] request = new byte[4096];
    private readonly byte[] responses;
    private readonly int descriptor;
    private readonly int openError;
    private uint sequence;

    /// <summary>Opens the socket in the calling thread's network namespace. A failure is returned by each request.
    /// </summary>
    public NetlinkSocket(int protocol, int responseBytes = 32 * 1024)
    {
        responses = new byte[responseBytes];
        descriptor = Libc.Socket(Libc.Netlink, Libc.Raw | Libc.SocketCloseOnExec, protocol);
        if (descriptor < 0)
        {
            openError = Marshal.GetLastPInvokeError();
            return;
        }

        // The kernel responds within the call; the timeout only bounds a fault (struct timeval).
        Span<byte> timeout = stackalloc byte[16];
        timeout.Clear();
        MemoryMarshal.Write(timeout[8..], 200_000L);
        _ = Libc.SetOption(descriptor, Libc.SocketLevel, Libc.ReceiveTimeout, timeout);
    }

    /// <summary>Starts the next request, for <see cref="Exchange"/>.</summary>
    public NetlinkMessage Begin(ushort type, ushort flags, scoped ReadOnlySpan<byte> fixedPart) =>
        new(request, type, flags, ++sequence, fixedPart);

    /// <summary>Sends a request and reads until its acknowledgement or the end of its dump.</summary>
    /// <returns>0, or the error number.</returns>
    public int Exchange(NetlinkMessage message, NetlinkReader? read = null)
    {
        if (descriptor < 0) return openError;
        var bytes = message.Finish();
        fixed (byte* data = bytes)
        {
            if (Libc.SendTo(descriptor, data, (nuint)bytes.Length, 0, null, 0) < 0)
                return Marshal.GetLastPInvokeError();
        }

        while (true)
        {
            nint length;
            fixed (byte* into = responses) length = Libc.Receive(descriptor, into, (nuint)responses.Length, 0);
            if (length >= 0 && Read(responses.AsSpan(0, (int)length), read) is { } end) return end;
            if (length < 0 && Marshal.GetLastPInvokeError() is not Errno.Interrupted and var errno) return errno;
        }
    }

    public void Dispose()
    {
        if (descriptor >= 0) _ = Libc.Close(descriptor);
    }

    private int? Read(ReadOnlySpan<byte> datagram, NetlinkReader? read)
    {
        while (datagram.Length >= NetlinkMessage.HeaderLength)
        {
            var size = MemoryMarshal.Read<int>(datagram);
            if (size < NetlinkMessage.HeaderLength || size > datagram.Length) return Errno.InvalidArgument;
            var message = datagram[..size];
            datagram = datagram[Math.Min(NetlinkMessage.Padded(size), datagram.Length)..];
            // A response to an earlier request that timed out.
            if (MemoryMarshal.Read<uint>(message[8..]) != sequence) continue;
            var body = message[NetlinkMessage.HeaderLength..];
            if (MemoryMarshal.Read<ushort>(message[4..]) is Error or Done)
                return body.Length >= 4 ? -MemoryMarshal.Read<int>(body) : Errno.None;
            read?.Invoke(body);
        }

        return null;
    }
}
