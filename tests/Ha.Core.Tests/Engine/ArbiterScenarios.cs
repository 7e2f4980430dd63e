using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Model.Safety;
using Ha.Core.Monitoring.Health;
using Ha.Core.Primitives;
using static Ha.Core.Tests.Engine.ScenarioCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>Two nodes and an arbiter that answers late, in part, or not at all.</summary>
public sealed class ArbiterScenarios
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private static Func<ActiveConfiguration, ActiveConfiguration> With(SafetySettings safety) =>
        configuration => configuration with { Safety = safety with { HasArbiter = true } };

    private static ScenarioCluster Serving(ScenarioCluster cluster)
    {
        cluster.StartAll();
        cluster.RunUntil(() => cluster.HoldersOf(Proxy).SequenceEqual(["s1"]), 30 * Second);
        return cluster;
    }

    [Fact]
    public void ArbiterDoesNotRespond_BothNodesWarnBeforeItIsNeeded_AndTheServiceKeepsRunning()
    {
        var cluster = Serving(new ScenarioCluster(AutoFailback.Off) { Reconfigure = With(new()) });
        const string Error = "https://w1:2379: Connection refused";
        cluster.ArbiterProblem = name => name == "s2" ? Error : null;
        cluster.Run(9 * Second);
        Assert.DoesNotContain(cluster["s2"].Events, one => one.Kind == EventKind.ArbiterSilent);
        cluster.Run(6 * Second);

        var warning = ArbiterMessages.ArbiterUnreachable("s2", hasFencing: false, Error).Text;
        Assert.Equal(warning, Assert.Single(cluster["s2"].Events, one => one.Kind == EventKind.ArbiterSilent).Sentence);
        Assert.All(cluster.Names, node => Assert.Contains(warning, cluster[node].Snapshot.Warnings));
        Assert.All(cluster.Names.Select(node => cluster[node].Snapshot), static seen =>
        {
            Assert.Equal("s2", Assert.Single(seen.Arbiter!.UnreachableFrom));
            Assert.Contains(VerdictRules.Of(seen, seen.TakenAt).Problems,
                static problem => problem is { Level: VerdictLevel.Warning, Topic: "arbiter" });
        });

        Assert.Equal(["s1"], cluster.HoldersOf(Proxy));
        cluster.ArbiterProblem = _ => null;
        cluster.Run(5 * Second);
        Assert.Contains(cluster["s2"].Events, one => one.Kind == EventKind.ArbiterAnswers);
        Assert.Empty(cluster["s1"].Snapshot.Warnings);
    }

    // Heartbeat's own timers: a proof of authority of one second would end between two heartbeats.
    [Fact]
    public void HeartbeatEveryTwoSeconds_ArbiterDown_NothingIsGivenUpWhileTheNodesReachEachOther()
    {
        var cluster = new ScenarioCluster(AutoFailback.Off) { Reconfigure = With(new()), Keepalive = 2 * Second };
        cluster["s1"].Deadtime = cluster["s2"].Deadtime = 30 * Second;
        cluster.ArbiterProblem = _ => "it is down";
        Serving(cluster);
        for (var i = 0; i < 600; i++)
        {
            cluster.Run(Second / 10);
            Assert.Equal(["s1"], cluster.HoldersOf(Proxy));
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void UnreachableHolder_IsPartitionedOnlyIfItRenewsItsGrant(bool isRunning)
    {
        var cluster = Serving(new ScenarioCluster(AutoFailback.Off) { Reconfigure = With(new()) });
        var expiry = isRunning ? MonotonicTime.Never : cluster.Now + new SafetySettings().ArbiterLease + Second;
        cluster.Arbiter = (name, _) => name == "s1" || cluster.Now > expiry ? ArbiterGrant.Mine : ArbiterGrant.Others;

        if (isRunning) cluster.CutBoth("s1", "s2");
        else cluster["s1"].PowerOff();
        cluster.Run(30 * Second);

        Assert.Equal(isRunning, cluster["s2"].Events.Any(static seen => seen.Kind == EventKind.NodePartitioned));
        Assert.Equal([isRunning ? "s1" : "s2"], cluster.HoldersOf(Proxy));
    }

    [Theory]
    [InlineData("s1")]
    [InlineData("s2")]
    public void AgentRestartsWithinTheDeadtime_NothingIsReleased(string node)
    {
        var cluster = Serving(new ScenarioCluster(AutoFailback.Off)
        {
            Reconfigure = With(new() { ArbiterLease = SelfFencing.WitnessLease(null) }),
            Keepalive = Second / 2,
            Arbiter = static (name, _) => name == "s1" ? ArbiterGrant.Mine : ArbiterGrant.Others,
        });
        for (var round = 0; round < 5; round++)
        {
            cluster[node].KillAgent();
            cluster.Run(Second / 10);
            cluster[node].Start();
            for (var step = 0; step < 5130; step++)
            {
                cluster.Run(Second / 1000);
                if (cluster.HoldersOf(Group).ToArray() is not ["s1"]) Assert.Fail(cluster.Transcript.ToString());
            }
        }
    }

    // An echo gives authority for three heartbeats, which here outlasts both the deadtime and the lease.
    [Theory]
    [InlineData(0)]
    [InlineData(700)]
    [InlineData(1400)]
    public void SlowHeartbeatsAndAShortLease_TheTakeoverWaitsForTheIsolatedOwner(int phaseMs)
    {
        var cluster = new ScenarioCluster(AutoFailback.Off)
        {
            Reconfigure = With(new() { ArbiterLease = SelfFencing.WitnessLease(null) }), Keepalive = 2 * Second,
        };
        cluster["s1"].Deadtime = cluster["s2"].Deadtime = 4.1 * Second;
        Serving(cluster).Run((10 * Second) + TimeSpan.FromMilliseconds(phaseMs));
        cluster.Arbiter = (name, wanted) => name == "s2" && wanted ? ArbiterGrant.Mine : ArbiterGrant.Unknown;

        cluster.CutBoth("s1", "s2");
        cluster.RunUntil(() => cluster.HoldersOf(Group).Contains("s2"), 30 * Second);

        Assert.Equal(["s2"], cluster.HoldersOf(Group));
    }

    // Of the shortest lease that is accepted a holder may use one second.
    [Fact]
    public void LongWatchdogLeavesASecondOfTheLease_TheHolderOfASplitRenewsItInTime()
    {
        var watchdog = new WatchdogSettings(5 * Second, Second);
        var cluster = Serving(new ScenarioCluster(AutoFailback.Off)
        {
            Reconfigure = With(new()
            {
                Watchdog = watchdog, ArbiterLease = SelfFencing.MinLease(watchdog), TakeoverDelay = 8 * Second,
            }),
            Arbiter = (name, _) => name == "s1" ? ArbiterGrant.Mine : ArbiterGrant.Others,
        });
        cluster.Run(10 * Second);
        cluster.CutBoth("s1", "s2");
        for (var i = 0; i < 300; i++)
        {
            cluster.Run(Second / 10);
            Assert.Equal(["s1"], cluster.HoldersOf(Proxy));
            Assert.True(cluster["s1"].AuthorityUntil > cluster.Now, "its authority has a gap");
        }

        Assert.Equal("s1", cluster["s2"].Snapshot.Arbiter?.Holder);
    }
}
