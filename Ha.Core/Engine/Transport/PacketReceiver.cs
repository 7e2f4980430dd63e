namespace Ha.Core.Engine.Transport;

/// <summary>Authenticates packets, and rejects replays and duplicates.</summary>
internal sealed class PacketReceiver(EngineStep step, NodeTable nodes, EventLog events, KeyChange keys,
    UnknownSenders unknownSenders, NodeIdentity identity, LinkMonitor links, Retransmission retransmission)
{
    /// <returns>Null if the packet is rejected, or concerns only the transport.</returns>
    public Arrival? Receive(PacketReceived packet, out HeartbeatMessage message)
    {
        var result = keys.Decoder.TryDecode(packet.Datagram.Span, out message);
        if (result != DecodeResult.Ok)
        {
            unknownSenders.NoteForeignPacket();
            unknownSenders.ReportPacket(result, packet);
            return null;
        }

        if (!message.TryGet(FieldNames.Source, out var source)
            || !message.TryGetHex(FieldNames.Timestamp, out var stamp)
            || stamp == 0
            || !message.TryGetHex(FieldNames.Generation, out var generation) || generation > uint.MaxValue)
        {
            // Ping answers (NS_st) carry no generation; everything else without one is not a Heartbeat message.
            if (!message.Type.SequenceEqual(MessageTypes.PingStatus))
                unknownSenders.ReportPacket(DecodeResult.Malformed, packet);
            return null;
        }

        if (source.SequenceEqual(nodes.LocalNameUtf8))
        {
            identity.NoticeDoubleOfThisNode(message, (uint)generation, packet.Source);
            return null;
        }

        if (nodes.Find(source) is not { } peer)
        {
            unknownSenders.ReportUnknownNode(packet.Source, packet.Medium);
            // The report's node list shows the sender why it cannot join.
            if (message.Type.SequenceEqual(ClusterMessageTypes.ReportRequest)) step.RequestFullReport();
            return null;
        }

        if (!identity.Address.Admits(packet) || identity.IsDoubleOf(peer, message, (uint)generation, packet))
            return null;
        keys.RecordKey(peer);
        if (!MessageTypes.IsUnsequenced(message.Type)) return ReceiveSequenced(peer, packet, message, (uint)generation);
        // The lease has serial numbers of its own, and proves nothing about the links or the heartbeats.
        if (message.Type.SequenceEqual(MessageTypes.Lease))
            return generation == peer.Generation ? new(peer, peer.Generation, 0, 0, EndsPartition: false) : null;
        ReceiveUnsequenced(peer, packet, message, (uint)generation);
        return null;
    }

    private Arrival? ReceiveSequenced(Peer peer, PacketReceived packet, in HeartbeatMessage message, uint generation)
    {
        if (!message.TryGetHex(FieldNames.Sequence, out var sequence))
        {
            unknownSenders.ReportPacket(DecodeResult.Malformed, packet);
            return null;
        }

        var isStatus = message.Type.SequenceEqual(MessageTypes.Status);
        if (isStatus && identity.IsRejectedDuplicate(peer, packet, message, generation)) return null;
        var verdict = peer.Sequence.Classify(
            generation, sequence, isStatus, peer.State is NodeState.Dead, step.At, out var missing);
        if (verdict is SequenceVerdict.Replay && isStatus && identity.IsRestored(peer, packet, message, generation))
        {
            peer.Sequence.ResumeGeneration(generation);
            verdict = peer.Sequence.Classify(generation, sequence, isStatus, senderIsDead: false, step.At, out missing);
        }

        if (verdict is SequenceVerdict.Replay)
        {
            if (isStatus) identity.NoteOlder(peer, packet, message);
            if (!identity.MayProveItself(peer) && events.MayRepeat(EventKind.ReplayRejected, peer.Name, out var more))
            {
                events.Warn(EventKind.ReplayRejected, peer.Name,
                    PacketMessages.PacketReplayed(peer.Name, generation, peer.Generation, more));
            }

            return null;
        }

        if (verdict is SequenceVerdict.Stale) return null;
        links.RecordPacket(peer, packet);
        if (isStatus) identity.NoteHeartbeat(peer, packet, generation);
        if (isStatus && sequence >= peer.Sequence.LastStatusSequence)
            links.RecordHeartbeat(peer, packet, generation, isFirst: verdict.IsAccepted());
        if (!verdict.IsAccepted()) return null;
        return new Arrival(peer, generation, sequence, missing, verdict is SequenceVerdict.HealedPartition);
    }

    private void ReceiveUnsequenced(Peer peer, PacketReceived packet, in HeartbeatMessage message, uint generation)
    {
        // Without a sequence number a replay cannot be detected, so these types affect only retransmission.
        if (generation != peer.Generation) return;
        links.RecordPacket(peer, packet);
        if (!message.TryGet(FieldNames.Destination, out var to) || !to.SequenceEqual(nodes.LocalNameUtf8)) return;
        retransmission.Receive(peer, message);
    }
}

/// <summary>A new, authentic packet of a peer.</summary>
internal readonly record struct Arrival(Peer Peer, uint Generation, ulong Sequence, int Lost, bool EndsPartition);
