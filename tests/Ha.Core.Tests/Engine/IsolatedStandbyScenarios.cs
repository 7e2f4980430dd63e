using Ha.Core.Catalog;
using Ha.Core.Contracts;
using static Ha.Core.Tests.Engine.EarlyPair;
using static Ha.Core.Tests.Engine.ScenarioCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>The standby of setup's pair reaches neither its peer nor a neighbour.</summary>
public sealed class IsolatedStandbyScenarios
{
    [Fact]
    public void OwnerFailsMeanwhile_TheStandbyTakesOverOneDeadtimeAfterItsNetworkReturns()
    {
        var cluster = OwnerFailsDuringIsolation();

        cluster["s2"].HasNeighbour = true;

        Assert.InRange(cluster.RunUntil(() => cluster["s2"].Runs(Group), 2 * Deadtime), Deadtime, 1.2 * Deadtime);
    }

    [Fact]
    public void Takeover_IsReportedOnlyWhenItBegins()
    {
        var cluster = OwnerFailsDuringIsolation();
        var takeover = AuthorityMessages.AuthorityTakesOverUnprotected("s2", "s1").Text;
        Assert.DoesNotContain(cluster["s2"].Events, one => one.Sentence == takeover);

        cluster["s2"].HasNeighbour = true;
        cluster.Run(2 * Deadtime);

        Assert.Contains(cluster["s2"].Events, one => one.Sentence == takeover);
    }

    [Fact]
    public void StartAlone_EndsTheWait()
    {
        var cluster = OwnerFailsDuringIsolation();

        cluster["s2"].Ask(ConfiguredCluster.Ask(CommandKind.StartAlone) with { Reason = "s1 is off" });
        cluster.Run(Delay);

        Assert.Equal(["s2"], cluster.HoldersOf(Group));
    }

    [Fact]
    public void OtherCommands_CompleteDuringTheWait()
    {
        var cluster = OwnerFailsDuringIsolation();

        cluster["s2"].Ask(ConfiguredCluster.Ask(CommandKind.Cleanup));
        cluster.Run(Deadtime);

        Assert.DoesNotContain(cluster["s2"].Snapshot.Operations, static one => one.State == CommandState.Running);
        Assert.Empty(cluster.HoldersOf(Group));
    }

    [Fact]
    public void NoNeighbourHasRespondedForMinutes_TheirSilenceDelaysNoFailover()
    {
        var cluster = Serving();
        cluster["s2"].HasNeighbour = false;
        cluster.Run(TimeSpan.FromMinutes(2));

        cluster["s1"].PowerOff();
        cluster.Run(Deadtime + TimeSpan.FromMilliseconds(50));

        Assert.Equal(["s2"], cluster.HoldersOf(Group));
    }

    [Theory]
    [InlineData("s1", "s2")]
    [InlineData("s2", "s1")]
    public void StandbyBootsInIsolationAndStartsTheAddress_TheOwnerKeepsItAfterwards(string owner, string standby)
    {
        var cluster = Serving(owner);
        cluster[standby].PowerOff();
        cluster[standby].HasNeighbour = false;
        cluster.CutBoth(owner, standby);
        cluster[standby].Start();
        cluster.RunUntil(() => cluster[standby].Runs(Group), 10 * Deadtime);
        cluster[owner].Carried.Clear();

        cluster.HealAll();
        cluster.Run(2 * Deadtime);

        Assert.Equal([owner], cluster.HoldersOf(Group));
        Assert.DoesNotContain($"Stop {Group}", cluster[owner].Carried);
    }

    [Theory]
    [InlineData("s1", "s2")]
    [InlineData("s2", "s1")]
    public void TakeoverThatTheOwnerSeesOnTheLink_StopsItsAddress_OnlyIfItIsNotReady(string owner, string standby)
    {
        var cluster = Serving(owner);
        cluster[owner].Carried.Clear();
        cluster.CutBoth(owner, standby);
        cluster[owner].Observes(new NodeSighting(Group, standby, Sight.Served, Sight.Served));
        cluster.Run(2 * Deadtime);
        Assert.DoesNotContain($"Stop {Group}", cluster[owner].Carried);

        cluster[owner].Misses(Group, WaitMessages.WaitForHostAddress("eth0"));
        cluster.Run(Delay);

        Assert.Contains($"Stop {Group}", cluster[owner].Carried);
    }

    [Theory]
    [InlineData("s1", "s2", true)]
    [InlineData("s2", "s1", true)]
    [InlineData("s1", "s2", false)]
    public void GroupThatCannotRun_NamesThePeerThatMayRunIt(string owner, string standby, bool isPartitioned)
    {
        var cluster = Serving(owner);
        if (isPartitioned) cluster.CutBoth(owner, standby);
        else cluster[standby].Misses(Group, WaitMessages.WaitForHostAddress("eth0"));
        cluster.Run(2 * Deadtime);

        cluster[owner].Misses(Group, WaitMessages.WaitForHostAddress("eth0"));
        if (isPartitioned) cluster[owner].Observes(new NodeSighting(Group, standby, Sight.Served, Sight.Served));
        else cluster[owner].Ask(ConfiguredCluster.Ask(CommandKind.Standby) with { Node = owner, Force = true });
        cluster.Run(Deadtime);

        var failed = cluster[owner].Events.Last(static one => one is { Kind: EventKind.GroupFailed, Subject: Group });
        Assert.Equal(isPartitioned ? standby : null, failed.Data.GetValueOrDefault("unreachable"));
    }

    // These requests would use up the ARP rate limit, which the probes of the owner need.
    [Theory]
    [InlineData("s1", "s2")]
    [InlineData("s1", "s3")]
    [InlineData("s2", "s1")]
    [InlineData("s2", "s3")]
    [InlineData("s3", "s1")]
    [InlineData("s3", "s2")]
    public void OneOfTwoPeersReceivesNoHeartbeats_TheNeighboursAreAskedNoMoreOften(string from, string to)
    {
        int Probes(bool isCut)
        {
            var cluster = New(names: ["s1", "s2", "s3"]);
            foreach (var name in cluster.Names)
            {
                cluster[name].Start();
                cluster.Run(cluster.Keepalive / 3);
            }

            cluster.Run(5 * Deadtime);
            if (isCut) cluster.Cut(from, to);
            cluster.Run(5 * Deadtime);
            return cluster[from].NeighbourProbes;
        }

        Assert.Equal(Probes(isCut: false), Probes(isCut: true));
    }

    private static ScenarioCluster OwnerFailsDuringIsolation()
    {
        var cluster = Serving();
        cluster["s2"].HasNeighbour = false;
        cluster["s1"].PowerOff();
        cluster.Run(10 * Deadtime);
        Assert.Empty(cluster.HoldersOf(Group));
        Assert.Equal(AuthorityObstacle.NoNetwork, cluster["s2"].Snapshot.View!.Authority!.Obstacle);
        return cluster;
    }
}
