using System.Collections.Immutable;
using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Model;
using Ha.Core.Policy.Model;
using Ha.Core.Policy.Rules;
using Ha.Core.Tests.Engine;

namespace Ha.Core.Tests.Health;

/// <summary>Health checks decide where groups run: two or three nodes, in virtual time.</summary>
public class HealthScenarios
{
    private static readonly TimeSpan Soon = TimeSpan.FromSeconds(10);

    private static readonly CheckDefinition Web = new()
    {
        Id = "web", Kind = CheckKind.Http, Interval = TimeSpan.FromMilliseconds(500),
        Timeout = TimeSpan.FromMilliseconds(200), Group = ScenarioCluster.Group, Digest = "1",
    };

    [Fact]
    public void CheckFailsOnTheActiveNode_GroupMovesWithTheCause_AndFailsBackAfterRecovery()
    {
        var cluster = Running(Web);
        cluster["s1"].Trouble = _ => "HTTP 503";
        RunUntilOn(cluster, "s2");

        Assert.Contains(cluster["s1"].Events, one => one.Kind == EventKind.CheckFailed
            && one.Has("change", nameof(HealthCheckMessages.HealthCheckFailed))
            && (one.Fact("check"), one.Fact("node"), one.Fact("failures")) == ("web", "s1", "3")
            && one.Data["output"] == "HTTP 503");
        var transition = cluster["s1"].Events.Last(one => one.Kind == EventKind.TransitionStarted);
        Assert.True(IsCausedBy(transition, CauseKind.CheckFailed, "web",
            HealthCheckMessages.HealthCheckFailed(3, "HTTP 503")), transition.Sentence);
        var ban = NodeReasonMessages.PlacementNodeReason(NodeReasonKind.CheckUnhealthy, "web", "HTTP 503", 0, 0, null);
        Assert.Contains(ban.Text, cluster["s2"].Snapshot.Groups[0].Reason, StringComparison.Ordinal);
        cluster.Run(TimeSpan.FromSeconds(1));
        var check = Assert.Single(cluster["s2"].Snapshot.Checks);
        Assert.Equal([CheckState.Unhealthy, CheckState.Healthy], check.Nodes.Select(on => on.State));
        Assert.Equal("HTTP 503", check.Nodes[0].Detail);
        Assert.NotNull(check.Nodes[0].Since);

        cluster["s1"].Trouble = _ => null;
        RunUntilOn(cluster, "s1");
        Assert.Contains(cluster["s1"].Events, one => one.Kind == EventKind.CheckRecovered
            && one.Has("change", nameof(HealthCheckMessages.HealthCheckRecovered))
            && (one.Fact("check"), one.Fact("successes"), one.Fact("output")) == ("web", "2", "ok"));
    }

    [Fact]
    public void CheckFailsOnTheOtherNode_ItsCoordinatorLearnsItAndNothingMoves()
    {
        var cluster = Running(Web);
        var transitions = Transitions(cluster);
        cluster["s2"].Trouble = _ => "connection refused";
        cluster.RunUntil(() => cluster["s1"].Snapshot.Checks[0].Nodes[1].State == CheckState.Unhealthy, Soon);

        cluster.Run(Soon);

        Assert.Equal(["s1"], cluster.HoldersOf(ScenarioCluster.Proxy));
        Assert.Equal(transitions, Transitions(cluster));
        Assert.Equal("connection refused", cluster["s1"].Snapshot.Checks[0].Nodes[1].Detail);
    }

    [Fact]
    public void CheckFailsEverywhere_GroupStays_AndACriticalEventIsRaised()
    {
        var cluster = Running(Web);
        foreach (var name in cluster.Names) cluster[name].Trouble = _ => "HTTP 500";
        cluster.RunUntil(() => cluster["s1"].Events.Any(one => one.Kind == EventKind.CheckOverruled), Soon);
        cluster.Run(Soon);

        Assert.Equal(["s1"], cluster.HoldersOf(ScenarioCluster.Proxy));
        Assert.DoesNotContain(cluster["s1"].Operations, one => one.Text.StartsWith("Stop", StringComparison.Ordinal));
        var overruled = Assert.Single(cluster["s1"].Events, one => one.Kind == EventKind.CheckOverruled);
        Assert.Equal(EventSeverity.Critical, overruled.Severity);
        Assert.Equal(ScenarioCluster.Group, overruled.Subject);
        Assert.Equal(("s1", "web"), (overruled.Fact("node"), overruled.Fact("check")));
        Assert.EndsWith(PlacementMessages.PlacementCheckOverruled("", "web").Text,
            cluster["s1"].Snapshot.Groups[0].Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void GroupHasMovedAwayAndThenFailsThereToo_ItStaysThere_AlthoughItPrefersTheOther()
    {
        var cluster = Running(Web);
        cluster["s1"].Trouble = _ => "HTTP 503";
        RunUntilOn(cluster, "s2");
        cluster["s2"].Trouble = _ => "HTTP 503";
        cluster.RunUntil(() => Overruled(cluster) == 1, Soon);
        cluster.Run(Soon);
        Assert.Equal(["s2"], cluster.HoldersOf(ScenarioCluster.Proxy));

        cluster["s1"].Trouble = _ => null;
        RunUntilOn(cluster, "s1");
    }

    [Theory]
    [InlineData("broken", "broken web", "broken", "s2")]
    [InlineData("broken", "broken", "broken web", "s1")]
    [InlineData("broken", "broken web", "broken uplink", "s1")]
    [InlineData("broken", "broken web", "broken web", "s1")]
    [InlineData("broken uplink", "broken uplink web", "broken uplink", "s2")]
    public void CheckFailsEverywhere_OnlyThatCheckIsOverruled(string first, string onS1, string onS2, string owner)
    {
        var cluster = Checked(Web, Web with { Id = "broken" }, Web with { Id = "uplink" });
        foreach (var name in cluster.Names) cluster[name].Trouble = Failing(first);
        cluster.StartAll();
        cluster.Run(Soon);
        Assert.Equal(["s1"], cluster.HoldersOf(ScenarioCluster.Proxy));

        (cluster["s1"].Trouble, cluster["s2"].Trouble) = (Failing(onS1), Failing(onS2));
        cluster.Run(Soon);

        Assert.Equal([owner], cluster.HoldersOf(ScenarioCluster.Proxy));
        Assert.Equal(owner == "s2" ? 2 : 0,
            cluster.Names.Sum(name => cluster[name].Operations.Count(done => done.Text.StartsWith("Stop"))));
    }

    [Theory]
    [InlineData(false, "s3")]
    [InlineData(true, "s1")]
    public void CheckFailsEverywhere_GroupGoesToTheNodeThatPassesTheOtherCheck_UnlessThatIsInStandby(
        bool isInStandby, string owner)
    {
        var cluster = new ScenarioCluster(AutoFailback.On, "s1", "s2", "s3")
        {
            Reconfigure = configuration => configuration with { Checks = [Web, Web with { Id = "broken" }] },
        };
        foreach (var name in cluster.Names) cluster[name].Trouble = Failing("broken");
        cluster.StartAll();
        cluster.Run(Soon);
        if (isInStandby) cluster["s1"].Ask(Standby("s3"));

        cluster["s1"].Trouble = cluster["s2"].Trouble = Failing("broken web");
        cluster.Run(Soon);

        Assert.Equal([owner], cluster.HoldersOf(ScenarioCluster.Proxy));
    }

    [Fact]
    public void NobodyElseMayRunIt_GroupStaysThoughItsCheckFails_AndMovesWhenTheOtherIsBack()
    {
        var cluster = Running(Web);
        cluster["s2"].Ask(Standby("s2"));
        cluster["s1"].Trouble = _ => "HTTP 503";
        cluster.RunUntil(() => Overruled(cluster) == 1, Soon);
        Assert.Equal(["s1"], cluster.HoldersOf(ScenarioCluster.Proxy));

        cluster["s2"].Ask(Standby("s2") with { Id = "online", Kind = CommandKind.Online });
        RunUntilOn(cluster, "s2");
    }

    [Fact]
    public void ClusterStartsWhileTheCheckFailsEverywhere_GroupIsStartedAllTheSame()
    {
        var cluster = Checked(Web with { StartAs = CheckStart.Unhealthy });
        foreach (var name in cluster.Names) cluster[name].Trouble = _ => "no route to host";
        cluster.StartAll();

        RunUntilOn(cluster, "s1");
    }

    [Fact]
    public void NodeReturns_ItGetsItsGroupBackOnlyAfterItsCheckHasPassed()
    {
        var cluster = Running(Web);
        cluster["s1"].PowerOff();
        RunUntilOn(cluster, "s2");
        cluster["s1"].Trouble = _ => "warming up";
        cluster["s1"].Start();
        cluster.RunUntil(() => cluster["s2"].Snapshot.View?.Members.Length == 2, Soon);
        cluster.Run(Soon);
        Assert.Equal(["s2"], cluster.HoldersOf(ScenarioCluster.Proxy));

        cluster["s1"].Trouble = _ => null;
        RunUntilOn(cluster, "s1");
    }

    [Fact]
    public void CheckComesAndGoes_GroupMovesAFewTimesOnly()
    {
        var cluster = Running(Web with { HoldDown = TimeSpan.FromSeconds(10) });
        // Three seconds bad, three seconds good, for five minutes.
        cluster["s1"].Trouble = _ => cluster.Now.Microseconds / 3_000_000 % 2 == 0 ? "HTTP 502" : null;
        var transitions = Transitions(cluster);
        cluster.Run(TimeSpan.FromMinutes(5));

        Assert.InRange(Transitions(cluster) - transitions, 2, 14);
        Assert.Contains(cluster["s1"].Events, one => one.Kind == EventKind.CheckFlapping
            && one.Has("change", nameof(HealthCheckMessages.HealthCheckFlapping))
            && one.Fact("holdDownMs") == "160000");
    }

    [Fact]
    public void CheckOfTheActiveNodeOnly_LooksThereAlone_AndTheBanEndsWithItsHoldDown()
    {
        var cluster = Running(Web with { Where = CheckPlace.Active, HoldDown = TimeSpan.FromSeconds(20) });
        cluster.Run(Soon);
        Assert.Empty(cluster["s2"].Looks);
        Assert.NotEmpty(cluster["s1"].Looks);

        cluster["s1"].Trouble = _ => "HTTP 503";
        RunUntilOn(cluster, "s2");
        var moved = cluster.Now;
        cluster.Run(TimeSpan.FromSeconds(2));
        Assert.Equal(CheckState.Healthy, cluster["s1"].Snapshot.Checks[0].Nodes[1].State);
        var probes = cluster["s1"].Looks.Count;
        cluster["s1"].Trouble = _ => null;
        RunUntilOn(cluster, "s1", TimeSpan.FromSeconds(40));

        Assert.InRange((cluster.Now - moved).TotalSeconds, 18, 25);
        Assert.True(cluster["s1"].Looks.Count - probes < 3);
    }

    [Fact]
    public void CheckAttribute_IsVisibleToRules_AndUnsetWhileTheStateIsUnknown()
    {
        var uplink = Web with { Id = "uplink", Group = null, Attribute = new CheckAttribute("uplink", "up", "down") };
        var cluster = Checked(uplink);
        var rule = new Rule(All: true,
            [new NodeCondition("uplink", Comparison.NotEqual, ValueKind.Text, "up")]);
        var with = cluster.Reconfigure;
        cluster.Reconfigure = configuration => with(configuration) with
        {
            Model = configuration.Model with
            {
                Locations = [.. configuration.Model.Locations, new LocationConstraint
                {
                    Id = "needs-uplink", Resource = ScenarioCluster.Group, Score = -Score.Infinity, Rule = rule,
                }],
            },
        };
        cluster["s1"].Trouble = _ => "no answer from 192.168.1.2";
        cluster.StartAll();
        RunUntilOn(cluster, "s2");
        cluster.Run(TimeSpan.FromSeconds(5));
        Assert.Equal(["s2"], cluster.HoldersOf(ScenarioCluster.Proxy));
        Assert.Equal("uplink", cluster["s1"].Snapshot.Checks[0].Attribute);

        cluster["s1"].Trouble = _ => null;
        RunUntilOn(cluster, "s1");
        Assert.Contains(cluster["s1"].Events, one => one.Kind == EventKind.TransitionStarted
            && IsCausedBy(one, CauseKind.CheckRecovered, "uplink", HealthCheckMessages.HealthCheckRecovered(2, "ok")));
    }

    [Fact]
    public void CheckWithoutEffect_OnlyReports()
    {
        var cluster = Running(Web with { Group = null });
        cluster["s1"].Trouble = _ => "HTTP 503";
        var transitions = Transitions(cluster);
        cluster.RunUntil(() => cluster["s1"].Events.Any(one => one.Kind == EventKind.CheckFailed), Soon);
        cluster.Run(Soon);

        Assert.Equal(transitions, Transitions(cluster));
    }

    [Fact]
    public void ProbesComeInTheirInterval_AndAlsoInStandby()
    {
        var cluster = Running(Web);
        cluster["s2"].Ask(Standby("s2"));
        cluster.Run(Soon);
        foreach (var name in cluster.Names) cluster[name].Looks.Clear();
        cluster.Run(TimeSpan.FromSeconds(30));

        Assert.InRange(cluster["s1"].Looks.Count, 55, 61);
        Assert.InRange(cluster["s2"].Looks.Count, 55, 61);
    }

    [Theory]
    [InlineData(0x4E00, 0x9FFF)]
    [InlineData(0x20, 0x7F)]
    [Trait(Category.Name, Category.Ci)]
    [Trait(Category.Name, Rounds.Category)]
    public void AsManyChecksAsThereMayBe_AllFailWithLongNoise_AndThePeersStillLearnOfAll(int first, int last)
    {
        var cluster = Checked(
            [.. Enumerable.Range(0, 64).Select(i => Web with { Id = $"check-{i}", Digest = $"{i}" })]);
        var random = new Random(Rounds.Seed(3));
        foreach (var name in cluster.Names)
            cluster[name].Trouble = _ => new string([.. Enumerable.Range(0, 500)
                .Select(_ => (char)random.Next(first, last))]);
        cluster.StartAll();
        cluster.RunUntil(() => cluster.Names.All(name => cluster[name].Snapshot.Checks.Length == 64
            && cluster[name].Snapshot.Checks.All(check =>
                check.Nodes.All(on => on is { State: CheckState.Unhealthy, Detail.Length: > 20 }))), Soon * 2);

        Assert.Equal(["s1"], cluster.HoldersOf(ScenarioCluster.Proxy));
    }

    [Fact]
    public void NodeStoodStill_TheProbeThatTimedOutMeanwhileIsNotCounted()
    {
        var cluster = Running(Web with { Fall = 1 });
        cluster["s2"].Trouble = _ => "no answer within 200 ms";
        cluster["s2"].Pause();
        cluster.Run(TimeSpan.FromMilliseconds(300));
        cluster["s2"].Trouble = _ => null;
        cluster["s2"].Resume();
        cluster.Run(Soon);

        Assert.DoesNotContain(cluster["s2"].Events, one => one.Kind == EventKind.CheckFailed);
    }

    private static bool IsCausedBy(ClusterEvent transition, CauseKind kind, string check, Message change)
    {
        var cause = HealthCheckMessages.HealthCheckChangeCause(check, "s1", kind == CauseKind.CheckFailed, change.Text);
        return transition.Has("cause", kind.ToString()) && transition.Fact("causeSubject") == check
            && transition.Sentence.Contains(cause.Description.Text, StringComparison.Ordinal);
    }

    private static Func<RunCheck, string?> Failing(string checks) =>
        run => checks.Split(' ').Contains(run.Check.Id) ? "it fails" : null;

    private static OperatorCommand Standby(string node) =>
        new() { Id = $"standby-{node}", Kind = CommandKind.Standby, Node = node, Actor = "root", Reason = "" };

    private static int Overruled(ScenarioCluster cluster) =>
        cluster.Names.Sum(name => cluster[name].Events.Count(one => one.Kind == EventKind.CheckOverruled));

    private static int Transitions(ScenarioCluster cluster) =>
        cluster.Names.Sum(name => cluster[name].Events.Count(one => one.Kind == EventKind.TransitionStarted));

    private static ScenarioCluster Checked(params ImmutableArray<CheckDefinition> checks) => new(AutoFailback.On)
    {
        Reconfigure = configuration => configuration with { Checks = checks },
    };

    private static ScenarioCluster Running(CheckDefinition check)
    {
        var cluster = Checked(check);
        cluster.StartAll();
        RunUntilOn(cluster, "s1");
        cluster.Run(TimeSpan.FromSeconds(3));
        return cluster;
    }

    private static void RunUntilOn(ScenarioCluster cluster, string node, TimeSpan? limit = null) =>
        cluster.RunUntil(() => cluster.HoldersOf(ScenarioCluster.Proxy).SequenceEqual([node])
            && cluster.HoldersOf(ScenarioCluster.Group).SequenceEqual([node]), limit ?? Soon * 2);
}
