using Ha.Core.Configuration;

namespace Ha.Core.Scheduling.WhatIf;

/// <summary>Several things that are supposed to happen together.</summary>
public static class Suppositions
{
    /// <summary>Supposes one after the other: nodes that die, standby, its end, resources that fail.</summary>
    /// <param name="configuration">What is configured.</param>
    /// <param name="state">What is.</param>
    /// <param name="wanted">What is supposed.</param>
    /// <returns>The state then with all that is supposed in words; or why one of them cannot be.</returns>
    public static (ClusterState? State, ImmutableArray<string> Words, string? Refusal) Apply(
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
