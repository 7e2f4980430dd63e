using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.Node.Logging;

/// <summary>
/// Logs one fixed line when this node becomes active or standby for a group. The role follows from the states of the
/// local resources, so it needs no coordinator. The role that the agent finds at startup is not a change.
/// </summary>
/// <remarks>Called by the heartbeat loop, and only does work when the state of the cluster has changed.</remarks>
/// <param name="log">Receives the lines; must not block.</param>
internal sealed class RoleLog(string node, Action<string> log)
{
    private readonly Dictionary<string, Role> roles = new(StringComparer.Ordinal);
    private readonly HashSet<string> started = new(StringComparer.Ordinal);
    private long? version;

    private enum Role
    {
        Unknown,
        Mixed,
        Standby,
        Active,
    }

    /// <summary>Records local starts: a probe and a start can both fall between two snapshots.</summary>
    public void Observe(ClusterEvent happened)
    {
        if (happened.Kind == EventKind.OperationDone && happened.Node == node && happened.Fact("operation") == "start")
            started.Add(happened.Subject);
    }

    /// <summary>Logs the roles that have changed since the previous snapshot.</summary>
    public void Observe(ClusterSnapshot snapshot)
    {
        if (snapshot.Version == version) return;
        foreach (var group in snapshot.Groups)
        {
            // A group that is added later has not run here before.
            roles.TryAdd(group.Id, version is null ? Role.Unknown : Role.Standby);
            var (before, role) = (roles[group.Id], RoleIn(group, isIdle: snapshot.Transition is null));
            if (before == Role.Unknown && group.Resources.Any(resource => started.Contains(resource.Id)))
                roles[group.Id] = before = Role.Standby;
            if (before == Role.Unknown) roles[group.Id] = role;
            else if (role != before && role is Role.Active or Role.Standby) Change(group.Id, role);
        }

        if (roles.Count > snapshot.Groups.Length) ForgetRemoved(snapshot);
        started.Clear();
        version = snapshot.Version;
    }

    private Role RoleIn(GroupSnapshot group, bool isIdle)
    {
        var (running, stopped) = (0, 0);
        foreach (var resource in group.Resources)
        {
            var state = resource.Nodes.FirstOrDefault(on => on.Node == node)?.State ?? ResourceState.Unknown;
            if (state == ResourceState.Unknown) return Role.Unknown;
            if (state == ResourceState.Started) running++;
            if (state == ResourceState.Stopped) stopped++;
        }

        if (running + stopped < group.Resources.Length) return Role.Mixed;
        if (running == 0) return Role.Standby;
        // A group with a disabled member never starts completely.
        return stopped == 0 || (isIdle && group.PlacedOn == node) ? Role.Active : Role.Mixed;
    }

    private void ForgetRemoved(ClusterSnapshot snapshot)
    {
        foreach (var group in roles.Keys.Except(snapshot.Groups.Select(static group => group.Id)).ToList())
        {
            if (roles[group] == Role.Active) Change(group, Role.Standby);
            roles.Remove(group);
        }
    }

    // Operators search and alert on this text: it must not change.
    private void Change(string group, Role role)
    {
        roles[group] = role;
        log($"Role change: node {node} is now {(role == Role.Active ? "ACTIVE" : "STANDBY")} for group {group}");
    }
}
