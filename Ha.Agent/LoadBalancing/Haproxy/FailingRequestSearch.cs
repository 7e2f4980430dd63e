using Ha.Core.Catalog;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// Finds the services of which a notable share of the real requests fails or hangs on servers that pass their health
/// checks. Belongs to one thread.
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
    private List<ServiceFinding> reported = [];
    private DateTimeOffset readAt;

    public List<ServiceFinding> Find(IEnumerable<HaproxyStatus> haproxies, DateTimeOffset now)
    {
        var weight = Math.Pow(0.5, Math.Max(0, (now - readAt) / HalfLife));
        // The totals of a worker that is older than this agent say nothing about the present.
        var isFirst = readAt == default;
        var (found, next) = (new List<ServiceFinding>(), new Dictionary<(string, string, string), Counts>());
        foreach (var haproxy in haproxies)
        {
            // An HAProxy that does not respond says nothing about its servers.
            if (haproxy is { IsRunning: true, Problem: not null }) return reported;
            if (!haproxy.Backends.IsEmpty) readAt = now;
            // A new worker may have had no request yet.
            foreach (var service in haproxy.Backends.Where(backend => backend.Traffic.SessionsTotal > 0
                    || backend.Servers.Any(one => servers.ContainsKey((haproxy.Resource, backend.Name, one.Name))))
                .GroupBy(static backend => ProxyNames.ServiceOf(backend.Name), StringComparer.Ordinal))
            {
                if (service.Key is not { } id) continue;
                List<(HaproxyServer Server, Counts Counts)> counted =
                [
                    .. from backend in service
                    from server in backend.Servers
                    let key = (haproxy.Resource, backend.Name, server.Name)
                    let counts = Counts.Of(backend, server, servers.GetValueOrDefault(key), weight, now)
                    select (server, next[key] = isFirst ? counts with { Recent = 0, Failed = 0 } : counts),
                ];
                if (Judge(haproxy.Node, id, counted) is { } finding && found.Count < MaxFindings) found.Add(finding);
            }
        }

        if (readAt == now) servers = next;
        return reported = found;
    }

    // A finding ends only well below the limits. The count of a quiet site varies by chance more than its share.
    private ServiceFinding? Judge(string node, string service, List<(HaproxyServer Server, Counts Counts)> counted)
    {
        var scale = reported.Exists(finding => finding.Resource == service) ? 0.25 : 1;
        var failing = counted.FindAll(one => one.Counts.Bad > 0 && one.Counts.Bad >= MinShare * scale * one.Counts.All);
        var (failed, all) = (failing.Sum(static one => one.Counts.Bad), counted.Sum(static one => one.Counts.All));
        if (failed < MinFailures * scale * scale || failed < MinShare * scale * all) return null;
        var names = NameList.Of([.. failing.OrderByDescending(static one => one.Counts.Bad)
            .Select(static one => one.Server.Address).Distinct(StringComparer.Ordinal)]);
        var (problem, remedy) = failing.TrueForAll(static one => one.Counts.Silence.Hung > 0)
            ? (LoadBalancerMessages.RequestsHangOnServers(service, names),
                LoadBalancerMessages.RequestsHangOnServersRemedy())
            : (LoadBalancerMessages.RequestsFailOnServers(service, names),
                LoadBalancerMessages.RequestsFailOnServersRemedy(service));
        return new(node, service, ServiceFinding.RequestsFailing, problem.Text, remedy.Text);
    }

    /// <param name="Requests">HAProxy's total, like <paramref name="Failures"/>.</param>
    /// <param name="Recent">The weighted number of recent requests, of which <paramref name="Failed"/> failed.</param>
    /// <param name="Missed">The failures that were to be expected since the last one.</param>
    private readonly record struct Counts(long Requests, long Failures, double Recent, double Failed, double Missed = 0)
    {
        public ServerSilence Silence { get; private init; }

        public double Bad => Failed + Silence.Hung;

        public double All => Recent + Silence.Hung;

        public static Counts Of(
            HaproxyBackend backend, HaproxyServer server, Counts last, double weight, DateTimeOffset now)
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
            var isUsed = server.State is HaproxyServerState.Up or HaproxyServerState.Unchecked;
            Counts counts = !isUsed || missed >= MinFailures ? new(requests, failures, 0, 0)
                : new(requests, failures, (last.Recent * weight) + added, (last.Failed * weight) + failed, missed);
            return counts with { Silence = isUsed && isHttp ? last.Silence.Next(traffic, now) : default };
        }
    }
}
