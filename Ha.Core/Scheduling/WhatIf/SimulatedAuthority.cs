using Ha.Core.Configuration;

namespace Ha.Core.Scheduling.WhatIf;

/// <summary>The planner knows no arbiter. A lone node without the grant behaves like one without quorum.</summary>
internal static class SimulatedAuthority
{
    public static (ActiveConfiguration, ClusterState) Apply(ActiveConfiguration configuration, ClusterState state)
    {
        if (!GroupPlacements.LacksGrant(configuration, state)) return (configuration, state);
        var options = configuration.Model.Options with { NoQuorumPolicy = NoQuorumPolicy.Stop };
        return (configuration with { Model = configuration.Model with { Options = options } },
            state with { HaveQuorum = false });
    }
}
