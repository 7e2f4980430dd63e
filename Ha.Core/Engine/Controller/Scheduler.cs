using Ha.Core.Engine.Fencing;
using Ha.Core.Scheduling;

namespace Ha.Core.Engine.Controller;

/// <summary>Runs the planner, and keeps the resulting placement of each group with its reason.</summary>
internal sealed class Scheduler(EngineStep step, RunningConfiguration running, Reachability reach,
    KnownCluster cluster, PlanningPace pace, ActiveTransition transition, CommandTracker commands,
    GroupStateReporter reporter)
{
    private readonly FailbackDelays delays = new();

    /// <summary>Empty except on the coordinator.</summary>
    public ImmutableArray<GroupPlacement> Placements { get; private set; } = [];

    public void Clear()
    {
        Placements = [];
        delays.Clear();
    }

    // Null: the plan would have stopped a group, so the command behind it was rolled back.
    public TransitionPlan? Decide(ClusterState state)
    {
        var decided = Plan(state);
        step.Plans.Reschedule(MonotonicTime.Min(step.At + running.Active.RecheckInterval, delays.NextDeadline));
        reach.DecideWhenSteady(state);
        var decisions = GroupPlacements.Explain(running.Active, state, decided.Plan);
        if (!decided.Withheld.IsEmpty)
            decisions = [.. decisions.Select(decision => Explain(decision, decided.Withheld))];
        ImmutableArray<GroupPlacement> planned =
            [.. decisions.Select(decision => cluster.Place(reporter.WithNextTry(decision.Placement, decided.Tries)))];
        if (commands.RollBack(planned)) return null;
        var before = Placements;
        Placements = planned;
        foreach (var (placement, decision) in planned.Zip(decisions))
        {
            if (!state.HeldByHeartbeat.Contains(placement.Group) && !IsUndecided(placement, state))
                reporter.Report(placement, decision.Reason, state);
        }

        cluster.Heartbeat.GiveWhatCannotRun(Placements);
        reporter.PlanNextTry(decided.Tries);
        Placements = reporter.ReportOverruled(Placements, decided.Overruled, decided.Bans);
        // A plan without actions changes nothing else, and the other nodes would keep showing the former reasons.
        if (decided.Graph.IsEmpty
            && !before.Select(static one => one.Reason).SequenceEqual(Placements.Select(static one => one.Reason)))
            step.RequestReport();
        return decided;
    }

    public TransitionPlan Plan(ClusterState state)
    {
        pace.NotePlan(transition.Replaced);
        return delays.Plan(running.Active, state, step.At);
    }

    public void Hold(string reason)
    {
        step.Plans.Post(PlanRequest.Invalidate);
        if (Placements.FirstOrDefault()?.Reason != reason) step.RequestSnapshot();
        Placements = [.. running.Active.Groups.Select(group =>
            new GroupPlacement(group.Id, [], Blocked: true, reason))];
    }

    /// <summary>Takes from a partial plan only the placements of the groups that it may change.</summary>
    public void Update(ClusterState state, TransitionPlan decided, Func<string, bool> mayChange)
    {
        var before = Placements.ToDictionary(placement => placement.Group);
        Placements = [.. GroupPlacements.Read(running.Active, state, decided.Plan)
            .Select(placement => mayChange(placement.Group) || !before.TryGetValue(placement.Group, out var kept)
            ? placement : kept)];
    }

    // Such a group has no node in the plan, but has not failed.
    private bool IsUndecided(GroupPlacement placement, ClusterState state) => cluster.Vrrp.Elects(placement.Group)
        || state.LeftToLostPeer.Contains(placement.Group) || state.ServedByLostPeer.Contains(placement.Group)
        || (placement is { Node: null, Blocked: false }
            && running.Active.GroupNamed(placement.Group)?.FailbackDelay is not null
            && state.Nodes.Any(node => node.Presence == NodePresence.Member
                && !NodeStanding.Of(running.Active, placement.Group, node).IsKnown));

    private static GroupDecision Explain(GroupDecision decision, ImmutableArray<Preemption> withheld) => withheld
        .Where(move => move.Group.Id == decision.Placement.Group && move.Owner == decision.Placement.Node)
        .Select(static move => move.IsForbidden ? PlacementMessages.PlacementNotPreempted(move.Owner, move.Target)
            : PlacementMessages.PlacementDelayed(move.Owner, move.Target))
        .Select(reason => new GroupDecision(decision.Placement with { Reason = reason.Text }, reason))
        .FirstOrDefault(decision);
}
