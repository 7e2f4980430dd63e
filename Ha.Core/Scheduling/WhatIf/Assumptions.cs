using Ha.Core.Configuration;

namespace Ha.Core.Scheduling.WhatIf;

/// <summary>Combines several simulated changes.</summary>
public static class Assumptions
{
    /// <summary>Applies, in this order: failures of the witness, nodes and link, standby, its end, resources.</summary>
    /// <returns>The resulting state and a description of each change, or the reason for a rejection.</returns>
    public static (ClusterState? State, ImmutableArray<string> Descriptions, string? Refusal) Apply(
        ActiveConfiguration configuration, ClusterState state, SimulationRequest wanted)
    {
        var words = ImmutableArray.CreateBuilder<string>();
        foreach (var assume in Each(configuration, wanted))
        {
            var assumption = assume(state);
            if (assumption.State is not { } changed) return (null, [], assumption.Text);
            state = changed;
            words.Add(assumption.Text);
        }

        return (state, words.ToImmutable(), null);
    }

    private static IEnumerable<Func<ClusterState, Assumption>> Each(
        ActiveConfiguration configuration, SimulationRequest wanted)
    {
        if (wanted.FailWitness == true) yield return state => Assumption.WitnessFails(configuration, state);
        foreach (var node in wanted.FailNodes ?? [])
            yield return state => Assumption.NodeFails(configuration, state, node);
        if (wanted.FailLink == true) yield return state => Assumption.LinkFails(configuration, state);
        foreach (var node in wanted.Standby ?? []) yield return state => Assumption.NodeInStandby(state, node);
        foreach (var node in wanted.Online ?? [])
            yield return state => Assumption.NodeOnline(configuration, state, node);
        foreach (var resource in wanted.FailResources ?? [])
            yield return state => Fail(configuration, state, resource);
    }

    // An id may have an @ of its own: only what follows the last one can be a node.
    private static Assumption Fail(ActiveConfiguration configuration, ClusterState state, string words)
    {
        var at = words.LastIndexOf('@');
        return at < 0 || configuration.Find(words) is not null
            ? Assumption.ResourceFails(configuration, state, words, node: null)
            : Assumption.ResourceFails(configuration, state, words[..at], words[(at + 1)..]);
    }
}
