using Ha.Core.Configuration;
using Ha.Core.Policy;
using Ha.Core.Policy.Plan;
using Ha.Core.Policy.Working;

namespace Ha.Core.Scheduling;

/// <summary>
/// From configuration and state to what is to be done: asks the policy engine and turns its plan into a graph of
/// orders. What is under way already is awaited, not ordered again: it cannot be called back. Pure.
/// </summary>
public static class TransitionPlanner
{
    /// <summary>How often a plan is made anew because of operations under way that it does not want.</summary>
    private const int MaxPasses = 4;

    /// <summary>Plans.</summary>
    /// <param name="configuration">What is configured.</param>
    /// <param name="state">What is.</param>
    public static TransitionPlan Plan(ActiveConfiguration configuration, ClusterState state)
    {
        // What is stopped whatever the plan wants; what comes after that is planned for.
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
            // Who is surplus can be said only when it is known who will be left.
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

/// <summary>What was decided and how it is reached.</summary>
/// <param name="Plan">The policy engine's decision, with its reasons.</param>
/// <param name="Graph">The orders.</param>
public sealed record TransitionPlan(ClusterPlan Plan, TransitionGraph Graph)
{
    /// <summary>Bans by health checks that do not hold, because their groups would run nowhere.</summary>
    public ImmutableArray<HealthBan> Overruled { get; init; } = [];

    /// <summary>Bans by health checks that hold.</summary>
    public ImmutableArray<HealthBan> Bans { get; init; } = [];

    /// <summary>Nodes that try again what has failed there, because no other one is left.</summary>
    public ImmutableArray<NextTry> Tries { get; init; } = [];
}
