using Ha.Core.Contracts;
using Ha.Lab.Clusters;
using Xunit.Abstractions;

namespace Ha.EndToEnd.Tests;

/// <summary><c>ha-agent switchover</c> on a real pair with HAProxy on both nodes.</summary>
public sealed class SwitchoverTests(ITestOutputHelper output) : ClusterScenario(output)
{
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
