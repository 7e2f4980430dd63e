using Ha.Core.Model.Safety;

namespace Ha.Core.Configuration.Documents;

/// <summary>Split-brain protection.</summary>
public sealed record ConfiguredFencing
{
    public bool? Enabled { get; init; }

    public FencingGoal? Action { get; init; }

    public bool? StartupFencing { get; init; }

    public ImmutableArray<ConfiguredDevice> Devices { get; init => field = value.IsDefault ? [] : value; } = [];

    public ImmutableArray<ConfiguredLevel> Levels { get; init => field = value.IsDefault ? [] : value; } = [];

    public ConfiguredWatchdog? Watchdog { get; init; }

    public ConfiguredArbiter? Arbiter { get; init; }

    public ConfiguredWitness? Witness { get; init; }

    public TimeSpan? AuthorityValidity { get; init; }

    public TimeSpan? TakeoverDelay { get; init; }

    public bool? WaitForAll { get; init; }

    public UnprotectedTakeover? UnprotectedTakeover { get; init; }
}

public enum FencingGoal
{
    Reboot,

    Off,
}

public sealed record ConfiguredDevice
{
    public required string Id { get; init; }

    public required string Agent { get; init; }

    public ImmutableSortedDictionary<string, string> Parameters
    {
        get;
        init => field = value ?? SortedText.Empty;
    } = SortedText.Empty;

    public required ImmutableSortedDictionary<string, string> Plugs { get; init; }

    public TimeSpan? Timeout { get; init; }

    public TimeSpan? Delay { get; init; }
}

/// <summary>One level of fencing a node.</summary>
public sealed record ConfiguredLevel
{
    public required string Node { get; init; }

    public required int Index { get; init; }

    public required ImmutableArray<string> Devices { get; init; }
}

/// <summary>A watchdog that resets its node unless it is fed.</summary>
public sealed record ConfiguredWatchdog
{
    public required TimeSpan Timeout { get; init; }

    public TimeSpan? ResetLatency { get; init; }
}

/// <summary>An etcd lease that decides which node may act.</summary>
public sealed record ConfiguredArbiter
{
    public required ImmutableArray<string> Endpoints { get; init; }

    public TimeSpan? Lease { get; init; }

    public string? Ca { get; init; }

    public string? Certificate { get; init; }

    public string? Key { get; init; }

    public TimeSpan? Timeout { get; init; }

    public string? Name { get; init; }
}

/// <summary>A third machine with this package that acts as the arbiter.</summary>
public sealed record ConfiguredWitness
{
    public required string Address { get; init; }

    public required string SharedKey { get; init; }

    public TimeSpan? Lease { get; init; }
}
