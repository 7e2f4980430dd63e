namespace Ha.Core.Configuration.Documents;

/// <summary>
/// The cluster configuration as operators write it: one JSON document, identical on all nodes
/// (docs/reference/cluster-configuration.md). Omitted fields have their defaults, which are not stored.
/// </summary>
/// <remarks>
/// <c>DocumentShapes</c> has the meaning, range and default of each field. The deserializer sets omitted members to
/// <c>default</c>, so lists and maps convert that to empty.
/// </remarks>
public sealed record ConfigurationDocument
{
    public ConfigurationVersion Version { get; init; }

    public ConfiguredOptions? Options { get; init; }

    /// <summary>A node of ha.cf that is not listed has no attributes.</summary>
    public ImmutableArray<ConfiguredNode> Nodes { get; init => field = value.IsDefault ? [] : value; } = [];

    public ResourceMeta? ResourceDefaults { get; init; }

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

    public ImmutableArray<AccessList> AccessLists { get; init => field = value.IsDefault ? [] : value; } = [];

    public ImmutableArray<VirtualServer> VirtualServers { get; init => field = value.IsDefault ? [] : value; } = [];

    public ImmutableArray<RoleHook> RoleHooks { get; init => field = value.IsDefault ? [] : value; } = [];

    public ConfiguredVrrp? Vrrp { get; init; }

    public ConfiguredBgp? Bgp { get; init; }

    public ImmutableArray<AcknowledgedFinding> Acknowledgements { get; init => field = value.IsDefault ? [] : value; }
        = [];

    /// <summary>Maintained by the cluster: it is never shown, and ignored in an operator's submission.</summary>
    public ImmutableArray<UnusedVersion> Conflicts { get; init => field = value.IsDefault ? [] : value; } = [];
}

public sealed record ConfiguredOptions
{
    public NoQuorumPolicy? NoQuorumPolicy { get; init; }

    public bool? SymmetricCluster { get; init; }

    public bool? MaintenanceMode { get; init; }

    public bool? StopAllResources { get; init; }

    public bool? StartFailureIsFatal { get; init; }

    public bool? StopOrphanResources { get; init; }

    public bool? StopOrphanActions { get; init; }

    public bool? StartupProbes { get; init; }

    /// <summary>
    /// Like <c>auto_failback</c>: true sets stickiness to 1, false to <c>INFINITY</c>. If null, <see
    /// cref="ResourceMeta.Stickiness"/> applies.
    /// </summary>
    public bool? Failback { get; init; }

    public TimeSpan? RecheckInterval { get; init; }

    public int? BatchLimit { get; init; }

    public TimeSpan? StallTolerance { get; init; }

    public TimeSpan? EarlyTakeover { get; init; }

    public string? RequestSyslog { get; init; }

    public TimeSpan? BackupInterval { get; init; }

    public int? BackupRetention { get; init; }

    public BackupCopy? BackupCopy { get; init; }
}

public sealed record ConfiguredNode
{
    public required string Name { get; init; }

    public ImmutableSortedDictionary<string, string> Attributes
    {
        get;
        init => field = value ?? SortedText.Empty;
    } = SortedText.Empty;

    public bool? Standby { get; init; }

    public bool? Maintenance { get; init; }

    public int? Votes { get; init; }
}

internal static class SortedText
{
    public static ImmutableSortedDictionary<string, string> Empty { get; } =
        ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);
}
