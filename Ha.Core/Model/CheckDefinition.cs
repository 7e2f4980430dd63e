namespace Ha.Core.Model;

public enum CheckKind
{
    /// <summary>Whether an address answers ICMP echo requests.</summary>
    Ping,

    Tcp,

    /// <summary>Whether an HTTP or HTTPS server returns the expected response.</summary>
    Http,

    /// <summary>Whether a DNS server responds to a query.</summary>
    Dns,

    Process,

    Systemd,

    /// <summary>Whether a file exists, is recent enough and has the expected content.</summary>
    File,

    /// <summary>Whether a program exits with 0.</summary>
    Exec,

    /// <summary>Whether this node serves a group's clients as well as any other node would.</summary>
    Service,

    /// <summary>Whether a network interface is up and has a carrier.</summary>
    Interface,

    /// <summary>Whether a UDP port accepts a datagram, and optionally replies.</summary>
    Udp,
}

/// <summary>The state of a check before its first probe.</summary>
public enum CheckStart
{
    /// <summary>One successful probe makes it healthy; <c>fall</c> failed probes make it unhealthy.</summary>
    Unknown,

    /// <summary>Healthy until <c>fall</c> probes have failed.</summary>
    Healthy,

    /// <summary>Unhealthy until <c>rise</c> probes have succeeded.</summary>
    Unhealthy,
}

/// <summary>Selects the nodes on which a check runs.</summary>
public enum CheckPlace
{
    /// <summary>All its nodes, even in standby, so the result is known before a group moves there.</summary>
    Everywhere,

    /// <summary>Only where its group runs, because the target exists nowhere else.</summary>
    Active,
}

/// <summary>The node attribute that a check sets.</summary>
public sealed record CheckAttribute(string Name, string Healthy, string Unhealthy);

/// <summary>The score that a location rule takes from a node while a check has one verdict there.</summary>
public sealed record CheckPenalty(string Group, CheckVerdict When, int Points);

/// <summary>One health check as configured, every default filled in.</summary>
public sealed record CheckDefinition
{
    /// <summary>Id, unique among checks.</summary>
    public required string Id { get; init; }

    public required CheckKind Kind { get; init; }

    /// <summary>Parameters by name (docs/concepts/health-checks.md).</summary>
    public ImmutableSortedDictionary<string, string> Parameters { get; init; } =
        ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);

    /// <summary>Arguments of an <c>exec</c> program.</summary>
    public ImmutableArray<string> Arguments { get; init; } = [];

    /// <summary>Time from the start of one probe to the start of the next.</summary>
    public TimeSpan Interval { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>Per probe; no longer than the interval.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>Consecutive successful probes that make an unhealthy check healthy.</summary>
    public int Rise { get; init; } = 2;

    /// <summary>Consecutive failed probes that make a healthy check unhealthy.</summary>
    public int Fall { get; init; } = 3;

    public CheckStart StartAs { get; init; }

    /// <summary>
    /// Minimum time that a flapping check stays unhealthy, doubled with each further flap (<see cref="HealthCheck"/>).
    /// Zero disables flap damping.
    /// </summary>
    public TimeSpan HoldDown { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>The nodes that run the check; empty for all.</summary>
    public ImmutableArray<string> Nodes { get; init; } = [];

    public CheckPlace Where { get; init; }

    public CheckAttribute? Attribute { get; init; }

    public ImmutableArray<CheckPenalty> Penalties { get; init; } = [];

    /// <summary>The group to keep off nodes where the check is unhealthy.</summary>
    public string? Group { get; init; }

    /// <summary>A change of the digest restarts the check.</summary>
    public string Digest { get; init; } = "";

    public bool IsFor(string node) => Nodes.IsEmpty || Nodes.Contains(node);

    /// <summary>For display. Only a URL can contain a secret.</summary>
    public string Target => Kind switch
    {
        CheckKind.Ping => Parameter(CheckParameters.Address),
        CheckKind.Tcp or CheckKind.Udp =>
            $"{Parameter(CheckParameters.Address)} port {Parameter(CheckParameters.Port)}",
        CheckKind.Http => Parameter(CheckParameters.Url),
        CheckKind.Dns => $"{Parameter(CheckParameters.Name)} at {Parameter(CheckParameters.Server)}",
        CheckKind.Process when Parameters.TryGetValue(CheckParameters.Command, out var line) =>
            CommandSyntax.ExecutableOf(line),
        CheckKind.Process => Parameters.GetValueOrDefault(CheckParameters.Name) ?? Parameter(CheckParameters.PidFile),
        CheckKind.Systemd => Parameter(CheckParameters.Unit),
        CheckKind.Interface => Parameter(CheckParameters.Name),
        CheckKind.Exec when Parameters.TryGetValue(CheckParameters.Command, out var line) =>
            CommandSyntax.ExecutableOf(line),
        CheckKind.File or CheckKind.Exec => Parameter(CheckParameters.Path),
        CheckKind.Service => $"ports and backends of {Group}",
    };

    public string Parameter(string name) => Parameters.GetValueOrDefault(name, "");
}
