using Ha.Api.Cluster.Nodes;
using Ha.Api.LoadBalancing.Requests;
using Ha.Api.Monitoring.Statistics;
using static Ha.Api.Tests.Statistics.StatisticsNode;

namespace Ha.Api.Tests.Statistics;

/// <summary>Percentiles, the range of a young cluster, and the load of a machine.</summary>
public sealed class ChartSeriesTests
{
    [Fact]
    [Trait(Category.Name, Rounds.Category)]
    public void PercentilesOfTwoNodes_AreWithinABucketOfTheExactOnes()
    {
        using StatisticsNode first = new("s1"), second = new("s2");
        var (random, times, all) = (new Random(Rounds.Seed(75)), new ResponseTimes(), new List<int>());
        foreach (var (node, typical) in ((StatisticsNode, int)[])[(first, 20), (second, 300)])
        {
            var own = Enumerable.Range(0, 2000)
                .Select(_ => (int)(typical * Math.Exp(3 * random.NextDouble()))).ToList();
            own.ForEach(time => times.Add("shop", time, 1));
            times.Add("shop2", 90_000, 1000);
            var table = Traffic(200);
            Percentiles.Record(table, times);
            node.Record(1, table);
            all.AddRange(own);
        }

        first.Pull(second);
        var report = first.Reader.Report(Shop, StatisticsRange.Default);

        all.Sort();
        Assert.All(((StatisticsMetric Metric, int Percent)[])
            [
                (StatisticsMetric.ResponseTimeP50Ms, 50), (StatisticsMetric.ResponseTimeP95Ms, 95),
                (StatisticsMetric.ResponseTimeP99Ms, 99),
            ],
            one => Assert.InRange(
                report.ValuesOf(one.Metric)[^1]!.Value / all[all.Count * one.Percent / 100], 0.8, 1.25));
    }

    [Theory]
    [InlineData(3, 10, 12)]
    [InlineData(100, 10, 100)]
    [InlineData(450, 300, 15)]
    public void FittedMonth_OfAYoungCluster_BeginsAtItsFirstSample(int samples, int step, int values)
    {
        using var node = new StatisticsNode("s1");
        node.Record(samples, Traffic(5));

        var report = node.Reader.Fit(Shop, StatisticsRange.All[^1]);

        Assert.Equal((step, values), (report.StepSeconds, report.ValuesOf(StatisticsMetric.Requests).Length));
        Assert.Equal(report.To, report.From.AddSeconds(step * values));
        Assert.Equal(5, node.Reader.Trend("shop").Requests[^1]);
    }

    [Fact]
    public void Cpu_CountsWaitingAsIdle_AndGuestsOnce() =>
        Assert.Equal(40, HostEndpoint.CpuPercent("cpu  5 0 5 5 0 0 0 0 0 0", "cpu  35 0 15 45 20 0 0 0 25 0"));
}
