namespace Ha.Core.Policy.Working;

/// <summary>The precondition for starting a resource.</summary>
internal enum Requirement
{
    Nothing,

    Quorum,

    /// <summary>Quorum, and every unclean node fenced.</summary>
    Fencing,

    /// <summary>As fencing, and its own node unfenced.</summary>
    Unfencing,
}

/// <summary>The response to finding a resource active on several nodes.</summary>
internal enum MultipleActive
{
    /// <summary>Stop all, start one.</summary>
    StopStart,

    /// <summary>Stop all.</summary>
    StopOnly,

    /// <summary>Touch none.</summary>
    Block,

    /// <summary>Stop it only on the nodes where it does not belong.</summary>
    StopUnexpected,
}

/// <summary>
/// The effective settings of a resource, including inherited ones. <see cref="InstanceTree"/> sets them; only <see
/// cref="KeepFailures"/> changes them later.
/// </summary>
/// <param name="failureTimeoutMs">0 if failures never expire.</param>
internal sealed class ResourceSettings(long failureTimeoutMs)
{
    public int Priority { get; init; }

    public int Stickiness { get; init; }

    public int MigrationThreshold { get; init; } = Score.Infinity;

    public long FailureTimeoutMs { get; private set; } = failureTimeoutMs;

    public Requirement Requires { get; init; }

    public MultipleActive MultipleActive { get; init; }

    public bool Critical { get; init; } = true;

    /// <summary>Whether it restarts with its optional predecessors (the legacy <c>restart-type</c>).</summary>
    public bool RestartsWithFirst { get; init; }

    public bool WantedStopped { get; init; }

    public bool InMaintenance { get; init; }

    /// <summary>A blocking failure needs an operator and must not expire.</summary>
    public void KeepFailures() => FailureTimeoutMs = 0;
}
