namespace Ha.Core.Contracts;

// Values are written to disk and sent between versions: they are append-only and keep their numbers.

/// <summary>The level of cluster health.</summary>
public enum VerdictLevel
{
    /// <summary>All services are running, and another node is ready for failover.</summary>
    Well = 0,

    /// <summary>
    /// All services are running, but a problem needs attention or the next failure would cause an outage.
    /// </summary>
    Warning = 1,

    /// <summary>A service is unavailable to clients.</summary>
    Down = 2,

    /// <summary>The queried node has no current state.</summary>
    Unknown = 3,
}

/// <summary>Cluster health, as one node sees it.</summary>
/// <param name="Level">The overall level.</param>
/// <param name="Sentence">A one-line summary, without a final period. It includes the first problem.</param>
/// <param name="Problems">The active problems, most severe first; empty if the cluster is healthy.</param>
public sealed record ClusterVerdict(VerdictLevel Level, string Sentence, ImmutableArray<VerdictProblem> Problems)
{
    /// <summary>The state of each load-balanced service, in configuration order.</summary>
    public ImmutableArray<ServiceHealth> Services { get; init => field = value.IsDefault ? [] : value; } = [];
}

/// <summary>An active problem.</summary>
/// <param name="Level">The severity of the problem.</param>
/// <param name="Subject">The affected group, resource, node, check or device, or <c>cluster</c>.</param>
/// <param name="Sentence">The message, without a final period.</param>
/// <param name="Remedy">The command or step that fixes the problem; null if it clears automatically.</param>
public sealed record VerdictProblem(VerdictLevel Level, string Subject, string Sentence, string? Remedy)
{
    /// <summary>
    /// The stable code of the message, for example <c>healthNoFailover</c>. Clients should test this field, not the
    /// texts. Codes may be added.
    /// </summary>
    public string? Code { get; init; }

    /// <summary>
    /// The stable code of the remedy, for example <c>remedyCheckServers</c>, or the kind of the finding that has it;
    /// null without a remedy. Codes may be added.
    /// </summary>
    public string? RemedyCode { get; init; }

    /// <summary>Identifies the problem for as long as it lasts, and when it returns.</summary>
    public string? Id { get; init; }

    /// <summary>
    /// The message without the output of a tool. In an incident, the message with which the problem began. Null if
    /// that is <see cref="Sentence"/>.
    /// </summary>
    public string? Title { get; init; }

    /// <summary>When the problem appeared, UTC; null if that is not known yet.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>The id of the problem's incident; null while the problem is too new to have one.</summary>
    public string? Incident { get; init; }

    /// <summary>Problems with the same topic share an incident; null for a failure, which is grouped by time.</summary>
    public string? Topic { get; init; }

    /// <summary>Whether planned work, such as maintenance mode or a standby, causes the problem.</summary>
    public bool IsPlanned { get; init; }

    /// <summary>Whether this warning ends in an outage unless an operator acts. Its incident is an error.</summary>
    public bool IsUrgent { get; init; }

    /// <summary>The load-balanced service that has the problem, or the first of several; null if none.</summary>
    public string? Service { get; init; }

    /// <summary>The node that has the problem; null if it is not about one node.</summary>
    public string? Node { get; init; }

    /// <summary>The group whose clients are affected or at risk; null if the problem is not about one group.</summary>
    public string? Group { get; init; }

    /// <summary>The API request that is equivalent to the remedy; null if none.</summary>
    public VerdictAction? Action { get; init; }

    /// <summary>The group or node that the action applies to; null for the whole cluster or no action.</summary>
    public string? Target { get; init; }

    /// <summary>The message for a headline.</summary>
    public string Brief() => Title ?? Sentence;
}

/// <summary>An API request that fixes a problem. Values may be added.</summary>
public enum VerdictAction
{
    /// <summary>End maintenance mode: <c>PUT /api/v1/maintenance</c>.</summary>
    EndMaintenance = 0,

    /// <summary>Clear the failures of the group and retry: <c>POST /api/v1/groups/{id}/cleanup</c>.</summary>
    TryAgain = 1,

    /// <summary>Bring the node online: <c>PUT /api/v1/nodes/{name}/mode</c>.</summary>
    SetOnline = 2,
}
