using Ha.Agent.Checks;
using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Model;

namespace Ha.Agent.LoadBalancing.LocalInstall;

/// <summary>
/// Detects a valid change that takes down other services. It compares their health checks on every node, and their
/// responses on the node that has the clients.
/// </summary>
internal sealed class ServiceComparison
{
    private const int MaxRequests = 8, Attempts = 3;

    /// <summary>Everything but the denials and errors that HAProxy itself returns.</summary>
    private const string Served = "200-402,404-499";

    /// <summary>The default interval of a health check, and its timeout.</summary>
    private static readonly TimeSpan CheckLimit = TimeSpan.FromSeconds(7);

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    private readonly Func<HaproxyStatus> status;
    private readonly ICheckKind? http;
    private readonly HashSet<string?> healthy;
    private readonly List<WatchedService> responding;

    /// <summary>Records what works now.</summary>
    /// <param name="http">Null on a node without clients.</param>
    public ServiceComparison(ImmutableArray<WatchedService> services, Func<HaproxyStatus> status, ICheckKind? http)
    {
        (this.status, this.http) = (status, http);
        healthy = [.. status().Backends.Where(static backend => backend.Servers.Any(HasPassed))
            .Select(static backend => ProxyNames.WholeServiceOf(backend.Name))
            .Intersect(services.Select(static service => service.Id))];
        responding = http is null ? []
            : [.. services.Where(static service => service.Url is not null).Take(MaxRequests).Where(Responds)];
    }

    /// <summary>Describes a service that has stopped working; null if there is none.</summary>
    public string? FindRegression()
    {
        if (responding.Find(service => !Enumerable.Range(0, Attempts).Any(_ => Responds(service))) is { } silent)
        {
            return $"service {silent.Id} stopped serving {silent.Url} after the change; check its servers, or limit "
                + "the change to its own service, for example with backend lines in place of frontend lines";
        }

        for (var clock = Stopwatch.StartNew(); clock.Elapsed < CheckLimit; Thread.Sleep(PollInterval))
        {
            var open = status().Backends.Where(backend =>
                healthy.Contains(ProxyNames.WholeServiceOf(backend.Name)) && !backend.Servers.Any(HasPassed)).ToList();
            if (open.Count == 0) break;
            if (open.Find(static backend => !backend.Servers.Any(IsUp)) is not { Servers: [var first, ..] } down)
                continue;
            return $"no server of service {ProxyNames.ServiceOf(down.Name)} passes its health check after the change "
                + $"({first.Check?.Summarize()}); correct the change, or the service's check";
        }

        return null;
    }

    private static bool IsUp(HaproxyServer server) => server.State == HaproxyServerState.Up;

    // Before its first check, HAProxy reports a server as up.
    private static bool HasPassed(HaproxyServer server) => IsUp(server) && server.Check is { Result: not "INI" };

    private bool Responds(WatchedService service)
    {
        var check = new CheckDefinition { Id = service.Id, Kind = CheckKind.Http };
        var parameters = check.Parameters.Add(CheckParameters.Url, service.Url!).Add(CheckParameters.Status, Served)
            .Add(CheckParameters.Address, service.Address).Add(CheckParameters.Verify, "false");
        try
        {
            return http!.Probe(new(check with { Parameters = parameters }, static _ => { })).IsGood;
        }
        catch (Exception e) when (e is SocketException or IOException or TimeoutException or UriFormatException
            or ProbeNotRunException)
        {
            return false;
        }
    }
}
