using Ha.Core.Policy.Rules;

namespace Ha.Core.Policy.Model;

/// <summary>The operation history of one resource on one node.</summary>
public sealed record ResourceHistory
{
    public required string NodeId { get; init; }

    /// <summary>Id of the resource as reported.</summary>
    public required string Resource { get; init; }

    /// <summary>The agent it was run with.</summary>
    public AgentName Agent { get; init; } = AgentName.None;

    /// <summary>Operations, oldest first.</summary>
    public required ImmutableArray<OperationRecord> Operations { get; init; }
}

public enum ExecutionStatus
{
    Pending,

    /// <summary>The agent returned an exit code.</summary>
    Done,

    Cancelled,

    TimedOut,

    NotSupported,

    Error,

    /// <summary>Unrecoverable on this node.</summary>
    HardError,

    /// <summary>Unrecoverable on any node.</summary>
    FatalError,

    NotInstalled,
}

public sealed record OperationRecord
{
    /// <summary>Start, stop, monitor, …</summary>
    public required string Name { get; init; }

    /// <summary>0 for an operation that runs once.</summary>
    public required long IntervalMs { get; init; }

    public required ExecutionStatus Status { get; init; }

    public required int ExitCode { get; init; }

    /// <summary>The exit code that was expected; null when not recorded.</summary>
    public int? ExpectedExitCode { get; init; }

    /// <summary>Number of the call on its node; -1 while pending.</summary>
    public int CallId { get; init; }

    /// <summary>Whether it is the copy that is kept of the last failure.</summary>
    public bool IsLastFailure { get; init; }

    public DateTimeOffset? LastChange { get; init; }

    public string? Digest { get; init; }

    /// <summary>Digest of those parameters that need a restart.</summary>
    public string? RestartDigest { get; init; }

    /// <summary>Digest without secret parameters, for configurations that were made public.</summary>
    public string? PublicDigest { get; init; }

    /// <summary>Names of the secret parameters, space-separated.</summary>
    public string SecretParameters { get; init; } = "";

    /// <summary>Names of the parameters in (or, for newer agents, left out of) the restart digest,
    /// space-separated.</summary>
    public string RestartParameters { get; init; } = "";
}

/// <summary>Failures of one operation of one resource on one node.</summary>
/// <param name="Resource">The resource, as reported.</param>
/// <param name="Operation">The operation with its interval, for example <c>monitor_10000</c>; empty when not
/// known.</param>
/// <param name="Count">How many; <see cref="Score.Infinity"/> bans the node.</param>
/// <param name="Last">When it failed last; null when not known.</param>
public sealed record FailCount(string NodeId, string Resource, string Operation, int Count, DateTimeOffset? Last)
{
    /// <summary>Describes the last failure for display; empty if unknown.</summary>
    public string Detail { get; init; } = "";
}
