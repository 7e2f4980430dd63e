using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Topologies;

namespace Ha.EndToEnd.Tests;

/// <summary>Snapshots list a virtual IP for as long as two hosts respond for it.</summary>
public sealed class DuplicateAddressTests(ITestOutputHelper output) : ClusterScenario(output)
{
    [Theory]
    [InlineData("plain")]
    [InlineData("ipv6")]
    public void SplitThatPassesArp_BothNodesListTheOtherHolder_UntilTheSplitEnds(string topology)
    {
        Start(topology);

        var heal = Cluster.Lab.Switch.Partition(S1.Node, S2.Node, keepsDiscovery: true);

        WaitUntil(() => Cluster.Nodes.All(Holds), "s2 does not take over");
        WaitFor("both nodes list the conflict", () => Lists(S1, "s1", "s2") && Lists(S2, "s2", "s1"));
        // Longer than the announcements that follow a takeover.
        Assert.False(LabClock.Holds(() => !Lists(S1, "s1", "s2") || !Lists(S2, "s2", "s1"), TimeSpan.FromSeconds(12)));

        heal();
        WaitUntil(() => Cluster.Nodes.Count(Holds) == 1, "no node releases the address");
        WaitFor("the conflict has ended", IsListedNowhere);
    }

    [Fact]
    public void SilentForeignHost_IsListedByAllMembers_UntilItReleasesTheAddress()
    {
        Start("plain");
        var address = $"{Cluster.Lab.Topology.VirtualAddress}/32";

        Cluster.Lab.Gateway.Run("ip", "addr", "add", address, "dev", "eth0");
        WaitFor("both nodes list the conflict", () => Lists(S1, "s1", other: null) && Lists(S2, "s1", other: null));
        Assert.Equal(Cluster.Lab.Gateway.HardwareAddress, S2.Snapshot!.Duplicates[0].Hardware);

        Cluster.Lab.Gateway.Run("ip", "addr", "del", address, "dev", "eth0");
        WaitFor("the conflict has ended", IsListedNowhere);
    }

    private void Start(string topology)
    {
        Build(Calm, haproxy: ReferenceHaproxy.Warm, topology: Topology.Named(topology));
        Cluster.StartAndServe();
        WaitUntil(() => Cluster.Nodes.All(static node => node.Snapshot is { Transition: null, View.Members.Length: 2 }),
            "the cluster does not become idle");
        Assert.True(IsListedNowhere());
    }

    private bool Holds(HaNode node) => node.Node.Try("ip", "addr").Output
        .Contains($" {Cluster.Lab.Topology.VirtualAddress}/", StringComparison.Ordinal);

    private bool Lists(HaNode node, string holder, string? other) => node.Snapshot?.Duplicates is [var conflict]
        && conflict.Address == Cluster.Lab.Topology.VirtualAddress
        && (conflict.Node, conflict.OtherNode) == (holder, other);

    private bool IsListedNowhere() => Cluster.Nodes.All(static node => node.Snapshot is { Duplicates.IsEmpty: true });

    private void WaitFor(string what, Func<bool> condition)
    {
        var from = LabClock.Now;
        WaitUntil(condition, $"timed out before {what}");
        Print($"{what} after {LabClock.Milliseconds(from, LabClock.Now):0} ms");
    }
}
