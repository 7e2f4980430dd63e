using Ha.Api.Monitoring.Statistics;

namespace Ha.Api.Tests.Statistics;

public sealed class SamplerTests
{
    private readonly Sampler sampler = new();

    [Theory]
    [InlineData(10, 1, 110, 10_100)]
    [InlineData(12, 1, 112, 10_120)] // a late reading
    [InlineData(10, 2, 4, 45)] // a reload
    [InlineData(10, 2, 0, 1)] // a reload just before the reading
    [InlineData(10, 2, 4, 10_100)] // a reload that preserves the counters
    [InlineData(10, 1, 110, 100)] // clear counters all
    public void SteadyTraffic_KeepsItsRate(int second, int pid, int uptime, long requests)
    {
        Assert.Empty(sampler.Next(Counters(-10, 1, 90, 9_900), Sample.Cluster()));
        sampler.Next(Counters(0, 1, 100, 10_000), Sample.Cluster());

        var table = sampler.Next(Counters(second, pid, uptime, requests), Sample.Cluster());

        Assert.All(["cluster", "frontend:lb/web", "service:shop", "server:shop/a"],
            subject => Assert.Equal(100, table[subject][Amount.Requests]));
        Assert.Equal((2000, 1), (table["cluster"][Amount.ResponseMs], table["cluster"][Amount.ServersUp]));
    }

    [Theory]
    [InlineData(NodeProduct.HaAppliance, 20)]
    [InlineData(NodeProduct.Keepalived, 0)]
    public void SilentPeer_CountsAsHeartbeatLoss_UnlessItRunsKeepalived(NodeProduct product, int missed)
    {
        var cluster = Sample.Cluster();
        cluster = cluster with { Nodes = cluster.Nodes.SetItem(1, cluster.Nodes[1] with { Product = product }) };
        var heartbeats = new Sampler();
        heartbeats.Next(new([], [new("s2", 100, 0, 0)]), cluster);

        var table = heartbeats.Next(new([], [new("s2", 100, 20, 0)]), cluster);

        Assert.Equal(missed, table.Of(StatisticsSubject.Node("s2").Id)[Amount.MissedHeartbeats]);
    }

    [Theory]
    [InlineData(10, 10, 0)]
    [InlineData(30, 10, 20)]
    [InlineData(10, 11, 0)] // a probe between the two rows of HAProxy's table
    public void ClustersProbes_AreNoTraffic(int requests, int probes, int expected)
    {
        static NodeCounters Probed(int second, long all, long own) => new([Counters(second, 1, 100 + second, all)
            .Haproxy[0] with { Probes = Counters(second, 1, 0, own).Haproxy[0].Frontends }], []);
        sampler.Next(Probed(0, 5000, 1000), Sample.Cluster());

        var table = sampler.Next(Probed(10, 5000 + requests, 1000 + probes), Sample.Cluster());

        Assert.All(["cluster", "frontend:lb/web"], subject =>
            Assert.Equal((expected, expected), (table[subject][Amount.Requests], table[subject][Amount.Status2xx])));
    }

    [Fact]
    public void Standby_RecordsTraffic_ButNoServerStates()
    {
        var cluster = Sample.Cluster(active: "s2");
        sampler.Next(Counters(0, 1, 100, 5), cluster);

        Assert.Equal(["owner:192.168.1.100 s2"], sampler.Next(Counters(10, 1, 110, 5), cluster).Keys);
        var draining = sampler.Next(Counters(20, 1, 120, 8), cluster)["cluster"];
        Assert.Equal((3, 0), (draining[Amount.Requests], draining[Amount.Readings]));
    }

    [Theory]
    [InlineData(3, 70L)]
    [InlineData(5000, null)]
    public void HaproxyWithoutAnEarlierReading_CountsOnlyIfItHasJustStarted(int uptime, long? expected)
    {
        sampler.Next(new([], []), Sample.Cluster());

        var table = sampler.Next(Counters(10, 1, uptime, 70), Sample.Cluster());

        Assert.Equal(expected, table.GetValueOrDefault("cluster")?[Amount.Requests]);
    }

    [Fact]
    public void Heartbeats_GiveDelayAndLoss_ExceptAcrossAnAgentRestart()
    {
        using var node = new StatisticsNode("s1");
        sampler.Next(new([], [new("s2", 100, 1, 500)]), Sample.Cluster());
        node.Record(1, sampler.Next(new([], [new("s2", 190, 11, 180_500)]), Sample.Cluster()));
        node.Record(1, sampler.Next(new([], [new("s2", 5, 20, 0)]), Sample.Cluster(generation: 6)));

        var report = node.Reader.Report(StatisticsSubject.Node("s2"), StatisticsRange.Default);

        Assert.Equal([2, null, 10, null], report.Series.SelectMany(static series => series.Values[^2..]));
    }

    private static NodeCounters Counters(int second, int pid, int uptime, long requests)
    {
        var proxy = new ProxyCounters("web", true, 0, 20, [requests, 0, 0, 0, 0, requests, 0, 0, 0]);
        var backend = new BackendCounters(proxy with { Name = "ha.shop" }, true, [proxy with { Name = "a" }]);
        return new([new("lb", Sample.Noon.AddSeconds(second), pid, uptime, [proxy], [backend])], []);
    }
}
