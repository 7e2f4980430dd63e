using System.Collections.Immutable;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;
using Ha.Core.Model.Safety;
using Ha.Core.Primitives;
using Ha.Core.Tests.ClusterConfiguration;
using static Ha.Core.Tests.Engine.HaproxyCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>HAProxy runs on both nodes of a pair. In a partition, the node with the virtual IP must win.</summary>
public sealed class WarmStandbyScenarios
{
    private static readonly TimeSpan Millisecond = TimeSpan.FromMilliseconds(1);

    [Theory]
    [InlineData("s1", "s2", 0)]
    [InlineData("s2", "s1", 0)]
    [InlineData("s2", "s1", 5)]
    [InlineData("s2", "s1", 20)]
    public void Partition_OnlyTheNodeWithTheAddressFences(string active, string standby, int delayOfS1)
    {
        var cluster = Serving(active, Pair(configuration => Fenced(configuration, delayOfS1 * Second)));

        Partition(cluster);

        Assert.Empty(cluster[standby].Fencings);
        Assert.Single(cluster[active].Fencings);
        Assert.Equal([active], cluster.HoldersOf(Address));
    }

    [Theory]
    [InlineData(5)]
    [InlineData(20)]
    public void PartitionWithoutClones_TheDelayOfTheStandbysDeviceDoesNotMakeBothFence(int delayOfS1)
    {
        var cluster = new ScenarioCluster { Reconfigure = configuration => Fenced(configuration, delayOfS1 * Second) };
        cluster.StartAll();
        cluster.Run(5 * Second);
        cluster["s1"].Ask(Ask(CommandKind.Move) with { Group = ScenarioCluster.Group, To = "s2" });
        cluster.Run(2 * Second);

        Partition(cluster);

        Assert.Empty(cluster["s1"].Fencings);
        Assert.Equal(["s2"], cluster.HoldersOf(ScenarioCluster.Group));
    }

    [Theory]
    [InlineData("s1", "s2")]
    [InlineData("s2", "s1")]
    [Trait(Category.Name, Category.Ci)]
    public void PartitionAtAnyMomentOfASwitchover_OnlyOneNodeFences(string from, string to)
    {
        for (var elapsed = 0; elapsed < 8; elapsed++)
        {
            var cluster = Serving(from, Pair(SafetyScenarios.Fenced));
            cluster["s1"].Ask(Ask(CommandKind.Move) with { Group = Address, To = to });
            cluster.Run(elapsed * Millisecond);

            Partition(cluster);

            Assert.Single(cluster["s1"].Fencings.Concat(cluster["s2"].Fencings));
            Assert.Single(cluster.HoldersOf(Address));
        }
    }

    [Theory]
    [InlineData("s1")]
    [InlineData("s2")]
    public void PartitionBeforeARestartedAgentHasAReport_OnlyOneNodeFences(string restarted)
    {
        var cluster = Serving("s2", Pair(SafetyScenarios.Fenced));
        cluster.CutBoth("s1", "s2");
        cluster[restarted].KillAgent();
        cluster[restarted].Start();

        cluster.Run(Long);

        Assert.Single(cluster["s1"].Fencings.Concat(cluster["s2"].Fencings));
        Assert.Single(cluster.HoldersOf(Address));
    }

    [Fact]
    public void ActiveNodeHasSeenASlowFenceCall_TheStandbyOutwaitsItsLongerMargin()
    {
        var call = 5 * Second;
        var own = FenceDelay.RaceMargin(call, TimeSpan.Zero, TimeSpan.Zero);
        var record = new FenceRecord
        {
            Id = "s2/1/1", Requester = "s2", Target = "s1", TargetGeneration = 1, Reason = FenceReason.Silent,
            Level = 1, Device = "bmc", Action = FenceAction.Off, Outcome = FenceOutcome.Succeeded,
            StartedUnixMs = 0, EndedUnixMs = (long)call.TotalMilliseconds,
        };
        var safety = Pair(SafetyScenarios.Fenced).Options("s1", 1).Configuration.Safety;

        Assert.Equal(call, StandbyDelay.LongestCall(safety, [record]));
        Assert.Equal(call, StandbyDelay.LongestCall(safety, [record with { EndedUnixMs = 86_400_000 }]));
        Assert.Equal(TimeSpan.Zero, StandbyDelay.LongestCall(safety, [record with { Outcome = FenceOutcome.Failed }]));
        Assert.True(StandbyDelay.Extra(safety, "s1", "s2", own) > own + call);
    }

    [Theory]
    [InlineData("s1", "s2", true, "9")]
    [InlineData("s2", "s1", true, "9")]
    [InlineData("s1", "s2", false, "20")]
    public void ActiveNodeLosesPower_TheStandbyReportsATakeover(string active, string standby, bool fences, string row)
    {
        var cluster = Serving(active, Pair(fences ? SafetyScenarios.Fenced : static configuration => configuration));

        cluster[active].PowerOff();
        cluster.RunUntil(() => cluster[standby].Runs(Address), 12 * Second);

        Assert.Equal(row, RowsOf(cluster[standby]).First());
        Assert.DoesNotContain(cluster[standby].Operations, one => one.Text == $"Stop {Haproxy}");
    }

    [Theory]
    [InlineData("s1", "s2")]
    [InlineData("s2", "s1")]
    public void PartitionWithAnArbiterAfterASwitchover_TheAddressStays_AndTheStandbyStopsItsClone(
        string from, string to)
    {
        var cluster = Arbitrated(from);
        Move(cluster, to);
        cluster.Run(15 * Second);

        Partition(cluster);

        Assert.Equal([to], cluster.HoldersOf(Address));
        Assert.Equal([to], cluster.HoldersOf(Haproxy));
    }

    // A returned grant is free at once, so no authority that was derived from it may remain.
    [Fact]
    public void StandbyReturnsTheGrant_OnlyAfterItsAuthorityFromTheGrantHasEnded()
    {
        var cluster = Arbitrated("s1");
        var arbiter = cluster.Arbiter;
        TimeSpan? remaining = null;
        cluster.Arbiter = (node, wants) =>
        {
            if (node == "s1" && !wants) remaining ??= cluster["s1"].AuthorityUntil - cluster.Now;
            return arbiter(node, wants);
        };

        Move(cluster, "s2");
        cluster.RunUntil(() => remaining is not null, Long);

        Assert.InRange(remaining!.Value, TimeSpan.Zero, Second);
        Assert.Equal(["s1", "s2"], cluster.HoldersOf(Haproxy));
    }

    [Fact]
    public void NodeWithoutClonesReturnsTheGrantAndGetsTheGroupBack_APartitionLeavesOneOwner()
    {
        var cluster = new ScenarioCluster
        {
            Reconfigure = static configuration => configuration with
            {
                Safety = SafetyScenarios.Arbitrated(configuration).Safety with
                {
                    Watchdog = new WatchdogSettings(Second, Second / 10), TakeoverDelay = 3 * Second,
                },
            },
        };
        cluster.StartAll();
        cluster.Run(5 * Second);
        var arbiter = Arbitrate(cluster, "s1").Arbiter;
        var hasReturned = false;
        cluster.Arbiter = (node, wants) =>
        {
            hasReturned |= node == "s1" && !wants;
            return arbiter(node, wants);
        };
        cluster["s1"].Ask(Ask(CommandKind.Move) with { Group = ScenarioCluster.Group, To = "s2" });
        cluster.RunUntil(() => hasReturned, Long);
        cluster.ArbiterProblem = static node => node == "s1" ? "timeout" : null;
        cluster["s1"].Ask(Ask(CommandKind.Move) with { Group = ScenarioCluster.Group, To = "s1" });
        cluster.Run(Second / 2);

        cluster.CutBoth("s1", "s2");
        cluster.RunUntil(() => cluster["s2"].Runs(ScenarioCluster.Group), Long);

        Assert.Equal(["s2"], cluster.HoldersOf(ScenarioCluster.Group));
    }

    [Fact]
    public void PeerHasLeft_TheSurvivorKeepsTheGrantWhileItRunsNothing_AndCanStartAgain()
    {
        var cluster = Arbitrated("s1");
        cluster["s2"].Stop();
        cluster.Run(Long);
        cluster["s1"].BreakHaproxy();
        cluster.Run(2 * Long);
        Assert.Empty(cluster.HoldersOf(Address));

        cluster["s1"].Fate = static _ => null;
        cluster.Run(2 * Long);

        Assert.Equal(["s1"], cluster.HoldersOf(Address));
    }

    [Fact]
    public void ActiveNodeLosesPower_TheStandbyGetsTheGrantAndTakesOver()
    {
        var cluster = Arbitrated("s1");

        cluster["s1"].PowerOff();

        cluster.RunUntil(() => cluster["s2"].Runs(Address) && cluster["s2"].Runs(Haproxy), Long);
    }

    [Fact]
    public void PartitionWithoutTheArbiter_BothNodesStopEverything()
    {
        var cluster = Arbitrated("s1");
        cluster.ArbiterProblem = _ => "Connection refused";

        Partition(cluster);

        Assert.Empty(cluster.HoldersOf(Address));
        Assert.Empty(cluster.HoldersOf(Haproxy));
    }

    private static IEnumerable<string> RowsOf(ScenarioNode node) =>
        node.Events.Where(one => one.Kind == EventKind.AuthorityDecided).Select(one => one.Data["row"]);

    [Fact]
    public void ActiveNodeFails_TheCloneOnTheOtherNodeKeepsItsStartTime()
    {
        var cluster = Serving("s1", Pair(static configuration => configuration));
        GroupSnapshot Clone() => cluster["s2"].Snapshot.Groups.Single(group => group.Resources[0].Id == Haproxy);
        var started = Clone().Since;
        cluster.Run(Second);

        cluster["s1"].PowerOff();
        cluster.RunUntil(() => Clone() is { State: GroupState.Active, ActiveOn: ["s2"] }, Long);

        Assert.InRange(Clone().Since, started - Second, started);
    }

    private static void Partition(ScenarioCluster cluster)
    {
        cluster.CutBoth("s1", "s2");
        cluster.Run(Long + (10 * Second));
    }

    private static ScenarioCluster Pair(Func<ActiveConfiguration, ActiveConfiguration> configure)
    {
        var cluster = new ScenarioCluster { Reconfigure = configure };
        var document = Documents.Good(File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "examples", "warm.json")))
            with { Version = new ConfigurationVersion(2, 0) };
        foreach (var name in cluster.Names)
            cluster[name].History = ConfigurationHistory.Empty.Adopt(document, "setup", cluster.Clock.Wall, "");
        return cluster;
    }

    private static ScenarioCluster Serving(string active, ScenarioCluster cluster)
    {
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Runs(Address) && cluster["s2"].Runs(Haproxy), Long);
        Move(cluster, active);
        return cluster;
    }

    private static void Move(ScenarioCluster cluster, string to)
    {
        cluster["s1"].Ask(Ask(CommandKind.Move) with { Group = Address, To = to });
        cluster.Run(Second);
        Assert.Equal([to], cluster.HoldersOf(Address));
    }

    private static ActiveConfiguration Fenced(ActiveConfiguration configuration, TimeSpan delayOfS1)
    {
        var fenced = SafetyScenarios.Fenced(configuration);
        var shared = fenced.Safety.Devices[0];
        ImmutableArray<FenceDevice> devices =
        [
            shared with { Id = "bmc-s1", Plugs = shared.Plugs.Remove("s2"), Delay = delayOfS1 },
            shared with { Id = "bmc-s2", Plugs = shared.Plugs.Remove("s1") },
        ];
        return fenced with { Safety = fenced.Safety with { Devices = devices } };
    }

    // The active node holds the grant at first. After that, the first request gets a free grant.
    private static ScenarioCluster Arbitrated(string active) =>
        Arbitrate(Serving(active, Pair(SafetyScenarios.Arbitrated)), active);

    private static ScenarioCluster Arbitrate(ScenarioCluster cluster, string active)
    {
        var (holder, until) = (active, cluster.Now + (10 * Second));
        cluster.Arbiter = (node, wants) =>
        {
            if (node != holder && cluster.Now < until) return ArbiterGrant.Others;
            (holder, until) = (node, wants ? cluster.Now + (10 * Second) : default(MonotonicTime));
            return wants ? ArbiterGrant.Mine : ArbiterGrant.Unknown;
        };
        cluster.Run(5 * Second);
        return cluster;
    }
}
