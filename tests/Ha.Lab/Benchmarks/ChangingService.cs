using Ha.Core.Contracts;
using Ha.Lab.LoadBalancing;

namespace Ha.Lab.Benchmarks;

/// <summary>A service whose every change adds or removes a server, and sets a header that proves it live.</summary>
internal sealed class ChangingService(LoadBalancerCluster cluster, ServiceDefinition service, string url)
{
    private int number;

    /// <summary>Submits a change to each node in turn, and waits until its rollout has succeeded.</summary>
    internal void Change()
    {
        var isOdd = ++number % 2 == 1;
        var client = isOdd ? cluster.S1 : cluster.S2;
        client.Put(service with
        {
            Servers = isOdd ? service.Servers : service.Servers.RemoveAt(0),
            ResponseHeaders = [new() { Name = SiteResponse.ReleaseHeader, Value = $"{number}" }],
        });
        var response = SiteResponse.Get(cluster.Lab, url, "--insecure");
        if (response.Release != $"{number}")
            throw new InvalidOperationException($"change {number} is reported live, but the client got {response}");
    }
}
