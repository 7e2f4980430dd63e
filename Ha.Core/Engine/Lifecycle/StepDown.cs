using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Engine.Decisions;
using Ha.Core.Engine.Execution;
using Ha.Core.Engine.Membership;
using Ha.Core.Engine.Shared;
using Ha.Core.Engine.SplitBrain;
using Ha.Core.Inputs;
using Ha.Core.LocalResources;
using Ha.Core.Membership;
using Ha.Core.Messages;

namespace Ha.Core.Engine.Lifecycle;

/// <summary>
/// When this node gives way: others went on without it, or it hears a peer that does not hear it and serves as well.
/// Who hears nothing is the sick one: beside it addresses are kept, and told to the network again when it claims them.
/// </summary>
internal sealed class StepDown(EngineOptions options, EngineStep step, PeerTable peers, EventLog events,
    RunningConfiguration running, LocalResourceSet local, ReceptionMonitor hearing, ViewAgreement views,
    HeartbeatSharing sharing, OwnResources own, Pauses pauses, Authority authority, Coordinator coordinator)
{
    private readonly RivalClaims rivals = new();

    /// <summary>
    /// Another host claims an address of this node. Whoever hears that is not deaf; and clients that a deaf peer has
    /// led away are called back at once.
    /// </summary>
    public void HearConflict(ShellReported report)
    {
        if (report.Kind != EventKind.AddressConflict) return;
        hearing.HearStranger(step.At);
        if (local.Find(report.Subject) is not { State: ResourceState.Started, IsLeftAlone: false } resource) return;
        rivals.Note(report.Subject, step.At);
        foreach (var peer in peers)
        {
            if (!peer.IsDeaf) continue;
            local.AnnounceAgain(resource, step.Effects);
            return;
        }
    }

    /// <summary>A peer that was in our view is in a newer one that we never agreed to: it went on without us.</summary>
    public void LeaveViewWhenEvicted()
    {
        if (views.Current is null) return;
        foreach (var peer in peers)
        {
            // Whoever is deaf goes on without anybody.
            if (!peer.IsAlive || peer.IsDeaf || !views.Has(peer)) continue;
            if (!views.HasLeftUs(peer)) continue;
            LoseView(peer);
            return;
        }
    }

    /// <summary>
    /// It cannot hear us, so it has taken over or will; we can hear it, so we know: the one who knows gives way. But
    /// not to one that hears nobody: no client reaches it.
    /// </summary>
    public void YieldToOneWayPeer()
    {
        foreach (var peer in peers)
        {
            if (peer is not { State: NodeState.HalfConnected, Report: { } report } || local.Releasing) continue;
            var hasTakenOver = HasReplacedUs(report);
            if (peer.IsDeaf)
            {
                KeepClientsFrom(peer, hasTakenOver);
                continue;
            }

            if (!hasTakenOver) continue;
            // Where a cut has just healed, the report comes because the peer hears us at last, and ahead of the status
            // that says so: only one that follows by a heartbeat and still says no is proof.
            if (peer.Heard.Last - peer.ReportedAt < options.Keepalive) continue;
            // No member while it gives up: nobody must count on what it still runs.
            LeaveView();
            own.Release(MembershipMessages.MembershipOneWayTakeover(options.LocalNode, peer.Name));
            return;
        }

        YieldToHeartbeat();
    }

    private void KeepClientsFrom(Peer deaf, bool claims)
    {
        if (claims == deaf.ClaimsOurs) return;
        deaf.ClaimsOurs = claims;
        if (!claims) return;
        foreach (var resource in local.All)
        {
            if (resource is { State: ResourceState.Started, IsLeftAlone: false, Definition.IsVip: true })
                local.AnnounceAgain(resource, step.Effects);
        }
    }

    // A real Heartbeat gives nothing up for a second holder. One that shares tells what it holds; others do not.
    private void YieldToHeartbeat()
    {
        if (!rivals.Any || local.Releasing) return;
        foreach (var peer in peers)
        {
            if (peer is not { Product: NodeProduct.Heartbeat, State: NodeState.Online }
                || sharing.TellsWhatItHolds(peer) || rivals.Take(step.At) is not { } resource
                || local.Find(resource) is not { State: ResourceState.Started }) continue;
            own.Release(MembershipMessages.MembershipHeartbeatConflict(peer.Name, resource));
            sharing.Agreement?.Contest();
            return;
        }
    }

    private void LoseView(Peer peer)
    {
        var paused = pauses.HasJustEnded;
        LeaveView();
        if (!paused && !authority.IsProven)
        {
            events.Emit(EventKind.AuthorityLost, EventSeverity.Warning, options.LocalNode,
                MembershipMessages.MembershipLost(options.LocalNode, peer.Name));
        }
        else
        {
            own.Release(MembershipMessages.MembershipExcludesNode(options.LocalNode, peer.Name, paused));
        }
    }

    private void LeaveView()
    {
        views.Leave();
        coordinator.End();
        step.Report();
    }

    private bool HasReplacedUs(NodeReport report) =>
        report.View != views.Id.ToString() && report.View != ViewId.None.ToString()
        && local.All.Any(one => one is { State: ResourceState.Started, IsLeftAlone: false }
            && running.BelongsToOne(one.Definition.Id) && report.Runs(one.Definition.Id));
}
