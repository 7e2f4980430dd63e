using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Model.Safety;

namespace Ha.Core.Configuration;

/// <summary>
/// A cluster configuration in the form the engine runs: validated, with every reference resolved and every default
/// filled in. Made from a configuration document, or from haresources where there is none.
/// </summary>
public sealed record ActiveConfiguration
{
    public required ConfigurationVersion Version { get; init; }

    /// <summary>SHA-256 of the source text. Equal versions with different hashes are a conflict.</summary>
    public string Hash { get; init; } = "";

    /// <summary>The policy engine's input, without history. <see cref="ClusterModel.Now"/> is not set.</summary>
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
            ObservedAddresses =
            [
                .. value.Where(static group => !group.IsClone && group.Resources.All(
                        static resource => resource is { IsVip: true, AddressKind: AddressKind.Link }))
                    .SelectMany(static group => group.Resources).Select(static resource => resource.Id),
            ];
        }
    }

    /// <summary>The members of the groups that consist of virtual IPs on a link. Probes decide on their owner.
    /// </summary>
    public ImmutableArray<string> ObservedAddresses { get; private init; } = [];

    // Indexed, because each plan makes thousands of lookups.
    private readonly Dictionary<string, Entry> resources = [];
    private readonly Dictionary<string, ResourceGroup> groups = [];

    /// <summary>Fencing, watchdog and arbiter.</summary>
    public SafetySettings Safety { get; init; } = new();

    public ProtectionMode Protection => Model.Nodes.Length < 2 ? ProtectionMode.SingleNode
        : Model.Nodes.Length > 2 ? ProtectionMode.Quorum
        : !Safety.Devices.IsEmpty ? ProtectionMode.Fencing
        : Safety.HasArbiter ? ProtectionMode.Arbiter
        : Safety.Watchdog is not null ? ProtectionMode.Watchdog
        : !Votes.IsEmpty ? ProtectionMode.Votes
        : Safety.Unprotected == UnprotectedTakeover.Veto ? ProtectionMode.Veto : ProtectionMode.Unprotected;

    /// <summary>
    /// Whether a node without authority must stop the resource. Without a virtual IP, a cloned HAProxy gets no client,
    /// and stopping it would only cut its connections. A watchdog resets a node that runs anything without authority.
    /// </summary>
    public bool NeedsAuthority(ResourceDefinition resource) =>
        Protection is not (ProtectionMode.Arbiter or ProtectionMode.Quorum)
        || Safety.Watchdog is not null || Model.Options.FencingEnabled
        || !resource.IsHaproxy || GroupOf(resource.Id) is not { IsClone: true };

    public StallTolerance StallTolerance { get; init; }

    public EarlyTakeoverScope EarlyTakeover { get; init; } = EarlyTakeoverScope.Off;

    /// <summary>Health checks, in configured order.</summary>
    public ImmutableArray<CheckDefinition> Checks { get; init; } = [];

    /// <summary>The load-balanced services.</summary>
    public ImmutableArray<ServiceSnapshot> Services { get; init; } = [];

    public ImmutableArray<ForwardedService> Forwarded { get; init; } = [];

    public bool HasServices => !Services.IsEmpty;

    public ImmutableArray<VirtualServer> VirtualServers { get; init; } = [];

    public ImmutableArray<RoleHook> RoleHooks { get; init; } = [];

    /// <summary>The virtual routers of both nodes; empty while the VRRP bridge is off.</summary>
    public ImmutableArray<VrrpInstance> Vrrp { get; init; } = [];

    public ConfiguredBgp? Bgp { get; init; }

    /// <summary>Votes of the nodes, in the order of ha.cf; empty: one each.</summary>
    public ImmutableArray<int> Votes { get; init; } = [];

    public ResourceGroup? GroupOf(string resource) => resources.GetValueOrDefault(resource).Group;

    /// <summary>Finds a group by its own id or that of a member, as constraints do.</summary>
    public ResourceGroup? GroupNamed(string id) => groups.GetValueOrDefault(id) ?? GroupOf(id);

    /// <summary>The position of a resource in configured order; -1 when it is not configured.</summary>
    public int PositionOf(string resource) => resources.TryGetValue(resource, out var entry) ? entry.Place : -1;

    public int ResourceCount => resources.Count;

    public ResourceDefinition? Find(string resource) => resources.GetValueOrDefault(resource).Resource;

    /// <param name="reports">One node's reports: in configured order, unless it runs another version.</param>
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

    /// <summary>Nodes with <c>maintenance</c> set in the configuration.</summary>
    public ImmutableArray<string> NodesInMaintenance { get; init; } = [];

    /// <summary>The nodes that the configuration, and not a command, keeps in standby.</summary>
    public ImmutableArray<string> NodesInStandby { get; init; } = [];

    /// <summary>The maximum number of concurrent actions in the cluster.</summary>
    public int BatchLimit { get; init; } = 30;

    /// <summary>The maximum time between evaluations of time-based rules and failure timeouts.</summary>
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
