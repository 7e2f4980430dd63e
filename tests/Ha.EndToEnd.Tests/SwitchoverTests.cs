using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Lab.Clusters;
using Ha.Lab.Topologies;
using Xunit.Abstractions;

namespace Ha.EndToEnd.Tests;

/// <summary><c>ha-agent switchover</c> on a real pair with HAProxy on both nodes.</summary>
public sealed class SwitchoverTests(ITestOutputHelper output) : ClusterScenario(output)
{
    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void NodeWithoutTheDefaultRouteOfItsPeer_NeedsForce_AndIsAProblemUntilItHasOne()
    {
        BuildAndServe(Calm, haproxy: ReferenceHaproxy.Warm);
        S2.Node.Run("ip", "route", "del", "default");
        WaitUntil(IsReported, "the standby is taken for ready");

        Assert.All(["switchover", "switchover --to s2", "standby", "takeover"],
            command => Assert.Equal(4, (command == "takeover" ? S2 : S1).Cli(command.Split(' ')).ExitCode));
        Assert.Equal(0, S1.Cli("switchover", "--force").ExitCode);
        WaitUntil(IsReported, "the owner is taken for healthy");
        TopologyNetwork.AddDefaultRoute(S2.Node);
        WaitUntil(() => !IsReported(), "the problem outlasts its cause");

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
