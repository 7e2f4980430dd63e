namespace Ha.Core.Contracts;

/// <summary>The counters of one node, from which ha-api derives statistics.</summary>
/// <param name="Haproxy">Each HAProxy that responded.</param>
/// <param name="Heartbeats">Each peer that has sent a heartbeat since the agent started.</param>
public sealed record NodeCounters(
    ImmutableArray<HaproxyCounters> Haproxy, ImmutableArray<HeartbeatCounters> Heartbeats);

/// <summary>A peer's heartbeats since the agent started.</summary>
/// <param name="Node">The peer.</param>
/// <param name="Received">Heartbeats that arrived on any link.</param>
/// <param name="Missed">Heartbeat intervals in which none arrived.</param>
/// <param name="DelayMicroseconds">The total time by which heartbeats were late, excluding outages.</param>
public sealed record HeartbeatCounters(string Node, long Received, long Missed, long DelayMicroseconds);

/// <summary>The counters of an HAProxy worker.</summary>
/// <param name="Resource">Id of the resource.</param>
/// <param name="At">When they were read, UTC.</param>
/// <param name="Pid">Process id of the worker.</param>
/// <param name="UptimeSeconds">Whole seconds since the worker started.</param>
/// <param name="Frontends">The frontends.</param>
/// <param name="Backends">The backends.</param>
public sealed record HaproxyCounters(string Resource, DateTimeOffset At, int Pid, long UptimeSeconds,
    ImmutableArray<ProxyCounters> Frontends, ImmutableArray<BackendCounters> Backends)
{
    /// <summary>The part of each frontend's counters that the cluster's own probes cause, if that is known.</summary>
    public ImmutableArray<ProxyCounters> Probes { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Extracts the counters; null if HAProxy did not respond.</summary>
    public static HaproxyCounters? Of(HaproxyStatus status) => status.Process is not { } worker ? null : new(
        status.Resource, status.At, worker.Pid, worker.UptimeSeconds,
        [.. status.Frontends.Select(Frontend)], [.. status.Backends.Select(Backend)])
    {
        Probes =
        [
            .. status.Frontends.Where(static frontend => frontend.ProbeTraffic is not null)
                .Select(static frontend => Frontend(frontend with { Traffic = frontend.ProbeTraffic! })),
        ],
    };

    private static ProxyCounters Frontend(HaproxyFrontend frontend) =>
        Proxy(frontend.Name, frontend.Traffic, frontend.Mode == "http", failures: 0, isUp: false);

    private static BackendCounters Backend(HaproxyBackend backend)
    {
        var isHttp = backend.Mode == "http";
        // HAProxy answers a failed HTTP request with a 5xx status, which it counts for the backend but not the server.
        var total = Proxy(backend.Name, backend.Traffic, isHttp, isHttp ? 0 : Failures(backend.Traffic), backend.IsUp);
        return new(total, isHttp,
        [
            .. backend.Servers.Select(server => Proxy(server.Name, server.Traffic, isHttp, Failures(server.Traffic),
                server.State is HaproxyServerState.Up or HaproxyServerState.Unchecked)),
        ]);
    }

    private static long Failures(HaproxyTraffic traffic) => traffic.ConnectionErrors + traffic.ResponseErrors;

    private static ProxyCounters Proxy(string name, HaproxyTraffic traffic, bool isHttp, long failures, bool isUp)
    {
        var requests = isHttp && traffic.RequestsTotal is > 0 and var total ? total : traffic.SessionsTotal;
        var status = traffic.Responses;
        return new(name, isUp, traffic.Sessions, isHttp ? traffic.ResponseTimeMs : null,
        [
            requests, status[4] + failures, traffic.BytesIn, traffic.BytesOut,
            status[0], status[1], status[2], status[3], status[4],
        ]);
    }
}

/// <summary>The counters of a backend and its servers.</summary>
/// <param name="Total">The backend.</param>
/// <param name="IsHttp">Whether its mode is HTTP.</param>
/// <param name="Servers">Its servers.</param>
public sealed record BackendCounters(ProxyCounters Total, bool IsHttp, ImmutableArray<ProxyCounters> Servers);

/// <summary>The counters of a frontend, backend or server, in a form that is compact enough for thousands.</summary>
/// <param name="Name">Its name.</param>
/// <param name="IsUp">Whether a backend or server accepts new clients.</param>
/// <param name="Open">Open connections.</param>
/// <param name="TimeMs">The recent average response time; null for frontends and TCP.</param>
/// <param name="Counts">Requests, errors, bytes in, bytes out, and the responses from 1xx to 5xx.</param>
public sealed record ProxyCounters(string Name, bool IsUp, long Open, long? TimeMs, ImmutableArray<long> Counts);
