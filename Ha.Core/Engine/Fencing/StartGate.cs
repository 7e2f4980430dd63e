using Ha.Core.Engine.Membership;

namespace Ha.Core.Engine.Fencing;

/// <summary>
/// Decides whether the coordinator may start resources, or must wait until a lost node has stopped them.
/// </summary>
internal sealed class StartGate(EngineOptions options, EngineStep step, NodeTable nodes, RunningConfiguration running,
    ClusterMembership membership, QuorumTracker quorum, Reachability reach, Authority authority)
{
    private static readonly Message AwaitsMembers = AuthorityMessages.AuthorityAwaitsMembers();
    private static readonly TimeSpan MaxOwnerWait = TimeSpan.FromSeconds(2);

    /// <summary>When the authority of an unreachable peer expires.</summary>
    public MonotonicTime NextDeadline { get; private set; } = MonotonicTime.Never;

    public void AdvanceTime()
    {
        if (step.At < NextDeadline) return;
        NextDeadline = MonotonicTime.Never;
        step.RequestPlan();
    }

    /// <summary>Why nothing is started now, although this node coordinates; null when the policy may decide.</summary>
    /// <param name="contactSince">When quorum or the arbiter has last returned.</param>
    public string? WhyNothingMayStart(AuthorityRow? row, MonotonicTime contactSince) =>
        FindObstacle(row) ?? WaitForOwner(contactSince)?.Text;

    // After an interruption of the whole network, the owner returns a moment later, and still has its connections.
    private Message? WaitForOwner(MonotonicTime contactSince)
    {
        var end = contactSince + (options.Deadtime < MaxOwnerWait ? options.Deadtime : MaxOwnerWait);
        if (end <= step.At || !quorum.Current.HaveQuorum || running.FencingEnabled) return null;
        foreach (var peer in nodes.Peers)
        {
            if (peer.State != NodeState.Dead || !Holdings.Serves(peer.Past.Report, running)) continue;
            NextDeadline = MonotonicTime.Min(NextDeadline, end);
            return AuthorityMessages.AuthorityAwaitsOwner(peer.Name);
        }

        return null;
    }

    private string? FindObstacle(AuthorityRow? row)
    {
        if (!quorum.Current.SeenFullView) return quorum.Current.Why.Text;
        if (authority.RequireProof() is { } expired)
            return (row is { Reason.IsNone: false } ? row.Reason : expired).Text;

        if (nodes.IsPair)
        {
            if (row is null) return null;
            switch (row.Action)
            {
                case AuthorityAction.Wait or AuthorityAction.StayPassive or AuthorityAction.WaitForAll
                    or AuthorityAction.ReleaseNow or AuthorityAction.ReleaseAtAuthorityEnd:
                    return row.Reason.Text;
                case AuthorityAction.NormalPolicy or AuthorityAction.TakeOverNow or AuthorityAction.KeepAndFence
                    or AuthorityAction.FenceThenTakeOver or AuthorityAction.KeepAndRetryFencing
                    or AuthorityAction.WaitAndRetryFencing or AuthorityAction.KeepUnprotected:
                    return null;
                case AuthorityAction.TakeOverUnprotected or AuthorityAction.LeaveAddresses:
                    if (reach.WaitForIsolated() is not { } wait) return null;
                    NextDeadline = MonotonicTime.Min(NextDeadline, wait.End);
                    return wait.Why;
                case AuthorityAction.KeepWhileGranted or AuthorityAction.TakeOverAfterDelay
                    or AuthorityAction.TakeOverAfterLease:
                    return WaitForOthersEnd()?.Text;
            }
        }

        return !running.FencingEnabled && running.Safety.Watchdog is not null && quorum.Current.HaveQuorum
            ? WaitForOthersEnd()?.Text : null;
    }

    // An unreachable node has stopped or been reset this long after its last heartbeat
    // (docs/internals/partition-handling.md).
    private Message? WaitForOthersEnd()
    {
        // With slow heartbeats, this node's last echo gives its peer authority for longer than a short lease does.
        var (lease, proof) = (running.Safety.ArbiterLease, authority.ProofLasts);
        var wait = running.Safety.Watchdog is not null ? SelfFencing.TakeoverDelayOf(running.Safety, options.Deadtime)
            : SelfFencing.LeaseWait(lease > proof ? lease : proof);
        if (membership.ConfirmedSince() is not { } confirmed) return AwaitsMembers;
        foreach (var peer in nodes.Peers)
        {
            // A node not seen since this agent started may be serving, or may have served until just now.
            if (peer.State is not (NodeState.Dead or NodeState.HalfConnected or NodeState.Unknown)) continue;
            if (HasStoodDown(peer)) continue;
            // Until all members confirmed this view, one of them may have renewed the unreachable node's authority. So
            // may an earlier generation of this node.
            var receivedAt = peer.Generation == 0 ? nodes.WaitingSince : peer.Heartbeats.Last;
            // An echo from another view renews nothing, so heartbeats that still arrive do not prolong the wait.
            if (peer.IsAlive && !nodes.IsMember(peer))
            {
                receivedAt = MonotonicTime.Min(
                    receivedAt, MonotonicTime.Max(membership.ViewInstalledAt, peer.Heartbeats.Since));
            }

            var end = MonotonicTime.Max(receivedAt, nodes.AgreedView.Members.Length > 1 ? confirmed : default) + wait;
            if (end <= step.At) continue;
            NextDeadline = MonotonicTime.Min(NextDeadline, end);
            return AuthorityMessages.AuthorityAwaitsSelfFencing(peer.Name, wait);
        }

        return null;
    }

    // Alone in its view, it can start nothing without the grant, which this node has.
    private bool HasStoodDown(Peer peer) => nodes.IsPair && peer is { IsDeaf: true, Report: { } report }
        && report.View == peer.AnnouncedView.ToString() && !nodes.IsMember(peer)
        && report.Resources.All(resource => resource is { State: ResourceState.Stopped, Busy: null }
            || (running.Active.Find(resource.Id) is { } defined && !running.Active.NeedsAuthority(defined)));
}
