using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Policy.Model;
using Ha.Core.Tests.Engine;
using Ha.Core.Tests.Fencing;

namespace Ha.Core.Tests.Incidents;

/// <summary>A node that may not serve does not know whether the others do.</summary>
[Trait(Category.Name, Category.Ci)]
public sealed class MinorityIncidentTests
{
    [Theory]
    [InlineData("s1", "s2")]
    [InlineData("s1", "s2", "s3")]
    public void StandbyLosesItsPeers_ItReportsItsIsolation_AndNoOutage(params string[] names)
    {
        var tracked = Protected(names);
        foreach (var other in names.Except(["s2"])) tracked.Cluster.CutBoth("s2", other);
        tracked.Run(15);
        var incident = Assert.Single(tracked.IncidentsOf("s2", "node/s2"));
        Assert.Equal(incident.Title, Assert.Single(incident.Problems, static entry =>
            entry.Problem.Code == Message.CodeOf(nameof(StandstillMessages.HealthNodeInMinority))).Problem.Brief());

        tracked.Heal();
        tracked.Run(20);
        Assert.Empty(tracked.IncidentsOf("s1").SelectMany(static merged => merged.Outages));
        Assert.DoesNotContain(tracked.Alerts, static alert => alert.Severity == EventSeverity.Critical);
    }

    [Theory]
    [InlineData(0, EventSeverity.Error)]
    [InlineData(5, EventSeverity.Critical)]
    public void TwoOfThreeFail_TheAlertNamesStartAlone_AndTheWholeOutageIsRecorded(int apart, EventSeverity severity)
    {
        var tracked = Protected(["s1", "s2", "s3"]);
        tracked.PowerOff("s3");
        tracked.Run(apart);
        tracked.PowerOff("s2");
        tracked.Run(45);
        var remedy = StandstillMessages.RemedyStartAlone("s1", ["s2", "s3"]).Text;
        Assert.Equal(severity, Assert.Single(tracked.IncidentsOf("s1"), one => one.Remedy == remedy).AlertSeverity);

        tracked.Heal();
        tracked.Run(20);
        var outage = Assert.Single(tracked.IncidentsOf("s1").SelectMany(static merged => merged.Outages));
        var seen = Assert.Single(tracked.ClientOutages);
        Assert.Equal((seen.To - seen.From).TotalSeconds, (outage.To!.Value - outage.From).TotalSeconds, 0.5);
    }

    private static TrackedCluster Protected(string[] names)
    {
        var lease = TimeSpan.FromSeconds(2);
        var cluster = new ScenarioCluster(names: names)
        {
            Reconfigure = active => active with
            {
                Safety = new() { HasArbiter = names.Length == 2, ArbiterLease = lease },
                Model = active.Model with
                {
                    Options = active.Model.Options with { NoQuorumPolicy = NoQuorumPolicy.Stop },
                },
            },
        };
        cluster.Arbitrate(lease);
        return new(cluster);
    }
}
