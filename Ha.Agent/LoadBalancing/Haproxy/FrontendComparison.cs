using Ha.Agent.Linux.Sockets;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// Detects a valid change that breaks a site, such as a mistyped server address. It requests the user's plain HTTP
/// frontends before and after the reload.
/// </summary>
internal sealed class FrontendComparison
{
    private const int MaxPorts = 8, Attempts = 3;
    private static readonly TimeSpan BaselineTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    private readonly HaproxyEntrances frontends;
    private readonly List<int> responding;

    /// <summary>Records the ports that respond now.</summary>
    public FrontendComparison(HaproxySettings settings, IReadOnlyList<string> environment)
    {
        frontends = new(string.Join(' ', settings.UserPaths), settings.EnvironmentWith(environment));
        responding = [.. Ports().Take(MaxPorts).Where(static port => Responds(port, BaselineTimeout))];
    }

    /// <summary>Describes a port that has stopped responding because its servers fail; null if there is none.</summary>
    /// <param name="status">Reads the new worker's counters, which distinguish this from a deliberate 503.</param>
    public string? FindRegression(Func<HaproxyStatus> status)
    {
        var failing = responding.Intersect(Ports())
            .FirstOrDefault(static port => !Enumerable.Range(0, Attempts).Any(_ => Responds(port, Timeout)));
        return failing != 0 && status().Backends.FirstOrDefault(FailsRequests) is { } backend
            ? $"port {failing} stopped responding after the change, because backend {backend.Name} cannot reach its "
                + "servers; correct their addresses, or start them first"
            : null;
    }

    private static bool FailsRequests(HaproxyBackend backend) =>
        backend.Traffic.Retries + backend.Traffic.ConnectionErrors + backend.Traffic.ResponseErrors > 0;

    private static bool Responds(int port, TimeSpan timeout) =>
        HttpText.StatusOf(CheckRequest.Send(new("127.0.0.1", port, "/"), timeout).Text) is < 502 or > 504;

    private IEnumerable<int> Ports() => frontends.PortsOf(IPAddress.Loopback)
        .Where(static port => port is { IsHttp: true, HasDefaultRoute: true, DropsFrequentClients: false })
        .Select(static port => port.Number).Distinct();
}
