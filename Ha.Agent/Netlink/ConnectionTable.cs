using System.Buffers.Binary;
using System.Runtime.InteropServices;
using Ha.Agent.Interop;

namespace Ha.Agent.Netlink;

/// <summary>
/// Asks the kernel for the open TCP connections to some addresses (NETLINK_SOCK_DIAG). Used by one thread at a time.
/// </summary>
internal sealed unsafe class ConnectionTable : IDisposable
{
    private const int DiagnosisProtocol = 4;
    private const int AnswerBytes = 32 * 1024;
    private const ushort ByFamily = 20;
    private const ushort Error = 2;
    private const ushort Done = 3;
    private const ushort RequestDump = 0x301;
    private const ushort FilterAttribute = 1;
    private const byte Tcp = 6;

    // ESTABLISHED, FIN_WAIT1, CLOSE_WAIT, LAST_ACK: in all of them the client has not heard of an end.
    private const uint ClientWaits = (1 << 1) | (1 << 4) | (1 << 8) | (1 << 9);

    /// <summary>Only those that a program of this host serves still: ESTABLISHED and CLOSE_WAIT.</summary>
    public const uint Served = (1 << 1) | (1 << 8);

    /// <summary>
    /// All that lose something when they are cut: also those that begin (SYN_RECV), and those whose program has closed
    /// them while the end of its answer is still on the way.
    /// </summary>
    public const uint Unfinished = ClientWaits | (1 << 3);

    // struct inet_diag_req_v2, inet_diag_msg, and a condition of a filter with its address.
    private const int QuestionBytes = 56;
    private const int ConnectionBytes = 72;
    private const int ConditionBytes = 12;
    private const int JumpBytes = 4;

    /// <summary>With more addresses the kernel tells all connections, and they are chosen here.</summary>
    private const int MostFiltered = 64;

    private readonly byte[] answers = new byte[AnswerBytes];
    private readonly byte[] request = new byte[128 + (MostFiltered * (ConditionBytes + 16 + JumpBytes))];
    private readonly int descriptor;
    private uint sequence;

    /// <exception cref="NetlinkException">The kernel refuses the socket.</exception>
    public ConnectionTable()
    {
        descriptor = Libc.Socket(Libc.Netlink, Libc.Raw | Libc.SocketCloseOnExec, DiagnosisProtocol);
        if (descriptor < 0)
            throw new NetlinkException($"cannot ask for open connections: {Errno.Text(Marshal.GetLastPInvokeError())}");
        // The kernel answers within the call; the limit is for the day that it does not (struct timeval).
        Span<byte> limit = stackalloc byte[16];
        limit.Clear();
        MemoryMarshal.Write(limit[8..], 200_000L);
        _ = Libc.SetOption(descriptor, Libc.SocketLevel, Libc.ReceiveTimeout, limit);
    }

    /// <summary>Finds the connections to some addresses.</summary>
    /// <param name="addresses">The addresses.</param>
    /// <param name="found">Receives the connections.</param>
    /// <param name="most">No more than that are added.</param>
    /// <param name="states">Bits of the states of TCP that count.</param>
    /// <exception cref="NetlinkException">The kernel does not tell.</exception>
    public void Read(
        IReadOnlySet<UInt128> addresses, HashSet<ClientConnection> found, int most, uint states = ClientWaits)
    {
        if (addresses.Count == 0) return;
        // A service that listens for both families has its IPv4 clients among those of IPv6.
        if (addresses.Any(ClientConnection.IsFour)) Read(Libc.InterNetwork, addresses, found, most, states);
        Read(Libc.InterNetwork6, addresses, found, most, states);
    }

    public void Dispose() => _ = Libc.Close(descriptor);

    private void Read(
        int family, IReadOnlySet<UInt128> addresses, HashSet<ClientConnection> found, int most, uint states)
    {
        Span<byte> question = stackalloc byte[QuestionBytes];
        question.Clear();
        question[0] = (byte)family;
        question[1] = Tcp;
        MemoryMarshal.Write(question[4..], states);
        var message = new NetlinkMessage(request, ByFamily, RequestDump, ++sequence, question);
        if (addresses.Count <= MostFiltered)
        {
            Span<byte> filter = stackalloc byte[MostFiltered * (ConditionBytes + 16 + JumpBytes)];
            message.Add(FilterAttribute, filter[..WriteFilter(filter, addresses)]);
        }

        var bytes = message.Finish();
        fixed (byte* data = bytes)
        {
            if (Libc.SendTo(descriptor, data, (nuint)bytes.Length, 0, null, 0) < 0)
                throw Refused(Marshal.GetLastPInvokeError());
        }

        while (true)
        {
            nint length;
            fixed (byte* into = answers) length = Libc.Receive(descriptor, into, AnswerBytes, 0);
            if (length < 0)
            {
                var errno = Marshal.GetLastPInvokeError();
                if (errno == Errno.Interrupted) continue;
                throw Refused(errno);
            }

            if (IsLast(answers.AsSpan(0, (int)length), addresses, found, most)) return;
        }
    }

    private bool IsLast(
        ReadOnlySpan<byte> datagram, IReadOnlySet<UInt128> addresses, HashSet<ClientConnection> found, int most)
    {
        while (datagram.Length >= NetlinkMessage.HeaderLength)
        {
            var size = MemoryMarshal.Read<int>(datagram);
            if (size < NetlinkMessage.HeaderLength || size > datagram.Length) throw Refused(Errno.InvalidArgument);
            var message = datagram[..size];
            datagram = datagram[Math.Min(NetlinkMessage.Padded(size), datagram.Length)..];
            // An answer to a question that timed out earlier.
            if (MemoryMarshal.Read<uint>(message[8..]) != sequence) continue;
            var type = MemoryMarshal.Read<ushort>(message[4..]);
            var body = message[NetlinkMessage.HeaderLength..];
            if (type is Error or Done)
            {
                var errno = body.Length >= 4 ? -MemoryMarshal.Read<int>(body) : Errno.None;
                return errno == Errno.None ? true : throw Refused(errno);
            }

            if (type != ByFamily || body.Length < ConnectionBytes || found.Count >= most) continue;
            var one = new ClientConnection(Address(body[0], body[8..]), BinaryPrimitives.ReadUInt16BigEndian(body[4..]),
                Address(body[0], body[24..]), BinaryPrimitives.ReadUInt16BigEndian(body[6..]));
            // Who speaks from the address itself is on this host, and moves with nobody.
            if (one.Client != one.Own && addresses.Contains(one.Own)) found.Add(one);
        }

        return false;
    }

    private static UInt128 Address(byte family, ReadOnlySpan<byte> bytes) => family == Libc.InterNetwork
        ? RawSocketAddress.Mapped(BinaryPrimitives.ReadUInt32BigEndian(bytes))
        : BinaryPrimitives.ReadUInt128BigEndian(bytes);

    /// <summary>
    /// Writes "the own address is this one, or that one, …" for the kernel: each condition is followed by a jump to the
    /// end, and leads past that jump when it does not hold. Past the end means no.
    /// </summary>
    /// <returns>Length of the filter.</returns>
    private static int WriteFilter(Span<byte> filter, IReadOnlySet<UInt128> addresses)
    {
        const byte jump = 1, sourceIs = 7;
        static int Length(UInt128 address) => ConditionBytes + (ClientConnection.IsFour(address) ? 4 : 16);
        var total = addresses.Sum(static one => Length(one) + JumpBytes) - JumpBytes;
        var at = 0;
        Span<byte> bytes = stackalloc byte[16];
        foreach (var address in addresses)
        {
            var isFour = ClientConnection.IsFour(address);
            var length = Length(address);
            // struct inet_diag_bc_op, then inet_diag_hostcond: family, prefix length, any port, address.
            var condition = filter.Slice(at, length);
            condition[0] = sourceIs;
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
        ? "the kernel does not tell which connections are open: its module tcp_diag is missing"
        : $"the kernel does not tell which connections are open: {Errno.Text(errno)}");
}
