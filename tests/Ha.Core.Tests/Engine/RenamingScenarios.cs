using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using Ha.Core.Scheduling.WhatIf;

namespace Ha.Core.Tests.Engine;

/// <summary>What gets another id, or another place in its group, goes on.</summary>
public sealed class RenamingScenarios
{
    private static readonly TimeSpan Long = TimeSpan.FromSeconds(30);

    [Fact]
    public void AddressGetsANewId_NothingIsStopped()
    {
        var cluster = Started();

        // What an operator writes by hand leaves open what is right as it is.
        Configure(cluster, """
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

        Assert.True(cluster["s1"].Runs("address"));
        Assert.False(cluster["s1"].Runs(ScenarioCluster.Group));
        Assert.Empty(Changes(cluster));
        Assert.Contains("Monitor address", cluster["s1"].Operations.Select(static one => one.Text));
    }

    [Fact]
    public void ServiceGetsANewId_ItMovesUnderThatLater()
    {
        var cluster = Started();

        Configure(cluster, Web("address", "proxy"));
        Assert.Empty(Changes(cluster));

        cluster["s1"].Ask(HaproxyCluster.Ask(CommandKind.Standby));
        cluster.RunUntil(() => cluster["s2"].Runs("proxy") && cluster.IsAtRest(), Long);
        Assert.Equal(["Stop proxy", "Stop address"], Changes(cluster, "s1"));
        Assert.Equal(["Start address", "Start proxy"], Changes(cluster, "s2"));
    }

    [Theory]
    [InlineData("check_url", "http://127.0.0.1:85/", false)]
    [InlineData("stop_grace", "3", false)]
    [InlineData("unit", "other.service", true)]
    public void ChangedHaproxy_RestartsOnlyForItsCommandLine_AsPredicted(string name, string value, bool restarts)
    {
        var cluster = HaproxyCluster.Warm();
        foreach (var node in cluster.Names) cluster[node].Operations.Clear();
        var present = cluster["s1"].History.Current!.Document;
        var haproxy = present.Resources.Single(static resource => resource.Id == HaproxyCluster.Haproxy);
        var changed = haproxy with { Parameters = haproxy.Parameters.SetItem(name, value) };
        var next = present with { Resources = present.Resources.Replace(haproxy, changed) };

        Configure(cluster, System.Text.Encoding.UTF8.GetString(ConfigurationText.Write(next)));

        Assert.Equal(restarts, Changes(cluster).Count > 0);
        Assert.Equal(restarts, RestartedResources.Find(
            DocumentCompiler.Compile(present, ["s1", "s2"]), DocumentCompiler.Compile(next, ["s1", "s2"])).Any());
    }

    [Fact]
    public void MembersChangePlaces_NothingIsStopped()
    {
        var cluster = Started();
        Configure(cluster, Web("address", "proxy"));

        Configure(cluster, Web("address", "proxy").Replace("[\"address\", \"proxy\"]", "[\"proxy\", \"address\"]",
            StringComparison.Ordinal));

        Assert.Empty(Changes(cluster));
    }

    [Fact]
    public void SomethingNewComesBetween_OnlyWhatIsBehindItWaitsForIt()
    {
        var cluster = Started();
        Configure(cluster, Web("address", "proxy"));

        Configure(cluster, Web("address", "proxy")
            .Replace("[\"address\", ", "[\"address\", \"disk\", ", StringComparison.Ordinal)
            .Replace("\"resources\": [", "\"resources\": [ { \"id\": \"disk\", \"type\": \"heartbeat:disk\" },",
                StringComparison.Ordinal));

        Assert.Equal(["Stop proxy", "Start disk", "Start proxy"], Changes(cluster));
    }

    [Fact]
    public void AgentThatKeepsItsStateByTheId_TheFormerStopsBeforeTheNewOneStarts()
    {
        var cluster = Started();
        Configure(cluster, Web("address", "proxy", "ocf:heartbeat:anything"));
        var before = Changes(cluster).Count;

        Configure(cluster, Web("address", "gate", "ocf:heartbeat:anything"));

        Assert.Equal(["Stop proxy", "Start gate"], Changes(cluster).Skip(before));
        Assert.False(cluster["s1"].Runs("proxy"));
    }

    [Fact]
    public void AnotherAddressUnderANewId_TakesThePlaceOfTheFormer()
    {
        var cluster = Started();

        Configure(cluster, Web("other", "haproxy").Replace("192.168.1.100", "192.168.1.101", StringComparison.Ordinal));

        Assert.Contains($"Stop {ScenarioCluster.Group}", Changes(cluster));
        Assert.Contains("Start other", Changes(cluster));
    }

    private static string Web(string address, string service, string type = "heartbeat:haproxy") => $$"""
        {
          "resources": [
            { "id": "{{address}}", "type": "builtin:vip",
              "parameters": { "address": "192.168.1.100", "prefix": "24", "interface": "eth0", "label": "eth0:0" } },
            { "id": "{{service}}", "type": "{{type}}" }
          ],
          "groups": [ { "id": "web", "members": ["{{address}}", "{{service}}"] } ],
          "locations": [ { "id": "home", "resource": "web", "node": "s1", "score": 100 } ]
        }
        """;

    private static ScenarioCluster Started()
    {
        var cluster = new ScenarioCluster();
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Runs(ScenarioCluster.Proxy) && cluster.IsAtRest(), Long);
        cluster.Run(TimeSpan.FromSeconds(1));
        foreach (var name in cluster.Names) cluster[name].Operations.Clear();
        return cluster;
    }

    private static void Configure(ScenarioCluster cluster, string document)
    {
        var version = cluster["s1"].History.Current!.Version;
        cluster["s1"].Ask(HaproxyCluster.Ask(CommandKind.Configure) with
        {
            Document = System.Text.Encoding.UTF8.GetBytes(document), ExpectedVersion = version.ToString(),
        });
        Assert.Null(cluster["s1"].LastAnswer!.Rejection);
        cluster.RunUntil(() => cluster.Names.All(name => cluster[name].History.Current!.Version > version)
            && cluster.IsAtRest(), Long);
        cluster.Run(TimeSpan.FromSeconds(2));
    }

    private static List<string> Changes(ScenarioCluster cluster) =>
        [.. cluster.Names.SelectMany(name => Changes(cluster, name))];

    private static List<string> Changes(ScenarioCluster cluster, string name) =>
    [
        .. cluster[name].Operations.Select(static one => one.Text).Where(static text =>
            text.StartsWith("Start", StringComparison.Ordinal) || text.StartsWith("Stop", StringComparison.Ordinal)),
    ];
}
