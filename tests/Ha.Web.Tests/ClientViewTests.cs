using Ha.Core.Monitoring.Health;
using Ha.Web.Components.Live;
using Ha.Web.Components.Nodes;
using Ha.Web.Components.Overview;
using Ha.Web.Model;
using static Ha.Web.Tests.RenderedPage;
using static Ha.Web.Tests.SampleCluster;

namespace Ha.Web.Tests;

/// <summary>The banner and the cards show what clients experience, not only what runs.</summary>
public sealed class ClientViewTests
{
    private static readonly ClusterSnapshot Cluster = AtRest();
    private static readonly VerdictProblem Down = SampleIncidents.ProbeFailed;

    [Fact]
    public async Task Banner_ShowsTheDurationAndIncidentOfEachProblemAndMarksPlannedOnes()
    {
        var health = Health(
            Down with { Since = Then.AddSeconds(-41), Incident = "a" },
            SampleIncidents.NodeLost with { Since = Then.AddSeconds(-124), Incident = "b", IsPlanned = true });

        var html = await OfAsync<VerdictPanel>(Live(Cluster), change: live => live with { Health = health });

        Assert.All(["for 42.0 s", "for 2 min 5 s", "href=\"incidents/a\"", "href=\"incidents/b\"", "tag planned"],
            text => Assert.Equal(1, Count(html, text)));
    }

    [Theory]
    [InlineData(VerdictLevel.Down, SampleIncidents.Group, Tone.Bad)]
    [InlineData(VerdictLevel.Down, "another", Tone.Good)]
    [InlineData(VerdictLevel.Warning, SampleIncidents.Group, Tone.Good)]
    public void ActiveGroup_IsRedOnlyForItsOwnDownProblem(VerdictLevel level, string group, Tone tone)
    {
        var status = new GroupStatus(Cluster, Health(Down with { Level = level, Group = group }), Cluster.Groups[0]);

        Assert.Equal((tone, tone), (status.Appearance.Tone, status.On(Cluster.Nodes[0]).Tone));
    }

    [Fact]
    public async Task DownProblem_TurnsTheCardRed() => Assert.Contains(
        "hero tone-bad",
        await OfAsync<ClusterOverview>(Live(Cluster), change: live => live with { Health = Health(Down) }),
        StringComparison.Ordinal);

    [Fact]
    public async Task TwoOwners_BothAreInConflictAndNeitherIsShownAsMerelyUnreachable()
    {
        var cluster = SplitBrain(Then);

        var html = await OfAsync<ClusterOverview>(Live(cluster));

        Assert.Contains("hero tone-bad", html, StringComparison.Ordinal);
        Assert.Contains("on s1 and s2 at once", html, StringComparison.Ordinal);
        Assert.Equal(2, Count(html, "slot tone-bad"));
        Assert.DoesNotContain(NodeAppearance.Of(cluster.Nodes[1]).Meaning, html, StringComparison.Ordinal);
        Assert.Contains(SampleIncidents.Address, NodeText.Role(cluster, cluster.Nodes[1]), StringComparison.Ordinal);
    }

    [Fact]
    public void ForeignHostWithTheAddress_IsNamedByItsMacAndTheStandbyStaysReady()
    {
        var duplicate = SplitBrain(Then).Duplicates[0] with { OtherNode = null };
        var status = new GroupStatus(Cluster with { Duplicates = [duplicate] }, Health(Down), Cluster.Groups[0]);

        Assert.Contains(duplicate.Hardware, status.Holder, StringComparison.Ordinal);
        Assert.Equal([Tone.Bad, Tone.Neutral], Cluster.Nodes.Select(node => status.On(node).Tone));
    }

    [Fact]
    public async Task NodesPage_ShowsEachProbedPortOfTheServiceAndTheStandby()
    {
        var html = await OfAsync<NodesView>(Live(Cluster with { ServiceProbes = SampleIncidents.Probes(Then) }));

        Assert.Equal((1, 2, 1),
            (Count(html, "192.168.1.100:80 HTTP"), Count(html, "192.168.1.100:443 TLS"),
                Count(html, "detail\">connection refused")));
    }

    [Theory]
    [InlineData(null, false, false, Tone.Good)]
    [InlineData("refused", false, false, Tone.Bad)]
    [InlineData("refused", true, false, Tone.Warning)]
    [InlineData("timed out", false, true, Tone.Unknown)]
    public void Probe_IsRedOnlyIfClientsFail(string? problem, bool isStandby, bool isNeverReached, Tone tone) =>
        Assert.Equal(tone, ProbeAppearance.Of(SampleIncidents.Probes(Then)[0] with
        {
            Problem = problem, IsStandby = isStandby, IsNeverReached = isNeverReached,
        }).Tone);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task InvalidFileOnTheStandby_TheReasonReplacesEverySwitchoverButton(bool isWarm)
    {
        var cluster = (isWarm ? SwitchoverImpactTests.Warm() : Cluster)
            .WithHaproxy("s2", new ServiceConfiguration("haproxy", "", "unknown keyword"));

        var overview = await OfAsync<ClusterOverview>(Live(cluster));
        var nodes = await OfAsync<NodesView>(Live(cluster));

        var reason = Assert.Single(FailoverCandidates.Of(cluster, cluster.Groups[0])).Against;
        Assert.Contains($"<span>Not ready for failover: {reason}</span>", overview, StringComparison.Ordinal);
        Assert.Contains($"Not ready for failover: {reason}", nodes, StringComparison.Ordinal);
        Assert.Equal(0, Count(overview, "Switchover to s2") + Count(nodes, "Switch all to s2"));
    }

    [Fact]
    public async Task NodeWithoutHeartbeats_HasOneWordForItsState()
    {
        var cluster = SplitBrain(Then) with { Duplicates = [] };

        var html = await OfAsync<ClusterOverview>(Live(cluster));

        Assert.Contains("unreachable", html, StringComparison.Ordinal);
        Assert.DoesNotMatch(@"(?i)\b(dead|fenced)\b", html);
    }

    [Fact]
    public void ServersOfANodeThatDoesNotRespond_AreUnknownRatherThanMissing()
    {
        var haproxy = new HaproxyOnNodes(Cluster.Groups[0].Resources[1], ["s1", "s2"], [SampleHaproxy.On("s2")]);

        Assert.Equal(("unknown", "not configured"), (haproxy.Absence("s1"), haproxy.Absence("s2")));
    }

    private static ClusterVerdict Health(params ImmutableArray<VerdictProblem> problems) =>
        new(problems[0].Level, problems[0].Sentence, problems);
}
