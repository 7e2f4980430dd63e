using Ha.Core.Catalog;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// Finds the services of which a notable share of the real requests fails on servers that pass their health checks.
/// Belongs to one thread.
/// </summary>
internal sealed class FailingRequestSearch
{
    /// <summary>Fewer failures may be those of one client, or of one broken page of a quiet site.</summary>
    public const int MinFailures = 10;

    private const double MinShare = 0.05;
    private const int MaxFindings = 16;

    /// <summary>A request counts half as much after this time.</summary>
    private static readonly TimeSpan HalfLife = TimeSpan.FromSeconds(15);

    private Dictionary<(string Resource, string Backend, string Server), Counts> servers = [];
    private HashSet<string> degraded = [];
    private DateTimeOffset readAt;

    public List<ServiceFinding> Find(IEnumerable<HaproxyStatus> haproxies, DateTimeOffset now)
    {
        var weight = Math.Pow(0.5, Math.Max(0, (now - readAt) / HalfLife));
        // The totals of a worker that is older than this agent say nothing about the present.
        var isFirst = readAt == default;
        var (found, next) = (new List<ServiceFinding>(), new Dictionary<(string, string, string), Counts>());
        foreach (var haproxy in haproxies.Where(static haproxy => !haproxy.Backends.IsEmpty))
        {
            readAt = now;
            foreach (var service in haproxy.Backends.Where(static backend => backend.Traffic.SessionsTotal > 0)
                .GroupBy(static backend => ProxyNames.ServiceOf(backend.Name), StringComparer.Ordinal))
            {
                if (service.Key is not { } id) continue;
                List<(HaproxyServer Server, Counts Counts)> counted =
                [
                    .. from backend in service
                    from server in backend.Servers
                    let key = (haproxy.Resource, backend.Name, server.Name)
                    let counts = Counts.Of(backend, server, servers.GetValueOrDefault(key), weight)
                    select (server, next[key] = isFirst ? counts with { Recent = 0, Failed = 0 } : counts),
                ];
                if (Judge(haproxy.Node, id, counted) is { } finding && found.Count < MaxFindings) found.Add(finding);
            }
        }

        // An HAProxy that does not respond has not started again.
        if (readAt == now) servers = next;
        degraded = [.. found.Select(static finding => finding.Resource)];
        return found;
    }

    // A finding ends only well below the limits, so that a share near them does not alert again and again.
    private ServiceFinding? Judge(string node, string service, List<(HaproxyServer Server, Counts Counts)> counted)
    {
        var scale = degraded.Contains(service) ? 0.25 : 1;
        var failing = counted.FindAll(one => one.Server.State == HaproxyServerState.Up && one.Counts.Failed > 0
            && one.Counts.Failed >= MinShare * scale * one.Counts.Recent);
        var (failed, all) =
            (failing.Sum(static one => one.Counts.Failed), counted.Sum(static one => one.Counts.Recent));
        if (failed < MinFailures * scale || failed < MinShare * scale * all) return null;
        var names = NameList.Of([.. failing.OrderByDescending(static one => one.Counts.Failed)
            .Select(static one => one.Server.Address).Distinct(StringComparer.Ordinal)]);
        return new(node, service, ServiceFinding.RequestsFailing,
            LoadBalancerMessages.RequestsFailOnServers(service, names).Text,
            LoadBalancerMessages.RequestsFailOnServersRemedy(service).Text);
    }

    /// <param name="Requests">HAProxy's total, like <paramref name="Failures"/>.</param>
    /// <param name="Recent">The weighted number of recent requests, of which <paramref name="Failed"/> failed.</param>
    /// <param name="Missed">The failures that were to be expected since the last one.</param>
    private readonly record struct Counts(long Requests, long Failures, double Recent, double Failed, double Missed = 0)
    {
        public static Counts Of(HaproxyBackend backend, HaproxyServer server, Counts last, double weight)
        {
            var (traffic, isHttp) = (server.Traffic, backend.Mode == "http");
            var errors = traffic.ConnectionErrors + (isHttp ? traffic.ResponseErrors : 0);
            var (requests, failures) = isHttp
                ? (traffic.Responses.Sum() + errors, traffic.Responses.ElementAtOrDefault(4) + errors)
                : (traffic.SessionsTotal, errors);
            // A new worker counts from zero.
            if (requests < last.Requests || failures < last.Failures) last = last with { Requests = 0, Failures = 0 };
            var (added, failed) = (requests - last.Requests, failures - last.Failures);
            var missed = failed > 0 || last.Failed == 0 ? 0 : last.Missed + (added * last.Failed / last.Recent);
            // A failed check explains the failures before it. Many successes in a row show a repair.
            return server.State != HaproxyServerState.Up || missed >= MinFailures ? new(requests, failures, 0, 0)
                : new(requests, failures, (last.Recent * weight) + added, (last.Failed * weight) + failed, missed);
        }
    }
}
