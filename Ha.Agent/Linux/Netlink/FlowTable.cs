using Ha.Agent.Linux.Interop;
using Ha.Core.Configuration.LoadBalancer;

namespace Ha.Agent.Linux.Netlink;

/// <summary>A tracked TCP connection or UDP flow.</summary>
/// <param name="Original">From the client to the virtual IP.</param>
/// <param name="Reply">From the server to the virtual IP, or to the client if its address is preserved.</param>
internal readonly record struct Flow(bool IsUdp, uint Mark, FlowTuple Original, FlowTuple Reply)
{
    public uint ServerId => Mark & FlowMark.IdMask;

    public byte Protocol => (byte)(IsUdp ? ProtocolType.Udp : ProtocolType.Tcp);
}

/// <summary>The TCP states of conntrack. A UDP flow counts as established.</summary>
internal enum FlowState
{
    SynSent = 1,
    SynReceived = 2,
    Established = 3,
    FinWait = 4,
    CloseWait = 5,
    LastAck = 6,
    TimeWait = 7,
    Closed = 8,
}

/// <summary>Lists, creates and deletes the conntrack entries of forwarded services. Belongs to one thread.</summary>
internal sealed class FlowTable : IDisposable
{
    public const ushort Mark = 8, DeleteEntry = 0x102;

    private const ushort NewEntry = 0x100, GetEntry = 0x101, CreateExclusively = 0x600;
    private const ushort Original = 1, Reply = 2, Status = 3, ProtocolInformation = 4, SourceNat = 6, Timeout = 7;
    private const ushort TargetNat = 13, MarkMask = 21;

    /// <summary>IPS_SEEN_REPLY, IPS_ASSURED and IPS_CONFIRMED: a full table does not evict the entry.</summary>
    private const uint Settled = 0x0E;

    private const uint SeenReply = 0x02;

    /// <summary>Window scaling, SACK and IP_CT_TCP_FLAG_BE_LIBERAL: this host has not seen the handshake.</summary>
    private const byte AnyWindow = 0x0B, MaxScale = 14;

    private readonly NetlinkSocket socket = new(NetlinkSocket.Netfilter);

    /// <inheritdoc cref="NetlinkSocket.Port"/>
    public uint Port => socket.Port;

    /// <summary>Null for other protocols.</summary>
    public static (Flow Flow, FlowState State)? Parse(ReadOnlySpan<byte> body)
    {
        var attributes = body[4..];
        return FlowTuple.Read(NetlinkMessage.Find(attributes, Original), out var protocol) is { } original
            && FlowTuple.Read(NetlinkMessage.Find(attributes, Reply), out _) is { } reply
            && (ProtocolType)protocol is (ProtocolType.Tcp or ProtocolType.Udp) and var type
            ? (new(type == ProtocolType.Udp, (uint)NetlinkMessage.FindBigEndian(attributes, Mark), original, reply),
                NatTable.TcpState(attributes) is [var state] ? (FlowState)state : FlowState.Established)
            : null;
    }

    /// <summary>Visits the entries with a mark. The visitor must not use this table.</summary>
    /// <exception cref="NetlinkException">The listing is incomplete.</exception>
    public void List(uint mark, uint mask, Action<Flow, FlowState> visit)
    {
        var request = socket.Begin(GetEntry, NetlinkSocket.Dump, [0, 0, 0, 0]);
        request.AddBigEndian(Mark, mark);
        request.AddBigEndian(MarkMask, mask);
        var errno = socket.Exchange(request, body =>
        {
            if (Parse(body) is var (flow, state)) visit(flow, state);
        });
        if (errno != Errno.None) throw new NetlinkException($"cannot list tracked connections: {Errno.Text(errno)}");
    }

    public void ListMirrored(Action<Flow, FlowState> visit) =>
        List(FlowMark.Prefix | FlowMark.Mirrored, ~FlowMark.IdMask, visit);

    /// <returns>0, or the error number: <see cref="Errno.Exists"/> if an entry has either direction.</returns>
    public int Create(Flow flow, TimeSpan lifetime)
    {
        var request = Begin(NewEntry, CreateExclusively, flow, flow.Original);
        flow.Original.Reverse().Write(ref request, Reply, flow.Protocol);
        AddTranslation(ref request, TargetNat, flow.Reply.Source, flow.Reply.SourcePort);
        AddTranslation(ref request, SourceNat, flow.Reply.Target, flow.Reply.TargetPort);
        request.AddBigEndian(Status, Settled);
        request.AddBigEndian(Timeout, (uint)lifetime.TotalSeconds);
        request.AddBigEndian(Mark, flow.Mark);
        if (flow.IsUdp) return socket.Exchange(request);

        var (information, tcp) = (request.BeginNested(ProtocolInformation), request.BeginNested(1));
        request.Add(1, [(byte)FlowState.Established]);
        request.Add(2, [MaxScale]);
        request.Add(3, [MaxScale]);
        request.Add(4, [AnyWindow, AnyWindow]);
        request.Add(5, [AnyWindow, AnyWindow]);
        request.EndNested(tcp);
        request.EndNested(information);
        return socket.Exchange(request);
    }

    /// <summary>Creates an entry in place of those that have its addresses, and perhaps outdated TCP windows.</summary>
    public int Replace(Flow flow, TimeSpan lifetime)
    {
        Delete(flow);
        if (Create(flow, lifetime) is not Errno.Exists and var errno) return errno;
        _ = socket.Exchange(Begin(DeleteEntry, 0, flow, flow.Reply));
        return Create(flow, lifetime);
    }

    /// <summary>Keeps a full table from evicting an entry that has seen no reply.</summary>
    public void Assure(Flow flow)
    {
        var request = Begin(NewEntry, 0, flow, flow.Original);
        request.AddBigEndian(Status, Settled & ~SeenReply);
        _ = socket.Exchange(request);
    }

    /// <returns>Whether the entry existed.</returns>
    public bool Delete(Flow flow) => socket.Exchange(Begin(DeleteEntry, 0, flow, flow.Original)) == Errno.None;

    public void Dispose() => socket.Dispose();

    private static void AddTranslation(ref NetlinkMessage request, ushort attribute, UInt128 address, ushort port)
    {
        var translation = request.BeginNested(attribute);
        request.Add((ushort)(ClientConnection.IsIPv4(address) ? 1 : 4),
            ClientConnection.WriteAddress(stackalloc byte[16], address));
        var ports = request.BeginNested(3);
        request.AddPort(1, port);
        request.AddPort(2, port);
        request.EndNested(ports);
        request.EndNested(translation);
    }

    private NetlinkMessage Begin(ushort type, ushort flags, Flow flow, FlowTuple tuple)
    {
        var request = socket.Begin(type, (ushort)(NetlinkSocket.Command | flags),
            [(byte)(tuple.IsIPv4 ? Libc.InterNetwork : Libc.InterNetwork6), 0, 0, 0]);
        tuple.Write(ref request, Original, flow.Protocol);
        return request;
    }
}
