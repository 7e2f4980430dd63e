using Ha.Core.Catalog;

namespace Ha.Api.Tests.Metrics;

/// <summary>The counters at /metrics while the agent and ha-api restart.</summary>
[Trait(Category.Name, Category.Ci)]
public sealed class CounterScrapeTests
{
    private const string Failovers = "ha_failovers_total";
    private const string Commands = "ha_command_failures_total";

    [Fact]
    public async Task AcrossRestartsOfTheAgent_EachEventCountsOnce_AndNoCounterFalls()
    {
        await using var api = await ApiApplication.StartAsync();
        var s2 = new EventScript("s2", DateTimeOffset.UtcNow);
        var (first, second) = (Failover(s2), Failover(s2));
        api.Agent.Append(first);
        Assert.Equal(1, await FailoversAsync(api, s2, marker: 1));

        await api.StopAgentAsync();
        await Until.TrueAsync(async () => (await ScrapeAsync(api))["ha_agent_up"] < 1, "the agent is missed");
        Assert.Equal(1, (await ScrapeAsync(api))[Failovers]);

        // The journal continues, with an event from before the reconnection.
        api.StartAgent(journal: api.Agent.Journal.Add(new(api.Agent.Journal.Count + 1, second)));
        Assert.Equal(2, await FailoversAsync(api, s2, marker: 2));

        // The journal is lost. A peer supplies known events, an old one and a new one.
        await api.StopAgentAsync();
        api.StartAgent();
        api.Agent.AppendMissed(Failover(new EventScript("s3", DateTimeOffset.UnixEpoch)), first, second, Failover(s2));
        Assert.Equal(3, await FailoversAsync(api, s2, marker: 3));
    }

    [Fact]
    public async Task EventsFromBeforeTheStartOfTheApi_AreNotCounted()
    {
        var earlier = Failover(new EventScript("s1", DateTimeOffset.UtcNow.AddMinutes(-5)));
        await using var api = await ApiApplication.StartAsync(before: each => each.Agent.Append(earlier));

        Assert.Equal(0, await FailoversAsync(api, new EventScript("s2", DateTimeOffset.UtcNow), marker: 1));
    }

    private static ClusterEvent Failover(EventScript node) => node.Started(MoveKind.Failover, CauseKind.NodeDead);

    // A failed command marks the end of the journal: once it is counted, so is everything before it.
    private static async Task<double> FailoversAsync(ApiApplication api, EventScript node, int marker)
    {
        api.Agent.Append(node.Of(EventKind.CommandFailed));
        await Until.TrueAsync(async () => (await ScrapeAsync(api))[Commands] >= marker, "the marker is counted");
        var series = await ScrapeAsync(api);
        Assert.Equal(marker, series[Commands]);
        return series[Failovers];
    }

    private static async Task<Dictionary<string, double>> ScrapeAsync(ApiApplication api) =>
        EventScript.Series(await api.Client.GetStringAsync("/metrics"));
}
