namespace Ha.Core.Model.Safety;

/// <summary>What keeps two sides of a split from acting at once (docs/authority.md).</summary>
public sealed record SafetySettings
{
    /// <summary>Fence devices; empty when nodes cannot be fenced.</summary>
    public ImmutableArray<FenceDevice> Devices { get; init; } = [];

    /// <summary>Levels per node, tried in order; a level passes when all its devices do.</summary>
    public ImmutableArray<FenceLevel> Levels { get; init; } = [];

    /// <summary>The watchdog of each node; null when nodes do not fence themselves.</summary>
    public WatchdogSettings? Watchdog { get; init; }

    /// <summary>Whether an arbiter is asked who may act.</summary>
    public bool HasArbiter { get; init; }

    /// <summary>Addresses of the arbiter (etcd); empty without one.</summary>
    public ImmutableArray<string> ArbiterEndpoints { get; init; } = [];

    /// <summary>How it is reached.</summary>
    public ArbiterAccess ArbiterAccess { get; init; } = new();

    /// <summary>How long the arbiter's grant lasts. Default 10 s.</summary>
    public TimeSpan ArbiterLease { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// How long a node may act on its last proof of authority (A in docs/authority.md). Default 1 s.
    /// </summary>
    public TimeSpan AuthorityValidity { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>
    /// How long after the last packet of a lost node it counts as fenced by its own watchdog (D in docs/authority.md).
    /// Null or less than deadtime: deadtime.
    /// </summary>
    public TimeSpan? TakeoverDelay { get; init; }

    /// <summary>Whether a cluster that boots alone waits until it has seen all nodes once.</summary>
    public bool WaitForAll { get; init; }

    /// <summary>Without fencing and arbiter: what a lost peer means.</summary>
    public UnprotectedTakeover Unprotected { get; init; } = UnprotectedTakeover.Classic;
}

/// <summary>How nodes reach the arbiter, and as whom.</summary>
public sealed record ArbiterAccess
{
    /// <summary>What this cluster is called there; null: by the names of its nodes.</summary>
    public string? Name { get; init; }

    /// <summary>File with the authorities that may have signed its certificate; null: those of the system.</summary>
    public string? Authority { get; init; }

    /// <summary>File with the nodes' own certificate; null: they show none.</summary>
    public string? Certificate { get; init; }

    /// <summary>File with the key of that certificate.</summary>
    public string? Key { get; init; }

    /// <summary>How long one address may take to answer before the next one is asked; null: by the lease.</summary>
    public TimeSpan? Timeout { get; init; }
}

/// <summary>One level of fencing a node.</summary>
/// <param name="Node">The node.</param>
/// <param name="Index">1 to 9, tried in ascending order.</param>
/// <param name="Devices">Ids of the devices; all must succeed.</param>
public sealed record FenceLevel(string Node, int Index, ImmutableArray<string> Devices);

/// <summary>A watchdog that resets its node unless it is fed.</summary>
/// <param name="Timeout">Time after the last petting (W in docs/authority.md).</param>
/// <param name="ResetLatency">Longest time until the reset has taken effect (epsilon). Default 1 s.</param>
public sealed record WatchdogSettings(TimeSpan Timeout, TimeSpan ResetLatency);

/// <summary>What is done about a lost peer when nothing protects against a split.</summary>
public enum UnprotectedTakeover
{
    /// <summary>As Heartbeat does: take over after deadtime; a split has two owners.</summary>
    Classic = 0,

    /// <summary>As Classic, but a node that reaches no ping node releases its resources and waits.</summary>
    Veto = 1,
}
