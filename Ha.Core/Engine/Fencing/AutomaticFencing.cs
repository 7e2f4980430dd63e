using Ha.Core.Engine.Executor;

namespace Ha.Core.Engine.Fencing;

/// <summary>
/// Requests the fencing of a peer, with the delay that keeps the nodes of a pair from fencing each other.
/// </summary>
internal sealed class AutomaticFencing(EngineOptions options, EngineStep step, NodeTable nodes,
    RunningConfiguration running, LocalResourceSet local, Fencer fencer, Workload work, Authority authority)
{
    public void Request(Peer peer) =>
        fencer.Request(peer.Name, peer.Generation, ReasonFor(peer), DelayBefore(peer), step.Now, step.Effects);

    private FenceReason ReasonFor(Peer peer) => nodes.IsMember(peer) ? FenceReason.StopFailed
        : peer.Generation == 0 ? FenceReason.NeverSeen : FenceReason.Silent;

    private TimeSpan DelayBefore(Peer peer)
    {
        // With three or more nodes only the partition with quorum fences.
        if (nodes.IsMember(peer) || !nodes.IsPair) return TimeSpan.Zero;
        var spread = (peer.Deadtime - options.Deadtime).Duration() + (work.MaxDeadtime - options.Deadtime);
        var margin = FenceDelay.RaceMargin(fencer.LongestCall, spread, options.Keepalive);
        var (report, safety) = (peer.Report ?? peer.Past.Report, running.Safety);
        var peerHeld = report?.Resources.Any(other => other.State == ResourceState.Started) == true;
        var isFirst = peer.NodeList.IsInOtherOrder // names decide if the two ha.cf files disagree
            ? string.CompareOrdinal(nodes.LocalName, peer.Name) < 0 : nodes.LocalIndex < peer.Index;
        // No peer fences the holder of the grant.
        var yields = isFirst && authority.Holdings.Current == HeldResources.Clones;
        var wait = FenceDelay.Extra(local.AnyActive, peerHeld, isFirst, margin);
        if (!yields || authority.HoldsGrant) return StandbyDelay.Outwait(safety, nodes.LocalName, peer.Name, wait);
        var peerCall = StandbyDelay.LongestCall(safety, report!.Fencings);
        if (peerCall > fencer.LongestCall) margin = FenceDelay.RaceMargin(peerCall, spread, options.Keepalive);
        return StandbyDelay.Extra(safety, nodes.LocalName, peer.Name, margin);
    }
}
