using Ha.Agent.Node.Control;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>Has this node's API count requests in the logs of all nodes.</summary>
/// <param name="mayRespond">False if no API is connected, so that no change waits for one.</param>
internal sealed class RecentTraffic(string node, string runtimeDirectory, Func<bool> mayRespond)
{
    /// <summary>Longer than the API waits for a peer.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(4);

    /// <summary>The requests of each site in the last day; empty if they are unknown. Blocks.</summary>
    public ImmutableArray<long> Count(ImmutableArray<LoggedSite> sites)
    {
        if (!mayRespond()) return [];
        try
        {
            using var agent = ControlClient.Connect(runtimeDirectory);
            return agent.SearchRequests(node, new()
            {
                Service = RequestLogQuery.AnyService, Limit = 1, From = DateTimeOffset.UtcNow.AddDays(-1),
                Counted = sites,
            }, Timeout)?.Counts ?? [];
        }
        catch (Exception error) when (error is NotRunningException or RequestFailedException)
        {
            return [];
        }
    }
}
