using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine.Membership;

/// <summary>Copies the fields of a heartbeat into the peer's record.</summary>
internal sealed class StatusReader(EngineOptions options, EngineStep step, NodeTable nodes, ClusterTransport transport,
    ViewAgreement views)
{
    /// <summary>Timestamps are whole seconds, and a heartbeat takes time to arrive.</summary>
    private const int MinClockOffset = 3, ClockNoise = 1;

    private static readonly TimeSpan MaxDeadtime = TimeSpan.FromHours(1);

    public void Read(Peer peer, in HeartbeatMessage message)
    {
        if (message.TryGetHex(FieldNames.Sequence, out var sequence))
        {
            // A heartbeat that is retransmitted, or has waited for this node, has an old timestamp.
            if (sequence > peer.Heartbeats.LastSequence && !step.IsStalled) ReadClock(peer.Heartbeats, message);
            peer.Heartbeats.LastSequence = Math.Max(peer.Heartbeats.LastSequence, sequence);
        }

        if (message.TryGetHex(FieldNames.Deadtime, out var deadtime) && deadtime is > 0 and < int.MaxValue)
        {
            var announced = TimeSpan.FromMilliseconds((long)deadtime);
            peer.Deadtime = announced > MaxDeadtime ? MaxDeadtime : announced;
        }

        if (message.TryGet(FieldNames.Status, out var word)
            && StatusValues.Read(word) is var status && status != peer.Status)
        {
            peer.Status = status;
            step.RequestSnapshot();
            step.RequestPlan();
            transport.Events.Emit(EventKind.NodeStatus, EventSeverity.Info, peer.Name,
                NodeMessages.NodeStatusUpdate(peer.Name, status.ToString().ToLowerInvariant()));
        }

        if (!message.TryGet(ClusterFields.Product, out _))
        {
            peer.Product = NodeProduct.Heartbeat;
            return;
        }

        peer.Product = NodeProduct.HaAppliance;
        peer.Heartbeats.Protocol = message.TryGetDecimal(ClusterFields.Product, out var protocol) ? protocol : 0;
        peer.Heartbeats.ReadsChanges = message.TryGet(ClusterFields.ReadsChanges, out _);
        peer.Heartbeats.EarlyDelay = message.TryGetHex(ClusterFields.EarlyTakeover, out var delay)
            && delay < (ulong)peer.Deadtime.TotalMilliseconds ? TimeSpan.FromMilliseconds((long)delay) : TimeSpan.Zero;
        peer.ReceivesNothing = message.TryGet(ReceptionMonitor.DeafField, out _)
            && step.At > transport.Reception.SpeaksSince + options.Deadtime;
        if (message.TryGet(ClusterFields.View, out var text) && ViewId.TryParse(text, out var id))
        {
            // The coordinator may be waiting for this confirmation.
            if (peer.AnnouncedView != id) ReadView(peer, id);
        }

        if (message.TryGetHex(ClusterFields.Epoch, out var epoch)) views.Learn(epoch);
        if (message.TryGetHex(ClusterFields.ReportVersion, out var version))
            transport.Retransmission.NoticeReportVersion(peer, (long)version);
        if (message.TryGet(ClusterFields.Echo, out var echo)) ReadEcho(peer, echo);
    }

    private void ReadClock(HeartbeatArrivals heartbeats, in HeartbeatMessage message)
    {
        if (!message.TryGetHex(FieldNames.Timestamp, out var stamp) || stamp > uint.MaxValue * 16UL) return;
        var offset = (long)stamp - (step.Now.UnixMilliseconds / 1000);
        if (heartbeats.ClockOffset is { } known
            ? Math.Abs(offset - known) <= ClockNoise : Math.Abs(offset) < MinClockOffset) return;
        heartbeats.ClockOffset = Math.Abs(offset) < MinClockOffset ? null : offset;
        step.RequestSnapshot();
    }

    private void ReadView(Peer peer, ViewId id)
    {
        step.RequestPlan();
        peer.AnnouncedView = id;
        if (id.Exists && id != nodes.ViewId && id.ToString() != (peer.Report ?? peer.Past.Report)?.View)
            peer.MayHaveStarted = true;
    }

    // name:generation:sequence[,...], with the last heartbeat that the peer has received from each node.
    private void ReadEcho(Peer peer, ReadOnlySpan<byte> echo)
    {
        if (!EchoField.TryFind(echo, nodes.LocalNameUtf8, out var generation, out var sequence)) return;
        if (generation != options.Generation) transport.Identity.RecordOwnName(generation, sequence);
        else if (transport.Sender.TrySentAt(sequence, out var at)) peer.Echo.Record(at);
    }
}
