using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Topologies;
using Xunit.Abstractions;

namespace Ha.EndToEnd.Tests;

/// <summary>
/// A change of a node's interface ends the heartbeats of an unprotected pair, while clients still reach both nodes.
/// </summary>
public sealed class ReconfiguredInterfaceTests(ITestOutputHelper output) : ClusterScenario(output)
{
    /// <summary>Longer than the wait for a host address, and than a stall is tolerated.</summary>
    private const int FaultSeconds = 18;

    private const int SettlingSeconds = 10;

    private const string Remove = "ip addr del $own dev eth0", Restore = "ip addr add $own dev eth0";

    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(20);

    private static readonly Dictionary<string, (string Make, string Undo)> Changes = new()
    {
        ["remove"] = (Remove, Restore),
        ["flush"] = ("ip addr flush dev eth0", Restore),
        ["renumber"] = ($"ip addr add $other dev eth0; {Remove}", $"{Restore}; ip addr del $other dev eth0"),
        ["restart"] = ("ip addr flush dev eth0; ip link set eth0 down; sleep 4; ip link set eth0 up", Restore),
        ["bridge"] = ("ip link add br0 type bridge; ip link set br0 up; ip link set eth0 master br0; "
            + $"ip addr add $own dev br0; {Remove}", $"ip link del br0; {Restore}"),
    };

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void OwnerWhoseInterfaceJoinsABridge_YieldsToThePeer_AndServesAgainWhenThatFails()
    {
        Serve();

        Run(S1, Changes["bridge"].Make);
        Await(() => Cluster.Lab.Vip.IsOnlyOn(S2.Node), "s2 is not the only owner");
        Probe.WaitUntilServedBy(S2.Node, Limit);
        Await(() => S1.Snapshot?.View?.Authority?.Obstacle == AuthorityObstacle.PeerHoldsAddress,
            "s1 takes itself for the owner");

        S2.Node.Die();
        Probe.WaitUntilServedBy(S1.Node, Limit);
    }

    [Theory]
    [Trait(Category.Name, Category.Extended)]
    [InlineData("remove")]
    [InlineData("flush")]
    [InlineData("renumber")]
    [InlineData("restart")]
    [InlineData("bridge")]
    public void ChangeOfEitherNode_LeavesOneOwner_AlsoWhenItIsUndone(string change)
    {
        Serve();

        foreach (var isOwner in (bool[])[true, false])
        {
            var (from, victim) = (LabClock.Now, Cluster.Nodes.Single(node => Owns(node) == isOwner));
            Run(victim, Changes[change].Make);
            if (isOwner) Last(SettlingSeconds);
            var (settled, owner) = (isOwner ? LabClock.Now : from, Assert.Single(Cluster.Nodes, Owns));
            Last(FaultSeconds);
            Print(string.Concat(Cluster.Nodes.Select(static node => node.Cli("status").Output)));
            Assert.All(Cluster.Nodes, node => Assert.DoesNotContain(
                node.Snapshot!.Groups, static group => group.State == GroupState.Conflict));
            Run(victim, Changes[change].Undo);
            TopologyNetwork.AddDefaultRoute(victim.Node);
            Await(() => Cluster.Nodes.All(static node => node.Snapshot is { Transition: null } now
                && now.View?.Members.Length == 2
                && now.Groups.All(static group => group.State == GroupState.Active)), "the nodes do not recover");

            Print($"Owners: {Cluster.Lab.Vip.Ownership.Since(from)}\n{S2.Cli("incidents").Output}");
            Probe.WaitUntilServedBy(owner.Node, Limit);
            OutageMs(from);
            AssertNoChangeOfOwner(settled);
        }
    }

    private static void Await(Func<bool> condition, string otherwise) =>
        LabClock.WaitUntil(condition, Limit, () => otherwise);

    private bool Owns(HaNode node) => Cluster.Lab.Vip.Holders.Contains(node.Node.Name);

    private void Serve()
    {
        BuildAndServe(TimerProfile.Setup, haproxy: ReferenceHaproxy.Setup);
        Await(() => Cluster.Nodes.All(static node => node.Snapshot!.Nodes.All(static one => !one.Hardware.IsEmpty)),
            "the nodes have not exchanged reports");
    }

    private static void Run(HaNode node, string script) =>
        node.Node.Run("sh", "-ec", $"own={node.Node.Address}/24 other=192.168.1.222/24; {script}");
}
