namespace Ha.Core.Engine.Transport;

/// <summary>Requests missed messages and reports, and retransmits those that peers request.</summary>
internal sealed class Retransmission(EngineOptions options, EngineStep step, NodeTable nodes, MessageSender sender,
    EventLog events)
{
    private readonly ReportWait reportWait = new();

    public void SendAck(Peer peer, ulong sequence)
    {
        sender.Begin(MessageTypes.Acknowledgement);
        sender.Encoder.AddHex(FieldNames.AcknowledgedSequence, sequence);
        sender.SendUnsequenced(peer);
    }

    public void RequestWhatIsMissing(Peer peer)
    {
        if (!peer.IsAlive) return;
        for (var i = 0;
            i < SentHistory.MaxMessagesPerRequest && peer.Sequence.TryTakeRequest(step.At, out var missing);
            i++)
        {
            sender.Begin(MessageTypes.RetransmitRequest);
            sender.Encoder.AddDecimal(FieldNames.FirstSequence, (long)missing);
            sender.Encoder.AddDecimal(FieldNames.LastSequence, (long)missing);
            sender.SendUnsequenced(peer);
        }

        if (peer.NextReportRequest != default && step.At >= peer.NextReportRequest) AskForReport(peer);
    }

    /// <summary>
    /// A peer says which report it has sent last. Retransmission has its chance first; then the report is asked for by
    /// name.
    /// </summary>
    public void NoticeReportVersion(Peer peer, long version)
    {
        if (version > (peer.Report?.Version ?? 0))
        {
            if (peer.NextReportRequest == default) peer.NextReportRequest = step.At + options.RepeatPause;
        }
        else
        {
            peer.NextReportRequest = default;
        }
    }

    /// <summary>Acknowledgements are ignored, because the history of sent messages has a fixed size.</summary>
    public void Receive(Peer peer, in HeartbeatMessage message)
    {
        if (message.Type.SequenceEqual(MessageTypes.RetransmitRequest))
        {
            Respond(peer, message);
        }
        else if (message.Type.SequenceEqual(MessageTypes.RetransmitRefusal)
            && message.TryGetHex(FieldNames.FirstSequence, out var gone))
        {
            peer.Sequence.GiveUp(gone);
        }
    }

    public void NoteReport(Peer peer)
    {
        peer.NextReportRequest = default;
        if (!reportWait.HasCome(peer.Index)) return;
        events.Emit(EventKind.PeerAnswers, EventSeverity.Info, peer.Name, SnapshotMessages.ReportsResumed(peer.Name));
    }

    public void RequestReport(Peer peer)
    {
        if (peer.NextReportRequest == default) peer.NextReportRequest = step.At;
    }

    private void Respond(Peer peer, in HeartbeatMessage message)
    {
        if (!message.TryGetDecimal(FieldNames.FirstSequence, out var first)
            || !message.TryGetDecimal(FieldNames.LastSequence, out var last) || first < 1 || last < first) return;
        last = Math.Min(last, first + SentHistory.MaxMessagesPerRequest - 1);
        for (var wanted = (ulong)first; wanted <= (ulong)last; wanted++)
        {
            switch (sender.History.Find(wanted, step.At, out var datagram))
            {
                case RetransmitDecision.Send:
                    Repeat(peer, wanted, datagram);
                    break;
                case RetransmitDecision.TooLow:
                    Refuse(peer, wanted, "seqno too low"u8);
                    break;
                case RetransmitDecision.NotFound:
                    Refuse(peer, wanted, "seqno not found"u8);
                    break;
                case RetransmitDecision.TooSoon:
                case RetransmitDecision.TooHigh:
                    break;
            }
        }
    }

    private void Refuse(Peer peer, ulong sequence, ReadOnlySpan<byte> why)
    {
        sender.Begin(MessageTypes.RetransmitRefusal);
        sender.Encoder.AddHex(FieldNames.FirstSequence, sequence);
        sender.Encoder.Add(FieldNames.Info, why);
        sender.SendUnsequenced(peer);
    }

    private void Repeat(Peer peer, ulong sequence, ReadOnlyMemory<byte> datagram)
    {
        if (sender.Repeat(sequence, datagram) is not { } length) return;
        events.Warn(EventKind.PeerUnanswered, peer.Name,
            PacketMessages.PacketsTooLarge(peer.Name, nodes.LocalName, length));
    }

    private void AskForReport(Peer peer)
    {
        peer.NextReportRequest = reportWait.Request(peer.Index, step.At, options.RepeatPause, out var tooLong);
        sender.Begin(ClusterMessageTypes.ReportRequest);
        sender.Send(peer);
        if (!tooLong) return;
        events.Warn(EventKind.PeerUnanswered, peer.Name, PacketMessages.PacketsWithReportsMissing(peer.Name));
    }
}
