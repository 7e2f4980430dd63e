using Ha.Agent.Linux.Interop;
using Ha.Core.Primitives;

namespace Ha.Agent.Linux.Netlink;

/// <summary>Queries open TCP connections through NETLINK_SOCK_DIAG. Not thread-safe.</summary>
internal sealed class ConnectionTable : IDisposable
{
    private const ushort ByFamily = 20;
    private const ushort DestroySocket = 21;
    private const ushort FilterAttribute = 1;
    private const byte Tcp = 6;

    // Conditions of a filter: on the socket's local address, on its remote address.
    private const byte LocalIs = 7;
    private const byte RemoteIs = 8;

    // ESTABLISHED, FIN_WAIT1, CLOSE_WAIT, LAST_ACK: the client has not seen the connection close.
    private const uint ClientWaits = (1 << 1) | (1 << 4) | (1 << 8) | (1 << 9);

    // ESTABLISHED, FIN_WAIT1, FIN_WAIT2: a client's socket in these states can still receive.
    private const uint LocalClientWaits = (1 << 1) | (1 << 4) | (1 << 5);

    // SYN_SENT and SYN_RECV.
    private const uint Opening = (1 << 2) | (1 << 3);

    private const uint AllStates = 0xFFF;
    private const uint TimeWait = 1 << 6;

    /// <summary>Connections that a local process still serves: ESTABLISHED and CLOSE_WAIT.</summary>
    public const uint Served = (1 << 1) | (1 << 8);

    /// <summary>
    /// Connections that lose data if dropped. Includes SYN_RECV, and closed sockets whose response is still in flight.
    /// </summary>
    public const uint Unfinished = ClientWaits | (1 << 3);

    // struct inet_diag_req_v2, inet_diag_msg, and a condition of a filter with its address.
    private const int RequestBytes = 56;
    private const int ConnectionBytes = 72;
    private const int ConditionBytes = 12;
    private const int JumpBytes = 4;

    // idiag_retrans and idiag_uid of inet_diag_msg.
    private const int RetransmissionsAt = 3, UserAt = 64;

    /// <summary>After as many, RFC 1122 (4.2.3.5) doubts the path.</summary>
    private const int MaxRetransmissions = 3;

    /// <summary>With more addresses, connections are filtered here instead of in the kernel.</summary>
    private const int MaxFiltered = 64;

    private readonly NetlinkSocket socket = new(NetlinkSocket.SocketDiagnosis);
    private readonly NatTable translated = new();

    private delegate void Visitor(ReadOnlySpan<byte> entry, ClientConnection connection);

    /// <summary>Finds both socket and NAT connections to the addresses.</summary>
    /// <param name="states">Bit mask of the TCP states to include.</param>
    /// <param name="ignoredNatClients">Clients whose translated connections are left out.</param>
    public void Read(IReadOnlySet<UInt128> addresses, HashSet<ClientConnection> found, int max,
        uint states = ClientWaits, IReadOnlySet<UInt128>? ignoredNatClients = null)
    {
        if (addresses.Count == 0) return;
        Visit(addresses, LocalIs, states, (_, connection) =>
        {
            // A client that uses the address as its source is on this host, and no other node can reach it.
            if (connection.Client != connection.Own && found.Count < max) found.Add(connection);
        });
        translated.Read(addresses, found, max, ignoredNatClients);
    }

    /// <summary>Looks one connection up, at a cost that does not depend on the number of others.</summary>
    /// <param name="interfaceIndex">Matters only for a socket that is bound to an interface.</param>
    public ConnectionPhase PhaseOf(ClientConnection connection, int interfaceIndex)
    {
        Span<byte> request = stackalloc byte[RequestBytes];
        request.Clear();
        request[0] = (byte)(ClientConnection.IsIPv4(connection.Own) ? Libc.InterNetwork : Libc.InterNetwork6);
        request[1] = Tcp;
        BinaryPrimitives.WriteUInt16BigEndian(request[8..], connection.OwnPort);
        BinaryPrimitives.WriteUInt16BigEndian(request[10..], connection.ClientPort);
        ClientConnection.WriteAddress(request[12..], connection.Own);
        ClientConnection.WriteAddress(request[28..], connection.Client);
        MemoryMarshal.Write(request[44..], interfaceIndex);
        // INET_DIAG_NOCOOKIE. For a connection that has ended, the kernel returns its listener.
        request[48..].Fill(0xFF);
        var state = 0u;
        _ = socket.Exchange(socket.Begin(ByFamily, NetlinkSocket.Command, request), body => state = 1u << body[1]);
        return (state & ClientWaits) != 0 ? ConnectionPhase.Open
            : (state & Opening) != 0 ? ConnectionPhase.Handshake : translated.PhaseOf(connection);
    }

    /// <summary>
    /// Handles programs on this host, or in its containers, that were connected to another node under addresses that
    /// are local now. Their sockets are aborted where possible: an IPv6 socket keeps its route to the former owner, so
    /// it would not get the reset after a tickle.
    /// </summary>
    /// <param name="addresses">The addresses that this node has just taken.</param>
    /// <param name="remaining">Receives the connections that need a tickle instead.</param>
    public void AbortLocalClients(IReadOnlySet<UInt128> addresses, HashSet<ClientConnection> remaining, int max)
    {
        var stranded = new Dictionary<ClientConnection, byte[]>();
        Visit(addresses, RemoteIs, LocalClientWaits, (entry, local) =>
        {
            if (stranded.Count < max)
                stranded[new(local.Client, local.ClientPort, local.Own, local.OwnPort)] = AbortRequest(entry);
        });
        if (stranded.Count > 0)
        {
            // Some may have connected to this node already.
            var served = new HashSet<ClientConnection>();
            translated.Read(addresses, served, int.MaxValue);
            foreach (var connection in served) stranded.Remove(connection);
            Visit(addresses, LocalIs, AllStates, (_, connection) => stranded.Remove(connection));
        }

        remaining.AddRange(stranded.Where(client => !TryAbort(client.Value)).Select(static client => client.Key));
        translated.ReadMasqueraded(addresses, remaining, max);
    }

    /// <summary>
    /// Aborts sockets that are bound to the addresses, as <c>ss --kill</c> does: both ends get an error. Does nothing
    /// on a kernel without CONFIG_INET_DIAG_DESTROY.
    /// </summary>
    public void Abort(IReadOnlySet<UInt128> addresses, Func<ClientConnection, bool> isChosen, int max)
    {
        var requests = new List<byte[]>();
        Visit(addresses, LocalIs, ClientWaits | LocalClientWaits, (entry, connection) =>
        {
            if (requests.Count < max && isChosen(connection)) requests.Add(AbortRequest(entry));
        });
        foreach (var request in requests) TryAbort(request);
    }

    /// <summary>Aborts a user's sockets to these servers, if the kernel's retransmissions get no answer.</summary>
    /// <remarks>A server that is slow, or does not read, still acknowledges them.</remarks>
    public void AbortUnanswered(IReadOnlySet<(UInt128 Address, int Port)> servers, uint user, int max)
    {
        var requests = new List<byte[]>();
        Visit(servers.Select(static server => server.Address).ToHashSet(), RemoteIs, ClientWaits, (entry, local) =>
        {
            if (requests.Count < max && servers.Contains((local.Client, local.ClientPort))
                && entry[RetransmissionsAt] >= MaxRetransmissions && MemoryMarshal.Read<uint>(entry[UserAt..]) == user)
                requests.Add(AbortRequest(entry));
        });
        foreach (var request in requests) TryAbort(request);
    }

    /// <summary>Drops all state of connections to addresses that another node holds. A later drain would wait for it.
    /// </summary>
    public void Forget(IReadOnlySet<UInt128> addresses, int max)
    {
        translated.Forget(addresses, max);
        Abort(addresses, static _ => true, max);
    }

    /// <summary>
    /// Drops what this host remembers of earlier connections with the same addresses and ports. A socket in TIME_WAIT
    /// would acknowledge the client's reply to a tickle instead of resetting it, and a firewall would drop that reply
    /// as outside the window of the tracked connection. Connections that are open on this host stay intact.
    /// </summary>
    public void ForgetPredecessors(IEnumerable<ClientConnection> connections)
    {
        HashSet<ClientConnection> stale = [.. connections];
        HashSet<UInt128> addresses = [.. stale.Select(static connection => connection.Own)];
        var open = new HashSet<ClientConnection>();
        Read(addresses, open, int.MaxValue, AllStates & ~TimeWait);
        stale.ExceptWith(open);
        translated.Forget(stale);
        var requests = new List<byte[]>();
        Visit(addresses, LocalIs, TimeWait, (entry, connection) =>
        {
            if (stale.Contains(connection)) requests.Add(AbortRequest(entry));
        });
        foreach (var request in requests) TryAbort(request);
    }

    public void ForgetAttempts(IReadOnlySet<UInt128> addresses, int max) => translated.ForgetAttempts(addresses, max);

    public void Dispose()
    {
        socket.Dispose();
        translated.Dispose();
    }

    // With the socket's cookie: without it, the kernel would take the listener for a connection that has just closed.
    private static byte[] AbortRequest(ReadOnlySpan<byte> entry)
    {
        var request = new byte[RequestBytes];
        (request[0], request[1]) = (entry[0], Tcp);
        entry.Slice(4, RequestBytes - 8).CopyTo(request.AsSpan(8));
        return request;
    }

    private bool TryAbort(byte[] request) =>
        socket.Exchange(socket.Begin(DestroySocket, NetlinkSocket.Command, request)) == Errno.None;

    private void Visit(IReadOnlySet<UInt128> addresses, byte side, uint states, Visitor visit)
    {
        // The IPv4 clients of a dual-stack listener are listed under IPv6.
        if (addresses.Any(ClientConnection.IsIPv4)) Visit(Libc.InterNetwork, addresses, side, states, visit);
        Visit(Libc.InterNetwork6, addresses, side, states, visit);
    }

    private void Visit(int family, IReadOnlySet<UInt128> addresses, byte side, uint states, Visitor visit)
    {
        Span<byte> request = stackalloc byte[RequestBytes];
        request.Clear();
        request[0] = (byte)family;
        request[1] = Tcp;
        MemoryMarshal.Write(request[4..], states);
        var message = socket.Begin(ByFamily, NetlinkSocket.Dump, request);
        if (addresses.Count <= MaxFiltered)
        {
            Span<byte> filter = stackalloc byte[MaxFiltered * (ConditionBytes + 16 + JumpBytes)];
            message.Add(FilterAttribute, filter[..WriteFilter(filter, addresses, side)]);
        }

        var errno = socket.Exchange(message, body =>
        {
            if (body.Length < ConnectionBytes) return;
            var one = new ClientConnection(Address(body[0], body[8..]), BinaryPrimitives.ReadUInt16BigEndian(body[4..]),
                Address(body[0], body[24..]), BinaryPrimitives.ReadUInt16BigEndian(body[6..]));
            if (addresses.Contains(side == LocalIs ? one.Own : one.Client)) visit(body, one);
        });
        if (errno != Errno.None) throw Refused(errno);
    }

    private static UInt128 Address(byte family, ReadOnlySpan<byte> bytes) =>
        ClientConnection.ReadAddress(bytes[..(family == Libc.InterNetwork ? 4 : 16)]);

    /// <summary>
    /// Writes a kernel filter that matches any of the addresses. Each condition is followed by a jump to the end, which
    /// a mismatch skips. Jumping past the end rejects.
    /// </summary>
    /// <returns>Length of the filter.</returns>
    private static int WriteFilter(Span<byte> filter, IReadOnlySet<UInt128> addresses, byte side)
    {
        const byte jump = 1;
        static int Length(UInt128 address) => ConditionBytes + (ClientConnection.IsIPv4(address) ? 4 : 16);
        var total = addresses.Sum(static one => Length(one) + JumpBytes) - JumpBytes;
        var at = 0;
        Span<byte> bytes = stackalloc byte[16];
        foreach (var address in addresses)
        {
            var isFour = ClientConnection.IsIPv4(address);
            var length = Length(address);
            // struct inet_diag_bc_op, then inet_diag_hostcond: family, prefix length, any port, address.
            var condition = filter.Slice(at, length);
            condition[0] = side;
            condition[1] = (byte)length;
            MemoryMarshal.Write(condition[2..], (ushort)(length + JumpBytes));
            condition[4] = (byte)(isFour ? Libc.InterNetwork : Libc.InterNetwork6);
            condition[5] = (byte)(isFour ? 32 : 128);
            condition[6] = condition[7] = 0;
            MemoryMarshal.Write(condition[8..], -1);
            BinaryPrimitives.WriteUInt128BigEndian(bytes, address);
            bytes[(isFour ? 12 : 0)..].CopyTo(condition[ConditionBytes..]);
            at += length;
            if (at == total) break;
            filter[at] = jump;
            filter[at + 1] = JumpBytes;
            MemoryMarshal.Write(filter[(at + 2)..], (ushort)(total - at));
            at += JumpBytes;
        }

        return total;
    }

    private static NetlinkException Refused(int errno) => new(errno == Errno.NoEntry
        ? "cannot list open connections: the kernel module tcp_diag is missing"
        : $"cannot list open connections: {Errno.Text(errno)}");
}
