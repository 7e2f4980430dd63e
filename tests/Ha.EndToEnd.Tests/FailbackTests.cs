using Ha.Lab.Clusters;
using Ha.Lab.Probing;
using Xunit.Abstractions;

namespace Ha.EndToEnd.Tests;

/// <summary>Without failback, the node that served the clients during a partition keeps the group.</summary>
public sealed class FailbackTests(ITestOutputHelper output) : ClusterScenario(output)
{
    [Fact]
    public void OwnerLosesItsCable_ThenEachNodeIsCutOff_TheGroupStaysWithTheClients()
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

        Partition(() => Cluster.Lab.Switch.PortDown(S1.Node), PlugInWhileClientsAreConnected, S2);
        Partition(() => Cluster.Lab.Switch.Cut(S2.Node), Cluster.Lab.Switch.Heal, S1);
        Partition(() => Cluster.Lab.Switch.Cut(S2.Node), Cluster.Lab.Switch.Heal, S1);
        Partition(() => Cluster.Lab.Switch.Cut(S1.Node), Cluster.Lab.Switch.Heal, S2);
    }

    private void PlugInWhileClientsAreConnected()
    {
        using var clients = new ConnectedClients(Cluster.Lab, 5);
        Cluster.Lab.Switch.PortUp(S1.Node);
        WaitUntilAtRest();
        var responses = clients.Answers;
        WaitUntil(() => clients.Cut > 0 || clients.Answers > responses + 20, "connected clients get no answer");
        Assert.True(clients.Cut == 0, $"{clients.Cut} connections were cut: {clients.Problem}");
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
