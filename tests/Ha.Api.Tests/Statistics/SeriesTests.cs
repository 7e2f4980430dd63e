using Ha.Api.Infrastructure.Storage;
using Ha.Api.Monitoring.Statistics;
using static Ha.Api.Tests.Statistics.StatisticsNode;

namespace Ha.Api.Tests.Statistics;

public sealed class SeriesTests : IDisposable
{
    private readonly StatisticsNode first = new("s1");
    private readonly StatisticsNode second = new("s2");

    public void Dispose()
    {
        first.Dispose();
        second.Dispose();
    }

    [Fact]
    public void Downsampling_KeepsTheAverage_AndIncludesTheCurrentStep()
    {
        first.Record(180, Traffic(10));
        first.Record(180, Traffic(30));
        first.Record(30, Traffic(50));
        first.Record(10, Traffic(90));

        Assert.Equal([20, 60], first.Rates("30d"));
        Assert.Equal([30, 50, 90], first.Rates("24h")[^3..]);
    }

    [Fact]
    public void TimeWithoutSamples_IsAGap_AndDoesNotLowerTheAverage()
    {
        first.Record(1, Traffic(10));
        first.Now += 10;
        first.Record(1, Traffic(30));

        Assert.Equal([10, null, 30], first.Rates("15m"));
        Assert.Equal([20], first.Rates("7d"));
    }

    [Fact]
    public void Failover_KeepsTheDeadNodesTraffic_AndItsReturnCountsNothingTwice()
    {
        first.Record(2, Traffic(40));
        second.Record(2, Traffic(0));
        second.Pull(first);
        first.Record(1, Traffic(40));
        second.Record(1, Traffic(0));
        second.Record(1, Traffic(40));
        Assert.Equal([40, 40, 0, 40], second.Rates("15m"));

        first.Now = second.Now += 2 * 86_400;
        second.Record(0, []);
        Assert.Null(second.Store.First("s1", Tier.All[1], 0));
        Assert.Equal(30, second.Rates("7d")[0]);

        first.Record(0, []);
        second.Pull(first);
        first.Pull(second);
        Assert.Equal(40, second.Rates("7d")[0]);
        Assert.Equal(second.Rates("7d"), first.Rates("7d"));
    }

    [Fact]
    public void LargeFrames_AreCopiedWholeInSmallMessages()
    {
        first.Record(2, Traffic(1, servers: 2000));
        second.Now = first.Now;
        second.Pull(first, maxResponses: 1);
        Assert.Empty(second.Store.Origins());

        Assert.All(second.Pull(first), static message => Assert.InRange(message.Text.Length, 1, 17_000));

        Assert.Equal(2000, second.Reader.Subjects(Shop).Length);
        Assert.Equal(Shop, Assert.Single(second.Reader.Subjects(null)));
        for (var i = 0; i < 2000; i += 37) Assert.Equal([i, i], second.Rates("15m", Shop.Server($"{i}.example.com")));
        Assert.Empty(second.Pull(first));
    }

    [Fact]
    public void DamagedDatabase_IsReplaced_AndThePeersFramesReturn()
    {
        first.Record(1, Traffic(7));
        second.Now = first.Now;
        second.Pull(first);
        second.Store.Dispose();
        File.WriteAllText(second.Path, new string('x', 8192));

        Assert.True(SqliteFault.IsStorageFault(Record.Exception(() => second.Rates("1h"))!));
        second.Record(1, Traffic(9));
        second.Pull(first);

        Assert.Equal([7, 9], second.Rates("1h"));
    }

    [Theory]
    [InlineData(200_000, 0)]
    [InlineData(long.MaxValue, long.MaxValue)]
    public void SizeLimitOrLowDiskSpace_DeletesTheOldestFrames(long maxBytes, long reservedBytes)
    {
        using var node = new StatisticsNode("s1", maxBytes, reservedBytes);
        for (var i = 1; i <= 25; i++) node.Record(1, Traffic(i, servers: 1000));

        Assert.Equal(25, node.Rates("1h")[^1]);
        node.Store.Dispose();
        Assert.InRange(new FileInfo(node.Path).Length, 1, 210_000);
    }

    [Fact]
    public void FramesOlderThan30Days_AreDeleted()
    {
        first.Record(1, Traffic(1));
        first.Now += 31 * 86_400;
        first.Record(0, []);

        Assert.Empty(first.Store.Origins());
    }

    [Fact]
    public void MalformedBlock_IsDropped()
    {
        first.Store.Write(new("s1", 10, first.Now - 10, 1), [[200, 1, 9], [0, 9], .. Blocks.Encode(Traffic(3))]);

        Assert.Equal([3], first.Rates("1h"));
    }

    [Theory]
    [InlineData("not JSON")]
    [InlineData("""{"request":{}}""")]
    [InlineData("""{"response":{"from":{"step":7},"parts":[null]}}""")]
    public void UnknownMessage_IsIgnored(string text) =>
        Assert.Equal((null, false), first.Exchange.Receive("s1", "s2", text));

    [Fact]
    public void Owners_AreMergedIntoPeriods()
    {
        var (sampler, cluster) = (new Sampler(), Sample.Cluster());
        var stopped = cluster with { Groups = [cluster.Groups[0] with { ActiveOn = [] }] };
        foreach (var state in new[] { cluster, cluster, cluster, stopped, Sample.Cluster(active: "s2") })
            first.Record(1, sampler.Next(new([], []), state));

        var periods = Assert.Single(first.Reader.Owners(StatisticsRange.Default).Items).Periods;

        Assert.Equal([("s1", 20), (null, 10), ("s2", 10)],
            periods.Select(static period => (period.Node, (period.To - period.From).Seconds)));
    }

    [Fact]
    public void PeerWithOnlyASerialLine_IsNotAsked()
    {
        var cluster = Sample.Cluster();
        var peer = cluster.Nodes[1] with { Links = [cluster.Nodes[1].Links[0] with { Medium = "serial /dev/ttyS0" }] };

        Assert.Equal(["s2"], FrameReplication.Sources(cluster));
        Assert.Empty(FrameReplication.Sources(cluster with { Nodes = [peer] }));
    }
}
