using System.Text.Json.Nodes;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Clusters;

namespace Ha.EndToEnd.Tests;

/// <summary>The cluster configuration between real agents, while clients are served.</summary>
public sealed class ConfigurationTests(ITestOutputHelper output) : ClusterScenario(output)
{
    private const string File = "/run/new.json";

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void DocumentGivenToAnyNode_IsAdoptedByAll_AndByTheOneThatWasAway_AndNoClientNotices()
    {
        BuildAndServe(Calm, nodes: 3);
        var began = LabClock.Now;
        S3.StopAgent();
        WaitUntil(() => S1.View("s3") is { State: NodeState.Left }, "s3 does not leave");

        S2.Node.Write(File, WithPriority(S2, 7));
        AssertDone(S2.Cli("config", "set", File, "--reason", "the address matters most", "--wait"));
        WaitUntil(() => IsAt(S1, "2.0") && IsAt(S2, "2.0"), "the document does not reach both");
        Assert.Equal(S1.Cli("config", "show").Output, S2.Cli("config", "show").Output);
        Assert.Contains("the address matters most", S1.Cli("config", "history").Output, StringComparison.Ordinal);

        // Made from a version that is not the present one any more: refused, and nothing changes.
        S1.Node.Write(File, S2.Node.Read(File));
        var stale = S1.Cli("config", "set", File, "--expect", "1.0", "--wait");
        Assert.True(stale.ExitCode == 4, $"exit code {stale.ExitCode}: {stale.Output}{stale.Error}");
        WaitUntil(() => IsAt(S1, "2.0"), "s1 runs another version");

        S3.StartAgent();
        WaitUntil(() => IsAt(S3, "2.0"), "the node that was away does not get the document");
        AssertDone(S3.Cli("config", "rollback", "1.0", "--wait"));
        WaitUntil(() => Cluster.Nodes.All(node => IsAt(node, "3.0")), "the earlier version does not come back");
        Assert.DoesNotContain("\"priority\": 7", S1.Cli("config", "show").Output, StringComparison.Ordinal);
        AssertServedAllTheTime(began);
    }

    [Fact]
    public void AddressGetsAnotherId_ItGoesOn_AndNoClientNotices()
    {
        BuildAndServe(Patient);
        var began = LabClock.Now;

        // As somebody writes it by hand: interface and label are left out.
        S1.Node.Write(File, """
            {
              "resources": [
                { "id": "address", "type": "builtin:vip",
                  "parameters": { "address": "192.168.1.100", "prefix": "24" } },
                { "id": "haproxy", "type": "heartbeat:haproxy" }
              ],
              "groups": [ { "id": "web", "members": ["address", "haproxy"] } ],
              "locations": [ { "id": "web-prefers-s1", "resource": "web", "node": "s1", "score": 100 } ]
            }
            """);
        var set = S1.Cli("config", "set", File, "--expect", "1.0", "--wait");
        AssertDone(set);
        Assert.Contains("web runs on s1", set.Output, StringComparison.Ordinal);
        WaitUntil(() => IsAt(S1, "2.0") && IsAt(S2, "2.0"), "the document does not reach both");

        // Longer than the lease that the kernel has of it.
        Last(5);
        AssertServedAllTheTime(began);
        Assert.DoesNotContain(S1.Events, static one => one.Kind == EventKind.AddressLost);
    }

    [Fact]
    public void OneNodeLacksAnInterface_CheckAndSetNameThatNode_AndListUncheckedNodes()
    {
        BuildAndServe(Calm, nodes: 3);
        foreach (var node in new[] { S1, S3 }) node.Node.Run("ip", "link", "add", "storage0", "type", "bridge");
        var document = JsonNode.Parse(S1.Cli("config", "show").Output)!;
        document["resources"]!.AsArray().Add(JsonNode.Parse("""
            { "id": "storage", "type": "builtin:vip",
              "parameters": { "address": "10.9.9.1", "prefix": "24", "interface": "storage0" } }
            """));
        S1.Node.Write(File, document.ToJsonString());

        Assert.All([S1.Cli("config", "check", File), S1.Cli("config", "set", File, "--no-wait")], output =>
        {
            AssertDone(output);
            Assert.Contains("s2: storage: interface storage0 ", output.Output + output.Error,
                StringComparison.Ordinal);
        });

        S2.StopAgent();
        WaitUntil(() => S1.View("s2") is { State: NodeState.Left }, "s2 does not leave");
        var check = S1.Cli("config", "check", File);
        AssertDone(check);
        Assert.Contains("prerequisites on s2 were not checked", check.Error, StringComparison.Ordinal);
        Assert.DoesNotContain("storage0", check.Output, StringComparison.Ordinal);
    }

    [Fact]
    public void InterfaceThatNoNodeHas_IsCorrected_TheServiceStartsAtOnce()
    {
        BuildAndServe(Calm);
        var good = S1.Cli("config", "show").Output;
        S1.Node.Write("/run/good.json", good);
        S1.Node.Write(File, good.Replace("\"eth0", "\"eth1", StringComparison.Ordinal));
        Assert.Equal(6, S1.Cli("config", "set", File, "--wait").ExitCode);
        S1.Cli("config", "set", File, "--force", "--wait");
        var condition = WaitMessages.WaitForInterface("eth1").Description;
        var missing = $"s1 is the preferred node but is waiting for {condition}; s2 is waiting for {condition}";
        WaitUntil(
            () => Cluster.Nodes.All(node => node.Cli("status", "--verbose").Output
                .Contains(missing, StringComparison.Ordinal)),
            "status does not name the missing interface");

        var set = S1.Cli("config", "set", "/run/good.json", "--expect", "2.0", "--wait");

        AssertDone(set);
        Assert.Contains(" runs on s1", set.Output, StringComparison.Ordinal);
        Probe.WaitUntilServedBy(S1.Node, Soon);
    }

    private static bool IsAt(HaNode node, string version) =>
        node.Snapshot is { Transition: null } now && now.ConfigurationVersion == version;

    private static void AssertDone(CommandResult result) =>
        Assert.True(result.ExitCode == 0, result.Output + result.Error);

    private static string WithPriority(HaNode node, int priority)
    {
        var document = JsonNode.Parse(node.Cli("config", "show").Output)!;
        var address = document["resources"]!.AsArray()
            .Single(one => one!["type"]!.GetValue<string>() == "builtin:vip")!;
        var meta = address["meta"]?.AsObject() ?? [];
        meta["priority"] = priority;
        address["meta"] = meta;
        return document.ToJsonString();
    }
}
