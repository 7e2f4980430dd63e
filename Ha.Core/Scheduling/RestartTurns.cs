using Ha.Core.Configuration;

namespace Ha.Core.Scheduling;

/// <summary>The nodes on which a warm HAProxy has clients and earlier parameters.</summary>
/// <param name="Serving">Each such node, with the groups that it owns.</param>
/// <param name="Detours">They lead the clients away from the nodes that restart next.</param>
internal sealed record RestartTurn(
    string Group, string Resource, Dictionary<string, List<string>> Serving, ImmutableArray<Detour> Detours)
{
    /// <summary>The nodes that still have the connections of a virtual IP that has left.</summary>
    public required ImmutableArray<string> Draining { get; init; }

    /// <summary>Whether no node runs it with the new parameters yet.</summary>
    public required bool IsUnproved { get; init; }

    /// <summary>Whether a node without clients cannot start it.</summary>
    public required bool HasFailed { get; init; }
}

/// <summary>
/// Restarts a warm HAProxy in turn after a change of its parameters: first where it has no clients, and elsewhere once
/// the virtual IPs have left and drained. If the first start fails, the nodes with clients keep what they run.
/// </summary>
public static class RestartTurns
{
    /// <summary>Whether a restart is still to come after a drain.</summary>
    public static bool AwaitDrain(ActiveConfiguration configuration, ClusterState state) =>
        Find(configuration, state).Any(static turn => !turn.Draining.IsEmpty);

    internal static ImmutableArray<RestartTurn> Find(ActiveConfiguration configuration, ClusterState state) =>
        state.Intents.Maintenance ? []
            : [.. configuration.Groups.Select(group => Find(configuration, state, group)).OfType<RestartTurn>()];

    /// <summary>The report of a resource whose restart is postponed.</summary>
    internal static ResourceReport AsCurrent(ResourceReport report, string digest) => report with
    {
        History = [.. report.History.Select(done => done.IsLastFailure ? done : done with { Digest = digest })],
    };

    private static RestartTurn? Find(ActiveConfiguration configuration, ClusterState state, ResourceGroup clone)
    {
        if (clone.FindWarmHaproxy() is not { IsManaged: true, InMaintenance: false } haproxy) return null;
        var members = state.Nodes.Where(node => node.Presence == NodePresence.Member
            && !configuration.NodesInMaintenance.Contains(node.Name)).Select(static node => node.Name).ToList();
        var running = members.FindAll(node => state.Find(node, haproxy.Id) is { State: ResourceState.Started });
        // A failback during the stop would not wait for the start.
        var affected = members.FindAll(node =>
            state.Find(node, haproxy.Id) is { State: ResourceState.Started or ResourceState.Stopping } report
            && report.History.Any(done => !done.IsLastFailure && done.Digest != haproxy.Digest));
        if (affected.Count == 0) return null;

        var outdated = affected.FindAll(running.Contains);
        var followers = FailureBans.FollowersOf(configuration, clone).Distinct().ToList();
        var draining = outdated.FindAll(node =>
            followers.Exists(group => ReportsOf(group, node).Any(static report => report.Drain is not null)));
        var serving = outdated.Select(node => (Node: node, Groups: Owned(node)))
            .Where(own => own.Groups.Count > 0 || draining.Contains(own.Node))
            .ToDictionary(static own => own.Node, static own => own.Groups, StringComparer.Ordinal);
        var current = running.Except(outdated).ToList();
        var hasFailed = members.Except(running).Any(node =>
            state.Find(node, haproxy.Id) is { Failures.IsEmpty: false } or { WaitsFor.Length: > 0 });
        // If all nodes have clients, one of them is emptied first.
        List<string> avoided = current.Count > 0 ? [.. members.Except(current)]
            : serving.Count == 0 ? []
            : hasFailed || serving.Count < Math.Max(2, affected.Count) ? [.. members.Except(serving.Keys)]
            : [outdated.OrderBy(node => serving[node].Count > 0).First()];
        ImmutableArray<Detour> detours =
        [
            .. from follower in followers
               where avoided.Count > 0 && Detours.MovesAlone(configuration, follower)
               select new Detour(follower.Id, [.. avoided.Select(node => Detours.Ban(follower, haproxy, node))], []),
        ];
        return new(clone.Id, haproxy.Id, serving, detours)
        {
            Draining = [.. draining], IsUnproved = current.Count == 0, HasFailed = hasFailed,
        };

        IEnumerable<ResourceReport> ReportsOf(ResourceGroup group, string node) =>
            group.Resources.Select(resource => state.Find(node, resource.Id)).OfType<ResourceReport>();

        List<string> Owned(string node) => [.. followers.Where(group => ReportsOf(group, node).Any(static report =>
            report.State is not (ResourceState.Stopped or ResourceState.Unknown))).Select(static group => group.Id)];
    }
}
