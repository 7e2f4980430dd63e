namespace Ha.Core.Contracts;

/// <summary>The problems and outages of one subject. All times are UTC.</summary>
public sealed record Incident
{
    /// <summary>The most entries of <see cref="Services"/>.</summary>
    public const int MaxServices = 64;

    /// <summary>The permanent id, for example <c>20261227-120003-s2</c>. It is safe in a URL.</summary>
    public required string Id { get; init; }

    /// <summary>
    /// What the incident is about: <c>group/ID</c> for the virtual IPs of a group, <c>service/NAME</c>,
    /// <c>node/NAME</c>, or <c>topic/NAME</c> for a standing defect. Null if an earlier release has recorded it.
    /// </summary>
    public string? Subject { get; init; }

    /// <summary>Whether the incident is a failure or planned work.</summary>
    public required IncidentKind Kind { get; init; }

    /// <summary>
    /// The worst effect so far. Critical: clients had no service for 3 s or more, or two nodes held one address.
    /// Error: a shorter outage, such as a failover, or a problem that ends in an outage unless an operator acts.
    /// Warning: another problem. Info: planned work.
    /// </summary>
    public required EventSeverity Severity { get; init; }

    /// <summary>The start of the first problem or outage.</summary>
    public required DateTimeOffset StartedAt { get; init; }

    /// <summary>The end of the last problem or outage; null while one is active.</summary>
    public DateTimeOffset? EndedAt { get; init; }

    /// <summary>What happened, without a final period.</summary>
    public string Title { get; init => field = value ?? ""; } = "";

    /// <summary>The effect on clients, without a final period.</summary>
    public string Effect { get; init => field = value ?? ""; } = "";

    /// <summary>The remedy of the worst active problem; null if no action is needed.</summary>
    public string? Remedy { get; init; }

    /// <summary>The nodes that the problems and outages concern.</summary>
    public ImmutableArray<string> Nodes { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The virtual IPs that the problems and outages concern.</summary>
    public ImmutableArray<string> Addresses { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The load-balanced services that the problems and outages concern; at most 64.</summary>
    public ImmutableArray<string> Services { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Whether probes have verified that the incident does not affect clients.</summary>
    public bool IsHarmless { get; init; }

    /// <summary>Whether its service keeps failing and recovering. Omitted if false.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsFlapping { get; init; }

    /// <summary>The problems, in the order of their starts.</summary>
    public ImmutableArray<IncidentProblem> Problems { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The periods without service, in the order of their starts.</summary>
    public ImmutableArray<ServiceOutage> Outages { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>
    /// The severity for which an alert is due. Null during the first 3 s, in which the effect becomes known, and for a
    /// switchover. It falls only if another side of a partition shows that clients were served.
    /// </summary>
    public EventSeverity? AlertSeverity { get; init; }

    /// <summary>
    /// True 10 s after <see cref="EndedAt"/>, when the resolution alert is due. Until then, a new problem reopens the
    /// incident. The failure of a service stays open for 1 minute, and for 5 minutes if it is flapping.
    /// </summary>
    public bool IsClosed { get; init; }

    /// <summary>The ids under which other sides of a partition had recorded this incident.</summary>
    public ImmutableArray<string> MergedIds { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Increases with every change. Of two copies, the one with the higher revision is current.</summary>
    public long Revision { get; init; }
}

/// <summary>The kind of an incident. Every kind but failure is planned work. Values may be added.</summary>
public enum IncidentKind
{
    /// <summary>An unplanned event.</summary>
    Failure = 0,

    /// <summary>Maintenance mode, a node in standby or shut down, or a service that an operator has stopped.</summary>
    Maintenance = 1,

    /// <summary>The interruption of a switchover, failback or planned restart. It causes no alert.</summary>
    Switchover = 2,

    /// <summary>A failover drill.</summary>
    Drill = 3,
}

/// <summary>A problem of cluster health as a part of an incident.</summary>
/// <param name="Problem">The problem as health reported it last.</param>
/// <param name="StartedAt">When it first appeared.</param>
/// <param name="EndedAt">When it last disappeared; null while it is active.</param>
public sealed record IncidentProblem(VerdictProblem Problem, DateTimeOffset StartedAt, DateTimeOffset? EndedAt);

/// <summary>A period in which clients got errors or no response from a group, or from one service.</summary>
/// <param name="Group">The group id.</param>
/// <param name="From">The last success before the outage.</param>
/// <param name="To">The first success after the outage; null while it lasts.</param>
public sealed record ServiceOutage(string Group, DateTimeOffset From, DateTimeOffset? To)
{
    /// <summary>The load-balanced service that failed while its virtual IP was available; otherwise null.</summary>
    public string? Service { get; init; }

    /// <summary>The virtual IPs that were unavailable; empty for the outage of one service.</summary>
    public ImmutableArray<string> Addresses { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Whether planned work caused the outage.</summary>
    public bool IsPlanned { get; init; }

    /// <summary>The cause, without a final period; empty if it is unknown.</summary>
    public string Cause { get; init => field = value ?? ""; } = "";

    /// <summary>The cause with the output of a tool; null if there is none.</summary>
    public string? Detail { get; init; }

    /// <summary>Whether the outage may have been shorter, because no node could see a part of it.</summary>
    public bool IsUpperBound { get; init; }

    /// <summary>The node that served before the outage; null if it is unknown.</summary>
    public string? Before { get; init; }

    /// <summary>The node that served after the outage; null while it lasts.</summary>
    public string? After { get; init; }
}

/// <summary>The start and the incident of an active problem.</summary>
/// <param name="Id">The <see cref="VerdictProblem.Id"/>.</param>
/// <param name="Since">When the problem appeared, UTC.</param>
/// <param name="Incident">The incident id; null while the problem is too new to have one.</param>
public sealed record ProblemStart(string Id, DateTimeOffset Since, string? Incident)
{
    /// <summary>Whether the problem is a part of planned work or of a drill.</summary>
    public bool IsPlanned { get; init; }
}

/// <summary>The incidents that an agent retains: all open ones, and the most recent closed ones.</summary>
/// <param name="Incidents">The incidents, newest first.</param>
/// <param name="ObservedFrom">When the cluster first had a service to observe; null if it never had one.</param>
public sealed record RecentIncidents(ImmutableArray<Incident> Incidents, DateTimeOffset? ObservedFrom);

/// <summary>A virtual IP that accepts connections.</summary>
/// <param name="Address">The virtual IP.</param>
/// <param name="Node">The node that accepts them.</param>
public sealed record ServedAddress(string Address, string Node);
