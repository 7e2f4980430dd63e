using System.Collections.Immutable;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.Service;

/// <summary>States of an HAProxy on s1.</summary>
internal static class HaproxySamples
{
    /// <summary>The backend app with the servers web0, web1 and so on, in the given HAProxy states.</summary>
    public static HaproxyStatus WithServers(params IEnumerable<string> states)
    {
        var status = Live(sessions: 0, ("app", true));
        var servers = states.Select((state, index) => status.Backends[0].Servers[0] with
        {
            Name = $"web{index}", Address = "192.168.1.2:80", Status = state,
            State = state switch
            {
                "DOWN" => HaproxyServerState.Down,
                "MAINT" => HaproxyServerState.Maintenance,
                "DRAIN" => HaproxyServerState.Drain,
                "no check" => HaproxyServerState.Unchecked,
                _ => HaproxyServerState.Up,
            },
            Admin = HaproxyServerAdmin.Ready,
        });
        return status with { Backends = [status.Backends[0] with { Servers = [.. servers] }] };
    }

    public static HaproxyStatus Live(long sessions, params ImmutableArray<(string Name, bool IsUp)> backends) => new()
    {
        Resource = "haproxy", Node = "s1", At = DateTimeOffset.UnixEpoch, IsRunning = true,
        Configuration = new HaproxyConfiguration("/etc/haproxy/haproxy.cfg", null, null, null, null),
        Backends =
        [
            .. backends.Select(one => new HaproxyBackend
            {
                Name = one.Name, Mode = "http", Algorithm = "", IsUp = one.IsUp, ActiveServers = 0, BackupServers = 0,
                Queued = 0, LastChangeSeconds = 1, DowntimeSeconds = 0, Traffic = Traffic(sessions),
                Servers =
                [
                    new HaproxyServer
                    {
                        Name = "one", Address = "", State = HaproxyServerState.Maintenance,
                        Admin = HaproxyServerAdmin.Maintenance, Status = "MAINT", Weight = 1, IsBackup = false,
                        Queued = 0, LastChangeSeconds = 1, DowntimeSeconds = 0, Traffic = Traffic(0),
                    },
                ],
            }),
        ],
    };

    private static HaproxyTraffic Traffic(long sessions) => new()
    {
        Sessions = 0, SessionsMax = 0, SessionsTotal = sessions, SessionRate = 0, BytesIn = 0, BytesOut = 0,
        DeniedRequests = 0, DeniedResponses = 0, RequestErrors = 0, ConnectionErrors = 0, ResponseErrors = 0,
        Retries = 0, Redispatches = 0, Responses = [],
    };
}
