namespace Ha.Core.Contracts;

/// <summary>
/// The current status of a <c>builtin:haproxy</c> resource on one node, read from its processes, its runtime socket
/// (<c>show info</c>, <c>show stat</c>, <c>show servers state</c>) and its configuration check.
/// </summary>
public sealed record HaproxyStatus
{
    /// <summary>Id of the resource.</summary>
    public required string Resource { get; init; }

    /// <summary>The reporting node.</summary>
    public required string Node { get; init; }

    /// <summary>When the status was read, UTC.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>Whether HAProxy is running on this node.</summary>
    public required bool IsRunning { get; init; }

    /// <summary>
    /// A problem of the running HAProxy, such as a timeout or a stopped process; null if it is healthy or not running.
    /// </summary>
    public string? Problem { get; init; }

    /// <summary>Process id of an HAProxy with the same files that the cluster does not control; null if none.</summary>
    public int? ForeignPid { get; init; }

    /// <summary>Whether the executable was replaced on disk after the current worker started.</summary>
    public bool IsProgramReplaced { get; init; }

    /// <summary>The configuration on this node, even if HAProxy is not running.</summary>
    public required HaproxyConfiguration Configuration { get; init; }

    /// <summary>The process; null if HAProxy is not running or does not respond.</summary>
    public HaproxyProcess? Process { get; init; }

    /// <summary>Frontends and <c>listen</c> sections in the order of the configuration.</summary>
    public ImmutableArray<HaproxyFrontend> Frontends { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Backends and <c>listen</c> sections in the order of the configuration.</summary>
    public ImmutableArray<HaproxyBackend> Backends { get; init => field = value.IsDefault ? [] : value; } = [];
}

/// <summary>The HAProxy configuration on one node.</summary>
/// <param name="Path">The main file, followed by any further paths from the unit or from <c>config</c>.</param>
/// <param name="Hash">
/// The SHA-256 hash of the main file and all referenced files on disk (certificates, maps, lists, error pages), in
/// lower-case hexadecimal; null if they cannot be read.
/// </param>
/// <param name="Problem">The first error of <c>haproxy -c</c>, with file and line; null if the files are valid.</param>
/// <param name="CheckedAt">When <c>haproxy -c</c> last ran, UTC; null if it has not run yet.</param>
/// <param name="IsLoaded">
/// False if the files have changed since HAProxy was started or reloaded; null if it is not running or the loaded
/// configuration is unknown.
/// </param>
public sealed record HaproxyConfiguration(
    string Path, string? Hash, string? Problem, DateTimeOffset? CheckedAt, bool? IsLoaded = null)
{
    /// <summary>Certificates that have expired or expire within 14 days, earliest first.</summary>
    public ImmutableArray<HaproxyCertificate> EndingCertificates
    {
        get;
        init => field = value.IsDefault ? [] : value;
    } = [];
}

/// <summary>A certificate that HAProxy presents to clients or servers.</summary>
/// <param name="Path">The file that contains the certificate.</param>
/// <param name="Name">The first name that the certificate is valid for.</param>
/// <param name="EndsAt">When the certificate expires, UTC.</param>
public sealed record HaproxyCertificate(string Path, string Name, DateTimeOffset EndsAt);

/// <summary>The current worker process, from <c>show info</c>.</summary>
public sealed record HaproxyProcess
{
    /// <summary>The version, for example <c>2.6.12-1+deb12u4</c>; empty if not reported.</summary>
    public required string Version { get; init; }

    /// <summary>Process id of the master; 0 when unknown.</summary>
    public required int MasterPid { get; init; }

    /// <summary>Process id of the worker; 0 when unknown.</summary>
    public required int Pid { get; init; }

    /// <summary>Seconds since the worker started. A reload resets it.</summary>
    public required long UptimeSeconds { get; init; }

    /// <summary>Current connections.</summary>
    public required long Connections { get; init; }

    /// <summary>The connection limit (<c>maxconn</c>).</summary>
    public required long MaxConnections { get; init; }

    /// <summary>Connections since the worker started.</summary>
    public required long ConnectionsTotal { get; init; }

    /// <summary>Requests since the worker started.</summary>
    public required long RequestsTotal { get; init; }

    /// <summary>New connections in the last second.</summary>
    public required long ConnectionRate { get; init; }

    /// <summary>New sessions in the last second.</summary>
    public required long SessionRate { get; init; }

    /// <summary>Idle time, in percent.</summary>
    public required int IdlePercent { get; init; }

    /// <summary>The raw fields of <c>show info</c>: at most 200, of at most 200 characters each.</summary>
    public required ImmutableSortedDictionary<string, string> Raw { get; init; }
}

/// <summary>Traffic counters of a frontend, backend or server, since the worker started.</summary>
public sealed record HaproxyTraffic
{
    /// <summary>Current sessions.</summary>
    public required long Sessions { get; init; }

    /// <summary>The peak number of concurrent sessions.</summary>
    public required long SessionsMax { get; init; }

    /// <summary>The session limit; null if unlimited.</summary>
    public long? SessionsLimit { get; init; }

    /// <summary>Total sessions.</summary>
    public required long SessionsTotal { get; init; }

    /// <summary>New sessions in the last second.</summary>
    public required long SessionRate { get; init; }

    /// <summary>Total requests; null if the mode is not HTTP.</summary>
    public long? RequestsTotal { get; init; }

    /// <summary>Bytes from clients.</summary>
    public required long BytesIn { get; init; }

    /// <summary>Bytes to clients.</summary>
    public required long BytesOut { get; init; }

    /// <summary>Denied requests.</summary>
    public required long DeniedRequests { get; init; }

    /// <summary>Denied responses.</summary>
    public required long DeniedResponses { get; init; }

    /// <summary>Invalid requests from clients.</summary>
    public required long RequestErrors { get; init; }

    /// <summary>Failed connections to servers.</summary>
    public required long ConnectionErrors { get; init; }

    /// <summary>Invalid responses from servers.</summary>
    public required long ResponseErrors { get; init; }

    /// <summary>Connection retries.</summary>
    public required long Retries { get; init; }

    /// <summary>Requests redispatched to another server after a failure.</summary>
    public required long Redispatches { get; init; }

    /// <summary>The average response time of about the last 1,024 requests, in ms; null for a frontend.</summary>
    public long? ResponseTimeMs { get; init; }

    /// <summary>HTTP responses by class, 1xx to 5xx, then others; all zero if the mode is not HTTP.</summary>
    public required ImmutableArray<long> Responses { get; init; }
}

/// <summary>An HAProxy frontend.</summary>
/// <param name="Name">The frontend name.</param>
/// <param name="Mode"><c>http</c>, <c>tcp</c>, …; empty if not reported.</param>
/// <param name="Status"><c>OPEN</c>, <c>STOP</c>, …</param>
/// <param name="Traffic">The traffic counters.</param>
public sealed record HaproxyFrontend(string Name, string Mode, string Status, HaproxyTraffic Traffic)
{
    /// <summary>
    /// The part of <see cref="Traffic"/> that the cluster's own probes cause, or that another frontend counts again;
    /// null if unknown.
    /// </summary>
    public HaproxyTraffic? ProbeTraffic { get; init; }
}

/// <summary>An HAProxy backend.</summary>
public sealed record HaproxyBackend
{
    /// <summary>The backend name.</summary>
    public required string Name { get; init; }

    /// <summary><c>http</c>, <c>tcp</c>, …; empty if not reported.</summary>
    public required string Mode { get; init; }

    /// <summary>The load-balancing algorithm, for example <c>roundrobin</c>; empty if not reported.</summary>
    public required string Algorithm { get; init; }

    /// <summary>Whether the backend has an available server.</summary>
    public required bool IsUp { get; init; }

    /// <summary>Servers in use, excluding backup servers.</summary>
    public required int ActiveServers { get; init; }

    /// <summary>Available backup servers.</summary>
    public required int BackupServers { get; init; }

    /// <summary>Requests queued for a server.</summary>
    public required long Queued { get; init; }

    /// <summary>Seconds since the backend last went up or down.</summary>
    public required long LastChangeSeconds { get; init; }

    /// <summary>Total downtime, in seconds.</summary>
    public required long DowntimeSeconds { get; init; }

    /// <summary>The traffic counters.</summary>
    public required HaproxyTraffic Traffic { get; init; }

    /// <summary>The servers, in configuration order.</summary>
    public required ImmutableArray<HaproxyServer> Servers { get; init; }
}

/// <summary>
/// A backend that has no available server, so HAProxy returns errors. A backend of the user's own files counts only
/// while it gets requests, or while no other has a server.
/// </summary>
/// <param name="Node">The node that runs this HAProxy.</param>
/// <param name="Resource">Id of the resource.</param>
/// <param name="Backend">The backend name.</param>
public sealed record EmptyBackend(string Node, string Resource, string Backend)
{
    /// <summary>A node reports at most this many.</summary>
    public const int MaxPerNode = 2048;

    /// <summary>
    /// Whether the virtual IP stays available: the backend is that of a service, or another backend has a server.
    /// </summary>
    public bool IsPartial { get; init; }

    /// <summary>Whether a server passes its health check, but every client request fails.</summary>
    public bool FailsRequests { get; init; }

    /// <summary>Whether it has a server again, which has passed no check and served no request yet.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsUnproven { get; init; }

    /// <summary>The time from the last sign of a healthy server until the backend was found empty.</summary>
    public int DetectionSeconds { get; init; }
}
