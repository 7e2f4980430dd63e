using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>Collects frontends, backends and servers from the rows of HAProxy's tables.</summary>
internal sealed class Proxies
{
    // Bits of srv_admin_state (management.txt, "show servers state"). In maintenance it is by a command (0x01) or
    // through the server that it tracks (0x02). That the file says "disabled" (0x04) stays noted when a command has put
    // it back into traffic.
    private const int AnyMaintenance = 0x03, AnyDrain = 0x18;

    private const string Unresolved = "MAINT (resolution)";

    private readonly ImmutableArray<HaproxyFrontend>.Builder frontends =
        ImmutableArray.CreateBuilder<HaproxyFrontend>();

    private readonly List<HaproxyBackend> backends = [];
    private readonly Dictionary<string, List<HaproxyServer>> servers = new(StringComparer.Ordinal);
    private readonly Dictionary<string, HaproxyTraffic> ownTraffic = new(StringComparer.Ordinal);
    private readonly Dictionary<(string, string), HaproxyServerAdmin> states = [];

    public ImmutableArray<HaproxyFrontend> Frontends =>
    [
        .. frontends.Select(frontend => ownTraffic.TryGetValue(frontend.Name, out var traffic)
            ? frontend with { ProbeTraffic = traffic } : frontend),
    ];

    public ImmutableArray<HaproxyBackend> Backends =>
    [
        .. backends.Where(static backend => !IsGenerated(backend.Name, ProxyNames.PortCheckSuffix))
            .Select(backend => backend with
            {
                Servers = [.. servers.GetValueOrDefault(backend.Name, []).Select(server => Complete(backend, server))],
            }),
    ];

    public void Take(StatRow row)
    {
        var (proxy, name) = (row.Text("pxname"), row.Text("svname"));
        if (proxy.Length == 0) return;
        switch (row.Text("type"))
        {
            case "0" when !IsGenerated(proxy, ProxyNames.AuthRelaySuffix):
                frontends.Add(new HaproxyFrontend(proxy, row.Text("mode"), row.Text("status"), row.Traffic()));
                break;
            case "1" when IsGenerated(proxy, ProxyNames.ProbeSuffix) || IsGenerated(proxy, ProxyNames.RelaySuffix):
                ownTraffic[proxy[..proxy.LastIndexOf(':')]] = row.Traffic();
                break;
            case "1":
                backends.Add(Backend(proxy, row));
                break;
            case "2":
                if (!servers.TryGetValue(proxy, out var list)) servers.Add(proxy, list = []);
                list.Add(Server(name, row));
                break;
            default:
                // A listening socket of a frontend, or what another version has invented.
                break;
        }
    }

    public void TakeState(StatRow row)
    {
        if (row.NumberOrNone("srv_admin_state") is not { } bits) return;
        var (backend, server) = (row.Text("be_name"), row.Text("srv_name"));
        states[(backend, server)] = (bits & AnyMaintenance) != 0 ? HaproxyServerAdmin.Maintenance
            : (bits & AnyDrain) != 0 ? HaproxyServerAdmin.Drain : HaproxyServerAdmin.Ready;
    }

    private HaproxyServer Complete(HaproxyBackend backend, HaproxyServer server)
    {
        server = server with { Admin = states.GetValueOrDefault((backend.Name, server.Name), server.Admin) };
        // In a user's own backend, such a server may be an unused slot of a server-template.
        if (!ProxyNames.IsGenerated(backend.Name))
            return server.Status == Unresolved ? server with { Admin = HaproxyServerAdmin.Maintenance } : server;
        if (server is { Status: Unresolved, Admin: not HaproxyServerAdmin.Maintenance })
        {
            return server with
            {
                State = HaproxyServerState.Down,
                Check = new(HaproxyServerCheck.Unresolved, "The name does not resolve", "", Code: null,
                    DurationMs: null, server.Check?.Failures ?? 0, server.Check?.TimesDown ?? 0),
            };
        }

        // A database's own error codes are above those of HTTP.
        if (backend is not { Mode: "tcp", Algorithm: "first" }
            || server is not { State: HaproxyServerState.Down, Check: { Result: "L7STS", Code: >= 100 and < 600 } })
            return server;
        return servers.GetValueOrDefault(backend.Name + ProxyNames.PortCheckSuffix)
            ?.Find(port => port.Name == server.Name) is { State: HaproxyServerState.Down, Check: { } closed }
            ? server with { Check = closed } : server with { IsReplica = backend.IsUp };
    }

    private static bool IsGenerated(string backend, string suffix) =>
        ProxyNames.IsGenerated(backend) && backend.EndsWith(suffix, StringComparison.Ordinal);

    private static HaproxyBackend Backend(string name, StatRow row) => new()
    {
        Name = name,
        Mode = row.Text("mode"),
        Algorithm = row.Text("algo"),
        IsUp = row.Text("status").StartsWith("UP", StringComparison.Ordinal),
        ActiveServers = StatusText.Small(row.Number("act")),
        BackupServers = StatusText.Small(row.Number("bck")),
        Queued = row.Number("qcur"),
        LastChangeSeconds = row.Number("lastchg"),
        DowntimeSeconds = row.Number("downtime"),
        Traffic = row.Traffic(),
        Servers = [],
    };

    private static HaproxyServer Server(string name, StatRow row)
    {
        var status = row.Text("status");
        var state = State(status);
        return new HaproxyServer
        {
            Name = name,
            Address = row.Text("addr"),
            State = state,
            Admin = state switch
            {
                HaproxyServerState.Drain => HaproxyServerAdmin.Drain,
                HaproxyServerState.Maintenance =>
                    status == Unresolved ? HaproxyServerAdmin.Ready : HaproxyServerAdmin.Maintenance,
                HaproxyServerState.Unknown or HaproxyServerState.Up or HaproxyServerState.Down
                    or HaproxyServerState.Unchecked => HaproxyServerAdmin.Ready,
            },
            Status = status,
            Weight = StatusText.Small(row.Number("weight")),
            UserWeight = row.NumberOrNone("uweight") is { } weight ? StatusText.Small(weight) : null,
            IsBackup = row.Number("bck") == 1,
            Queued = row.Number("qcur"),
            Check = row.Text("check_status") is { Length: > 0 } result ? Check(result, row) : null,
            LastChangeSeconds = row.Number("lastchg"),
            DowntimeSeconds = row.Number("downtime"),
            LastSessionSeconds = row.NumberOrNone("lastsess") is >= 0 and var last ? last : null,
            Traffic = row.Traffic(),
        };
    }

    private static HaproxyServerCheck Check(string result, StatRow row) => new(
        result.TrimStart('*', ' '), row.Text("check_desc"), row.Text("last_chk"),
        row.NumberOrNone("check_code") is { } code ? StatusText.Small(code) : null,
        row.NumberOrNone("check_duration"), row.Number("chkfail"), row.Number("chkdown"));

    private static HaproxyServerState State(string status) => status.Split(' ', 2)[0] switch
    {
        "UP" => HaproxyServerState.Up,
        "DOWN" => HaproxyServerState.Down,
        "DRAIN" or "NOLB" => HaproxyServerState.Drain,
        "MAINT" => HaproxyServerState.Maintenance,
        "no" => HaproxyServerState.Unchecked,
        _ => HaproxyServerState.Unknown,
    };
}
