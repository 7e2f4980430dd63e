using Ha.Agent.Node.Loop;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.LoadBalancing.Requests;

/// <summary>
/// Requests some sites through the virtual IPs of a node whose heartbeats are lost. Its kernel also accepts connections
/// when the fault has cut it off from the backend servers, and it cannot report that.
/// </summary>
internal sealed class SilentOwnerRequests : IDisposable
{
    private const int MaxSitesPerAddress = 3;
    private const int MaxAddresses = 16;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2), UntilWoken = TimeSpan.FromHours(1);

    private readonly OnDemandThread thread;
    private bool wasNeeded;

    public SilentOwnerRequests(NodeRequests requests, Func<ClusterSnapshot?> cluster, Func<ServiceTopology> services,
        Func<ClusterInput, bool> post, Action<string> warn) => thread = new("owner requests", () =>
    {
        if (cluster() is not { } now || !IsNeeded(now)) return UntilWoken;
        foreach (var failed in FindFailuresAsync(requests, now.Node, services()).GetAwaiter().GetResult()) post(failed);
        return Interval;
    }, warn);

    /// <summary>Called by the loop.</summary>
    public void Observe(ClusterSnapshot cluster)
    {
        var isNeeded = IsNeeded(cluster);
        if (isNeeded && !wasNeeded) thread.Wake();
        wasNeeded = isNeeded;
    }

    public void Dispose() => thread.Dispose();

    /// <summary>The virtual IPs through which no server responds, although one does through this node.</summary>
    public static async Task<List<RequestsFailed>> FindFailuresAsync(
        NodeRequests requests, string node, ServiceTopology topology)
    {
        List<UrlRequest> sample =
        [
            .. topology.Services.Where(static service => service.Mode is null or ServiceMode.Http)
                .SelectMany(ServiceListener.OnTcp).Where(static listener => listener.RedirectPort is null)
                .GroupBy(static listener => listener.Address.Host, StringComparer.Ordinal).Take(MaxAddresses)
                .SelectMany(static address => address.Take(MaxSitesPerAddress)).Select(RequestOf),
        ];
        var remote = await requests.SendAsync(sample, topology, CancellationToken.None);
        var working = remote.Where(IsFromServer).Select(static seen => seen.Address).ToHashSet(StringComparer.Ordinal);
        List<UrlRequest> failed =
        [
            .. sample.Where((one, i) => remote[i].Sight == Sight.Failed && !working.Contains(one.Address))
                .Select(one => one with { Node = node }),
        ];
        return
        [
            .. (await requests.SendAsync(failed, topology, CancellationToken.None)).Where(IsFromServer)
                .Select(seen => topology.VirtualIps.GetValueOrDefault(seen.Address)?.Id).OfType<string>()
                .Distinct(StringComparer.Ordinal).Select(static resource => new RequestsFailed(resource)),
        ];
    }

    private static bool IsNeeded(ClusterSnapshot cluster) => !cluster.Services.IsEmpty
        && (cluster.View?.Authority?.Obstacle == AuthorityObstacle.PeerHoldsAddress
            || cluster.Nodes.Any(static one => one is { HostRespondedAt: not null, SilentSince: null }));

    private static bool IsFromServer(UrlObservation seen) =>
        seen is { Sight: Sight.Served, Responder: Responder.Server };

    private static UrlRequest RequestOf(ServiceListener listener)
    {
        var (service, address) = (listener.Service, listener.Address);
        var name = service.Hosts.FirstOrDefault()?.Replace("*", "www", StringComparison.Ordinal);
        var authority = name is null ? $"{address}" : $"{name}:{address.Port}";
        return new($"{(listener.IsTls ? "https" : "http")}://{authority}{service.Paths.FirstOrDefault()}",
            address.Host);
    }
}
