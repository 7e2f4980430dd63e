using Ha.Core.Engine.Controller;
using Ha.Core.Engine.Executor;
using Ha.Core.Engine.Fencing;
using Ha.Core.Engine.Membership;
using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine;

/// <summary>
/// Releases this node's resources when a peer has taken over without it. A peer that receives nothing at all, or
/// that clients cannot reach, is the faulty one: this node then keeps its addresses and announces them again.
/// </summary>
internal sealed class StepDown(EngineOptions options, EngineStep step, RunningConfiguration running,
    ClusterTransport transport, ResourceExecutor executor, ClusterMembership membership, ClusterFencing fencing,
    ClusterController controller)
{
    private readonly NodeTable nodes = membership.Nodes;
    private readonly LocalResourceSet local = executor.Resources;
    private readonly RivalClaims rivals = new();

    /// <summary>
    /// Another host claims an address. If a peer that receives nothing has drawn clients, they are recalled.
    /// </summary>
    public void NoteConflict(ShellReported report)
    {
        if (report.Kind != EventKind.AddressConflict) return;
        transport.Reception.RecordForeignPacket(step.At);
        if (local.Find(report.Subject) is not { State: ResourceState.Started, IsUnmanaged: false } resource) return;
        rivals.Note(report.Subject, step.At);
        foreach (var peer in nodes.Peers)
        {
            if (!IsFaulty(peer) || membership.Network.IsCutOff) continue;
            local.AnnounceAgain(resource, step.Effects);
            return;
        }
    }

    /// <summary>A peer that was in our view is in a newer one that we never agreed to: it went on without us.</summary>
    public void LeaveViewWhenEvicted()
    {
        if (membership.FindEvictor() is not { } peer) return;
        fencing.Connectivity.Split.NoteEviction();
        LoseView(peer);
    }

    /// <summary>Releases the resources if this machine is not the node whose name it has.</summary>
    public void YieldToDuplicate()
    {
        if (local.AllProbed && transport.Identity.TakeRejection() is { } why && local.AnyToRelease && !local.Releasing)
            controller.Release(why, everything: true);
    }

    /// <summary>In an asymmetric partition only the receiving side knows of both owners, so it steps down.</summary>
    public void YieldToOneWayPeer()
    {
        foreach (var peer in nodes.Peers)
        {
            if (peer is not { State: NodeState.HalfConnected, Report: { } report } || local.Releasing) continue;
            var hasTakenOver = HasReplacedUs(report);
            if (IsFaulty(peer))
            {
                KeepClientsFrom(peer, hasTakenOver);
                continue;
            }

            if (!hasTakenOver) continue;
            // After a partition heals, the report can precede the echo. Only a later heartbeat without one is proof.
            if (peer.Heartbeats.Last - peer.ReportedAt < options.Keepalive && !membership.Sightings.IsReplacedBy(peer))
                continue;
            // The view is left first, so that no plan relies on the resources that are stopping.
            LeaveView();
            controller.Release(MembershipMessages.MembershipOneWayTakeover(nodes.LocalName, peer.Name));
            return;
        }

        YieldToHeartbeat();
    }

    // With protection, the peer's claim has authority whether or not clients reach it.
    private bool IsFaulty(Peer peer) => peer.IsDeaf || (peer.State == NodeState.HalfConnected
        && running.Active.Protection == ProtectionMode.Unprotected && membership.Sightings.FailsOn(peer));

    private void KeepClientsFrom(Peer deaf, bool claims)
    {
        if (claims == deaf.ClaimsOurs) return;
        deaf.ClaimsOurs = claims;
        // A node that reaches no neighbour is the faulty one itself, and its repeats would arrive after the fault.
        if (!claims || membership.Network.IsCutOff) return;
        foreach (var resource in local.All)
        {
            // Behind a gate, the majority decides where the clients go.
            if (resource is { State: ResourceState.Started, IsUnmanaged: false, Definition.IsVip: true }
                && !resource.IsGated) local.AnnounceAgain(resource, step.Effects);
        }
    }

    // Heartbeat never releases an address because of a conflict.
    private void YieldToHeartbeat()
    {
        if (!rivals.Any || local.Releasing) return;
        foreach (var peer in nodes.Peers)
        {
            if (peer is not { Product: NodeProduct.Heartbeat, State: NodeState.Online }
                || controller.Sharing.ReportsOwnership(peer) || rivals.Take(step.At) is not { } resource
                || local.Find(resource) is not { State: ResourceState.Started }) continue;
            controller.Release(MembershipMessages.MembershipHeartbeatConflict(peer.Name, resource));
            controller.Sharing.Agreement?.Contest();
            return;
        }
    }

    private void LoseView(Peer peer)
    {
        var paused = membership.Stalls.HasJustEnded;
        // A standby that was cut off has a view of its own, but starts nothing. One that follows a third node may.
        var isReplaced = (fencing.AuthorityCanExpire && peer.Report is { } report && HasReplacedUs(report))
            || (!nodes.IsPair && fencing.Quorum.LossStopsResources && peer.AnnouncedView.Proposer != peer.Index);
        LeaveView();
        if (!paused && !isReplaced)
        {
            transport.Events.Emit(EventKind.AuthorityLost, EventSeverity.Warning, nodes.LocalName,
                MembershipMessages.MembershipLost(nodes.LocalName, peer.Name));
        }
        else
        {
            controller.Release(MembershipMessages.MembershipExcludesNode(nodes.LocalName, peer.Name, paused));
        }
    }

    private void LeaveView()
    {
        membership.LeaveView();
        controller.EndView();
    }

    private bool HasReplacedUs(NodeReport report) =>
        report.View != nodes.ViewId.ToString() && report.View != ViewId.None.ToString()
        && local.All.Any(resource =>
            resource is { State: ResourceState.Started, IsUnmanaged: false, IsGatedClaim: false }
            && running.BelongsToOne(resource.Definition.Id) && report.Runs(resource.Definition.Id));
}
