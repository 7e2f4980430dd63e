using System.Diagnostics.CodeAnalysis;
using System.Text;
using System.Text.Json.Serialization.Metadata;

namespace Ha.Core.Engine.Transport;

/// <summary>
/// The transport component: Heartbeat's packet protocol (docs/internals/wire-format.md). Each message is signed,
/// numbered and sent over all media, and a receiver requests the numbers that it has missed.
/// </summary>
/// <remarks>
/// Owns the keys, the sequence numbers, the state of the links and the event log, and calls no other component. A
/// message reaches the other components only if it is authentic, and at most once.
/// </remarks>
internal sealed class ClusterTransport
{
    private readonly IncomingPieces incoming = new();
    private readonly EngineOptions options;
    private readonly EngineStep step;
    private readonly NodeTable nodes;
    private readonly Workload work;
    private readonly KeyChange keys;
    private readonly NodeLists nodeLists;
    private readonly PacketReceiver packets;

    public ClusterTransport(EngineOptions options, EngineStep step, NodeTable nodes, Workload work)
    {
        this.options = options;
        this.step = step;
        this.nodes = nodes;
        this.work = work;
        Sender = new MessageSender(options, step, nodes);
        Events = new EventLog(options, step, nodes, Sender);
        Reception = new ReceptionMonitor();
        Links = new LinkMonitor(options, step, nodes, Events, work);
        Identity = new NodeIdentity(options, step, nodes, Sender, Events);
        Retransmission = new Retransmission(options, step, nodes, Sender, Events);
        keys = new KeyChange(options, step, nodes, Events);
        nodeLists = new NodeLists(step, nodes, Sender);
        UnknownSenders = new UnknownSenders(options, step, Events, Reception, Sender);
        packets = new PacketReceiver(step, nodes, Events, keys, UnknownSenders, Identity, Links, Retransmission);
    }

    public MessageSender Sender { get; }

    public EventLog Events { get; }

    public ReceptionMonitor Reception { get; }

    public LinkMonitor Links { get; }

    public NodeIdentity Identity { get; }

    public UnknownSenders UnknownSenders { get; }

    public Retransmission Retransmission { get; }

    public MonotonicTime NextDeadline
    {
        get
        {
            var next = MonotonicTime.Never;
            foreach (var peer in nodes.Peers)
            {
                next = MonotonicTime.Min(next, Links.NextDeadlineOf(peer));
                if (!peer.IsAlive) continue;
                next = MonotonicTime.Min(next, peer.Sequence.NextRequest);
                if (peer.NextReportRequest != default) next = MonotonicTime.Min(next, peer.NextReportRequest);
            }

            return next;
        }
    }

    public void AdvanceTime()
    {
        foreach (var peer in nodes.Peers) Retransmission.RequestWhatIsMissing(peer);
        nodeLists.Request();
    }

    public Arrival? Receive(PacketReceived packet, out HeartbeatMessage message) =>
        packets.Receive(packet, out message);

    /// <summary>Acknowledges a packet, and unwraps its message.</summary>
    /// <returns>True if there is a complete message for another component.</returns>
    public bool TryDeliver(Arrival arrival, ref HeartbeatMessage message)
    {
        var peer = arrival.Peer;
        if (arrival.Lost > 0 && Events.MayRepeat(EventKind.PacketsLost, peer.Name, out var losses))
            Events.Warn(EventKind.PacketsLost, peer.Name, PacketMessages.PacketsLost(peer.Name, arrival.Lost, losses));
        if (peer.Sequence.TryTakeAck(out var acknowledged)) Retransmission.SendAck(peer, acknowledged);
        if (message.TryGet(FieldNames.Destination, out var to) && !to.SequenceEqual(nodes.LocalNameUtf8)) return false;

        if (!message.Type.SequenceEqual(MessageTypes.Status))
            return TryUnwrap(peer, ref message) && !TryHandle(peer, message);

        // A retransmitted heartbeat that is older than the last one proves nothing.
        if (arrival.Sequence < peer.Sequence.LastStatusSequence) return false;
        var hasKey = message.TryGet(ClusterFields.PublicKey, out var key);
        Sender.Sessions?.Learn(peer.Index, arrival.Generation, hasKey ? key : [],
            isRequest: message.TryGet(ClusterFields.LacksKey, out _));
        return true;
    }

    /// <summary>
    /// An authentic body that cannot be parsed comes from another version. It is dropped as a whole.
    /// </summary>
    public bool TryRead<T>(
        in HeartbeatMessage message, JsonTypeInfo<T> type, Peer? from, [NotNullWhen(true)] out T? body)
        where T : class
    {
        body = MessageBody.Read(message, type);
        if (body is not null) return true;
        var name = from?.Name ?? "a peer";
        if (Events.MayRepeat(EventKind.MalformedPacket, name, out var repeated))
        {
            Events.Warn(EventKind.MalformedPacket, name,
                PacketMessages.PacketUnparsable(from?.Name, Encoding.ASCII.GetString(message.Type), repeated));
        }

        return false;
    }

    public void Send(SendSideMessage side)
    {
        if (step.IsStalled || side.IsTooLong) return;
        var to = side.Peer is null ? null : nodes.Peers.FirstOrDefault(peer => peer.Name == side.Peer);
        var isReachable = side.Peer is null ? nodes.AnyListens()
            : to is { IsAlive: true, Product: NodeProduct.HaAppliance };
        if (!isReachable) return;
        if (side.IsConfidential && (to is null || !(Sender.Encrypts || side.WorksWithCrc))) return;
        Sender.Send(
            ClusterMessageTypes.Side, new SideMessage(side.Topic, side.Text), EngineJson.Default.SideMessage, to);
    }

    public void ChangeMedium(MediumChanged change)
    {
        var isCarrier = change.Detail.Length == 0;
        Reception.Change(change.Medium, change.Works, isCarrier, options.Media.Length, step.At);
        if (isCarrier) return;
        var medium = options.Media[change.Medium];
        if (change.Works)
        {
            Events.Emit(EventKind.MediumRecovered, EventSeverity.Info, medium,
                LinkMessages.MediumRecovered(nodes.LocalName, medium));
        }
        else
        {
            Events.Emit(EventKind.MediumFailed, EventSeverity.Error, medium,
                LinkMessages.MediumFailed(nodes.LocalName, medium, change.Detail));
        }
    }

    public IEnumerable<string> Warnings()
    {
        if (keys.Describe() is { } change) yield return change;
        foreach (var exposure in EncryptionWarnings.Read(options.Keys.Active, nodes.Peers)) yield return exposure;
    }

    private bool TryUnwrap(Peer peer, ref HeartbeatMessage message)
    {
        var type = message.Type;
        // On the first piece, so that the longer deadtime is announced before the report is parsed.
        if (type.SequenceEqual(ClusterMessageTypes.Report) || type.SequenceEqual(ClusterMessageTypes.EncryptedReport)
            || type.SequenceEqual(ClusterMessageTypes.SessionReport))
            work.Expect();

        HeartbeatMessage inner = default;
        if (message.TryGet(ClusterFields.PieceCount, out _))
        {
            if (!incoming.TryJoin(peer.Index, message, out inner)) return false;
        }
        else if (!MessageEncryption.IsEncrypted(type))
        {
            // A heartbeat counts only as a packet of its own, whose sequence number has been checked.
            return !type.SequenceEqual(MessageTypes.Status);
        }
        else if (Sender.Encryption.KeyOf(message, peer.Index, keys.Decoder.Key) is var key
            && !Sender.Encryption.TryDecrypt(message, key, out inner))
        {
            // The sender did not know this node's public key yet.
            if (key is null && MessageEncryption.HasSessionKey(type)) return false;
            if (Events.MayRepeat(EventKind.MalformedPacket, peer.Name, out var more))
                Events.Warn(EventKind.MalformedPacket, peer.Name, PacketMessages.PacketUndecryptable(peer.Name, more));
            return false;
        }

        message = inner;
        return TryUnwrap(peer, ref message);
    }

    private bool TryHandle(Peer peer, in HeartbeatMessage message)
    {
        var type = message.Type;
        if (type.SequenceEqual(ClusterMessageTypes.Event)) ReceiveEvent(message);
        else if (type.SequenceEqual(ClusterMessageTypes.Side)) ReceiveSideMessage(peer, message);
        else if (type.SequenceEqual(ClusterMessageTypes.ReportRequest)) step.RequestFullReport();
        else if (type.SequenceEqual(MessageTypes.NodeListRequest)) nodeLists.Respond(peer);
        else if (type.SequenceEqual(MessageTypes.NodeListAnswer)) nodeLists.ReceiveResponse();
        else return false;
        return true;
    }

    private void ReceiveEvent(in HeartbeatMessage message)
    {
        if (TryRead(message, EngineJson.Default.ClusterEvent, from: null, out var raised)
            && raised.Node != nodes.LocalName)
            step.Effects.Add(new AppendEvent(raised));
    }

    private void ReceiveSideMessage(Peer from, in HeartbeatMessage message)
    {
        if (TryRead(message, EngineJson.Default.SideMessage, from, out var body)
            && body is { Topic: { } topic, Text: { } text })
            step.Effects.Add(new SideMessageReceived(from.Name, topic, text));
    }
}
