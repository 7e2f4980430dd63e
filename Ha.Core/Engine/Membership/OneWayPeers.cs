using Ha.Core.Engine.Executor;
using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine.Membership;

/// <summary>Handles asymmetric partitions. A peer that receives nothing at all counts as the faulty node.</summary>
internal sealed class OneWayPeers(EngineOptions options, EngineStep step, NodeTable nodes, EventLog events,
    RunningConfiguration running, LocalResourceSet local, Workload work, PauseMargin margin)
{
    public void Note(Peer peer, bool wasDeaf)
    {
        if (peer.IsDeaf == wasDeaf) return;
        step.RequestSnapshot();
        step.RequestPlan();
        if (!peer.IsDeaf)
        {
            if (peer.State == NodeState.HalfConnected)
                peer.Reason = NodeMessages.NodeOneWayReason(nodes.LocalName, Why(peer)).Text;
            if (peer.Report is { } report) CountItsServiceAsOurs(report, step.At - peer.ReportedAt);
            return;
        }

        peer.Reason = NodeMessages.NodeReceivesNothingReason().Text;
        step.NoteCause(NodeMessages.NodeReceivesNothingCause(peer.Name));
        events.Emit(EventKind.LinkOneWay, EventSeverity.Error, peer.Name,
            NodeMessages.NodeReceivesNothing(peer.Name, nodes.LocalName));
    }

    public void Report(Peer peer) => events.Emit(EventKind.LinkOneWay, EventSeverity.Error, peer.Name,
        NodeMessages.NodeOneWay(peer.Name, nodes.LocalName, work.MaxDeadtime, Why(peer)));

    /// <summary>Why a peer does not receive this node's heartbeats.</summary>
    public Message Why(Peer peer) => peer.NodeList.Lacks(nodes.LocalIndex)
        ? NodeMessages.NodeNotListedByPeer(nodes.LocalName) : NodeMessages.NodeNetworkOneWay();

    /// <summary>Whether a peer has echoed no heartbeat of this node for a deadtime.</summary>
    public bool IsDeaf(Peer peer) =>
        !peer.ReceivesOurs(work.MaxDeadtime) && peer.Heartbeats.Last - peer.Heartbeats.Since > work.MaxDeadtime
        && (peer.State == NodeState.HalfConnected || !peer.ReceivesOurs(work.MaxDeadtime + LagOf(peer)));

    // A pause looks longer than it is, and an echo can lag by the heartbeats that were lost on its way back.
    private TimeSpan LagOf(Peer peer) =>
        margin.Of(peer) + (peer.ReceivesNothing ? TimeSpan.Zero : options.Keepalive);

    // Clients could not reach that peer, so this node counts as the older owner of what both run.
    private void CountItsServiceAsOurs(NodeReport report, TimeSpan age)
    {
        foreach (var resource in local.All)
        {
            if (resource.State != ResourceState.Started || !running.BelongsToOne(resource.Definition.Id)) continue;
            foreach (var theirs in report.Resources)
            {
                if (theirs.Id != resource.Definition.Id || theirs.State != ResourceState.Started) continue;
                var since = step.At - TimeSpan.FromMilliseconds(theirs.ActiveForMs) - age - options.Deadtime;
                LocalResourceSet.Backdate(resource, since);
                step.RequestReport();
            }
        }
    }
}
