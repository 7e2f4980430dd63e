using Ha.Core.Configuration;
using Ha.Core.Scheduling;

namespace Ha.Core.Monitoring.Roles;

/// <summary>Derives this node's role in one group from snapshots, and the hooks of each change.</summary>
/// <param name="reported">The role whose hooks have run last; null after a boot.</param>
/// <param name="mayBeFault">Whether keepalived may have run the hooks of the role fault instead.</param>
public sealed class RoleTracker(string group, NodeRole? reported, bool mayBeFault = false)
{
    private bool mayBeFault = mayBeFault;
    private MonotonicTime? ownerSince;

    public NodeRole? Role { get; private set; } = reported;

    /// <summary>Whether the interface or carrier of one of the group's virtual IPs is missing on this node.</summary>
    public static bool LacksLink(GroupSnapshot group, string node) => group.Resources.Any(resource =>
        resource.Vip is not null && resource.Nodes.Any(on => on.Node == node && on.WaitsFor is not null));

    /// <summary>Takes one step towards the current role; false if there is none. A past role is skipped.</summary>
    public bool Advance(ActiveConfiguration configuration, ClusterSnapshot cluster, MonotonicTime now)
    {
        if (cluster.Groups.FirstOrDefault(other => other.Id == group) is not { } state) return false;
        var next = Observe(state, NodeStanding.Of(configuration, group, cluster), cluster);
        ownerSince = next == NodeRole.Active ? ownerSince ?? now : null;
        if (next is null) return false;
        if (mayBeFault && next == NodeRole.Fault) Role = next;
        mayBeFault = false;
        if (next == Role) return false;
        // A restart in place is no change of role.
        if (next == NodeRole.Standby && Role == NodeRole.Active && state.PlacedOn == cluster.Node) return false;
        if (next == NodeRole.Active && Role == NodeRole.Fault && IsContested(state, cluster, now)) return false;
        // keepalived passes through BACKUP, and scripts may depend on it.
        Role = next == NodeRole.Active && Role == NodeRole.Fault ? NodeRole.Standby : next;
        return true;
    }

    /// <summary>The agent has stopped the group and is exiting; false if that has been reported.</summary>
    public bool Stop()
    {
        var before = Role;
        Role = NodeRole.Stop;
        return before != Role;
    }

    /// <summary>The hooks of the current role in their order, each with its executable and arguments.</summary>
    public ImmutableArray<(RoleHook Hook, ImmutableArray<string> Command)> Hooks(
        ActiveConfiguration configuration, ClusterSnapshot cluster)
    {
        var priority = NodeStanding.Of(configuration, group, cluster).Lower(configuration.Model.Locations
            .Where(location => location.Node == cluster.Node && location.Resource == group)
            .Sum(static location => location.Score));
        return
        [
            .. from hook in configuration.RoleHooks
            where configuration.GroupNamed(hook.Group)?.Id == @group && (hook.On ?? Role) == Role
                && (hook.Nodes.IsEmpty || hook.Nodes.Contains(cluster.Node))
            select (hook, CommandSyntax.Split(hook.Command).AddRange(ArgumentsOf(hook, priority))),
        ];
    }

    private static NodeRole? Observe(GroupSnapshot state, NodeStanding standing, ClusterSnapshot cluster)
    {
        var states =
            state.Resources.Select(resource => resource.Nodes.First(on => on.Node == cluster.Node).State).ToList();
        if (states.Exists(static state => state is not (ResourceState.Started or ResourceState.Stopped))) return null;
        var isPlacedHere = state.PlacedOn == cluster.Node;
        if (states.Contains(ResourceState.Started))
        {
            if (LacksLink(state, cluster.Node)) return NodeRole.Fault;
            // A group with a disabled member never starts completely.
            return isPlacedHere && state.ActiveOn.Length == 1
                && (!states.Contains(ResourceState.Stopped) || cluster.Transition is null) ? NodeRole.Active : null;
        }

        if (cluster.Nodes.Any(static node => node is { IsLocal: true, State: NodeState.Leaving })) return NodeRole.Stop;
        if (standing.IsBanned || LacksLink(state, cluster.Node)) return NodeRole.Fault;
        return standing.IsKnown ? NodeRole.Standby : null;
    }

    // An isolated owner keeps its address. When its link returns, the peer has probably taken over.
    private bool IsContested(GroupSnapshot state, ClusterSnapshot cluster, MonotonicTime now) =>
        state.State != GroupState.Active || cluster.Nodes.Any(node =>
            (node.MayStillServe || node.State is NodeState.Joining or NodeState.HalfConnected)
            && now < ownerSince!.Value + TimeSpan.FromMilliseconds(node.DeadtimeMs + 2000));

    private string[] ArgumentsOf(RoleHook hook, int priority) => hook.On is not null ? [] :
    [
        hook.SyncGroup == true ? "GROUP" : "INSTANCE", hook.Name ?? group,
        Role!.Value switch
        {
            NodeRole.Active => "MASTER", NodeRole.Standby => "BACKUP", NodeRole.Fault => "FAULT",
            NodeRole.Stop => "STOP",
        },
        $"{(hook.SyncGroup == true ? 0 : priority)}",
    ];
}
