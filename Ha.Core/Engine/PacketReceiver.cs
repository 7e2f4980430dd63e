using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Effects;
using Ha.Core.Engine.Configuration;
using Ha.Core.Engine.Decisions;
using Ha.Core.Engine.Lifecycle;
using Ha.Core.Engine.Liveness;
using Ha.Core.Engine.Reports;
using Ha.Core.Engine.Shared;
using Ha.Core.Heartbeat;
using Ha.Core.Inputs;
using Ha.Core.Messages;

namespace Ha.Core.Engine;

/// <summary>What comes in: authenticated, checked against replay, then handed to the part it concerns.</summary>
internal sealed class PacketReceiver(EngineOptions options, EngineStep step, PeerTable peers, MessageSender sender,
    EventLog events, MessageReader reader, KeyChange keys, ReceptionMonitor hearing, UnknownSenders strangers,
    NodeIdentity identity, LinkWatch links, PeerWatch watch, Retransmission lost, NodeLists nodeLists,
    HeartbeatSharing sharing, Orders orders, ReportReader reports, ViewChanges membership,
    ConfigurationReplication replication, Commands commands, SideChannel side, Workload work)
{
    private readonly IncomingPieces incoming = new();
    private readonly MessageEncryption encryption = new(options.Keys);

    /// <summary>A datagram came in.</summary>
    public void Receive(PacketReceived packet)
    {
        var result = keys.Decoder.TryDecode(packet.Datagram.Span, out var message);
        if (result != DecodeResult.Ok)
        {
            hearing.HearStranger(step.At);
            strangers.ComplainAboutPacket(result, packet.Medium, packet.Source);
            return;
        }

        if (!message.TryGet(FieldNames.Source, out var source)
            || !message.TryGetHex(FieldNames.Timestamp, out var stamp)
            || stamp == 0
            || !message.TryGetHex(FieldNames.Generation, out var generation) || generation > uint.MaxValue)
        {
            // Ping answers (NS_st) carry no generation; everything else without one is not a Heartbeat message.
            if (!message.Type.SequenceEqual(MessageTypes.PingStatus))
                strangers.ComplainAboutPacket(DecodeResult.Malformed, packet.Medium, packet.Source);
            return;
        }

        if (source.SequenceEqual(peers.LocalNameUtf8))
        {
            identity.NoticeDoubleOfThisNode(message, (uint)generation, packet.Source);
            return;
        }

        if (peers.Find(source) is not { } peer)
        {
            strangers.ComplainAboutUnknownNode(packet.Source, packet.Medium);
            // It knows this node, and shall learn why it gets no answer.
            if (message.Type.SequenceEqual(ClusterMessageTypes.ReportRequest)) step.ReportWhole();
            return;
        }

        if (identity.IsDoubleOf(peer, message, (uint)generation, packet)) return;
        keys.Hear(peer);
        if (MessageTypes.IsUnsequenced(message.Type)) ReceiveUnsequenced(peer, packet, message, (uint)generation);
        else ReceiveSequenced(peer, packet, message, (uint)generation);
    }

    private void ReceiveSequenced(Peer peer, PacketReceived packet, in HeartbeatMessage message, uint generation)
    {
        if (!message.TryGetHex(FieldNames.Sequence, out var sequence))
        {
            strangers.ComplainAboutPacket(DecodeResult.Malformed, packet.Medium, packet.Source);
            return;
        }

        var isStatus = message.Type.SequenceEqual(MessageTypes.Status);
        if (isStatus && identity.IsRefusedNamesake(peer, packet, message, generation)) return;
        var verdict = peer.Sequence.Judge(
            generation, sequence, isStatus, peer.State is NodeState.Dead, step.At, out var missing);
        if (verdict is SequenceVerdict.Replay && isStatus && identity.IsSetBack(peer, message, generation))
        {
            peer.Sequence.Return(generation);
            verdict = peer.Sequence.Judge(generation, sequence, isStatus, senderIsDead: false, step.At, out missing);
        }

        if (verdict is SequenceVerdict.Replay)
        {
            if (!identity.MayProveItself(peer) && events.MayComplain(EventKind.ReplayRejected, peer.Name, out var more))
            {
                events.Warn(EventKind.ReplayRejected, peer.Name,
                    PacketMessages.PacketReplayed(peer.Name, generation, peer.Generation, more));
            }

            return;
        }

        if (verdict is SequenceVerdict.Stale) return;
        links.Hear(peer, packet);
        if (isStatus && sequence >= peer.Sequence.LastStatusSequence)
            links.HearStatus(peer, packet, generation, isFirst: verdict.IsAccepted());
        if (!verdict.IsAccepted()) return;
        if (peer.Generation != generation) watch.BeginLife(peer, message, generation);
        if (missing > 0 && events.MayComplain(EventKind.PacketsLost, peer.Name, out var losses))
        {
            events.Warn(EventKind.PacketsLost, peer.Name, PacketMessages.PacketsLost(peer.Name, missing, losses));
        }

        if (peer.Sequence.TryTakeAck(out var acknowledged)) lost.SendAck(peer, acknowledged);
        if (message.TryGet(FieldNames.Destination, out var to) && !to.SequenceEqual(peers.LocalNameUtf8)) return;
        // A status that was lost and sent again is older than one we have read: neither a sign of life nor news.
        if (isStatus && sequence < peer.Sequence.LastStatusSequence) return;
        Dispatch(peer, message, isStatus, healed: verdict is SequenceVerdict.HealedPartition);
    }

    private void Dispatch(Peer peer, in HeartbeatMessage message, bool isStatus, bool healed)
    {
        var type = message.Type;
        // With its first piece: the others hear of it before the last one is read.
        if (type.SequenceEqual(ClusterMessageTypes.Report) || type.SequenceEqual(ClusterMessageTypes.EncryptedReport))
            work.Expect();
        if (isStatus) watch.Receive(peer, message, healed);
        else if (message.TryGet(ClusterFields.PieceCount, out _)) ReceivePiece(peer, message);
        else if (MessageEncryption.IsEncrypted(type)) ReceiveEncrypted(peer, message);
        else if (type.SequenceEqual(ClusterMessageTypes.Report)) reports.Receive(peer, message);
        else if (type.SequenceEqual(ClusterMessageTypes.ReportChanges)) reports.ReceiveChanges(peer, message);
        else if (type.SequenceEqual(ClusterMessageTypes.Order)) orders.Receive(peer, message);
        else if (type.SequenceEqual(ClusterMessageTypes.View)) membership.Hear(peer, message);
        else if (type.SequenceEqual(ClusterMessageTypes.ViewAck)) membership.HearAcknowledgement(peer, message);
        else if (type.SequenceEqual(ClusterMessageTypes.Event)) ReceiveEvent(message);
        else if (type.SequenceEqual(ClusterMessageTypes.Command)) commands.Receive(peer, message);
        else if (type.SequenceEqual(ClusterMessageTypes.ConfigurationRequest)) replication.AnswerFetch(peer, message);
        else if (type.SequenceEqual(ClusterMessageTypes.ConfigurationChunk)) replication.ReceiveChunk(peer, message);
        else if (type.SequenceEqual(ClusterMessageTypes.ReportRequest)) step.ReportWhole();
        else if (type.SequenceEqual(ClusterMessageTypes.Side)) side.Hear(peer, message);
        else if (type.SequenceEqual(MessageTypes.NodeListRequest)) nodeLists.Answer(peer);
        else if (type.SequenceEqual(MessageTypes.NodeListAnswer)) nodeLists.HearAnswer();
        else if (type.SequenceEqual(MessageTypes.ShutdownDone)) watch.ReceiveGoodBye(peer);
        else sharing.Hear(peer, message);
    }

    private void ReceivePiece(Peer peer, in HeartbeatMessage piece)
    {
        if (incoming.TryJoin(peer.Index, piece, out var whole)) Dispatch(peer, whole, isStatus: false, healed: false);
    }

    private void ReceiveEncrypted(Peer peer, in HeartbeatMessage message)
    {
        if (encryption.TryDecrypt(message, keys.Decoder.Key, out var plain))
        {
            Dispatch(peer, plain, isStatus: false, healed: false);
        }
        else if (events.MayComplain(EventKind.MalformedPacket, peer.Name, out var more))
        {
            events.Warn(EventKind.MalformedPacket, peer.Name, PacketMessages.PacketUndecryptable(peer.Name, more));
        }
    }

    private void ReceiveEvent(in HeartbeatMessage message)
    {
        if (!reader.TryRead(message, EngineJson.Default.ClusterEvent, from: null, out var happened)) return;
        // Only other nodes' stories: one's own come from oneself.
        if (happened.Node != options.LocalNode) step.Effects.Add(new AppendEvent(happened));
    }

    private void ReceiveUnsequenced(Peer peer, PacketReceived packet, in HeartbeatMessage message, uint generation)
    {
        // These types have no sequence number, so a copy cannot be told from the original: they change nothing but
        // what is sent again, and only for the life we know.
        if (generation != peer.Generation) return;
        links.Hear(peer, packet);
        if (!message.TryGet(FieldNames.Destination, out var to) || !to.SequenceEqual(peers.LocalNameUtf8)) return;
        if (message.Type.SequenceEqual(MessageTypes.Acknowledgement))
        {
            if (message.TryGetHex(FieldNames.AcknowledgedSequence, out var acknowledged)
                && acknowledged <= sender.LastSequence)
                sender.History.Acknowledged(peer.Index, acknowledged);
        }
        else if (message.Type.SequenceEqual(MessageTypes.RetransmitRequest))
        {
            lost.Answer(peer, message);
        }
        else if (message.Type.SequenceEqual(MessageTypes.RetransmitRefusal)
            && message.TryGetHex(FieldNames.FirstSequence, out var gone))
        {
            peer.Sequence.GiveUp(gone);
        }
    }
}
