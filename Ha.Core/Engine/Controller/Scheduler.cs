using Ha.Core.Engine.Fencing;
using Ha.Core.Scheduling;

namespace Ha.Core.Engine.Controller;

/// <summary>Runs the planner, and keeps the resulting placement of each group with its reason.</summary>
internal sealed class Scheduler(EngineStep step, RunningConfiguration running, Reachability reach,
    HeartbeatSharing sharing, PlanningPace pace, ActiveTransition transition, CommandTracker commands,
    GroupStateReporter reporter)
{
    /// <summary>Empty except on the coordinator.</summary>
    public ImmutableArray<GroupPlacement> Placements { get; private set; } = [];

    public void Clear() => Placements = [];

    // Null: the plan would have stopped a group, so the command behind it was rolled back.
    public TransitionPlan? Decide(ClusterState state)
    {
        var decided = Plan(state);
        step.Plans.Reschedule(step.At + running.Active.RecheckInterval);
        reach.DecideWhenSteady(state);
        var decisions = GroupPlacements.Explain(running.Active, state, decided.Plan);
        ImmutableArray<GroupPlacement> planned =
            [.. decisions.Select(decision => sharing.Place(reporter.WithNextTry(decision.Placement, decided.Tries)))];
        if (commands.RollBack(planned)) return null;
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

    public TransitionPlan Plan(ClusterState state)
    {
        pace.NotePlan(transition.Replaced);
        return TransitionPlanner.Plan(running.Active, state);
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
        var before = Placements.ToDictionary(one => one.Group);
        Placements = [.. GroupPlacements.Read(running.Active, state, decided.Plan)
            .Select(one => mayChange(one.Group) || !before.TryGetValue(one.Group, out var kept) ? one : kept)];
    }
}
