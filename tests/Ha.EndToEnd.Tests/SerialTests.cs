using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;

namespace Ha.EndToEnd.Tests;

/// <summary>Heartbeats over a serial cable beside the network.</summary>
public sealed class SerialTests(ITestOutputHelper output) : ClusterScenario(output)
{
    private const string Medium = "serial " + SerialCable.Port;

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void NetworkIsCutButTheCableWorks_NoNodeTakesOver_AndAPulledCableIsReportedAndComesBack()
    {
        Build(Calm);
        using var cable = new SerialCable(S1.Node, S2.Node);
        foreach (var node in Cluster.Nodes) UseCable(node.Node);
        Cluster.StartAgents();
        WaitUntil(() => Cluster.Lab.Vip.IsOnlyOn(S1.Node), "s1 does not take the address");
        WaitUntil(() => IsUp(S1, "s2") && IsUp(S2, "s1"), $"no heartbeats over the cable\n{Cluster.Transcript}");

        Cluster.Lab.Switch.Cut(S1.Node);
        var cut = LabClock.Now;
        Last(20);

        AssertNoChangeOfOwner(cut);
        Assert.All(Cluster.Nodes, node => Assert.False(node.Saw(EventKind.NodeDead), node.Transcript));
        Cluster.Lab.Switch.Heal();
        WaitUntil(() => S1.View("s2")!.Links.All(link => link.State == LinkState.Up), "the network does not come back");

        cable.Pull();
        WaitUntil(() => S1.Saw(EventKind.MediumFailed, one => one.Subject == Medium), "nobody tells of the cable");
        cable.Plug();
        WaitUntil(() => S1.Saw(EventKind.MediumRecovered, one => one.Subject == Medium) && IsUp(S1, "s2"),
            "the cable does not come back");
        AssertNoChangeOfOwner(cut);
    }

    [Fact]
    public void RealHeartbeatAtTheOtherEnd_EachCallsTheOtherActive()
    {
        using var pair = new InteropPair(Calm, "auth 1\n1 sha1 HeartbeatAndUs\n", medium: null);
        using var cable = new SerialCable(pair.Lab.S1, pair.Lab.S2);
        foreach (var node in pair.Lab.Nodes)
        {
            ClusterFiles.UseMedia(node);
            UseCable(node);
        }

        pair.Start();
        pair.WaitUntilBothAreActive(Soon);
        Last(20);

        Assert.True(pair.BothAreActive, $"{pair.Ours.Transcript}\n{pair.Heartbeat.Log}");
        Assert.DoesNotContain(pair.HeartbeatComplaints, line => line.Contains("auth", StringComparison.Ordinal)
            || line.Contains("TTY", StringComparison.Ordinal));
        Print(string.Join('\n', pair.HeartbeatComplaints));
    }

    private static void UseCable(LabNode node)
    {
        ClusterFiles.Set(node, "serial", SerialCable.Port);
        ClusterFiles.Set(node, "baud", "115200");
        // With ipfail the group would leave the node that has lost its gateway together with its network.
        ClusterFiles.Set(node, "respawn", null);
    }

    private static bool IsUp(HaNode node, string peer) =>
        node.View(peer)?.Links.Any(link => link.Medium == Medium && link.State == LinkState.Up) == true;
}
