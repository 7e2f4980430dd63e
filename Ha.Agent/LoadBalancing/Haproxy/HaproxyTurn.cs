using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Model;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>Whether clients come through the HAProxy of this node.</summary>
internal enum HaproxyTurn
{
    /// <summary>The state is unknown, or the resource is unmanaged.</summary>
    Unknown = 0,

    /// <summary>This node owns none of its virtual IPs: it is a warm standby.</summary>
    Waits = 1,

    /// <summary>One of its virtual IPs is here or is arriving.</summary>
    Serves = 2,
}

internal static class HaproxyTurns
{
    public static HaproxyTurn Of(string resource, ActiveConfiguration? configuration, ClusterSnapshot? cluster)
    {
        // One that runs only where its address is never waits.
        if (configuration?.GroupOf(resource) is not { } own
            || cluster is null or { View: null } or { Maintenance: true }) return HaproxyTurn.Unknown;
        if (!own.IsClone) return HaproxyTurn.Serves;
        var before = GroupsBefore(own, configuration).SelectMany(static group => group.Resources)
            .Select(static definition => definition.Id).ToHashSet();
        var states = cluster.Groups.SelectMany(static group => group.Resources)
            .Where(other => before.Contains(other.Id))
            .SelectMany(static other => other.Nodes).Where(state => state.Node == cluster.Node)
            .Select(static state => state.State).ToList();
        if (states.Count == 0) return HaproxyTurn.Serves;
        if (states.Exists(static state => state is ResourceState.Starting or ResourceState.Started))
            return HaproxyTurn.Serves;
        return states.TrueForAll(static state => state == ResourceState.Stopped) ? HaproxyTurn.Waits
            : HaproxyTurn.Unknown;
    }

    /// <summary>Groups whose addresses lead to an HAProxy: its own, or those that an HAProxy on all nodes waits
    /// for.</summary>
    public static IReadOnlyCollection<ResourceGroup> GroupsBefore(ResourceGroup own, ActiveConfiguration configuration)
    {
        if (!own.IsClone) return [own];
        var others = configuration.Groups.Where(static group => !group.IsClone).ToList();
        var tied = others.Where(group => configuration.Model.Colocations.Any(tie => tie.Score > 0
            && ((IsPartOf(tie.Dependent, group) && IsPartOf(tie.Primary, own))
                || (IsPartOf(tie.Dependent, own) && IsPartOf(tie.Primary, group))))).ToList();
        // Where nothing says which address leads to it, each may. Where there is none, clients come by other ways.
        return tied.Count > 0 ? tied : others;
    }

    private static bool IsPartOf(string id, ResourceGroup group) =>
        id == group.Id || group.Resources.Any(resource => resource.Id == id);
}
