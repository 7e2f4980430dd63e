using Ha.Core.Policy.Model;

namespace Ha.Core.Configuration.Documents;

/// <summary>
/// The cluster configuration as operators write it: one JSON document, identical on all nodes
/// (docs/cluster-configuration.md). Omitted fields have their defaults, which are not stored.
/// </summary>
/// <remarks>The deserializer sets omitted members to <c>default</c>, so lists and maps convert that to empty.</remarks>
public sealed record ConfigurationDocument
{
    public ConfigurationVersion Version { get; init; }

    public ConfiguredOptions? Options { get; init; }

    /// <summary>A node of ha.cf that is not listed has no attributes.</summary>
    public ImmutableArray<ConfiguredNode> Nodes { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Meta attributes of every resource that does not have its own.</summary>
    public ResourceMeta? ResourceDefaults { get; init; }

    /// <summary>Settings of every operation that does not have its own.</summary>
    public OperationDefaults? OperationDefaults { get; init; }

    /// <summary>Their order also orders the groups, each by its first resource.</summary>
    public ImmutableArray<ConfiguredResource> Resources { get; init => field = value.IsDefault ? [] : value; } = [];

    public ImmutableArray<ConfiguredGroup> Groups { get; init => field = value.IsDefault ? [] : value; } = [];

    public ImmutableArray<ConfiguredClone> Clones { get; init => field = value.IsDefault ? [] : value; } = [];

    public ImmutableArray<ConfiguredLocation> Locations { get; init => field = value.IsDefault ? [] : value; } = [];

    public ImmutableArray<ConfiguredColocation> Colocations { get; init => field = value.IsDefault ? [] : value; } = [];

    public ImmutableArray<ConfiguredOrder> Orders { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Fencing, watchdog and arbiter; null without split-brain protection.</summary>
    public ConfiguredFencing? Fencing { get; init; }

    public ImmutableArray<ConfiguredCheck> Checks { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Load-balanced services, from which HAProxy files are generated.</summary>
    public ImmutableArray<ServiceDefinition> Services { get; init => field = value.IsDefault ? [] : value; } = [];

    public ImmutableArray<VirtualServer> VirtualServers { get; init => field = value.IsDefault ? [] : value; } = [];

    public ImmutableArray<RoleHook> RoleHooks { get; init => field = value.IsDefault ? [] : value; } = [];

    public ConfiguredVrrp? Vrrp { get; init; }
}

public sealed record ConfiguredOptions
{
    /// <summary>Default stop.</summary>
    public NoQuorumPolicy? NoQuorumPolicy { get; init; }

    /// <summary>Whether resources may run on nodes that no location names. Default true.</summary>
    public bool? SymmetricCluster { get; init; }

    /// <summary>Whether nothing is started, stopped or monitored anywhere. Default false.</summary>
    public bool? MaintenanceMode { get; init; }

    /// <summary>Whether everything is stopped. Default false.</summary>
    public bool? StopAllResources { get; init; }

    /// <summary>Whether a failed start bans the node at once. Default true.</summary>
    public bool? StartFailureIsFatal { get; init; }

    /// <summary>Whether resources that are no longer configured are stopped. Default true.</summary>
    public bool? StopOrphanResources { get; init; }

    /// <summary>Whether monitors that are no longer configured are cancelled. Default true.</summary>
    public bool? StopOrphanActions { get; init; }

    /// <summary>Whether the resources of a joining node are probed. Default true.</summary>
    public bool? StartupProbes { get; init; }

    /// <summary>
    /// Like <c>auto_failback</c>: true sets stickiness to 1, false to <c>INFINITY</c>. If null, <see
    /// cref="ResourceMeta.Stickiness"/> applies.
    /// </summary>
    public bool? Failback { get; init; }

    /// <summary>
    /// The maximum time between evaluations of time-based rules and failure timeouts. Default 15 min.
    /// </summary>
    public TimeSpan? RecheckInterval { get; init; }

    /// <summary>The maximum number of concurrent actions in the cluster. Default 30.</summary>
    public int? BatchLimit { get; init; }
}

public sealed record ConfiguredNode
{
    /// <summary>Its name in ha.cf.</summary>
    public required string Name { get; init; }

    /// <summary>Attributes that rules and scores refer to.</summary>
    public ImmutableSortedDictionary<string, string> Attributes
    {
        get;
        init => field = value ?? SortedText.Empty;
    } = SortedText.Empty;

    /// <summary>Whether it runs no resources. Default false.</summary>
    public bool? Standby { get; init; }

    /// <summary>Whether nothing on it is started, stopped or monitored. Default false.</summary>
    public bool? Maintenance { get; init; }

    /// <summary>Its votes for quorum. Default 1.</summary>
    public int? Votes { get; init; }
}

internal static class SortedText
{
    public static ImmutableSortedDictionary<string, string> Empty { get; } =
        ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);
}
