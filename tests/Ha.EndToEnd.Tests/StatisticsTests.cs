using Ha.Core.Contracts;
using Ha.Lab.Clusters;

namespace Ha.EndToEnd.Tests;

public sealed class StatisticsTests(ITestOutputHelper output) : ClusterScenario(output)
{
    [Fact]
    public void Series_ContinueAcrossAReloadAndTheDeathOfTheActiveNode()
    {
        using var on = new AlertingCluster(Build(Quick, haproxy: ReferenceHaproxy.Warm));
        on.Start();
        AwaitSampleAfter(DateTimeOffset.MinValue);
        Assert.Equal(0, S1.Cli("haproxy", "reload").ExitCode);
        AwaitSampleAfter(DateTimeOffset.UtcNow);
        var before = Served();

        S1.Node.Die();
        AwaitSampleAfter(DateTimeOffset.UtcNow.AddSeconds(10));

        Print(string.Join('\n', Served()));
        Assert.Equal(before, Served().Take(before.Count));
        Assert.Superset(new HashSet<MarkerKind> { MarkerKind.Configuration, MarkerKind.Failover },
            Report("cluster").Markers.Select(marker => marker.Kind).ToHashSet());
        var loss = Report("node:s1").ValuesOf(StatisticsMetric.HeartbeatLossPercent).OfType<double>().ToList();
        Print($"heartbeat loss: {string.Join(' ', loss)}");
        Assert.InRange(loss.Min(), 0, 50);
        Assert.Equal(100, loss[^1]);
        var owners = on.Get(S2, "/api/v1/statistics/owners", HaJson.Default.OwnerHistory)!.Items.Single().Periods;
        Assert.Equal(["s1", "s2"], owners.Select(period => period.Node).OfType<string>().Distinct());

        StatisticsReport Report(string subject) =>
            on.Get(S2, $"/api/v1/statistics?subject={subject}", HaJson.Default.StatisticsReport)!;

        // Only the active node records server states, so these steps include its frames.
        List<(DateTimeOffset End, double? Rate)> Served() => Report("cluster") is not { } report ? [] :
        [
            .. report.ValuesOf(StatisticsMetric.ServersUp).Index().Where(step => step.Item > 0).Select(step =>
                (report.From.AddSeconds((step.Index + 1) * report.StepSeconds),
                    report.ValuesOf(StatisticsMetric.Requests)[step.Index])),
        ];

        void AwaitSampleAfter(DateTimeOffset time) =>
            on.Await(() => Served().Exists(step => step.End > time && step.Rate > 0), "s2 shows no new traffic");
    }
}
