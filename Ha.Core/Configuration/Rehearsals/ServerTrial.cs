using Ha.Core.Configuration.LoadBalancer;
using static Ha.Core.Catalog.RehearsalMessages;

namespace Ha.Core.Configuration.Rehearsals;

/// <summary>Two health checks of a backend's servers.</summary>
/// <param name="Health">The service's own.</param>
/// <param name="Traffic">One that asks as a client does. A TCP check passes even if no request would.</param>
public sealed record ServerChecks(ServiceDefinition Health, ServiceDefinition Traffic);

/// <summary>
/// Compares the servers of a backend before and after a change. It needs no installation, and it reaches each server,
/// whereas a request through the service reaches one.
/// </summary>
/// <param name="IsSameApplication">False if a path has got servers of its own.</param>
public sealed record ServerTrial(string Url, ServerChecks Before, ServerChecks After, bool IsSameApplication)
{
    /// <summary>Whether the clients' bytes stay as they are, so that a server with TLS still needs HAProxy's.</summary>
    public bool KeepsClients { get; init; }

    [JsonIgnore]
    public IEnumerable<ServiceDefinition> Checks => [Before.Health, Before.Traffic, After.Health, After.Traffic];

    /// <summary>The evidence against the change; null if there is none, or if the backend is down already.</summary>
    /// <param name="resultsOf">Takes one of <see cref="Checks"/>; empty if it could not run.</param>
    public Message? Judge(Func<ServiceDefinition, ImmutableArray<HaproxyServer>> resultsOf)
    {
        // A spare without a weight has had no clients, so it is tried like a new server.
        var (old, next) = (Read(Before).FindAll(static one => one.Server.Weight != 0), Read(After));
        if (next.Count == 0 || !old.Exists(static server => server.TakesClients)) return null;
        var working = old.FindAll(static server => Passes(server.Health) && Passes(server.Traffic));
        var faults = next.Select(server => (Tried: server, Cause: FindFault(server, working))).ToList();
        if (faults.TrueForAll(static one => !one.Tried.TakesClients || one.Cause is not null))
        {
            var (first, cause) = faults.OrderBy(static one => one.Cause is null).First();
            return RehearsalNoServer(Url, first.Server.Address, (cause ?? RehearsalNoWeight()).Text);
        }

        // A host that fails under its present port would also fail under the next.
        var failing = old.Except(working).Where(was => !next.Exists(server => IsSame(was, server)))
            .Select(static was => HostPort.Parse(was.Server.Address).Host).ToHashSet(StringComparer.Ordinal);
        return (from one in faults
            let server = one.Tried.Server
            where one.Cause is not null && server.Weight != 0 && !old.Exists(was => IsSame(was, one.Tried))
                && !failing.Contains(HostPort.Parse(server.Address).Host) && !MayBeReplica(one.Tried)
            select RehearsalNewServer(Url, server.Address, one.Cause.Text)).FirstOrDefault();

        List<TriedServer> Read(ServerChecks checks) =>
        [
            .. from server in checks.Health.Servers
            join health in resultsOf(checks.Health) on ProxyNames.Server(server) equals health.Name
            join traffic in resultsOf(checks.Traffic) on ProxyNames.Server(server) equals traffic.Name
            select new TriedServer(server, health.Check, traffic.Check),
        ];
    }

    /// <summary>Whether the proposed servers work so well that no result of a present one could count against them.
    /// </summary>
    public bool IsBeyondDoubt(Func<ServiceDefinition, ImmutableArray<HaproxyServer>> resultsOf) =>
        After.Health.Servers.Any(static server => server.Weight != 0)
        && !(After.Traffic.Mode == ServiceMode.Tcp && Before.Health.Servers.Any(static one => one.Tls > ServerTls.Off))
        && resultsOf(After.Health).All(static server => Passes(server.Check))
        && resultsOf(After.Traffic).All(static server => Passes(server.Check) && server.Check?.Code is not >= 400);

    internal static IEnumerable<ServerTrial> Of(ServiceChange change) =>
        from path in change.Paths().DistinctBy(static path => path.Next.Zone.Target?.Path)
        let before = ChecksOf(path.Old)
        let after = ChecksOf(path.Next)
        where before is not null && after is not null && !ServiceEquality.AreEqual(before.Health, after.Health)
        let service = change.Before
        select new ServerTrial(
            ServiceChange.UrlOf(ServiceListener.Of(service).First(), service.Hosts.FirstOrDefault(""), path.Old.Prefix),
            before, after, path.Old.Zone.Target?.Path == path.Next.Zone.Target?.Path)
        {
            KeepsClients = service.Mode == change.After.Mode
                && service.Certificates.IsEmpty == change.After.Certificates.IsEmpty,
        };

    // Other raw lines may need sections that the trial lacks.
    private static ServerChecks? ChecksOf(Entrance path)
    {
        var of = path.Backend.Settings;
        var lines = of.BackendLines.ToLookup(static line => line.Trim().Split(' ', '\t')[0], StringComparer.Ordinal);
        if (of.Servers.IsEmpty || of.RedirectTo is not null || ForwardedService.AgentCheckOf(of) is not null
            || lines.Contains("server") || lines.Contains("server-template")) return null;
        var isHttp = of.Mode is null or ServiceMode.Http;
        var traffic = new ServiceDefinition
        {
            Id = "trial", Mode = isHttp ? null : ServiceMode.Tcp, Listen = [of.Listen[0]], Servers = of.Servers,
            Hosts = [.. of.Hosts.Where(static host => host[0] != '*').Take(1)],
            RequestHeaders = [.. of.RequestHeaders.Where(static header =>
                header.Name.Equals("Host", StringComparison.OrdinalIgnoreCase))],
            SendProxy = of.SendProxy, ServerProtocol = of.ServerProtocol, ServerAuthorities = of.ServerAuthorities,
            BackendLines = [.. lines["default-server"], .. lines["source"]],
            Check = isHttp ? new() { Type = ServerCheckType.Http, Path = path.ServerPath, Status = "100-599" }
                : new() { Type = ServerCheckType.Tcp, Tls = of.Mode == ServiceMode.Passthrough ? true : null },
        };
        return new(traffic with
        {
            Check = of.Check, Balance = isHttp ? null : of.Balance, Writes = of.Writes,
            CheckPassword = of.CheckPassword,
            BackendLines = [.. of.BackendLines.Where(line => traffic.BackendLines.Contains(line)
                || lines["http-check"].Concat(lines["tcp-check"]).Contains(line, StringComparer.Ordinal)
                || (lines["option"].Contains(line, StringComparer.Ordinal)
                    && (line.Contains("chk", StringComparison.Ordinal)
                        || line.Contains("-check", StringComparison.Ordinal))))],
        }, traffic);
    }

    private static bool Passes(HaproxyServerCheck? check) => check is null || check.HasPassed();

    // Servers respond with 400 to plain text on a port with TLS.
    private static int? ClassOf(HaproxyServerCheck? check) => check?.Code is 400 ? 400 : check?.Code / 100;

    private static string Summary(HaproxyServerCheck check) =>
        (check with { Detail = "", DurationMs = null }).Summarize();

    private bool IsSame(TriedServer old, TriedServer next) =>
        (old.Server.Address, old.Server.Tls, old.Server.TlsName)
            == (next.Server.Address, next.Server.Tls, next.Server.TlsName)
        && (Before.Health.SendProxy, Before.Health.ServerProtocol, Before.Health.ServerAuthorities)
            == (After.Health.SendProxy, After.Health.ServerProtocol, After.Health.ServerAuthorities);

    // The check of a database passes only on the primary.
    private bool MayBeReplica(TriedServer tried) =>
        After.Health.Balance == BalanceMethod.First && Passes(tried.Traffic);

    /// <param name="working">The present servers that pass both checks. Without any, requests prove nothing.</param>
    private Message? FindFault(TriedServer tried, List<TriedServer> working)
    {
        var (server, health, traffic) = tried;
        var isAsked = working.Count > 0 && !working.Exists(was => IsSame(was, tried));
        var failed = isAsked && !Passes(traffic) ? traffic : Passes(health) ? null : health;
        if (failed is not null)
        {
            return failed.Result switch
            {
                "L4CON" or "L4TOUT" when Passes(traffic) && After.Health.Check?.Port is { } port =>
                    RehearsalCheckPortClosed(port),
                "L4CON" => RehearsalUnreachable(),
                "L4TOUT" => RehearsalSilent(),
                not HaproxyServerCheck.Unresolved when !Passes(traffic) && isAsked =>
                    RehearsalProtocol(ProtocolOf(server), Summary(failed)),
                _ => RehearsalCheckFails(Summary(failed)),
            };
        }

        if (!isAsked) return null;
        if (KeepsClients && After.Traffic.Mode == ServiceMode.Tcp && server.Tls is null or ServerTls.Off
            && working.Exists(was => was.Server.Address == server.Address && was.Server.Tls > ServerTls.Off))
            return RehearsalExpectsTls();
        return traffic?.Code is >= 400 and var status && (IsSameApplication || status is 400 or >= 500)
            && working[0].Traffic?.Code is > 0 and var usual
            && !working.Exists(was => ClassOf(was.Traffic) == ClassOf(traffic)) ? RehearsalStatus(status, usual) : null;
    }

    private string ProtocolOf(ServiceServer server) => string.Join(" over ", ((string?[])
    [
        After.Traffic.Mode == ServiceMode.Tcp ? null
            : After.Traffic.ServerProtocol == ServerProtocol.Http2 ? "HTTP/2" : "HTTP/1.1",
        server.Tls == ServerTls.Verified ? "TLS with a verified certificate"
            : server.Tls == ServerTls.Unverified || After.Traffic.Check?.Tls == true ? "TLS" : null,
        After.Traffic.SendProxy is null ? null : "the PROXY protocol",
    ]).OfType<string>().DefaultIfEmpty("TCP"));

    private sealed record TriedServer(ServiceServer Server, HaproxyServerCheck? Health, HaproxyServerCheck? Traffic)
    {
        public bool TakesClients => Passes(Health) && Server.Weight != 0;
    }
}
