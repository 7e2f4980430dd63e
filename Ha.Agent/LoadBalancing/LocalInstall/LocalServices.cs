using Ha.Agent.Linux.Programs;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Core.Configuration;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.LocalInstall;

/// <summary>The services of this node, as far as their files are concerned.</summary>
/// <param name="Programs">Runs the commands of other services.</param>
/// <param name="Environment">The NAME=value entries that they get.</param>
/// <param name="Cluster">The latest snapshot; null before the first.</param>
internal sealed record LocalServices(string Node, HaproxyInstances Haproxies, ProgramRun Programs,
    IReadOnlyList<string> Environment, Func<ActiveConfiguration> Configuration, Func<ClusterSnapshot?> Cluster)
{
    /// <summary>The nodes on which a resource runs. One that is starting may have read its files already.</summary>
    public IEnumerable<string> NodesRunning(string resource) => StatesOf(resource)
        .Where(static on => on.State is ResourceState.Started or ResourceState.Starting).Select(static on => on.Node);

    /// <summary>Whether this agent knows the state of a resource here.</summary>
    public bool IsProbed(string resource) =>
        StatesOf(resource).Any(on => on.Node == Node && on.State != ResourceState.Unknown);

    public bool Runs(string resource) => NodesRunning(resource).Contains(Node);

    /// <summary>Whether a resource serves clients here; for null, whether any virtual IP is here.</summary>
    public bool Serves(string? resource) => resource is null
        ? Configuration().Groups.SelectMany(static group => group.Resources).Any(vip => vip.IsVip && Runs(vip.Id))
        : Runs(resource) && HaproxyTurns.Of(resource, Configuration(), Cluster()) != HaproxyTurn.Waits;

    private IEnumerable<ResourceOnNode> StatesOf(string resource) => (Cluster()?.Groups ?? [])
        .SelectMany(static group => group.Resources).Where(other => other.Id == resource)
        .SelectMany(static found => found.Nodes);
}
