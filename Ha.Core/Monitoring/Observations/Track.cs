namespace Ha.Core.Monitoring.Observations;

/// <summary>What one node has observed of one subject. Only that node changes it.</summary>
/// <param name="Generation">The run of the observer's agent.</param>
/// <param name="CompleteFrom">Earlier runs may be missing.</param>
/// <param name="Until">The open runs are known to have lasted until then.</param>
public sealed record Track(string Observer, long Generation, string Subject, DateTimeOffset CompleteFrom,
    DateTimeOffset Until, ImmutableArray<Run> Runs)
{
    internal Period PeriodOf(Run run) => new(run.From, run.To ?? Period.Later(run.From, Until));

    /// <summary>The periods of the runs of one kind: on one node, or on any if that is null.</summary>
    internal IEnumerable<Period> Periods(RunKind kind, string? on = null) =>
        Runs.Where(run => run.Kind == kind && run.On == (on ?? run.On)).Select(PeriodOf);
}

/// <summary>A period in which an observation stayed the same.</summary>
/// <param name="On">The node that was observed; null if the run is about the cluster.</param>
/// <param name="To">Null while the run lasts.</param>
public sealed record Run(RunKind Kind, string? On, DateTimeOffset From, DateTimeOffset? To = null)
{
    /// <summary>The cause, without a final period.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Cause { get; init; }

    /// <summary>The cause with the output of a tool.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Detail { get; init; }
}

/// <summary>
/// The first six kinds and the last five measure, and <see cref="Timeline"/> reads only those. The others explain. A
/// blind node has no run. The numbers are stored.
/// </summary>
public enum RunKind
{
    /// <summary>The node has accepted a connection of another host.</summary>
    Served = 0,

    /// <summary>The node has not, although the observer's network works; or the node has reached no other host.
    /// </summary>
    Failed = 1,

    /// <summary>The same, by a socket where the prober cannot look: on the node itself, or through a router.</summary>
    Refused = 2,

    /// <summary>The node accepts connections, but their requests fail.</summary>
    Broken = 3,

    /// <summary>The node runs the resources. That proves nothing about clients.</summary>
    Running = 4,

    /// <summary>No node runs them, and the observer would know it if one did.</summary>
    Stopped = 5,

    /// <summary>A command, a shutdown or a failback is in progress.</summary>
    Ordered = 6,

    /// <summary>A node, resource, backend or health check has failed.</summary>
    Fault = 7,

    /// <summary>The cluster moves the group because of a failure.</summary>
    Failover = 8,

    /// <summary>What the cluster knows of an interruption that has none of these causes.</summary>
    Remark = 9,

    Maintenance = 10,

    Drill = 11,

    /// <summary>The agent of the node that ran the resources has stalled. The node may have gone on serving.</summary>
    Stalled = 12,

    /// <summary>The node's heartbeats were lost until another took over. No probe need have failed.</summary>
    Replaced = 13,

    /// <summary>From the start of the node's stall or isolation until its next announcement.</summary>
    Unannounced = 14,

    /// <summary>The node's heartbeats say that it answers clients. Its own log says more, once that arrives.</summary>
    Claimed = 15,

    /// <summary>The node answers ARP for the address, and the observer can ask no more than that.</summary>
    Resolved = 16,
}

/// <summary>A result of the prober for a virtual IP, which holds from <paramref name="From"/> until the next one.
/// </summary>
/// <param name="On">The node that was probed; null if the result is blind.</param>
public readonly record struct Reading(string Resource, Sight Sight, string? On, DateTimeOffset From)
{
    /// <summary>Whether a success is only an ARP reply.</summary>
    public bool IsByArp { get; init; }

    /// <summary>Set instead for the handshakes of other hosts that the local node has answered: the last of them.
    /// </summary>
    public DateTimeOffset? AnsweredAt { get; init; }

    /// <summary>With <see cref="AnsweredAt"/>: since when this node's probes of a peer have failed.</summary>
    public DateTimeOffset? PeerLostAt { get; init; }
}
