using Ha.Core.Contracts;
using Ha.Core.Tests.Engine;

namespace Ha.Core.Tests.Incidents;

public sealed class RoutedIncidentTests
{
    private const string Six = "2001:db8::10", Session = "a BGP session";

    [Fact]
    public void OneFamilyLosesItsSessions_OnlyItsAddressHasAnOutage()
    {
        var tracked = new TrackedCluster(EarlyPair.New()) { HasNoProber = true };
        tracked.Observations = static cluster => WithSix(cluster, waitsFor: null);
        tracked.Run(1);

        tracked.Observations = static cluster => WithSix(cluster, Session);
        tracked.Run(3);
        tracked.Observations = static cluster => WithSix(cluster, waitsFor: null);
        tracked.Run(3);

        var outage = Assert.Single(tracked.IncidentsOf("s1").SelectMany(static incident => incident.Outages));
        Assert.Equal(Six, Assert.Single(outage.Addresses));
        Assert.Equal(3, (outage.To!.Value - outage.From).TotalSeconds, tolerance: 0.5);
    }

    [Theory]
    [InlineData("s1")]
    [InlineData("s2")]
    public void SessionsReturnAfterTheNetwork_TheOutageEndsWithTheSessions(string owner)
    {
        foreach (var seconds in (double[])[1.2, 1.7, 2.3, 4.1])
        foreach (var reconnect in (double[])[0.3, 0.7, 0.95, 1.5, 4])
        {
            var options = EarlyPair.Document.Options! with { EarlyTakeover = null };
            var tracked = new TrackedCluster(
                EarlyPair.New(EarlyPair.Document with { Options = options }), hasPingNode: false)
            {
                Observations = static cluster => WithSix(cluster, waitsFor: null),
            };
            tracked.Cluster[owner].Ask(ConfiguredCluster.Ask(CommandKind.Takeover) with { Node = owner });
            tracked.Run(10);

            foreach (var node in tracked.Cluster.Names) tracked.Isolate(node);
            tracked.Run(0.3);
            tracked.Observations = cluster => WithSix(cluster, cluster.Node == owner ? Session : null);
            tracked.Run(seconds - 0.3);
            tracked.Reconnect();
            tracked.Observations = static cluster => WithSix(cluster, Session);
            tracked.Run(reconnect);
            tracked.Observations = static cluster => WithSix(cluster, waitsFor: null);
            tracked.Run(12);

            var reported = tracked.IncidentsOf("s1").SelectMany(static incident => incident.Outages)
                .Where(static outage => outage.Addresses.Contains(Six))
                .Sum(static outage => (outage.To!.Value - outage.From).TotalSeconds);
            Assert.True(Math.Abs(reported - seconds - reconnect) <= 0.5, $"{seconds} s, {reconnect} s: {tracked}");
        }
    }

    private static ClusterSnapshot WithSix(ClusterSnapshot cluster, string? waitsFor)
    {
        var group = cluster.Groups.Single(static one => one.Id == ScenarioCluster.Group);
        var four = group.Resources[0];
        var six = four with
        {
            Id = "six", Vip = new(Six, 128, "lo", null) { IsRouted = true },
            Nodes = [.. four.Nodes.Select(on => on with { WaitsFor = waitsFor })],
        };
        return cluster with { Groups = cluster.Groups.Replace(group, group with { Resources = [four, six] }) };
    }
}
