namespace Ha.Core.Contracts;

/// <summary>
/// The state of a resource on the reporting node, from which the coordinator decides. Fields that another version omits
/// are deserialized as null, so the setters restore their defaults.
/// </summary>
public sealed record ResourceReport
{
    /// <summary>Resource id.</summary>
    public required string Id { get; init; }

    /// <summary>The state on the reporting node.</summary>
    public required ResourceState State { get; init; }

    /// <summary>The start, stop or probe in progress; null if none.</summary>
    public OperationKind? Busy { get; init; }

    /// <summary>The last completed actions, newest last; at most four.</summary>
    public ImmutableArray<EndedAction> Ended { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The output of the last failure; empty if the last operation succeeded.</summary>
    public string Detail { get; init => field = value ?? ""; } = "";

    /// <summary>How long the resource has been running on the node, in ms; 0 if it is not running.</summary>
    public long ActiveForMs { get; init; }

    /// <summary>
    /// For how long this virtual IP received client traffic here during the last partition; recent traffic weighs more.
    /// Only for comparison between nodes. 0: none, or the node is older.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int ClientTraffic { get; init; }

    /// <summary>Whether the node had no carrier, or reached no ping node, during the last partition.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool WasCutOff { get; init; }

    /// <summary>
    /// The operations in this generation of the node, oldest first: the last of each kind, and the last failure.
    /// </summary>
    public ImmutableArray<OperationReport> History { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Failures that count, until they expire or are cleaned up.</summary>
    public ImmutableArray<FailureReport> Failures { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The error of a stop that is no longer retried; null if none.</summary>
    public string? StopFailure { get; init; }

    /// <summary>The missing precondition of a start, completing "s1 is waiting for ..."; empty if none.</summary>
    public string WaitsFor { get; init => field = value ?? ""; } = "";

    /// <summary>
    /// The former group of a resource that is no longer configured but still active; otherwise empty.
    /// </summary>
    public string FormerGroup { get; init => field = value ?? ""; } = "";

    /// <summary>The resource's former id, which must be stopped on the node before it starts; empty if none.</summary>
    public string Replaces { get; init => field = value ?? ""; } = "";

    /// <summary>Connections that are draining on the node after the virtual IP moved; null if none.</summary>
    public ClientDrain? Drain { get; init; }

    /// <summary>
    /// Whether the node has taken this virtual IP early, and no start of the coordinator has confirmed that. Until then
    /// <see cref="State"/> is what the coordinator has ordered.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsTakenEarly { get; init; }
}

/// <summary>
/// Connection draining on a node that no longer holds the virtual IP. The node accepts no new connections, and closes
/// the remaining ones at the timeout.
/// </summary>
/// <param name="Connections">The number of connections that are still open.</param>
/// <param name="Until">When the remaining connections are closed, by that node's clock, UTC.</param>
public sealed record ClientDrain(int Connections, DateTimeOffset Until)
{
    /// <summary>Whether no one has requested the move, so that <see cref="Until"/> is no deadline.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsUnlimited { get; init; }

    /// <summary>For example <c>12 connections draining, timeout in 4 min</c>.</summary>
    public string Describe(DateTimeOffset now)
    {
        var left = Until - now;
        var timeout = left > TimeSpan.FromMinutes(2) ? $"{left.TotalMinutes:0} min"
            : $"{Math.Max(0, left.TotalSeconds):0} s";
        return $"{Connections} {(Connections == 1 ? "connection" : "connections")} draining, "
            + (IsUnlimited ? "no timeout" : $"timeout in {timeout}");
    }
}

/// <summary>A completed action.</summary>
/// <param name="Token">The token of the action.</param>
/// <param name="Outcome">The outcome.</param>
public sealed record EndedAction(string Token, OperationOutcome Outcome);

/// <summary>A completed operation.</summary>
/// <param name="Kind">The kind of operation. A probe is distinct from a recurring monitor.</param>
/// <param name="IntervalMs">Interval of a recurring monitor, ms; 0 otherwise.</param>
/// <param name="Outcome">The outcome.</param>
/// <param name="AgeMs">The age of the result when the report was created, in ms.</param>
/// <param name="Digest">The digest of the resource definition that was used.</param>
/// <param name="IsLastFailure">True for the entry that retains a failure after later operations.</param>
public sealed record OperationReport(
    OperationKind Kind, long IntervalMs, OperationOutcome Outcome, long AgeMs, string Digest, bool IsLastFailure);

/// <summary>Failures of one operation of a resource on the reporting node.</summary>
/// <param name="Operation">The operation with its interval as Pacemaker writes it, for example
/// <c>monitor_10000</c>.</param>
/// <param name="Count">The fail count; 1,000,000 bans the node immediately.</param>
/// <param name="AgeMs">The age of the last failure when the report was created, in ms.</param>
/// <param name="Detail">The error message of the last failure.</param>
public sealed record FailureReport(string Operation, int Count, long AgeMs, string Detail)
{
    /// <summary>The number of consecutive failures of the resource.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int InARow { get; init; }

    /// <summary>How long the resource had run before the last failure, in ms; 0 if it had not.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long RanMs { get; init; }

    /// <summary>True if this entry represents <see cref="ResourceReport.WaitsFor"/>, and bans nothing.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsCondition { get; init; }
}
