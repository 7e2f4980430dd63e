using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine.Membership;

/// <summary>Copies the fields of a heartbeat into the peer's record.</summary>
internal sealed class StatusReader(EngineOptions options, EngineStep step, NodeTable nodes, ClusterTransport transport,
    ViewAgreement views)
{
    private static readonly TimeSpan MaxDeadtime = TimeSpan.FromHours(1);

    public void Read(Peer peer, in HeartbeatMessage message)
    {
        if (message.TryGetHex(FieldNames.Sequence, out var sequence))
            peer.Heartbeats.LastSequence = Math.Max(peer.Heartbeats.LastSequence, sequence);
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
        peer.Heartbeats.ReadsChanges = message.TryGet(ClusterFields.ReadsChanges, out _);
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
