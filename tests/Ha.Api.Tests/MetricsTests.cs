using System.Net;

namespace Ha.Api.Tests;

/// <summary>What Prometheus reads.</summary>
[Collection(ReadOnlyApi.Name)]
public sealed class MetricsTests(SharedApi shared)
{
    [Fact]
    public async Task EachState_IsASeriesOfItsOwn()
    {
        var api = shared.Api;

        using var response = await api.Client.GetAsync("/metrics");
        var lines = (await response.Content.ReadAsStringAsync()).Split('\n');

        Assert.Equal("text/plain; version=0.0.4; charset=utf-8", response.Content.Headers.ContentType?.ToString());
        string[] expected =
        [
            "ha_agent_up 1", "ha_verdict{state=\"well\"} 1", "ha_verdict{state=\"down\"} 0", "ha_maintenance 0",
            "ha_node_state{node=\"s2\",state=\"online\"} 1", "ha_node_state{node=\"s2\",state=\"dead\"} 0",
            "ha_group_active{group=\"192.168.1.100/24/eth0:0\",node=\"s1\"} 1",
            "ha_vip_held{address=\"192.168.1.100\",resource=\"192.168.1.100/24/eth0:0\",node=\"s2\"} 0",
            "ha_link_state{node=\"s2\",link=\"ucast eth0 192.168.1.203\",state=\"up\"} 1",
        ];
        Assert.All(expected, line => Assert.Contains(line, lines));
    }

    // Prometheus refuses the whole answer for one line that it cannot read, or a series that comes twice.
    [Fact]
    public async Task EveryLine_KeepsTheRulesOfTheFormat()
    {
        await using var api = await ApiApplication.StartAsync();
        var cluster = Sample.Cluster(version: 2);
        var other = cluster.Nodes[1];
        api.Agent.Show(cluster with
        {
            Nodes = [cluster.Nodes[0], other with { Links = [.. other.Links, .. other.Links] }],
            Checks =
            [
                new CheckSnapshot
                {
                    Id = "a\"b\\c", Type = "exec", Target = "/x", Nodes = [new("s1", CheckState.Healthy, "", null)],
                },
            ],
        });
        var text = "";
        await Until.TrueAsync(async () => (text = await api.Client.GetStringAsync("/metrics"))
            .Contains("a\\\"b\\\\c", StringComparison.Ordinal), "the check");

        var series = text.Split('\n', StringSplitOptions.RemoveEmptyEntries).Where(line => line[0] != '#').ToList();
        Assert.All(series, line => Assert.Matches(
            """^ha_[a-z_]+(\{([a-z_]+="([^"\\]|\\["\\n])*",?)+\})? [0-9.E+-]+$""", line));
        Assert.Equal(series.Count, series.Select(line => line[..line.LastIndexOf(' ')]).Distinct().Count());
        var families = text.Split('\n').Where(line => line.StartsWith("# TYPE ", StringComparison.Ordinal)).ToList();
        Assert.Equal(families.Count, families.Distinct().Count());
    }

    [Fact]
    public async Task AgentNeverRan_TheStatesAreLeftOutAndTheVerdictIsUnknown()
    {
        await using var api = await ApiApplication.StartAsync(withAgent: false);

        var text = await api.Client.GetStringAsync("/metrics");

        Assert.Contains("ha_agent_up 0\n", text, StringComparison.Ordinal);
        Assert.Contains("ha_verdict{state=\"unknown\"} 1\n", text, StringComparison.Ordinal);
        Assert.DoesNotContain("ha_node_state", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task NamesOfTheCluster_AreForThoseWithAToken()
    {
        var api = shared.Api;

        await ApiApplication.ProblemAsync(
            await api.Anonymous.GetAsync("/metrics"), HttpStatusCode.Unauthorized, "unauthorized");
    }
}
