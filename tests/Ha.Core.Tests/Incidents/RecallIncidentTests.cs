using Ha.Core.Contracts;
using Ha.Core.Tests.Engine;

namespace Ha.Core.Tests.Incidents;

/// <summary>The owner is away, its peer takes over and is lost, and the owner returns with the address.</summary>
[Trait(Category.Name, Category.Ci)]
public sealed class RecallIncidentTests
{
    private readonly TrackedCluster tracked = new(EarlyPair.New(), age: 5, hasPingNode: false) { HasClients = false };

    private int Announcements =>
        tracked.Cluster["s1"].Operations.Count(static one => one.Text == $"Announce {ScenarioCluster.Group}");

    [Theory]
    [InlineData(1)]
    [InlineData(4.3)]
    public void PeerIsLostDuringAPause_TheOwnerAnnouncesOnce_AndTheOutageLastsUntilThen(double takenFor)
    {
        Pause(takenFor);
        var lostAt = tracked.Now;
        tracked.Isolate("s2");
        tracked.Observations = cluster =>
            cluster.Node == "s2" ? cluster with { GatewayLoss = new("192.168.1.2", lostAt) } : cluster;
        tracked.Run(0.8);
        Resume();
        var resumedAt = tracked.Now;
        while (Announcements == 0 && tracked.Now < resumedAt.AddSeconds(3)) tracked.Run(0.05);
        var announcedAt = tracked.Now;
        tracked.Run(8);
        Assert.Equal(1, Announcements);

        tracked.Observations = static cluster => cluster;
        tracked.Heal();
        tracked.Run(12);

        var outage = tracked.IncidentsOf("s1", TrackedCluster.Address).SelectMany(static incident => incident.Outages)
            .MaxBy(static outage => outage.To - outage.From)!;
        Assert.True((outage.From - lostAt).Duration().TotalSeconds <= 0.5
            && (outage.To!.Value - announcedAt).Duration().TotalSeconds <= 0.1, $"{tracked}");
    }

    [Theory]
    [InlineData(0.2)]
    [InlineData(1)]
    [InlineData(5)]
    public void PeerStays_TheOwnerAnnouncesNothing_AlsoIfThePeerIsLostLater(double seconds)
    {
        Pause(seconds);
        Resume();
        tracked.Run(3);
        tracked.Isolate("s2");
        tracked.Run(5);

        Assert.Equal(0, Announcements);
    }

    [Fact]
    public void ProberKeepsLosingSightOfALostPeer_TheAnnouncementsAreBounded()
    {
        var gone = new NodeSighting(ScenarioCluster.Group, "s2", Sight.Blind, Sight.Failed) { IsUnresolved = true };
        tracked.PowerOff("s2");
        tracked.Run(8);

        for (var time = 0; time < 5; time++)
        {
            tracked.Cluster["s1"].Observes(gone);
            tracked.Run(1);
            tracked.Cluster["s1"].Observes();
            tracked.Run(1);
        }

        Assert.Equal(2, Announcements);
    }

    [Fact]
    public void OwnerPausesJustAfterASwitchover_ThatOutageIsNotPlanned()
    {
        tracked.Cluster["s1"].Ask(HaproxyCluster.Ask(CommandKind.Standby) with { Node = "s1" });
        tracked.Run(0.5);
        tracked.Freeze("s2");
        tracked.Cluster["s2"].AnswersProbes = false;
        tracked.Cluster.CutBoth("s1", "s2");
        tracked.Run(3.5);
        tracked.Cluster.HealAll();
        tracked.Cluster["s2"].AnswersProbes = true;
        tracked.Thaw("s2");
        tracked.Run(15);

        var outages = tracked.IncidentsOf("s1").SelectMany(static incident => incident.Outages);
        Assert.False(outages.MaxBy(static outage => outage.To - outage.From)!.IsPlanned, $"{tracked}");
    }

    [Fact]
    public void OwnerAcceptsNoConnection_EveryNodeGivesHealthTheOutage_UntilItEnds()
    {
        tracked.Firewalled.Add("s1");
        tracked.Run(2);
        Assert.All(tracked.Cluster.Names, name => Assert.Single(tracked[name].LastingOutages));

        tracked.Firewalled.Clear();
        tracked.Run(1);

        Assert.All(tracked.Cluster.Names, name => Assert.Empty(tracked[name].LastingOutages));
    }

    private void Pause(double seconds)
    {
        tracked.Freeze("s1");
        tracked.Cluster["s1"].AnswersProbes = false;
        tracked.Cluster.CutBoth("s1", "s2");
        tracked.Run(seconds);
    }

    private void Resume()
    {
        if (tracked.Cluster["s2"].HasNeighbour) tracked.Cluster.HealAll();
        tracked.Cluster["s1"].AnswersProbes = true;
        tracked.Thaw("s1");
    }
}
