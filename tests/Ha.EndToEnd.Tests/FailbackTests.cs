using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.Probing;
using Ha.Lab.Watching;

namespace Ha.EndToEnd.Tests;

/// <summary>Without failback, the node that served the clients during a partition keeps the group.</summary>
public sealed class FailbackTests(ITestOutputHelper output) : ClusterScenario(output)
{
    [Fact]
    public void OwnerLosesItsCable_ThenEachNodeIsCutOff_TheGroupStaysWithTheClients()
    {
        StartWithoutFailback();

        Partition(PullCable, () => PlugInWhileClientsAreConnected(PlugIn), S2);
        Partition(() => Cluster.Lab.Switch.Cut(S2.Node), Cluster.Lab.Switch.Heal, S1);
        Partition(() => Cluster.Lab.Switch.Cut(S2.Node), Cluster.Lab.Switch.Heal, S1);
        Partition(() => Cluster.Lab.Switch.Cut(S1.Node), Cluster.Lab.Switch.Heal, S2);
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void CableReturnsWhileTheAgentIsLate_AndAnOldConnectionRetransmits_TheOldOwnerDoesNotClaimTheAddress()
    {
        StartWithoutFailback();
        // The kernel resolves the client again and again, so that one request meets the cable's return.
        S1.Node.Run("ip", "ntable", "change", "name", "arp_cache", "dev", "eth0", "retrans", "10");
        S1.Node.StartDaemon("old-connection",
            "timeout", "600", "ping", "-q", "-i", "0.01", "-I", Laboratory.VirtualAddress, Cluster.Lab.Client.Address);

        Partition(PullCable, () => PlugInWhileClientsAreConnected(PlugInWhileTheAgentStalls), S2);
    }

    private void StartWithoutFailback()
    {
        Build(Calm);
        foreach (var node in Cluster.Nodes)
        {
            ClusterFiles.Set(node.Node, "auto_failback", "off");
            // Only client traffic shall show which side of a cut is the isolated one.
            ClusterFiles.Set(node.Node, "ping", null);
            ClusterFiles.Set(node.Node, "respawn", null);
        }

        Cluster.StartAndServe();
    }

    private void PullCable() => Cluster.Lab.Switch.PortDown(S1.Node);

    private void PlugIn() => Cluster.Lab.Switch.PortUp(S1.Node);

    // An agent that notices the carrier in time resolves the client itself, from the node's own address.
    private void PlugInWhileTheAgentStalls()
    {
        S1.Node.Freeze(HaNode.AgentProcess);
        PlugIn();
        Last(0.2);
        S1.Node.Thaw(HaNode.AgentProcess);
    }

    private void PlugInWhileClientsAreConnected(Action plugIn)
    {
        using var clients = new ConnectedClients(Cluster.Lab, 5);
        using var claims = PacketCapture.AtPortOf(
            Cluster.Lab.Client, frame => frame.IsArpRequestFrom(S1.Node, Laboratory.VirtualAddress));
        plugIn();
        WaitUntilAtRest();
        var responses = clients.Answers;
        WaitUntil(() => clients.Cut > 0 || clients.Answers > responses + 20, "connected clients get no answer");
        Assert.True(clients.Cut == 0, $"{clients.Cut} connections were cut: {clients.Problem}");
        Assert.Empty(claims.Frames);
    }

    private void Partition(Action begin, Action end, HaNode connected)
    {
        WaitUntilAtRest();
        begin();
        WaitUntil(() => Cluster.Nodes.All(static node => node.Snapshot?.View?.Members.Length == 1),
            "the nodes do not detect the partition");
        Probe.WaitUntilServedBy(connected.Node, Soon);
        Last(2);
        end();

        WaitUntilAtRest();
        WaitUntil(() => Cluster.Lab.Vip.Holders.Count == 1, "two nodes keep the address");
        Assert.True(Cluster.Lab.Vip.IsOnlyOn(connected.Node), Cluster.Transcript);
    }

    private void WaitUntilAtRest() => WaitUntil(
        () => Cluster.Nodes.All(static node => node.Snapshot is
            { Transition: null, View.Members.Length: 2, Groups: [{ ActiveOn.Length: 1 }] }),
        "the nodes do not agree on one owner");
}
