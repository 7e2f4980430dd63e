using Ha.Core.Contracts;
using Ha.Core.Tests.Engine;

namespace Ha.Core.Tests.Incidents;

public sealed class RoutedIncidentTests
{
    private const string Six = "2001:db8::10";

    [Fact]
    public void OneFamilyLosesItsSessions_OnlyItsAddressHasAnOutage()
    {
        var tracked = new TrackedCluster(EarlyPair.New());

        tracked.Observations = static cluster => WithSix(cluster, waitsFor: "a BGP session");
        tracked.Run(3);
        tracked.Observations = static cluster => WithSix(cluster, waitsFor: null);
        tracked.Run(3);

        var outage = Assert.Single(tracked.IncidentsOf("s1").SelectMany(static incident => incident.Outages));
        Assert.Equal(Six, Assert.Single(outage.Addresses));
        Assert.Equal(3, (outage.To!.Value - outage.From).TotalSeconds, tolerance: 0.5);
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
