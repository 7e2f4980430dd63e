using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Primitives;
using static Ha.Core.Tests.Engine.HaproxyCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>One change replaces a virtual IP and a unit by a virtual IP with a warm HAProxy.</summary>
public sealed class ReplacementScenarios
{
    private const string Old = """
        {
          "options": { "noQuorumPolicy": "ignore", "failback": false },
          "resources": [
            { "id": "old-vip", "type": "builtin:vip", "parameters": { "address": "192.168.1.100", "prefix": "24" } },
            { "id": "unit", "type": "systemd:haproxy" }
          ],
          "groups": [ { "id": "web", "members": ["old-vip", "unit"] } ]
        }
        """;

    private readonly ScenarioCluster cluster = new(AutoFailback.Off);

    public ReplacementScenarios()
    {
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Runs(Haproxy) && cluster.IsAtRest(), Long);
        Configure(Old);
        cluster["s2"].Ask(Ask(CommandKind.Takeover));
        cluster.RunUntil(() => cluster["s2"].Runs("unit") && ConfiguredCluster.Ended(cluster["s2"]), Long);
        foreach (var name in cluster.Names)
        {
            cluster[name].Operations.Clear();
            cluster[name].Events.Clear();
        }

        cluster["s2"].Takes = static run => run.Kind == OperationKind.Stop ? Second : null;
    }

    [Fact]
    public void SameUnitAndAddress_NothingIsStopped()
    {
        Configure(Warm("\"unit\": \"haproxy.service\"", "", "s2"));

        Assert.DoesNotContain(cluster["s2"].Operations, static done =>
            done.Text.StartsWith("St", StringComparison.Ordinal));
        AssertServedBy("s2");
    }

    [Theory]
    [InlineData("s1")]
    [InlineData("s2")]
    public void OtherParameters_TheOldResourcesStopFirst(string preferred)
    {
        Configure(Warm("", ", \"interface\": \"eth0\", \"label\": \"eth0:0\"", preferred));

        Assert.True(First("s2", "Probe haproxy") >= First("s2", "Stop unit") + Second);
        Assert.True(First("s2", "Start haproxy") >= First("s2", "Stop unit") + Second);
        Assert.True(First("s2", "Probe vip") >= First("s2", "Stop old-vip"));
        Assert.True(First(preferred, "Start vip") >= First("s2", "Stop old-vip"));
        AssertServedBy(preferred);
    }

    [Fact]
    public void OldUnitCannotBeStopped_TheAddressGetsNoSecondOwner()
    {
        cluster["s2"].Fate = run =>
        {
            // As on a real host, the probe of the new resource finds the address that the old one still holds.
            if (run is { Kind: OperationKind.Probe, Resource.Id: "vip" }) cluster["s2"].Gains("vip");
            return run is { Kind: OperationKind.Stop, Resource.Id: "unit" } ? OperationOutcome.Failed : null;
        };

        Configure(Warm("", ", \"interface\": \"eth0\"", "s2"));

        Assert.DoesNotContain("Start vip",
            cluster.Names.SelectMany(name => cluster[name].Operations).Select(static done => done.Text));
        Assert.Equal(["s2"], cluster.HoldersOf("vip"));
    }

    private static string Warm(string haproxy, string vip, string preferred) => $$"""
        {
          "options": { "noQuorumPolicy": "ignore", "failback": true },
          "resources": [
            { "id": "haproxy", "type": "builtin:haproxy", "parameters": { {{haproxy}} } },
            { "id": "vip", "type": "builtin:vip", "parameters": { "address": "192.168.1.100", "prefix": "24"{{vip}} } }
          ],
          "clones": [ { "id": "haproxy-clone", "resource": "haproxy" } ],
          "locations": [ { "id": "home", "resource": "vip", "node": "{{preferred}}", "score": 100 } ],
          "colocations": [ { "id": "with", "resource": "vip", "with": "haproxy-clone" } ],
          "orders": [ { "id": "before", "first": "haproxy-clone", "then": "vip", "kind": "optional" } ]
        }
        """;

    private MonotonicTime First(string node, string operation) =>
        cluster[node].Operations.First(done => done.Text == operation).At;

    private void AssertServedBy(string node)
    {
        Assert.Equal([node], cluster.HoldersOf("vip"));
        Assert.Equal(["s1", "s2"], cluster.HoldersOf(Haproxy));
        Assert.Empty(cluster.HoldersOf("old-vip").Concat(cluster.HoldersOf("unit")));
        Assert.DoesNotContain(cluster.Names.SelectMany(name => cluster[name].Events),
            static reported => reported.Severity >= EventSeverity.Error);
    }

    private void Configure(string document)
    {
        cluster["s1"].Ask(Ask(CommandKind.Configure) with
        {
            Document = System.Text.Encoding.UTF8.GetBytes(document),
            ExpectedVersion = cluster["s1"].History.Current!.Version.ToString(),
        });
        Assert.Null(cluster["s1"].LastAnswer!.Rejection);
        cluster.RunUntil(() => ConfiguredCluster.Ended(cluster["s1"]), Long);
        cluster.Run(Second);
    }
}
