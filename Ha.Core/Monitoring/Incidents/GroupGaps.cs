using Ha.Core.Monitoring.Health;

namespace Ha.Core.Monitoring.Incidents;

/// <summary>Follows whether one group is served, as the local node sees it, and records the gaps.</summary>
internal sealed class GroupGaps(OutageCauses causes)
{
    /// <summary>How long a service may take to respond after a planned start.</summary>
    private static readonly TimeSpan StartAllowance = TimeSpan.FromSeconds(5);

    /// <summary>How long a planned stop may last after a transition has failed to end it.</summary>
    private static readonly TimeSpan StopAllowance = TimeSpan.FromSeconds(20);

    /// <summary>How late the result of a probe can become known. An incident stays open for longer.</summary>
    private static readonly TimeSpan ProbeDelay = TimeSpan.FromSeconds(8);

    /// <summary>A planned move is undone within this time or not at all.</summary>
    private static readonly TimeSpan UndoWindow = TimeSpan.FromSeconds(65);

    /// <summary>The silence after which a peer no longer counts as responding for an address.</summary>
    private static readonly TimeSpan LinkSilence = TimeSpan.FromSeconds(0.4);

    /// <summary>A probe that has failed is repeated within this time.</summary>
    private static readonly TimeSpan ProbeRetry = TimeSpan.FromMilliseconds(300);

    /// <summary>A node sees its peers again within this time after its own absence.</summary>
    private static readonly TimeSpan Reunion = TimeSpan.FromSeconds(1);

    private readonly List<ServiceOutage> gaps = [];
    private ImmutableArray<string> besideOneWayHolder = [];
    private bool didPeerRespond;
    private string? holder;
    private long? holderGeneration;
    private DateTimeOffset runningChangedAt;
    private DateTimeOffset? movedAt;
    private DateTimeOffset lastGapBeforeMove;
    private DateTimeOffset? undoneAt;
    private DateTimeOffset? switchedAt;
    private DateTimeOffset? abandonedAt;
    private DateTimeOffset? unmanagedFrom;
    private DateTimeOffset openedAt;
    private DateTimeOffset reportedDownAt;
    private Period? ownAbsence;
    private FailingCheck? failingCheck;
    private Lapse? lapse;
    private bool isRunning;
    private OutageEvidence evidence = OutageEvidence.Absence;

    /// <summary>The gaps, oldest first. Only the last one can be open.</summary>
    public List<ServiceOutage> Gaps => gaps;

    /// <summary>Whether the group is served. A group that has never been served has no gaps.</summary>
    public bool IsServed => (holder is not null || Interruption is not null) && Current is null;

    /// <summary>The time in which this node did not run, until the state of the group is known again.</summary>
    public Interruption? Interruption { get; set; }

    private ServiceOutage? Current => gaps is [.., { To: null } open] ? open : null;

    private DateTimeOffset PreviousEnd => gaps.Count > 1 ? gaps[^2].To!.Value : DateTimeOffset.MinValue;

    /// <param name="hasTimeline">Whether a node records a timeline. Heartbeat does not.</param>
    public void Observe(ClusterSnapshot cluster, GroupSnapshot group, Predicate<string> hasTimeline, DateTimeOffset now)
    {
        var condition = RoutedGroups.Revise(
            ServiceCondition.Of(cluster, group, holder), group, hasFailed: Current is { IsPlanned: false });
        var runs = condition.Node is not null;
        var hasJumped = runs && isRunning && condition.Node != holder && Current is null
            && !besideOneWayHolder.Contains(condition.Node!);
        FollowResources(cluster, group, runs, now);
        FollowUnheardPeer(cluster, group, runs, now);
        var isConfirmed = !runs && condition.IsConfirmedAfter(switchedAt ?? runningChangedAt);
        if (!runs && !isConfirmed && condition.Fault is null && IsUnknown(cluster, group))
        {
            if (Deliberate.MayRunUnmanaged(cluster, group)) unmanagedFrom ??= now;
            return;
        }

        var isServed = isConfirmed || (runs && condition.Fault is null);
        if (!runs && IsHolderOnline(cluster) && !IsUnknown(cluster, group)) reportedDownAt = now;
        // A service that another node runs, or that has outlived the agent, has probably been running all the time.
        if (Interruption is { } away && (!isServed || (away.HasStoppedServices && condition.Node == cluster.Node)))
            Resume(cluster, group, away, now);
        Interruption = null;
        if (runs && holder is not null && condition.Node != holder)
            (movedAt, lastGapBeforeMove) = (now, gaps.LastOrDefault()?.From ?? DateTimeOffset.MinValue);
        // A virtual IP can fail over between two snapshots.
        failingCheck = FailingCheck.Follow(failingCheck, cluster, group, condition, holder, now);
        if (hasJumped && causes.OfFailover(cluster, group, holder, now) is { } failover)
            Open(group, Dated(failover), now);
        if (isServed) Close(condition, isConfirmed, hasTimeline, now);
        else Extend(cluster, group, Dated(FindCause(cluster, group, condition, now)), now);
        if (Current is { } open && condition.Unavailable.Except(open.Addresses).ToList() is [_, ..] more)
            gaps[^1] = open with { Addresses = [.. open.Addresses, .. more] };
        (holder, unmanagedFrom) = (condition.Node ?? holder, null);
        if (runs) holderGeneration = GenerationOfHolder(cluster);

        OutageCause Dated(OutageCause cause) => unmanagedFrom < cause.From && condition.Fault is null
            ? cause with { From = unmanagedFrom.Value, IsUpperBound = true }
            : failingCheck?.Explain(cause, now) ?? cause;
    }

    /// <summary>
    /// Ends the planned gap with which the previous run has ended. A shutdown plans only a switchover: if no node took
    /// over, the outage after it is a failure.
    /// </summary>
    public void EndPlannedGap(Interruption away)
    {
        if (Current is not { IsPlanned: true } open) return;
        (gaps[^1], Interruption) = (open with { To = Period.Later(open.From, away.From) }, away);
    }

    /// <summary>A node has stalled or was isolated. If it held the group, clients were not served.</summary>
    public void Stall(GroupSnapshot group, string node, Period stall, bool isPlanned)
    {
        if (holder != node)
        {
            // The holder may have served for any part of that time.
            if (Current is { IsPlanned: false } open) gaps[^1] = open with { IsUpperBound = true };
            ownAbsence = stall;
            DropGapOfOwnAbsence();
            return;
        }

        var text = IncidentMessages.OutageNodeStalled(node).Text;
        Open(group, new(text, stall.From, OutageEvidence.Absence) { IsPlanned = isPlanned }, stall.To);
    }

    /// <summary>The report can arrive before or after the snapshot that shows its consequence.</summary>
    public void Note(GroupSnapshot group, Lapse reported, bool isPlanned)
    {
        var from = reported.Period.From;
        var isNoticed = movedAt >= from || (gaps is [.., var last] && !(last.To < from));
        if (reported.IsIsolation && !isNoticed && reported.Node == holder)
        {
            Stall(group, holder, reported.Period, isPlanned);
            gaps[^1] = gaps[^1] with { To = reported.Period.To, After = holder };
        }

        Backdate(reported);
        if (reported.Node == holder && lapse?.HasCaused(reported) != true) lapse = reported;
    }

    /// <summary>The group has run on the target of a planned move, but out of its clients' reach.</summary>
    public void UndoMove(GroupSnapshot group, string target, DateTimeOffset now)
    {
        if (holder != target || movedAt is not { } moved || now - moved > UndoWindow) return;
        // The gap of a failed probe begins at its last success, when the former owner still served.
        gaps.RemoveAll(gap => gap.From >= moved || gap.From > lastGapBeforeMove);
        if (gaps is [.., var last] && !(last.To <= moved)) gaps[^1] = last with { To = moved, After = target };
        gaps.Add(new(group.Id, moved, Period.Later(moved, now))
        {
            Addresses = [.. ServiceName.AddressesOf(group)], Before = target,
            Cause = IncidentMessages.OutageOwnerUnreachable(target).Text,
        });
        (evidence, undoneAt) = (OutageEvidence.Failure, gaps[^1].To);
    }

    /// <summary>A planned transition has become known after it has stopped the group.</summary>
    public void MarkPlanned(DateTimeOffset now)
    {
        if (evidence == OutageEvidence.Stop && gaps is [.., var last]
            && now - last.From <= OutageCauses.TransitionDelay) gaps[^1] = last with { IsPlanned = true };
    }

    /// <summary>The group is no longer configured.</summary>
    public void Remove(DateTimeOffset now)
    {
        if (Current is { } open) gaps[^1] = open with { To = Period.Later(open.From, now) };
        (holder, Interruption) = (null, null);
    }

    private long? GenerationOfHolder(ClusterSnapshot cluster) =>
        cluster.Nodes.FirstOrDefault(node => node.Name == holder)?.Generation;

    private bool IsHolderOnline(ClusterSnapshot cluster) =>
        cluster.Nodes.Any(node => node.Name == holder && node.State == NodeState.Online);

    // A holder that reboots within deadtime is never unreachable, and its recovery looks like a planned failback.
    private OutageCause FindCause(
        ClusterSnapshot cluster, GroupSnapshot group, ServiceCondition condition, DateTimeOffset now)
    {
        var cause = causes.Of(cluster, group, condition, holder, now);
        if (Current is not null || cause.Evidence != OutageEvidence.Stop || cluster.Maintenance
            || Deliberate.IsStopped(cluster, group) || !(GenerationOfHolder(cluster) > holderGeneration)) return cause;
        var text = IncidentMessages.OutageNodeRestarted(holder!).Text;
        return cause with { Text = text, IsPlanned = false, Evidence = OutageEvidence.Failure };
    }

    // Reports are missing after a view change or a restart of the agent. In maintenance mode, an absent agent may have
    // left its resources running.
    private bool IsUnknown(ClusterSnapshot cluster, GroupSnapshot group)
    {
        var states = cluster.Nodes.Where(node => node.Name == (holder ?? node.Name)
                && node.State is NodeState.Online or NodeState.Joining or NodeState.Leaving)
            .SelectMany(node => Redundancy.WithClones(cluster, group).SelectMany(static part => part.Resources)
                .SelectMany(static resource => resource.Nodes).Where(there => there.Node == node.Name))
            .Select(static there => there.State).ToHashSet();
        return states.Contains(ResourceState.Unknown)
            || (Deliberate.MayRunUnmanaged(cluster, group) && !states.SetEquals([ResourceState.Stopped]));
    }

    private void FollowResources(ClusterSnapshot cluster, GroupSnapshot group, bool runs, DateTimeOffset now)
    {
        if (runs != isRunning || runningChangedAt == default) (isRunning, runningChangedAt) = (runs, now);
        if (runs || Deliberate.IsStopped(cluster, group)) abandonedAt = null;
        else if (cluster.Transition is null) abandonedAt ??= now;

        // Probes of the former owner prove nothing once the address has moved.
        if (runs) switchedAt = null;
        else if (HasAddressMoved(group)) switchedAt ??= now;
    }

    // A node that takes over from a one-way holder serves before that holder is lost. A holder without any heartbeats
    // shows its failure only on the link, and earlier than a probe does.
    private void FollowUnheardPeer(ClusterSnapshot cluster, GroupSnapshot group, bool runs, DateTimeOffset now)
    {
        besideOneWayHolder = cluster.Nodes.Any(node => node.Name == holder && node.State == NodeState.HalfConnected)
            ? group.ActiveOn : [];
        var responds = cluster.View?.Authority?.Obstacle == AuthorityObstacle.PeerHoldsAddress;
        if (didPeerRespond && !responds && !runs && holder is not null
            && cluster.Nodes.FirstOrDefault(static node => node.State == NodeState.Dead) is { } peer)
        {
            runningChangedAt = now;
            var text = IncidentMessages.OutageNodeUnreachable(peer.Name).Text;
            Open(group, new(text, now - LinkSilence, OutageEvidence.Failure), now);
        }

        didPeerRespond = responds;
    }

    private bool HasAddressMoved(GroupSnapshot group) => holder is not null && group.Resources.Any(resource =>
        resource.Vip is not null && resource.Nodes.Any(on => on.Node != holder && on.State == ResourceState.Started));

    private void Backdate(Lapse by)
    {
        if (gaps is not [.., var last] || !by.Explains(last)) return;
        gaps[^1] = last with { From = Period.Later(PreviousEnd, by.Period.From) };
    }

    // A holder that has not missed this node never leads, and so cannot refute the gap. It records its own outages.
    // A gap that the holder has reported stays, because this node would otherwise vouch for the rest of that outage.
    private void DropGapOfOwnAbsence()
    {
        if (ownAbsence is { } away && gaps is [.., { IsPlanned: false, Before: { } before } last]
            && last.After == before && openedAt >= away.From && last.To <= away.To + Reunion
            && reportedDownAt < openedAt) RemoveLastGap();
    }

    private void Resume(ClusterSnapshot cluster, GroupSnapshot group, Interruption away, DateTimeOffset now) =>
        Open(group, new(IncidentMessages.OutageClusterDown().Text, away.From, OutageEvidence.Absence)
        {
            IsPlanned = Deliberate.IsStopped(cluster, group), IsUpperBound = true,
        }, now);

    private void Extend(ClusterSnapshot cluster, GroupSnapshot group, OutageCause cause, DateTimeOffset now)
    {
        if (Current is { } open) Continue(open, cause, HasFailed(cluster, group, cause, now), now);
        else if (holder is not null || isRunning) Open(group, cause, now);
    }

    private void Open(GroupSnapshot group, OutageCause cause, DateTimeOffset now)
    {
        if (Current is not null) return;
        if (undoneAt is { } undone && gaps is [.., var final] && final.To == undone)
        {
            // The target's probes of itself succeeded, and would refute the gap of an undone move if it were reopened.
            cause = cause with { From = Period.Later(cause.From, undone) };
        }
        else if (gaps is [.., { To: { } end } last] && cause.From <= end && end <= now)
        {
            // A probe can show late that the service did not return when its resources did.
            if (now - end <= ProbeDelay && !(cause.IsUpperBound && last.IsPlanned != cause.IsPlanned))
            {
                gaps[^1] = last with { To = null, After = null };
                return;
            }

            cause = cause with { From = cause.Evidence == OutageEvidence.Absence ? end : now };
        }

        (evidence, openedAt) = (cause.Evidence, now);
        gaps.Add(new ServiceOutage(group.Id, cause.From, null)
        {
            Addresses = [.. cause.Addresses ?? ServiceName.AddressesOf(group)], IsPlanned = cause.IsPlanned,
            Cause = cause.Text, Detail = cause.Detail, Before = holder, IsUpperBound = cause.IsUpperBound,
        });
        if (lapse is not null) Backdate(lapse);
    }

    // Whether a planned outage is a failure from now on.
    private bool HasFailed(ClusterSnapshot cluster, GroupSnapshot group, OutageCause cause, DateTimeOffset now) =>
        !Deliberate.IsStopped(cluster, group) && (isRunning ? now - runningChangedAt > StartAllowance
            : cause.Evidence >= OutageEvidence.Failure || group.State is GroupState.Failed or GroupState.Blocked
                || (cluster.Transition is null && now - abandonedAt > StopAllowance));

    private void Continue(ServiceOutage open, OutageCause cause, bool hasFailed, DateTimeOffset now)
    {
        if (open.IsPlanned && hasFailed)
        {
            gaps[^1] = open with { To = now };
            gaps.Add(open with { From = now, IsPlanned = false, Cause = cause.Text, Detail = cause.Detail });
            evidence = cause.Evidence;
        }
        else if (!open.IsPlanned)
        {
            var isExplained = evidence < OutageEvidence.Failure ? cause.Evidence >= OutageEvidence.Failure
                : (evidence, cause.Evidence) == (OutageEvidence.Failure, OutageEvidence.Host);
            if (isExplained) evidence = cause.Evidence;
            var isDated = open.From == lapse?.Period.From && cause.From > open.From - OutageCauses.Precision;
            gaps[^1] = open with
            {
                From = isDated ? open.From : Period.Earlier(open.From, Period.Later(PreviousEnd, cause.From)),
                Cause = isExplained ? cause.Text : open.Cause,
                Detail = isExplained ? cause.Detail : open.Detail,
            };
        }
    }

    private void Close(ServiceCondition condition, bool isConfirmed, Predicate<string> hasTimeline, DateTimeOffset now)
    {
        if (Current is not { } open) return;
        var first = condition.FirstSuccess < switchedAt ? now : condition.FirstSuccess;
        var end = isConfirmed ? first!.Value : first > open.From && first > now - ProbeDelay ? first.Value : now;
        end = Period.Earlier(end, now);
        // The first retry after a start has succeeded, so the service has probably responded at once.
        if (isRunning && runningChangedAt > open.From && new Period(runningChangedAt, runningChangedAt + ProbeRetry)
            .Contains(end)) end = runningChangedAt;
        // A node that has served in this one's absence would refute the gap if it had a timeline.
        var isRefuted = evidence == OutageEvidence.Absence && condition.Node is { } server && !hasTimeline(server);
        // If the probes never failed while the resources seemed to be stopped, there was no outage either.
        if (isRefuted || end <= open.From)
        {
            RemoveLastGap();
            return;
        }

        gaps[^1] = open with { To = end, After = condition.Node ?? holder };
        DropGapOfOwnAbsence();
    }

    private void RemoveLastGap()
    {
        gaps.RemoveAt(gaps.Count - 1);
        openedAt = default;
    }
}

/// <summary>The time between two runs of the local agent.</summary>
/// <param name="From">The last observation of the earlier run.</param>
/// <param name="HasStoppedServices">Whether the machine has restarted, or the agent has shut down gracefully.</param>
internal sealed record Interruption(DateTimeOffset From, bool HasStoppedServices);
