using System.Text.Json.Nodes;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.LoadBalancing;
using static Ha.Lab.LoadBalancing.LoadBalancerClient;

namespace Ha.EndToEnd.Tests;

/// <summary><c>ha-agent undo</c> for each kind of change, and the guards of addresses.</summary>
public sealed class UndoTests(ITestOutputHelper output) : ClusterScenario(output)
{
    private const string NewFile = "/run/new.cfg", Shop = Laboratory.VirtualAddress + ":8081";

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void EachKindOfChange_IsUndoneInOneStep_OnEitherNode()
    {
        BuildAndServe(Calm, haproxy: ReferenceHaproxy.Failback);
        new LoadBalancerClient(S1.Node).WaitUntilCurrent();
        var (from, original) = (LabClock.Now, S1.Node.Read(HaproxyFile));
        Run(S1, $"ha-agent service add shop --listen {Shop} --server 192.168.1.2:80");

        Assert.Contains($"http://{Shop}", Run(S1, "ha-agent service set shop --listen 192.168.1.100:8088 2>&1"),
            StringComparison.Ordinal);
        Run(S2, "ha-agent undo");
        Assert.Equal("hello", Get(Shop).Body);

        Run(S2, "ha-agent service change-address 192.168.1.100 192.168.1.110");
        Run(S2, "ha-agent undo");
        Assert.DoesNotContain("192.168.1.110", Run(S2, "ha-agent config show"), StringComparison.Ordinal);

        S2.Node.Write(NewFile, $"{original}    http-response set-header {SiteResponse.ReleaseHeader} two\n");
        Run(S2, $"ha-agent files put {HaproxyFile} {NewFile}");
        var edit = (string)JsonNode.Parse(Run(S2, "ha-agent history --json"))![0]!["id"]!;
        Run(S1, "ha-agent certificate add site --self-signed --domain site.test");
        var certificates = Run(S1, "ha-agent certificate list --json");
        Run(S1, "ha-agent certificate renew site");
        Run(S2, "ha-agent undo");
        Assert.Equal(certificates, Run(S2, "ha-agent certificate list --json"));
        Run(S1, $"ha-agent undo {edit}");
        Assert.All(Cluster.Lab.Nodes, node => Assert.Equal(original, node.Read(HaproxyFile)));
        Run(S1, "ha-agent history");

        foreach (var taken in (string[])[S1.Node.Address, S2.Node.Address, "192.168.1.2", "192.168.1.255"])
        {
            var document = JsonNode.Parse(S1.Cli("config", "show", "--secrets").Output)!;
            document["resources"]!.AsArray().Add(JsonNode.Parse(
                $$"""{ "id": "taken", "type": "builtin:vip", "parameters": { "address": "{{taken}}" } }"""));
            S1.Node.Write(NewFile, document.ToJsonString());
            var result = S1.Cli("config", "set", NewFile);
            Assert.True(result.ExitCode == 6, result.ToString());
            Print(result.Error);
        }

        AssertServedAllTheTime(from);
    }

    private SiteResponse Get(string authority) => SiteResponse.Get(Cluster.Lab, $"http://{authority}/");

    private string Run(HaNode node, string line)
    {
        var printed = node.Node.Run("sh", "-c", line);
        Print($"{node.Node.Name}# {line}\n{printed}");
        return printed;
    }
}
