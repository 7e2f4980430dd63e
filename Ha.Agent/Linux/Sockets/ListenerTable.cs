using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Netlink;

namespace Ha.Agent.Linux.Sockets;

/// <summary>Asks the kernel for the TCP listeners (NETLINK_SOCK_DIAG). Belongs to one thread.</summary>
/// <remarks>A read of <c>/proc/net/tcp6</c> walks all IPv4 connections in search of the first IPv6 one.</remarks>
internal sealed class ListenerTable : IDisposable
{
    private const ushort ByFamily = 20;
    private const byte Tcp = 6;
    private const uint Listening = 1 << 10;

    // struct inet_diag_req_v2 and inet_diag_msg.
    private const int RequestBytes = 56;
    private const int EntryBytes = 72;
    private const int PortOffset = 4;
    private const int AddressOffset = 8;
    private const int InodeOffset = 68;

    private NetlinkSocket? socket;

    /// <summary>The listeners of this network namespace; from <c>/proc</c> if the kernel lacks the interface.</summary>
    public List<Listener> Read()
    {
        var found = new List<Listener>();
        if (TryRead(Libc.InterNetwork, found) && TryRead(Libc.InterNetwork6, found)) return found;
        // The socket may have failed to open.
        Dispose();
        return Listener.ReadAll();
    }

    public void Dispose()
    {
        socket?.Dispose();
        socket = null;
    }

    private bool TryRead(int family, List<Listener> found)
    {
        socket ??= new NetlinkSocket(NetlinkSocket.SocketDiagnosis);
        Span<byte> request = stackalloc byte[RequestBytes];
        request.Clear();
        (request[0], request[1]) = ((byte)family, Tcp);
        MemoryMarshal.Write(request[4..], Listening);
        return socket.Exchange(socket.Begin(ByFamily, NetlinkSocket.Dump, request), entry =>
        {
            if (entry.Length < EntryBytes) return;
            var address = new IPAddress(entry.Slice(AddressOffset, family == Libc.InterNetwork ? 4 : 16));
            found.Add(new Listener(new IPEndPoint(address, BinaryPrimitives.ReadUInt16BigEndian(entry[PortOffset..])),
                MemoryMarshal.Read<uint>(entry[InodeOffset..]).ToString(CultureInfo.InvariantCulture)));
        }) == Errno.None;
    }
}
