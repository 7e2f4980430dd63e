using Ha.Core.Model.Safety;

namespace Ha.Core.Configuration.Documents;

/// <summary>Split-brain protection.</summary>
public sealed record ConfiguredFencing
{
    /// <summary>Whether nodes are fenced. Default: true with devices, else false.</summary>
    public bool? Enabled { get; init; }

    /// <summary>Default reboot.</summary>
    public FencingGoal? Action { get; init; }

    /// <summary>Whether nodes that were never seen are fenced before their resources are started. Default
    /// true.</summary>
    public bool? StartupFencing { get; init; }

    public ImmutableArray<ConfiguredDevice> Devices { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Levels. A node without any is fenced by each device that has a plug for it.</summary>
    public ImmutableArray<ConfiguredLevel> Levels { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The watchdog of each node; null when nodes do not fence themselves.</summary>
    public ConfiguredWatchdog? Watchdog { get; init; }

    public ConfiguredArbiter? Arbiter { get; init; }

    /// <summary>How long a node may act on its last proof of authority. Default 1 s.</summary>
    public TimeSpan? AuthorityValidity { get; init; }

    /// <summary>
    /// The time from a lost node's last packet until it counts as self-fenced. Default and minimum: deadtime.
    /// </summary>
    public TimeSpan? TakeoverDelay { get; init; }

    /// <summary>Whether a cluster that boots alone waits until it has seen all nodes once. Default: with fencing
    /// of two nodes true, else false.</summary>
    public bool? WaitForAll { get; init; }

    /// <summary>The response to a lost peer without fencing or an arbiter. Default classic.</summary>
    public UnprotectedTakeover? UnprotectedTakeover { get; init; }
}

public enum FencingGoal
{
    Reboot,

    Off,
}

public sealed record ConfiguredDevice
{
    /// <summary>Id, unique among devices.</summary>
    public required string Id { get; init; }

    /// <summary>Name of the fence agent, for example <c>fence_ipmilan</c>.</summary>
    public required string Agent { get; init; }

    public ImmutableSortedDictionary<string, string> Parameters
    {
        get;
        init => field = value ?? SortedText.Empty;
    } = SortedText.Empty;

    /// <summary>Nodes it can fence, each with the name or number of its plug. At least one.</summary>
    public required ImmutableSortedDictionary<string, string> Plugs { get; init; }

    /// <summary>The time limit of one call. Default 60 s.</summary>
    public TimeSpan? Timeout { get; init; }

    /// <summary>The wait before fencing. Default 0.</summary>
    public TimeSpan? Delay { get; init; }
}

/// <summary>One level of fencing a node.</summary>
public sealed record ConfiguredLevel
{
    public required string Node { get; init; }

    /// <summary>1 to 9, tried in ascending order.</summary>
    public required int Index { get; init; }

    /// <summary>Ids of the devices; all must succeed. At least one.</summary>
    public required ImmutableArray<string> Devices { get; init; }
}

/// <summary>A watchdog that resets its node unless it is fed.</summary>
public sealed record ConfiguredWatchdog
{
    /// <summary>Measured from the last feed.</summary>
    public required TimeSpan Timeout { get; init; }

    /// <summary>Longest time until the reset has taken effect. Default 1 s.</summary>
    public TimeSpan? ResetLatency { get; init; }
}

/// <summary>An etcd lease that decides which node may act.</summary>
public sealed record ConfiguredArbiter
{
    /// <summary>Addresses of etcd, for example <c>https://192.168.1.9:2379</c>. At least one.</summary>
    public required ImmutableArray<string> Endpoints { get; init; }

    /// <summary>How long a grant lasts. Default 10 s.</summary>
    public TimeSpan? Lease { get; init; }

    /// <summary>The CA file on each node that verifies etcd's certificate. Default: the system's CAs.</summary>
    public string? Ca { get; init; }

    /// <summary>The client certificate file on each node. Default: none.</summary>
    public string? Certificate { get; init; }

    /// <summary>File on each node with the key of that certificate.</summary>
    public string? Key { get; init; }

    /// <summary>The wait for one endpoint before the next is tried. Default: derived from the lease.</summary>
    public TimeSpan? Timeout { get; init; }

    /// <summary>The cluster's name in etcd. Default: the names of its nodes.</summary>
    public string? Name { get; init; }
}
