using Ha.Core.Configuration;

namespace Ha.Core.Scheduling.WhatIf;

/// <summary>Combines several simulated changes.</summary>
public static class Suppositions
{
    /// <summary>Applies, in this order: node failures, standby, end of standby, resource failures.</summary>
    /// <returns>The resulting state and a description of each change, or the reason for a rejection.</returns>
    public static (ClusterState? State, ImmutableArray<string> Descriptions, string? Refusal) Apply(
        ActiveConfiguration configuration, ClusterState state, SimulationRequest wanted)
    {
        var words = ImmutableArray.CreateBuilder<string>();
        foreach (var suppose in Each(configuration, wanted))
        {
            var supposition = suppose(state);
            if (supposition.State is not { } changed) return (null, [], supposition.Text);
            state = changed;
            words.Add(supposition.Text);
        }

        return (state, words.ToImmutable(), null);
    }

    private static IEnumerable<Func<ClusterState, Supposition>> Each(
        ActiveConfiguration configuration, SimulationRequest wanted)
    {
        foreach (var node in wanted.FailNodes ?? [])
            yield return state => Supposition.NodeFails(configuration, state, node);
        foreach (var node in wanted.Standby ?? []) yield return state => Supposition.NodeInStandby(state, node);
        foreach (var node in wanted.Online ?? [])
            yield return state => Supposition.NodeOnline(configuration, state, node);
        foreach (var resource in wanted.FailResources ?? [])
            yield return state => Fail(configuration, state, resource);
    }

    // An id may have an @ of its own: only what follows the last one can be a node.
    private static Supposition Fail(ActiveConfiguration configuration, ClusterState state, string words)
    {
        var at = words.LastIndexOf('@');
        return at < 0 || configuration.Find(words) is not null
            ? Supposition.ResourceFails(configuration, state, words, node: null)
            : Supposition.ResourceFails(configuration, state, words[..at], words[(at + 1)..]);
    }
}
