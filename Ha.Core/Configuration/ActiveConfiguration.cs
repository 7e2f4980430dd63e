using Ha.Core.Configuration.Documents;
using Ha.Core.Model;
using Ha.Core.Model.Safety;
using Ha.Core.Policy.Model;

namespace Ha.Core.Configuration;

/// <summary>
/// A cluster configuration in the form the engine runs: validated, with every reference resolved and every default
/// filled in. Made from a configuration document, or from haresources where there is none.
/// </summary>
public sealed record ActiveConfiguration
{
    /// <summary>Version of the document it was made from.</summary>
    public required ConfigurationVersion Version { get; init; }

    /// <summary>SHA-256 of that document's text; equal versions with different hashes are a conflict.</summary>
    public string Hash { get; init; } = "";

    /// <summary>
    /// What the policy engine needs: options, nodes with attributes, resources, constraints, defaults. Without history;
    /// <see cref="ClusterModel.Now"/> is not set.
    /// </summary>
    public required ClusterModel Model { get; init; }

    /// <summary>
    /// The top-level units of resources in configured order, as operators see and move them: a group, or a primitive or
    /// clone that is in no group (its own only member).
    /// </summary>
    public required ImmutableArray<ResourceGroup> Groups
    {
        get;
        init
        {
            field = value;
            resources = IndexOf(value);
            groups = value.DistinctBy(static group => group.Id).ToDictionary(static group => group.Id);
        }
    }

    // Asked thousands of times for each plan.
    private readonly Dictionary<string, Entry> resources = [];
    private readonly Dictionary<string, ResourceGroup> groups = [];

    /// <summary>Fencing, watchdog and arbiter.</summary>
    public SafetySettings Safety { get; init; } = new();

    /// <summary>Health checks, in configured order.</summary>
    public ImmutableArray<CheckDefinition> Checks { get; init; } = [];

    /// <summary>Whether it defines load-balanced services, which older releases cannot read.</summary>
    public bool HasServices { get; init; }

    /// <summary>Votes of the nodes, in the order of ha.cf; empty: one each.</summary>
    public ImmutableArray<int> Votes { get; init; } = [];

    /// <summary>The group that a resource belongs to; null when it is not configured.</summary>
    public ResourceGroup? GroupOf(string resource) => resources.GetValueOrDefault(resource).Group;

    /// <summary>The group that a constraint means by an id: that of the group itself, or of a member.</summary>
    public ResourceGroup? GroupNamed(string id) => groups.GetValueOrDefault(id) ?? GroupOf(id);

    /// <summary>The position of a resource in configured order; -1 when it is not configured.</summary>
    public int PositionOf(string resource) => resources.TryGetValue(resource, out var entry) ? entry.Place : -1;

    /// <summary>How many resources there are.</summary>
    public int ResourceCount => resources.Count;

    /// <summary>A resource; null when it is not configured.</summary>
    public ResourceDefinition? Find(string resource) => resources.GetValueOrDefault(resource).Resource;

    /// <summary>What a node tells of a resource; null when nothing.</summary>
    /// <param name="resource">Its id.</param>
    /// <param name="reports">All that the node tells: in configured order, unless it runs another version.</param>
    public ResourceReport? ReportOf(string resource, ImmutableArray<ResourceReport> reports)
    {
        var place = resources.GetValueOrDefault(resource).Place;
        if (place < reports.Length && reports[place].Id == resource) return reports[place];
        foreach (var report in reports)
        {
            if (report.Id == resource) return report;
        }

        return null;
    }

    /// <summary>Like <see cref="ClusterState.Find"/>, but in constant time.</summary>
    public ResourceReport? ReportOf(string resource, ClusterState state, string node)
    {
        foreach (var situation in state.Nodes)
        {
            if (situation.Name == node) return ReportOf(resource, situation.Resources);
        }

        return null;
    }

    /// <summary>Nodes on which the configuration wants nothing touched (<c>maintenance</c>).</summary>
    public ImmutableArray<string> NodesInMaintenance { get; init; } = [];

    /// <summary>How many actions are under way in the cluster at once, at most. Default 30.</summary>
    public int BatchLimit { get; init; } = 30;

    /// <summary>
    /// How often time-based rules and failure timeouts are looked at, at least. Default 15 min.
    /// </summary>
    public TimeSpan RecheckInterval { get; init; } = TimeSpan.FromMinutes(15);

    private static Dictionary<string, Entry> IndexOf(ImmutableArray<ResourceGroup> groups)
    {
        var all = new Dictionary<string, Entry>(StringComparer.Ordinal);
        foreach (var group in groups)
        {
            foreach (var resource in group.Resources) all.TryAdd(resource.Id, new Entry(group, resource, all.Count));
        }

        return all;
    }

    private readonly record struct Entry(ResourceGroup Group, ResourceDefinition Resource, int Place);
}
