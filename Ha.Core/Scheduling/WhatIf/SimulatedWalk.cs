using Ha.Core.Configuration;

namespace Ha.Core.Scheduling.WhatIf;

/// <param name="Waves">Batches of action numbers that are dispatched together; every action succeeds.</param>
public sealed record SimulatedTransition(
    TransitionPlan Decided, ImmutableArray<GroupPlacement> Placements, ImmutableArray<ImmutableArray<int>> Waves);

/// <summary>The outcome of a simulation for one group.</summary>
/// <param name="Before">Nodes that ran all of it before anything happened.</param>
/// <param name="After">Nodes that run all of it at the end.</param>
public sealed record SimulatedGroup(
    string Group, ImmutableArray<string> Before, ImmutableArray<string> After, ServiceEffect Effect);

/// <summary>
/// Runs the real planner and transition engine on a simulated state until it converges. Every action succeeds.
/// </summary>
public sealed record SimulatedWalk
{
    /// <summary>More transitions than this mean that planning does not converge.</summary>
    public const int MaxTransitions = 12;

    /// <summary>The last transition may contain only a decision and no actions.</summary>
    public required ImmutableArray<SimulatedTransition> Transitions { get; init; }

    /// <summary>The groups, in configured order.</summary>
    public required ImmutableArray<SimulatedGroup> Groups { get; init; }

    public required ClusterState End { get; init; }

    /// <summary>False if planning did not converge.</summary>
    public required bool Settles { get; init; }

    /// <param name="before">The state before the simulated changes.</param>
    /// <param name="assumed">The state with the simulated changes.</param>
    public static SimulatedWalk Run(ActiveConfiguration configuration, ClusterState before, ClusterState assumed)
    {
        var transitions = ImmutableArray.CreateBuilder<SimulatedTransition>();
        (configuration, var state) = SimulatedAuthority.Apply(configuration, assumed);
        var service = new SimulatedService(configuration, before);
        service.Pass(state);
        var settles = false;
        while (!settles && transitions.Count < MaxTransitions)
        {
            state = DropObsoletePins(state);
            var decided = TransitionPlanner.Plan(configuration, state);
            settles = decided.Graph.IsEmpty;
            if (settles && transitions.Count > 0) break;
            var waves = ImmutableArray.CreateBuilder<ImmutableArray<int>>();
            var placements = GroupPlacements.Read(configuration, state, decided.Plan);
            var engine = new TransitionEngine(
                transitions.Count + 1, "simulated", "", decided.Graph, new MonotonicTime(0), configuration.BatchLimit);
            while (engine.TakeReady() is { IsEmpty: false } ready)
            {
                waves.Add([.. ready.Select(action => action.Number)]);
                foreach (var action in ready)
                {
                    state = SimulatedOutcome.Apply(configuration, state, action);
                    engine.Complete(action.Number, succeeded: true);
                    service.Pass(state);
                }
            }

            transitions.Add(new SimulatedTransition(decided, placements, waves.ToImmutable()));
        }

        return new SimulatedWalk
        {
            Transitions = transitions.ToImmutable(),
            Groups = [.. configuration.Groups.Select(group =>
            {
                var after = Serving(state, group);
                return Summarize(group.Id, service.Before(group), after, service.IsInterrupted(group, after));
            })],
            End = state,
            Settles = settles,
        };
    }

    /// <summary>Nodes that run every resource of a group.</summary>
    public static ImmutableArray<string> Serving(ClusterState state, ResourceGroup group) =>
        [.. state.Nodes.Where(node => node.Presence == NodePresence.Member && group.Resources.All(resource =>
            state.Find(node.Name, resource.Id)?.State == ResourceState.Started)).Select(node => node.Name)];

    private static SimulatedGroup Summarize(
        string group, ImmutableArray<string> before, ImmutableArray<string> after, bool interrupted) =>
        new(group, before, after, (!before.IsEmpty, !after.IsEmpty) switch
        {
            (true, true) => interrupted ? ServiceEffect.Interrupted : ServiceEffect.Unaffected,
            (true, false) => ServiceEffect.Lost,
            (false, true) => ServiceEffect.Begins,
            (false, false) => ServiceEffect.StaysDown,
        });

    // As the coordinator does: an operator's choice of a node ends when that node cannot run anything.
    private static ClusterState DropObsoletePins(ClusterState state)
    {
        var obsolete = state.Intents.Pins
            .Where(pin => !state.Nodes.Any(node => node.Name == pin.Value && node.Presence == NodePresence.Member
                && !node.Leaving && !state.Intents.Standby.Contains(node.Name)))
            .Select(pin => pin.Key)
            .ToList();
        return obsolete.Count == 0 ? state
            : state with { Intents = state.Intents with { Pins = state.Intents.Pins.RemoveRange(obsolete) } };
    }
}
