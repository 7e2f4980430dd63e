using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Engine.Execution;
using Ha.Core.Engine.Intents;
using Ha.Core.Engine.Membership;
using Ha.Core.Engine.Shared;
using Ha.Core.Engine.SplitBrain;
using Ha.Core.Inputs;
using Ha.Core.LocalResources;
using Ha.Core.Time;
using Ha.Core.Transitions;

namespace Ha.Core.Engine.Decisions;

/// <summary>
/// What the coordinator does: it waits for the reports of all members, asks the policy engine where everything belongs,
/// and has the transition engine walk there, one order at a time. Whatever matters makes it think again.
/// </summary>
internal sealed class Coordinator(EngineOptions options, EngineStep step, PeerTable peers, RunningConfiguration running,
    LocalResourceSet local, ViewAgreement views, IntentStore intents, Reachability reach, HeartbeatSharing sharing,
    PlanningPace pace, TransitionWalk walk, Pauses pauses, Authority authority, KnownCluster cluster,
    CommandTracker book, ServiceGuard guard, GroupStateReporter reporter, TransitionDriver driver,
    AddressHandover handover)
{
    /// <summary>Where each group belongs, and why; empty on the others.</summary>
    public ImmutableArray<GroupPlacement> Placements { get; private set; } = [];

    /// <summary>Thinks again when the time has come: rules may have dates.</summary>
    public void Recheck()
    {
        if (step.At < step.NextDecision) return;
        step.NextDecision = MonotonicTime.Never;
        step.Decide();
    }

    /// <summary>Other nodes act together: everything is decided anew.</summary>
    public void Begin()
    {
        End();
        intents.AreGathered = false;
        step.Decide();
        local.LookAtBlockedNow(step.At);
    }

    /// <summary>This node decides no more, or not for the same nodes.</summary>
    public void End()
    {
        if (walk.Current is not null) walk.Abort(TransitionMessages.TransitionMembershipChanged());
        if (!views.IsCoordinator) guard.End();
        Placements = [];
        walk.Forget();
        step.NextDecision = MonotonicTime.Never;
        // Who is lost is not waited for.
        pace.Forget();
    }

    /// <summary>Another node decides: what was told of groups that are tried again is over for this one.</summary>
    public void Rest()
    {
        if (!views.IsCoordinator) reporter.Retries.Clear();
    }

    /// <summary>Decides and walks, as long as something has changed.</summary>
    public void Coordinate()
    {
        // A finished step can make the next one possible at once; each round issues orders or ends something.
        for (var round = 0; step.DecisionDue && round < 8; round++)
        {
            step.DecisionDue = false;
            if (!views.IsCoordinator) return;
            var open = FindOpen();
            if (open.IsEmpty) guard.End();
            if (cluster.HaveAllReports() && GatherIntents() && WhyNothingIsDecided() is { } reason)
            {
                Hold(reason);
                if (open.IsEmpty) return;
            }

            if (!open.IsEmpty)
            {
                KeepRunning(open);
                return;
            }

            if ((pace.MayWalkOn() && driver.GoOn()) || pace.IsPlannedLater()) return;
            DropObsoletePins();
            intents.DropObsoleteServers();
            var state = Situation();
            if (Decide(state) is not { } decided) continue;
            driver.Walk(decided with { Graph = handover.WithoutWhatServes(decided.Graph) }, Placements, state);
            pace.Trust(driver.IsPlain);
        }
    }

    // Null: the plan would have stopped a group, so the command behind it was rolled back.
    private TransitionPlan? Decide(ClusterState state)
    {
        var decided = Plan(state);
        step.NextDecision = step.At + running.Active.RecheckInterval;
        reach.DecideWhenSteady(state);
        var decisions = GroupPlacements.Explain(running.Active, state, decided.Plan);
        ImmutableArray<GroupPlacement> planned =
            [.. decisions.Select(decision => sharing.Place(reporter.WithNextTry(decision.Placement, decided.Tries)))];
        if (book.RollBack(planned)) return null;
        Placements = planned;
        foreach (var (placement, decision) in planned.Zip(decisions))
        {
            if (!state.HeldByHeartbeat.Contains(placement.Group)) reporter.Report(placement, decision.Reason);
        }

        sharing.GiveWhatCannotRun(Placements);
        reporter.PlanNextTry(decided.Tries);
        Placements = reporter.ReportOverruled(Placements, decided.Overruled, decided.Bans);
        return decided;
    }

    private ClusterState Situation() => cluster.State(step.Now) with { Settled = walk.Settled };

    private TransitionPlan Plan(ClusterState state)
    {
        pace.NotePlan(walk.Replaced);
        return TransitionPlanner.Plan(running.Active, state);
    }

    private string? WhyNothingIsDecided() =>
        cluster.FindUndecided() is { } undecided ? cluster.WhyUndecided(undecided).Text
        : pauses.FindUnheard() is { } unheard ? pauses.WhyUnheard(unheard) : authority.WhyNothingMayStart();

    // Not everything can be decided now, and nobody knows for how long: what runs is kept running.
    private void KeepRunning(ImmutableArray<OpenNode> open)
    {
        step.HasNews = true;
        if (!guard.IsDue(step.At, options.Keepalive, out var dueAt))
        {
            step.DecideBy(dueAt);
            return;
        }

        if (pauses.FindUnheard() is not null || authority.WhyNothingMayStart() is not null
            || pace.IsPlannedLater()) return;
        guard.NotePauses(pauses.LongPauses);
        var state = guard.Narrow(Situation(), running.Active, open);
        var decided = Plan(state);
        var plan = decided with { Graph = guard.Filter(decided.Graph) };
        step.DecideBy(step.At + ServiceGuard.CommandTimeout);
        if (guard.IsLong(step.At)) book.EndWhatCannotBeDone(Placements);
        if (plan.Graph.IsEmpty && (walk.Current is null || !ReferenceEquals(walk.Current, guard.Walking))) return;
        var before = Placements.ToDictionary(one => one.Group);
        Placements = [.. GroupPlacements.Read(running.Active, state, decided.Plan)
            .Select(one => guard.Keeps(one.Group) || !before.TryGetValue(one.Group, out var kept) ? one : kept)];
        walk.NotAwaited =
            open.Aggregate(0UL, (bits, node) => bits | PeerTable.Bit(options.Nodes.IndexOf(node.Name)));
        driver.Walk(plan, Placements, state);
        walk.NotAwaited = 0;
        guard.Walking = walk.Current;
    }

    private ImmutableArray<OpenNode> FindOpen()
    {
        ImmutableArray<OpenNode>.Builder? open = null;
        var id = views.Current!.Id.ToString();
        // Whoever is heard and still counts as lost holds nothing up.
        var anyUndecided = cluster.FindUndecided() is not null;
        foreach (var peer in peers)
        {
            var isMember = views.Has(peer);
            if (!isMember && !(anyUndecided && peer.IsAlive)) continue;
            var hasReported = peer.Report?.View == id;
            var isRecalled = walk.IsRecalled(peer);
            if (isMember && hasReported && !isRecalled
                && (cluster.Refuses(peer.Index) || cluster.RunsTheSame(peer.Report!))) continue;
            open ??= ImmutableArray.CreateBuilder<OpenNode>();
            // What it was ordered to start may run there, although its report does not say so yet.
            var ordered = walk.MayStartOn(peer);
            open.Add(new OpenNode(peer.Name, [.. ((peer.Report ?? peer.Past.Report)?.Resources ?? []).Select(one =>
                    ordered.Contains(one.Id) ? one with { Busy = OperationKind.Start } : one)],
                IsKnown: isMember && hasReported && !isRecalled,
                MayServe: peer.MayHaveStarted || (!isMember && peer.Report is null && peer.AnnouncedView.Exists),
                Why: !isMember ? NodeReasonKind.NotJoined
                    : hasReported && !isRecalled ? NodeReasonKind.OtherConfiguration : NodeReasonKind.NotReported));
        }

        return open?.ToImmutable() ?? [];
    }

    // What operators want outlives a coordinator: the newest that any member knows holds.
    private bool GatherIntents()
    {
        if (intents.AreGathered) return true;
        intents.AreGathered = true;
        ImmutableArray<ClusterIntents> known = [intents.Current, .. peers
            .Where(peer => views.Has(peer) && peer.Report is not null)
            .Select(peer => peer.Report!.Intents)];
        // Two sides of a split may both have changed them, to the same version: issued anew, one of them holds for all.
        var newest = known.MaxBy(one => one.Version)!;
        if (known.Any(one => !one.SameAs(newest)))
            intents.Change(newest with { Version = known.Max(one => one.Version) });
        // A coordinator that is gone may have had something watched, and knew of an end of maintenance that nobody else
        // does.
        intents.LeaveAlone();
        book.TakeOver();
        intents.ScheduleEnd();
        return true;
    }

    private void Hold(string reason)
    {
        step.HasNews = true;
        if (Placements.FirstOrDefault()?.Reason != reason) step.Show();
        Placements = [.. running.Active.Groups.Select(group =>
            new GroupPlacement(group.Id, [], Blocked: true, reason))];
    }

    private void DropObsoletePins()
    {
        var obsolete = intents.Current.Pins
            .Where(pin => !cluster.MayRunOn(options.Nodes.IndexOf(pin.Value))
                || running.Active.Groups.All(group => group.Id != pin.Key))
            .Select(pin => pin.Key)
            .ToList();
        if (obsolete.Count == 0) return;
        intents.Change(intents.Current with { Pins = intents.Current.Pins.RemoveRange(obsolete) });
    }
}
