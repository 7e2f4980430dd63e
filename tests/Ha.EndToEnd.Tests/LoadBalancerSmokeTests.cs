using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.LoadBalancing;
using static Ha.Lab.LoadBalancing.LoadBalancerClient;

namespace Ha.EndToEnd.Tests;

/// <summary>The commands for services and files, on a cluster that serves the user's own frontend.</summary>
public sealed class LoadBalancerSmokeTests(ITestOutputHelper output) : ClusterScenario(output)
{
    private const string NewFile = "/run/new.cfg";

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void ServiceAndFileChanges_ReachBothNodes_WithoutAFailedRequest()
    {
        BuildAndServe(Calm, haproxy: ReferenceHaproxy.Failback);
        var client = new LoadBalancerClient(S1.Node);
        client.WaitUntilCurrent();
        var (from, original) = (LabClock.Now, S1.Node.Read(HaproxyFile));

        Run(S1, "ha-agent service add shop --listen 192.168.1.100:8081 --server 192.168.1.2:80 --wait");
        Assert.Equal("hello", Get(Laboratory.VirtualAddress + ":8081").Body);
        AssertOnBothNodes(original, release: "");

        var changed = $"{original}    http-response set-header {SiteResponse.ReleaseHeader} two\n";
        S2.Node.Write(NewFile, changed);
        Run(S1, $"ha-agent files add {HaproxyFile} --wait");
        Run(S2, $"ha-agent files put {HaproxyFile} - --reason header --wait <{NewFile}");
        AssertOnBothNodes(changed, release: "two");
        Assert.Equal("header", client.History[0].Reason);

        S1.Node.Write(NewFile, changed + "    no-such-keyword\n");
        var invalid = S1.Cli("files", "put", HaproxyFile, NewFile, "--wait");
        Assert.True(invalid.ExitCode == 6, invalid.ToString());
        Assert.Contains($"{HaproxyFile}:{changed.Split('\n').Length}:", invalid.Error, StringComparison.Ordinal);
        AssertOnBothNodes(changed, release: "two");

        Run(S2, "ha-agent files rollback --wait");
        AssertOnBothNodes(original, release: "");
        AssertServedAllTheTime(from);

        S1.Node.Die();
        Probe.WaitUntilServedBy(S2.Node, Soon);
        Assert.Equal("hello", Get(Laboratory.VirtualAddress + ":8081").Body);
    }

    private void AssertOnBothNodes(string content, string release) => Assert.All(Cluster.Lab.Nodes, node =>
    {
        var response = Get(node.Address);
        Assert.Equal(content, node.Read(HaproxyFile));
        Assert.Equal(("hello", release), (response.Body, response.Release));
    });

    private SiteResponse Get(string authority) => SiteResponse.Get(Cluster.Lab, $"http://{authority}/");

    private void Run(HaNode node, string line) => Print($"{node.Node.Name}# {line}\n{node.Node.Run("sh", "-c", line)}");
}
