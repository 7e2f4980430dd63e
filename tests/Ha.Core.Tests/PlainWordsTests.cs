using System.Net;
using System.Text.RegularExpressions;
using Ha.Core.Catalog;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Setup;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;
using Ha.Core.Primitives;
using Ha.Core.Scheduling.WhatIf;
using Ha.Core.Tests.Catalog;
using Ha.Core.Tests.Engine;
using Ha.Core.Tests.Fencing;
using static Ha.Core.Tests.Engine.HaproxyCluster;

namespace Ha.Core.Tests;

/// <summary>The user of a pair with HAProxy and a virtual IP need not learn Pacemaker's or Heartbeat's terms.</summary>
public sealed partial class PlainWordsTests
{
    private const string Clone = "haproxy-clone";

    [Fact]
    public void PairOfSetup_DescribesItsFaultsInPlainWords()
    {
        var cluster = StartPair();
        HashSet<string> texts = [];
        Action[] steps =
        [
            cluster.StartAll, cluster["s2"].BreakHaproxy, cluster["s1"].BreakHaproxy,
            () => cluster["s1"].Fate = cluster["s2"].Fate = static _ => null,
            () => Assert.Null(cluster["s2"].Submit(Ask(CommandKind.Cleanup) with { Group = GroupName.Of(Clone) })),
            () => cluster["s1"].Ask(Ask(CommandKind.Standby)), () => cluster["s1"].Ask(Ask(CommandKind.Online)),
            () => cluster.CutBoth("s1", "s2"), cluster.HealAll, cluster["s2"].PowerOff,
        ];
        foreach (var step in steps)
        {
            step();
            for (var second = 0; second < 8; second++)
            {
                cluster.Run(Second);
                texts.AddRange(TextsOf(cluster));
            }
        }

        var events = cluster.Names.SelectMany(name => cluster[name].Events).ToList();
        Assert.Contains(events, static reported => reported.Data.GetValueOrDefault("group") == Clone);
        AssertPlain(texts.Concat(events.Select(static reported => reported.Sentence)));
    }

    [Fact]
    public void Catalog_HasTheTermsOnlyForConstraintsThatUsersWrite() => AssertPlain(CatalogSamples.Classes
        .SelectMany(CatalogSamples.Entries).SelectMany(CatalogSamples.Of)
        .Where(static message => !message.Is(nameof(HandoverMessages.HandoverObstacleClone))
            && !message.Is(nameof(HandoverMessages.HandoverObstacleColocation))
            && !message.Is(nameof(PlacementMessages.PlacementNoPartnerInstance)))
        .Select(static message => message.Text));

    [Theory]
    [InlineData("ha.blog", "blog")]
    [InlineData("ha.blog:path.api.v2", "blog/api/v2")]
    [InlineData("ha.blog:path.0123456789ab", "blog/…")]
    [InlineData("web", null)]
    public void GeneratedBackend_IsNamedByItsServiceAndPath(string backend, string? site) =>
        Assert.Equal(site, ProxyNames.SiteOf(backend));

    private static ScenarioCluster StartPair()
    {
        var cluster = new ScenarioCluster();
        var vip = ClusterLayout.RoutedAddress(IPAddress.Parse("192.168.1.100"), 24);
        var layout = new ClusterLayout
        {
            Addresses = [vip with { Parameters = vip.Parameters.Remove("interface") }], Lease = 0,
            WarmHaproxy = ClusterLayout.Haproxy(null),
        };
        var document = layout.NewDocument("s1", 2) with { Checks = [] };
        foreach (var name in cluster.Names)
            cluster[name].History = ConfigurationHistory.Empty.Adopt(document, "setup", cluster.Clock.Wall, "");
        return cluster;
    }

    private static IEnumerable<string> TextsOf(ScenarioCluster cluster)
    {
        var (snapshot, health, state) = (cluster["s1"].Snapshot, cluster["s1"].Health(), cluster["s1"].PlannerState);
        var active = cluster.Options("s1", 1).Configuration;
        var assumed = Assumption.NodeFails(active, state, "s1").State ?? state;
        return
        [
            health.Sentence, .. health.Problems.Select(static problem => $"{problem.Sentence} {problem.Remedy}"),
            .. snapshot.Groups.Select(static group => group.Reason), snapshot.Transition?.Why ?? "",
            .. snapshot.Operations.Select(static operation => $"{operation.Title} {operation.Detail}"),
            .. snapshot.Operations.SelectMany(static operation => operation.Steps).Select(static step => step.Title),
            WalkText.Of(active, SimulatedWalk.Run(active, state, assumed), [], "", scores: false),
        ];
    }

    private static void AssertPlain(IEnumerable<string> texts)
    {
        var found = texts.Where(static text => Jargon().IsMatch(text)).Distinct().ToList();
        Assert.True(found.Count == 0, string.Join('\n', found));
    }

    // The sample of a fact is its name in angle brackets, and an option such as clone-max is a name too.
    [GeneratedRegex(@"(?<!<)\b(clones?\b(?!-max|-node)|colocat|coordinator|initdead)",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Jargon();
}
