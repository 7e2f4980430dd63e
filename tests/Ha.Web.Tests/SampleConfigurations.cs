using System.Text;
using System.Text.Json.Nodes;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Configuration.Versions;
using Ha.Core.Primitives;
using Ha.Web.Model;

namespace Ha.Web.Tests;

/// <summary>Configurations of the nodes s1 and s2, and their validation by the real reader.</summary>
internal static class SampleConfigurations
{
    public const string ClassicAddress = "192.168.1.100/24/eth0:0";

    /// <summary>As <c>ha-agent setup --service haproxy</c> writes it.</summary>
    public const string Setup = """
        {"options":{"noQuorumPolicy":"ignore","failback":false},
         "resourceDefaults":{"migrationThreshold":3,"failureTimeout":"5min"},
         "resources":[
           {"id":"haproxy","type":"builtin:haproxy","parameters":{"unit":"haproxy.service"},
            "operations":[{"name":"monitor","interval":"1s","timeout":"5s"}]},
           {"id":"vip","type":"builtin:vip","parameters":{"address":"192.168.1.100","lease":"2","prefix":"24"},
            "meta":{"multipleActive":"stopUnexpected"},
            "operations":[{"name":"monitor","interval":"1s","timeout":"5s"}]}],
         "clones":[{"id":"haproxy-clone","resource":"haproxy"}],
         "locations":[{"id":"vip-prefers-s1","resource":"vip","node":"s1","score":100}],
         "colocations":[{"id":"vip-with-haproxy-clone","resource":"vip","with":"haproxy-clone"}],
         "orders":[{"id":"haproxy-clone-before-vip","first":"haproxy-clone","then":"vip","kind":"optional"}],
         "checks":[{"id":"service","type":"service","effect":{"group":"vip"}}]}
        """;

    /// <summary>As the classic haresources is imported: the group has the id of its first member.</summary>
    public const string Classic = $$$"""
        {"options":{"noQuorumPolicy":"ignore","failback":true},
         "resources":[
           {"id":"{{{ClassicAddress}}}","type":"builtin:vip",
            "parameters":{"address":"192.168.1.100","interface":"eth0","label":"eth0:0","prefix":"24"}},
           {"id":"haproxy","type":"heartbeat:haproxy"}],
         "groups":[{"id":"{{{ClassicAddress}}}","members":["{{{ClassicAddress}}}","haproxy"]}],
         "locations":[{"id":"classic-prefers-s1","resource":"{{{ClassicAddress}}}","node":"s1","score":100}],
         "fencing":{"enabled":false}}
        """;

    public static readonly ImmutableArray<string> Nodes = ["s1", "s2"];

    public static ConfigurationTree Tree(string text) => new(JsonNode.Parse(text)!.AsObject());

    public static ConfigurationReading Read(string text) => ConfigurationReader.Read(
        Encoding.UTF8.GetBytes(text), new(Nodes, TimeSpan.FromSeconds(30), TimeSpan.FromSeconds(2)));

    /// <summary>Asserts that a configuration has no errors, and returns it.</summary>
    public static ConfigurationDocument Valid(ConfigurationTree tree)
    {
        var reading = Read(tree.Root.ToJsonString());
        Assert.True(reading.Document is not null, string.Join('\n', reading.Findings));
        return reading.Document;
    }

    /// <summary>What the API returns for a text, without a simulation.</summary>
    public static ConfigurationCheck Check(string active, string text)
    {
        var reading = Read(text);
        return new()
        {
            Remarks = [.. reading.Findings.Select(finding => new DocumentRemark(
                finding.Pointer, finding.Severity == FindingSeverity.Error, finding.Problem, finding.Advice))],
            Differences = reading.Document is null ? []
                : [.. ConfigurationDiff.Between(Read(active).Document!, reading.Document)
                    .Select(change => new ConfigurationDifference(change.Pointer, change.Old, change.New))],
        };
    }

    public static Simulation Simulation(params SimulatedStep[] steps) =>
        new() { Suppositions = [], Groups = [], Steps = [.. steps], Remarks = [], Settles = true };
}
