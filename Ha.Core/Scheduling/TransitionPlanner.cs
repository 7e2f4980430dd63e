using Ha.Core.Configuration;
using Ha.Core.Policy;
using Ha.Core.Policy.Plan;
using Ha.Core.Policy.Working;

namespace Ha.Core.Scheduling;

/// <summary>
/// Runs the policy engine and turns its plan into an action graph, as a pure function. Operations in progress cannot be
/// cancelled, so they are awaited instead of reissued.
/// </summary>
public static class TransitionPlanner
{
    /// <summary>Limits replanning caused by operations in progress that conflict with the plan.</summary>
    private const int MaxPasses = 4;

    /// <param name="isDelayed">Whether a move must wait. Null plans the placement after all delays.</param>
    public static TransitionPlan Plan(
        ActiveConfiguration configuration, ClusterState state, Func<Preemption, bool>? isDelayed = null)
    {
        var plan = PlanByScores(configuration, state);
        ImmutableArray<Preemption> withheld = [.. Preemption.In(plan.Plan, configuration, state)
            .Where(move => move.IsForbidden || isDelayed?.Invoke(move) == true)];
        if (withheld.IsEmpty) return plan;
        var kept = withheld.Select(static move => new GroupPlacement(move.Group.Id, [move.Owner], Blocked: false, ""));
        return PlanByScores(
            configuration, state with { Settled = [.. state.Settled, .. kept] }) with { Withheld = withheld };
    }

    private static TransitionPlan PlanByScores(ActiveConfiguration configuration, ClusterState state)
    {
        // Resources that stop regardless of the plan, which starts from the state after these stops.
        var stopped = new List<(string Node, string Resource)>();
        var bans = new NodeBans(configuration, state);
        for (var pass = 1; ; pass++)
        {
            var plan = ClusterPlanner.Plan(ModelBuilder.Build(configuration, state, [.. stopped], bans));
            if (bans.Lift(plan))
            {
                pass = 0;
                continue;
            }

            var known = stopped.Count;
            stopped.AddRange([.. UnwantedStops(state, plan).Except(stopped)]);
            // Surplus owners can be determined only once all other stops are known.
            if (stopped.Count == known)
            {
                var surplus = new SurplusOwners(configuration, state, plan).Find([.. stopped]);
                stopped.AddRange([.. surplus.Except(stopped)]);
            }

            if (stopped.Count == known || pass == MaxPasses)
            {
                return new TransitionPlan(plan, new GraphBuilder(configuration, state, stopped).Build(plan))
                {
                    Overruled = bans.Overruled, Bans = bans.Health, Tries = bans.Tries(plan),
                };
            }
        }
    }

    private static IEnumerable<(string Node, string Resource)> UnwantedStops(ClusterState state, ClusterPlan plan) =>
        state.Nodes.Where(static node => node.Presence == NodePresence.Member)
            .SelectMany(static node => node.Resources.Where(static report => report.Busy == OperationKind.Stop)
                .Select(report => (node.Name, report.Id)))
            .Except(plan.Steps.Where(static step => step.Kind == ActionKind.Stop)
                .Select(static step => (step.Node, step.Resource)));
}

public sealed record TransitionPlan(ClusterPlan Plan, TransitionGraph Graph)
{
    /// <summary>Health bans that are lifted because their groups would run nowhere.</summary>
    public ImmutableArray<HealthBan> Overruled { get; init; } = [];

    /// <summary>Moves that take place only if the owner cannot run the group.</summary>
    public ImmutableArray<Preemption> Withheld { get; init; } = [];

    public ImmutableArray<HealthBan> Bans { get; init; } = [];

    /// <summary>Retries on nodes where a group has failed, because no other node is left.</summary>
    public ImmutableArray<ScheduledRetry> Tries { get; init; } = [];
}
