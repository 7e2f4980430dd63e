namespace Ha.Core.Contracts;

/// <summary>
/// An operator's override for one HAProxy server. It applies on every node, and is reapplied after each start, failover
/// and switchover. For a null value, haproxy.cfg applies.
/// </summary>
public sealed record ServerIntent
{
    /// <summary>Name of the backend: letters, digits, <c>-_.:</c>; 1 to 128 characters.</summary>
    public required string Backend { get; init; }

    /// <summary>Name of the server, with the same rules as the backend name.</summary>
    public required string Server { get; init; }

    /// <summary>The administrative state; null if not overridden.</summary>
    public HaproxyServerAdmin? State { get; init; }

    /// <summary>The weight, 0 to <see cref="MaxWeight"/>; null if not overridden.</summary>
    public int? Weight { get; init; }

    /// <summary>The user who last changed the override.</summary>
    public required string Actor { get; init; }

    /// <summary>The reason, truncated to <see cref="MaxReason"/> characters; may be empty.</summary>
    public required string Reason { get; init; }

    /// <summary>When the override was requested, UTC.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>When the cluster removes the state override, UTC; null if it has no end time.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>When the cluster removes the weight override, UTC; null if it has no end time.</summary>
    public DateTimeOffset? WeightUntil { get; init; }

    /// <summary>The maximum weight that HAProxy accepts.</summary>
    public const int MaxWeight = 256;

    /// <summary>The maximum stored length of a reason.</summary>
    public const int MaxReason = 128;

    /// <summary>The maximum number of overrides in the cluster.</summary>
    public const int MaxInCluster = 128;
}

/// <summary>A change to one HAProxy server. Null fields are unchanged.</summary>
public sealed record ServerChange
{
    /// <summary>Id of the <c>builtin:haproxy</c> resource. Default: the only one that is configured.</summary>
    public string? Resource { get; init; }

    /// <summary>Name of the backend. The agent replaces a service's name with that of its backend.</summary>
    public required string Backend { get; init; }

    /// <summary>Name of the server.</summary>
    public required string Server { get; init; }

    /// <summary>The requested administrative state.</summary>
    public HaproxyServerAdmin? State { get; init; }

    /// <summary>The requested weight, 0 to <see cref="ServerIntent.MaxWeight"/>.</summary>
    public int? Weight { get; init; }

    /// <summary>True restores the weight from haproxy.cfg. Cannot be combined with <see cref="Weight"/>.</summary>
    public bool ConfiguredWeight { get; init; }

    /// <summary>Set by the agent: false if the command was forced, and so could take out the last server.</summary>
    public bool? Guarded { get; init; }

    /// <summary>When the requested state and weight expire, UTC; null for no end time.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>
    /// True includes the server's address in the other paths of its service, and ends the operation only when the
    /// server is disabled and has no connections, or for the state ready when it is healthy.
    /// </summary>
    public bool? Graceful { get; init; }

    /// <summary>With <see cref="Graceful"/>, true also includes the address in all other services.</summary>
    public bool? AllServices { get; init; }

    /// <summary>Whether the change takes the server out of service gracefully.</summary>
    public bool IsDrain() => Graceful == true && State is not (null or HaproxyServerAdmin.Ready);
}

/// <summary>The configuration of a service on one node.</summary>
/// <param name="Resource">Id of the resource.</param>
/// <param name="Hash">
/// The SHA-256 hash of the files that the service has loaded, or would load if it is not running, in lower-case
/// hexadecimal; empty if they cannot be read.
/// </param>
/// <param name="Problem">The validation error, at most 512 characters; empty if the configuration is valid.</param>
public sealed record ServiceConfiguration(string Resource, string Hash, string Problem);

/// <summary>The local and the cluster-wide status of all HAProxy resources.</summary>
/// <param name="Live">The current status of each <c>builtin:haproxy</c> on this node.</param>
/// <param name="Resources">
/// The same resources on all nodes: states, configurations, configuration drift and server overrides.
/// </param>
public sealed record HaproxyOverview(ImmutableArray<HaproxyStatus> Live, ImmutableArray<ResourceSnapshot> Resources);
