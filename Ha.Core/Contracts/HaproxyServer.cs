namespace Ha.Core.Contracts;

/// <summary>The operational state of a backend server.</summary>
public enum HaproxyServerState
{
    /// <summary>An unrecognized status: see <see cref="HaproxyServer.Status"/>.</summary>
    Unknown = 0,

    /// <summary>Health checks pass.</summary>
    Up = 1,

    /// <summary>Health checks fail.</summary>
    Down = 2,

    /// <summary>The server finishes its existing sessions and gets no new ones.</summary>
    Drain = 3,

    /// <summary>Taken out of service.</summary>
    Maintenance = 4,

    /// <summary>The server has no health check and receives requests.</summary>
    Unchecked = 5,
}

/// <summary>The administrative state of a backend server.</summary>
public enum HaproxyServerAdmin
{
    /// <summary>In service.</summary>
    Ready = 0,

    /// <summary>No new sessions.</summary>
    Drain = 1,

    /// <summary>Out of service.</summary>
    Maintenance = 2,
}

/// <summary>A server of a backend.</summary>
public sealed record HaproxyServer
{
    /// <summary>The server name.</summary>
    public required string Name { get; init; }

    /// <summary>Address and port; empty if not reported.</summary>
    public required string Address { get; init; }

    /// <summary>The operational state, which determines whether the server receives requests.</summary>
    public required HaproxyServerState State { get; init; }

    /// <summary>The state set through the runtime socket or the configuration, regardless of health checks.</summary>
    public required HaproxyServerAdmin Admin { get; init; }

    /// <summary>HAProxy's status text, for example <c>UP 1/3</c> or <c>MAINT (via app/a)</c>.</summary>
    public required string Status { get; init; }

    /// <summary>The effective weight, 0 to 256.</summary>
    public required int Weight { get; init; }

    /// <summary>The weight as configured or set by an operator; null if not reported.</summary>
    public int? UserWeight { get; init; }

    /// <summary>Whether this is a backup server, used only if no other server is up.</summary>
    public required bool IsBackup { get; init; }

    /// <summary>
    /// Whether it is down only because its cluster manager reports another role, while the primary is up. Such a
    /// server is healthy.
    /// </summary>
    public bool IsReplica { get; init; }

    /// <summary>Requests queued for this server.</summary>
    public required long Queued { get; init; }

    /// <summary>The health check status; null if the server has no health check.</summary>
    public HaproxyServerCheck? Check { get; init; }

    /// <summary>Seconds since the server last went up or down.</summary>
    public required long LastChangeSeconds { get; init; }

    /// <summary>Total downtime, in seconds.</summary>
    public required long DowntimeSeconds { get; init; }

    /// <summary>Seconds since the last session; null if there was none.</summary>
    public long? LastSessionSeconds { get; init; }

    /// <summary>The traffic counters.</summary>
    public required HaproxyTraffic Traffic { get; init; }
}

/// <summary>The status of HAProxy's health check of a server.</summary>
/// <param name="Result">The last result, for example <c>L7OK</c> or <c>L4CON</c>; <c>DNS</c> without an address.
/// </param>
/// <param name="Description">A description of the result; may be empty.</param>
/// <param name="Detail">The server's response or the system error; may be empty.</param>
/// <param name="Code">The status code of the response; null if none.</param>
/// <param name="DurationMs">The duration of the check; null if unknown.</param>
/// <param name="Failures">Failed checks since the worker started.</param>
/// <param name="TimesDown">How often the server went down since the worker started.</param>
public sealed record HaproxyServerCheck(
    string Result, string Description, string Detail, int? Code, long? DurationMs, long Failures, long TimesDown)
{
    /// <summary>The result for a server whose name does not resolve, which HAProxy cannot check.</summary>
    public const string Unresolved = "DNS";

    /// <summary>The <see cref="Result"/> of a UDP or DNS check, which the agent runs.</summary>
    public const string ByAgent = "AGENT";

    /// <summary>Whether the result is a success. The server's state can lag behind it.</summary>
    public bool HasPassed() => Result is "L4OK" or "L6OK" or "L7OK" or "L7OKC";

    /// <summary>For example <c>status 200 in 1 ms</c>. An unknown result is shown verbatim.</summary>
    public string Summarize() => Result switch
    {
        Unresolved => "name does not resolve",
        ByAgent => Description,
        "L4OK" => "connected",
        "L4CON" => "connection failed",
        "L4TOUT" => "connection timeout",
        "L6OK" => "TLS OK",
        "L6RSP" => "TLS error",
        "L6TOUT" => "TLS timeout",
        "L7OK" or "L7OKC" or "L7STS" => Code is > 0 ? $"status {Code}" : Detail.Length > 0 ? Detail : Description,
        "L7RSP" => "invalid response",
        "L7TOUT" => "response timeout",
        var other => other,
    } + (DurationMs is > 0 and var took ? $" in {took} ms" : "");
}
