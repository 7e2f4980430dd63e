namespace Ha.Core.Contracts;

/// <summary>What a cluster lacks for production, and what it has.</summary>
/// <param name="Findings">At least one for each kind of check that applies to the cluster.</param>
public sealed record DoctorReport(ImmutableArray<DoctorFinding> Findings);

/// <summary>The result of one check for production.</summary>
/// <param name="Id">Identifies the finding while it lasts, for example <c>witness</c> or <c>firewall-s2</c>.</param>
/// <param name="Kind">The check.</param>
/// <param name="State">Whether an administrator has to act.</param>
/// <param name="Text">The message, without a final period.</param>
public sealed record DoctorFinding(string Id, DoctorCheck Kind, FindingState State, string Text)
{
    /// <summary>The shell command that resolves it. Words in capitals are placeholders. Null if there is none.
    /// </summary>
    public string? Command { get; init; }

    /// <summary>The node on which to run the command; null for any.</summary>
    public string? Node { get; init; }

    /// <summary>Why an acknowledged finding is intended; null if no reason was given.</summary>
    public string? Reason { get; init; }
}

/// <summary>The checks for production. Values may be added.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<DoctorCheck>))]
public enum DoctorCheck
{
    /// <summary>A receiver of alerts has got a message.</summary>
    Receiver = 0,

    /// <summary>A recent backup has left the nodes.</summary>
    Backup = 1,

    /// <summary>A network partition cannot make two nodes serve.</summary>
    Witness = 2,

    /// <summary>A person can sign in as an administrator.</summary>
    Administrator = 3,

    /// <summary>HAProxy and the kernel admit enough connections.</summary>
    Limits = 4,

    /// <summary>The nodes reach each other's open TCP ports.</summary>
    Firewall = 5,

    /// <summary>A configuration warning.</summary>
    Warning = 6,
}

/// <summary>The state of a <see cref="DoctorFinding"/>.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<FindingState>))]
public enum FindingState
{
    /// <summary>An administrator should resolve or acknowledge it.</summary>
    Open = 0,

    /// <summary>The check could not run.</summary>
    Unknown = 1,

    /// <summary>An administrator has declared it intended.</summary>
    Acknowledged = 2,

    /// <summary>The check has passed.</summary>
    Done = 3,
}

/// <summary>A finding that is intended: an item of the cluster configuration.</summary>
public sealed record AcknowledgedFinding
{
    /// <summary>The most that a configuration has.</summary>
    public const int MaxCount = 200;

    /// <summary>The id of the finding.</summary>
    public required string Id { get; init; }

    /// <summary>Why it is intended.</summary>
    public string? Reason { get; init; }
}

/// <summary>The body of <c>POST /api/v1/doctor/acknowledgements</c>.</summary>
public sealed record AcknowledgeFindingsRequest
{
    /// <summary>The ids of current findings.</summary>
    public required ImmutableArray<string> Ids { get; init => field = value.IsDefault ? [] : value; }

    /// <summary>Why they are intended. Optional; at most 512 characters.</summary>
    public string? Reason { get; init; }
}

/// <summary>What a node has measured for the checks for production.</summary>
/// <param name="Firewall">The program that manages its firewall.</param>
/// <param name="Listening">The cluster's own TCP ports on which it accepts other hosts.</param>
/// <param name="Unreached">Those ports of its peers to which it cannot connect.</param>
/// <param name="Limits">The connection limit of each running HAProxy.</param>
/// <param name="ConntrackLimit">The size of the kernel's connection tracking table; 0 if that is unused.</param>
public sealed record NodeInspection(FirewallKind Firewall, ImmutableArray<int> Listening,
    ImmutableArray<UnreachedPort> Unreached, ImmutableArray<ConnectionLimit> Limits, long ConntrackLimit);

/// <summary>A TCP port to which a node cannot connect.</summary>
/// <param name="Node">The node that has the port.</param>
/// <param name="Port">The port.</param>
/// <param name="Source">The address from which the connection was attempted.</param>
public sealed record UnreachedPort(string Node, int Port, string Source);

/// <summary>The global <c>maxconn</c> of a running HAProxy.</summary>
/// <param name="Path">Its main configuration file.</param>
/// <param name="Connections">The limit.</param>
public sealed record ConnectionLimit(string Path, long Connections);

/// <summary>The program that manages a host's firewall.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<FirewallKind>))]
public enum FirewallKind
{
    /// <summary>Plain nftables, or none.</summary>
    Nftables = 0,

    /// <summary>ufw.</summary>
    Ufw = 1,

    /// <summary>firewalld.</summary>
    Firewalld = 2,
}
