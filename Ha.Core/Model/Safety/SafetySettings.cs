namespace Ha.Core.Model.Safety;

/// <summary>Split-brain protection settings (docs/internals/partition-handling.md).</summary>
public sealed record SafetySettings
{
    /// <summary>Fence devices; empty when nodes cannot be fenced.</summary>
    public ImmutableArray<FenceDevice> Devices { get; init; } = [];

    /// <summary>Levels per node, tried in order; a level passes when all its devices do.</summary>
    public ImmutableArray<FenceLevel> Levels { get; init; } = [];

    /// <summary>The watchdog of each node; null when nodes do not fence themselves.</summary>
    public WatchdogSettings? Watchdog { get; init; }

    public bool HasArbiter { get; init; }

    public bool IsProtected => !Devices.IsEmpty || Watchdog is not null || HasArbiter;

    /// <summary>The host and port of the witness; null if the arbiter is etcd, or there is none.</summary>
    public string? Witness => ArbiterAccess.WitnessKey is null ? null : ArbiterEndpoints[0];

    /// <summary>The URLs of etcd, or the address of the witness; empty without an arbiter.</summary>
    public ImmutableArray<string> ArbiterEndpoints { get; init; } = [];

    public ArbiterAccess ArbiterAccess { get; init; } = new();

    public TimeSpan ArbiterLease { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// How long a node may act on its last proof of authority (A in docs/internals/partition-handling.md). Default 1
    /// s.
    /// </summary>
    public TimeSpan AuthorityValidity { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>
    /// How long after the last packet of a lost node it counts as fenced by its own watchdog (D in
    /// docs/internals/partition-handling.md). Null or less than deadtime: deadtime.
    /// </summary>
    public TimeSpan? TakeoverDelay { get; init; }

    /// <summary>Whether a cluster that boots alone waits until it has seen all nodes once.</summary>
    public bool WaitForAll { get; init; }

    /// <summary>The response to a lost peer when there is neither fencing nor an arbiter.</summary>
    public UnprotectedTakeover Unprotected { get; init; } = UnprotectedTakeover.Classic;
}

/// <summary>Connection and authentication settings for the arbiter.</summary>
public sealed record ArbiterAccess
{
    /// <summary>The cluster's name at the arbiter; null to derive it from the node names.</summary>
    public string? Name { get; init; }

    /// <summary>CA file for the arbiter's certificate; null for the system trust store.</summary>
    public string? Authority { get; init; }

    /// <summary>Path of the client certificate, if any.</summary>
    public string? Certificate { get; init; }

    /// <summary>Path of the client certificate's key.</summary>
    public string? Key { get; init; }

    /// <summary>Timeout per endpoint before the next is tried; null to derive it from the lease.</summary>
    public TimeSpan? Timeout { get; init; }

    /// <summary>The key that the cluster shares with its witness, in hexadecimal; null for etcd.</summary>
    public string? WitnessKey { get; init; }
}

/// <param name="Index">1 to 9, tried in ascending order.</param>
/// <param name="Devices">Ids of the devices; all must succeed.</param>
public sealed record FenceLevel(string Node, int Index, ImmutableArray<string> Devices);

/// <summary>A watchdog that resets its node unless it is fed.</summary>
/// <param name="Timeout">Time from the last feeding to the reset (W in
/// docs/internals/partition-handling.md).</param>
/// <param name="ResetLatency">Longest time until the reset has taken effect (epsilon). Default 1 s.</param>
public sealed record WatchdogSettings(TimeSpan Timeout, TimeSpan ResetLatency);

/// <summary>The response to a lost peer when there is no split-brain protection.</summary>
public enum UnprotectedTakeover
{
    /// <summary>Take over after deadtime, as Heartbeat does; a network partition leads to two owners.</summary>
    Classic = 0,

    /// <summary>As Classic, but a node that reaches no ping node releases its resources and waits.</summary>
    Veto = 1,
}
