namespace Ha.Web.Tests;

/// <summary>Incidents of the reference cluster.</summary>
internal static class SampleIncidents
{
    public const string Group = "192.168.1.100/24/eth0:0";
    public const string Address = "192.168.1.100";

    public static readonly VerdictProblem NodeLost = new(
        VerdictLevel.Warning, "s1", "no failover is possible: s1 is unreachable", "check the power and network of s1");

    public static readonly VerdictProblem ProbeFailed = new(
        VerdictLevel.Down, Group, "192.168.1.100 on s1 fails on port 443: connection refused",
        "check the service on s1") { Group = Group };

    /// <summary>A failover with an outage of 429 ms. The node returned after one minute.</summary>
    public static Incident Failover(DateTimeOffset start, string id = "failover") => new()
    {
        Id = id, Kind = IncidentKind.Failure, Severity = EventSeverity.Error, StartedAt = start,
        EndedAt = start.AddMinutes(1), IsClosed = true, Title = "192.168.1.100 failed over from s1 to s2",
        Effect = "Clients had no service briefly", Nodes = ["s1", "s2"], Addresses = [Address],
        Problems = [new(NodeLost, start.AddMilliseconds(400), start.AddMinutes(1))],
        Outages =
        [
            new(Group, start, start.AddMilliseconds(429))
            {
                Addresses = [Address], Cause = "s1 is unreachable", Before = "s1", After = "s2",
            },
        ],
    };

    /// <summary>An outage that still lasts. One of its two problems has ended.</summary>
    public static Incident Outage(DateTimeOffset start) => new()
    {
        Id = "outage", Kind = IncidentKind.Failure, Severity = EventSeverity.Critical, StartedAt = start,
        Title = "192.168.1.100 is down", Effect = "Clients get no response", Remedy = ProbeFailed.Remedy,
        Nodes = ["s1"], Addresses = [Address],
        Problems = [new(ProbeFailed, start, null), new(NodeLost, start.AddSeconds(1), start.AddSeconds(9))],
        Outages = [new(Group, start, null) { Addresses = [Address], Before = "s1" }],
    };

    public static Incident Drill(DateTimeOffset start) => Failover(start, "drill") with
    {
        Kind = IncidentKind.Drill, Severity = EventSeverity.Info, Title = "Drill: cut the network of s1",
    };

    /// <summary>The availability of a cluster that is 40 days old.</summary>
    public static Availability Availability(DateTimeOffset now) => new(now,
    [
        new(Address, Group, new(now.AddDays(-1), 99.9995, 1, 0.429, 0, 0),
            new(now.AddDays(-30), 99.9971, 3, 75, 2, 0.081), new(now.AddDays(-40), 99.9978, 3, 75, 5, 0.2)),
    ]);

    /// <summary>The same, with two services. Only shop has had an outage of its own.</summary>
    public static Availability AvailabilityOfServices(DateTimeOffset now)
    {
        var availability = Availability(now);
        var (_, _, day, month, year) = availability.Items[0];
        return availability with
        {
            Services =
            [
                new("blog", day, month, year),
                new("shop", day, new(month.From, 99.9508, 4, 1275, 2, 0.081), new(year.From, 99.9631, 4, 1275, 5, 0.2)),
            ],
        };
    }

    /// <summary>Probes of two ports. HTTPS fails on the standby.</summary>
    public static ImmutableArray<ServiceProbe> Probes(DateTimeOffset since) =>
    [
        new("s2", Group, "s1", Address, 80, null) { Protocol = "http", Since = since },
        new("s2", Group, "s1", Address, 443, null) { Protocol = "tls", Since = since },
        new("s2", Group, "s2", Address, 443, "connection refused")
        {
            Protocol = "tls", IsStandby = true, Since = since,
        },
    ];
}
