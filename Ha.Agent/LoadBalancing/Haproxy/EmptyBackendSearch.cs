using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// Finds the backends whose clients get errors: no server is available, or every request fails. That of a service is
/// then unproven until something succeeds, because maintenance removes the checks, and clients may give up.
/// </summary>
internal sealed class EmptyBackendSearch
{
    /// <summary>Fewer readings with only failed requests may be those of one client, or of one broken page.</summary>
    private const int MinFailingReadings = 3;

    private const int MaxDetectionSeconds = 60;

    /// <summary>Without clients, nothing shows whether requests still fail.</summary>
    private static readonly TimeSpan FailureMemory = TimeSpan.FromMinutes(1);

    private Dictionary<(string Resource, string Backend), History> histories = [];

    public List<EmptyBackend> In(IEnumerable<HaproxyStatus> haproxies, DateTimeOffset now)
    {
        var before = histories;
        histories = [];
        foreach (var haproxy in haproxies)
        {
            // An HAProxy that does not respond says nothing about its servers.
            if (haproxy is { IsRunning: true, Problem: not null })
            {
                foreach (var (key, history) in before.Where(entry => entry.Key.Resource == haproxy.Resource))
                    histories[key] = history;
            }

            var isOneLeft = haproxy.Backends.Any(static other => other is { IsUp: true, Servers.IsEmpty: false });
            foreach (var backend in haproxy.Backends.Where(static backend => !backend.Servers.IsEmpty))
            {
                var key = (haproxy.Resource, backend.Name);
                (histories[key] = before.GetValueOrDefault(key) ?? new(backend, now))
                    .Read(new(haproxy.Node, haproxy.Resource, backend.Name), backend, isOneLeft, now);
            }
        }

        return [.. histories.Values.Select(static history => history.Finding).OfType<EmptyBackend>()];
    }

    private sealed class History(HaproxyBackend first, DateTimeOffset since)
    {
        private HaproxyTraffic last = first.Traffic;
        private DateTimeOffset healthyAt = since, failedAt;
        private int failingReadings;
        private long evidence, serverErrors = ServerErrors(first);
        private bool wasEmpty, hasHadClients, isHealthy, awaitsCheck, awaitsRequest;

        public EmptyBackend? Finding { get; private set; }

        public void Read(EmptyBackend name, HaproxyBackend backend, bool isOneLeft, DateTimeOffset now)
        {
            var isService = ProxyNames.ServiceOf(backend.Name) is not null;
            // A new worker counts from zero, which must not end the finding.
            hasHadClients = !backend.IsUp && wasEmpty
                && (hasHadClients || backend.Traffic.SessionsTotal > last.SessionsTotal);
            if (isService) CountFailures(backend, now);
            (last, wasEmpty) = (backend.Traffic, !backend.IsUp);
            isHealthy = backend.Servers.Any(server =>
                IsHealthy(server) || (isHealthy && server is { State: HaproxyServerState.Up, Check.Result: "INI" }));
            if (failingReadings == 0 && isHealthy) healthyAt = now;
            // A backend of the user's own files that is disabled on purpose, beside one that serves, gets no clients.
            var isFailing = backend.IsUp
                ? failingReadings >= MinFailingReadings && evidence >= FailingRequestSearch.MinFailures
                : isService || !isOneLeft || hasHadClients;
            if (isFailing && isService)
                (awaitsCheck, awaitsRequest) = (backend.Servers.Any(HasFailedCheck), backend.IsUp);
            else if (backend.Servers.Any(HasPassedCheck)) awaitsCheck = false;
            Finding = isFailing ? name with
                {
                    IsPartial = isService || isOneLeft, FailsRequests = backend.IsUp,
                    DetectionSeconds = Finding is { IsUnproven: false } known ? known.DetectionSeconds
                        : (int)Math.Clamp((now - healthyAt).TotalSeconds, 0, MaxDetectionSeconds),
                }
                : awaitsCheck || awaitsRequest ? name with { IsPartial = true, IsUnproven = true } : null;
        }

        private static bool HasFailedCheck(HaproxyServer server) => server.State == HaproxyServerState.Down;

        private static bool HasPassedCheck(HaproxyServer server) =>
            server.State == HaproxyServerState.Up && IsHealthy(server);

        // HAProxy shows "UP 2/3" after a failed check, but also after the first passed one of a new worker or server.
        private static bool IsHealthy(HaproxyServer server) => server is { Status: "UP" or "no check" }
            or { State: HaproxyServerState.Up, Check.Result: "L4OK" or "L6OK" or "L7OK" };

        // The backend's own count includes HAProxy's maintenance page.
        private static long ServerErrors(HaproxyBackend backend) =>
            backend.Servers.Sum(static server => server.Traffic.Responses.ElementAtOrDefault(4));

        // The probes do not reach a service's servers, and its check may be absent or only open a connection.
        private void CountFailures(HaproxyBackend backend, DateTimeOffset now)
        {
            var (traffic, isHttp) = (backend.Traffic, backend.Mode == "http");
            var before = serverErrors;
            serverErrors = ServerErrors(backend);
            if (traffic.SessionsTotal < last.SessionsTotal) return;
            // Status 500 may be that of one broken page, so it takes more of those.
            var added = Failures(traffic) > Failures(last) ? FailingRequestSearch.MinFailures : serverErrors - before;
            var hasSuccess = Successes(traffic) > Successes(last);
            if (hasSuccess) (awaitsCheck, awaitsRequest) = (false, false);
            if (!backend.IsUp || hasSuccess) (failingReadings, evidence) = (0, 0);
            else if (added > 0) (failingReadings, evidence, failedAt) = (failingReadings + 1, evidence + added, now);
            else if (now - failedAt > FailureMemory) (failingReadings, evidence) = (0, 0);

            long Failures(HaproxyTraffic of) => of.ConnectionErrors + (isHttp ? of.ResponseErrors : 0);

            // HTTP responses below 500. A TCP server that works sends something.
            long Successes(HaproxyTraffic of) => isHttp ? of.Responses.Take(4).Sum() : of.BytesOut;
        }
    }
}
