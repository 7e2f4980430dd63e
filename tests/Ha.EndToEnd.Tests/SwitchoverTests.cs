using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Lab.Clusters;
using Ha.Lab.Topologies;

namespace Ha.EndToEnd.Tests;

/// <summary><c>ha-agent switchover</c> on a real pair with HAProxy on both nodes.</summary>
public sealed class SwitchoverTests(ITestOutputHelper output) : ClusterScenario(output)
{
    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void NodeWithoutTheDefaultRouteOfItsPeer_GetsNoAddress_AndLosesItsOwn()
    {
        BuildAndServe(Calm, haproxy: ReferenceHaproxy.Warm);
        S2.Node.Run("ip", "route", "del", "default");
        WaitUntil(IsReported, "the standby is taken for ready");

        Assert.All(["switchover", "switchover --to s2", "standby", "takeover"],
            command => Assert.Equal(4, (command == "takeover" ? S2 : S1).Cli(command.Split(' ')).ExitCode));
        Assert.Equal(4, S1.Cli("switchover", "--to", "s2", "--force").ExitCode);
        TopologyNetwork.AddDefaultRoute(S2.Node);
        WaitUntil(() => !IsReported(), "the problem outlasts its cause");

        S1.Node.Run("ip", "route", "del", "default");
        WaitUntil(() => Cluster.Lab.Vip.IsOnlyOn(S2.Node), "the address stays on the node without a route");
        Probe.WaitUntilServedBy(S2.Node, Soon);

        bool IsReported() =>
            S1.Cli("status").Output.Contains(HostMessages.HostRestoreDefaultRoute("s2").Text, StringComparison.Ordinal);
    }

    [Fact]
    [Trait(Category.Name, Category.Extended)]
    public void StandbyWhoseHeartbeatInterfaceJoinsABridge_NamesThatCause()
    {
        BuildAndServe(Calm, haproxy: ReferenceHaproxy.Warm);

        S2.Node.Run("sh", "-ec", "ip link add br0 type bridge; ip link set br0 up; ip link set eth0 master br0");

        WaitUntil(() => S2.Cli("events").Output.Contains(
            InterfaceMessages.InterfaceIsPort("eth0", null).Text, StringComparison.Ordinal), "the cause is not named");
        WaitUntil(() => S2.Cli("status").Output.Contains(
            $"{WaitMessages.WaitForPortRelease("eth0")}", StringComparison.Ordinal), "status lacks the cause");
    }

    [Fact]
    [Trait(Category.Name, Category.Extended)]
    public void StandbyThatGetsAnotherAddress_NamesThatCause()
    {
        BuildAndServe(Calm, haproxy: ReferenceHaproxy.Warm);

        S2.Node.Run("sh", "-ec",
            $"ip address delete {S2.Node.Address}/24 dev eth0; ip address add 192.168.1.213/24 dev eth0");

        WaitUntil(() => S2.Cli("status").Output.Contains(
            DuplicateNodeMessages.HealthAddressLost("s2", [S2.Node.Address]).Text, StringComparison.Ordinal),
            "status lacks the cause");
    }

    [Fact]
    [Trait(Category.Name, Category.Extended)]
    public void WithoutArguments_TheVirtualIpMovesToTheOtherNode_AndBack()
    {
        BuildAndServe(Calm, haproxy: ReferenceHaproxy.Warm);

        foreach (var target in (HaNode[])[S2, S1])
        {
            var ready = $"{target.Node.Name} is ready for failover";
            WaitUntil(() => S2.Cli("status").Output.Contains(ready, StringComparison.Ordinal), "no node is ready");

            var switchover = S2.Cli("switchover");

            Assert.True(switchover.ExitCode == 0, switchover.Output + switchover.Error);
            WaitUntil(() => Cluster.Lab.Vip.IsOnlyOn(target.Node), "the virtual IP has not moved");
            Assert.All(S2.Snapshot!.Nodes, static node => Assert.Equal(NodeMode.Active, node.Mode));
        }
    }
}
