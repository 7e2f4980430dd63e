using Ha.Core.Configuration;
using Ha.Core.Driver;
using static Ha.Core.Tests.Engine.ServingPair;
using static Ha.Core.Tests.Engine.ScenarioCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>Both nodes ran a group during a partition. Without failback, the node with the clients keeps it.</summary>
public sealed class SplitOwnerScenarios
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [Theory]
    [InlineData("s1", "s2")]
    [InlineData("s2", "s1")]
    public void CableIsPulledAndPluggedIn_TheOtherNodeKeepsTheGroup_AlsoWithoutClients(string unplugged, string owner)
    {
        var cluster = Running(AutoFailback.Off);
        cluster.CutBoth("s1", "s2");
        cluster[unplugged].HasCarrier(false);
        cluster.Run(6 * Second);
        cluster[unplugged].HasCarrier(true);

        HealAndExpect(cluster, owner);
    }

    [Theory]
    [InlineData("s2", "s2")]
    [InlineData("s1", "s1")]
    [InlineData("", "s1")]
    public void NetworkIsCutAndHealed_TheNodeWithTheClientsKeepsTheGroup(string withClients, string owner)
    {
        var cluster = Partitioned(AutoFailback.Off);
        Serve(cluster, withClients, intervals: 1);
        Serve(cluster, "", intervals: 400);

        HealAndExpect(cluster, owner);
    }

    [Fact]
    public void ClientsChangeSidesDuringThePartition_TheRecentOnesCount_ButNotTheLastFewPackets()
    {
        var cluster = Partitioned(AutoFailback.Off);
        Serve(cluster, "s1", intervals: 400);
        Serve(cluster, "s2", intervals: 40);
        Serve(cluster, "s1", intervals: 2);

        HealAndExpect(cluster, "s2");
    }

    [Fact]
    public void SecondPartition_TheClientsOfTheFirstDoNotCount()
    {
        var cluster = Partitioned(AutoFailback.Off);
        Serve(cluster, "s2", intervals: 100);
        HealAndExpect(cluster, "s2");

        cluster.CutBoth("s1", "s2");
        cluster.Run(Second);
        Serve(cluster, "s1", intervals: 1);

        HealAndExpect(cluster, "s1");
    }

    [Fact]
    public void NodeReachesNoPingNode_TheOtherKeepsTheGroup_AlsoWithoutClients()
    {
        var cluster = new ScenarioCluster(AutoFailback.Off) { PingNodes = ["192.168.1.2"], HasIpfail = false };
        cluster.StartAll();
        Ping(cluster, PingOutcome.Answered, rounds: 10);
        Assert.True(Serves(cluster, "s1"));
        cluster.CutBoth("s1", "s2");
        Ping(cluster, PingOutcome.Missed, rounds: 50);

        HealAndExpect(cluster, "s2");
    }

    [Fact]
    public void FailbackIsOn_ThePreferredNodeGetsTheGroupBack()
    {
        var cluster = Partitioned(AutoFailback.On);
        Serve(cluster, "s2", intervals: 20);

        HealAndExpect(cluster, "s1");
    }

    private static ScenarioCluster Partitioned(AutoFailback failback)
    {
        var cluster = Running(failback);
        cluster.CutBoth("s1", "s2");
        cluster.Run(Second);
        return cluster;
    }

    private static void Serve(ScenarioCluster cluster, string withClients, int intervals)
    {
        for (var i = 0; i < intervals; i++)
        {
            cluster.Run(ClientTrafficSeen.Interval);
            foreach (var name in cluster.Names) cluster[name].SeesTraffic(name == withClients ? [Group] : []);
        }
    }

    private static void Ping(ScenarioCluster cluster, PingOutcome ofS1, int rounds)
    {
        for (var i = 0; i < rounds; i++)
        {
            cluster["s1"].ReceivesPing(0, ofS1);
            cluster["s2"].ReceivesPing(0, PingOutcome.Answered);
            cluster.Run(cluster.Keepalive);
        }
    }

    private static void HealAndExpect(ScenarioCluster cluster, string owner)
    {
        Assert.Equal(["s1", "s2"], cluster.HoldersOf(Group));
        var before = cluster[owner].Operations.Count;
        cluster.HealAll();
        cluster.Run(3 * Second);

        Assert.True(Serves(cluster, owner), cluster[owner].Snapshot.Groups[0].Reason);
        Assert.DoesNotContain(cluster[owner].Operations.Skip(before), done => done.Text.StartsWith("Stop"));
    }
}
