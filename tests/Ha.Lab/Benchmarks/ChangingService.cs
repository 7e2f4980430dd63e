using System.Diagnostics;
using Ha.Core.Contracts;
using Ha.Lab.LoadBalancing;

namespace Ha.Lab.Benchmarks;

/// <summary>A service whose every change adds or removes a server, and sets a header that proves it live.</summary>
internal sealed class ChangingService(LoadBalancerCluster cluster, ServiceDefinition service, string url)
{
    private int number;

    /// <summary>Submits a change to each node in turn, and returns the time until its rollout has succeeded.</summary>
    internal TimeSpan Change()
    {
        var isOdd = ++number % 2 == 1;
        var client = isOdd ? cluster.S1 : cluster.S2;
        var watch = Stopwatch.StartNew();
        client.Put(service with
        {
            Servers = isOdd ? service.Servers : service.Servers.RemoveAt(0),
            ResponseHeaders = [new() { Name = SiteResponse.ReleaseHeader, Value = $"{number}" }],
        });
        var elapsed = watch.Elapsed;
        var response = SiteResponse.Get(cluster.Lab, url, "--insecure");
        return response.Release == $"{number}" ? elapsed
            : throw new InvalidOperationException($"change {number} is reported live, but the client got {response}");
    }
}
