using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Observations;
using Ha.Core.Policy.Model;
using Ha.Core.Tests.Engine;
using Ha.Core.Tests.Fencing;
using Ha.Tests;

namespace Ha.Core.Tests.Incidents;

/// <summary>Nodes are cut off or reboot quickly, in each cluster that setup builds.</summary>
[Trait(Category.Name, Category.Ci)]
public sealed class IsolationIncidentTests
{
    private static readonly TimeSpan OneSecond = TimeSpan.FromSeconds(1);

    public static TheoryData<string, string, double> Interruptions
    {
        get
        {
            TheoryData<string, string, double> all = [];
            foreach (var shape in (string[])["pair", "witness", "three"])
            foreach (var owner in (string[])["s1", "s2"])
            foreach (var seconds in (double[])[1.7, 2.8, 4.1])
                all.Add(shape, owner, seconds);
            return all;
        }
    }

    [Theory]
    [MemberData(nameof(Interruptions))]
    public void StandbyIsIsolated_NoOutageIsReported_AndNothingIsCritical(string shape, string owner, double seconds)
    {
        var tracked = Serving(shape, owner);

        Isolate(tracked, seconds, owner == "s1" ? "s2" : "s1");

        Assert.Empty(tracked.ClientOutages);
        Assert.True(ReportedSeconds(tracked) == 0, tracked.ToString());
        Assert.DoesNotContain(tracked.Events, static raised => raised.Severity == EventSeverity.Critical);
    }

    [Theory]
    [InlineData("s1", "s2")]
    [InlineData("s2", "s1")]
    public void StandbyIsIsolatedSoBrieflyThatOnlyItsOwnDeadtimeExpires_NoOutageIsReported(string owner, string standby)
    {
        foreach (var phase in (double[])[0, 0.1, 0.2, 0.3, 0.4])
        foreach (var seconds in (double[])[1.2, 1.4, 1.6])
        {
            var tracked = Serving("pair", owner, takesOverEarly: false);
            tracked.Run(10 + phase);
            // These nodes send their heartbeats at the same instant. On real ones, either deadtime can expire first.
            tracked.Cluster.Cut(owner, standby);
            tracked.Run(0.5);

            Isolate(tracked, seconds, standby);

            Assert.Empty(tracked.ClientOutages);
            Assert.True(ReportedSeconds(tracked) == 0, $"{phase} s, {seconds} s: {tracked}");
        }
    }

    [Theory]
    [MemberData(nameof(Interruptions))]
    public void OwnerIsIsolated_TheOutageIsAsLongAsClientsSawIt(string shape, string owner, double seconds)
    {
        var tracked = Serving(shape, owner);

        Isolate(tracked, seconds, owner);

        Assert.True(Math.Abs(ReportedSeconds(tracked) - SeenSeconds(tracked)) <= 0.5, tracked.ToString());
    }

    [Theory]
    [MemberData(nameof(Interruptions))]
    public void AllAreIsolated_TheOutageIsAsLongAsClientsSawIt(string shape, string owner, double seconds)
    {
        var tracked = Serving(shape, owner);

        Isolate(tracked, seconds, [.. tracked.Cluster.Names]);

        Assert.True(Math.Abs(ReportedSeconds(tracked) - SeenSeconds(tracked)) <= 0.5, tracked.ToString());
    }

    [Theory]
    [InlineData("s1", 0)]
    [InlineData("s1", 0.25)]
    [InlineData("s2", 0)]
    [InlineData("s2", 0.25)]
    public void OwnerPausesUntilItsGrantExpires_TheOutageIncludesThePause(string owner, double phase)
    {
        var tracked = Serving("witness", owner);
        tracked.Run(phase);

        tracked.Freeze(owner);
        tracked.Run(1.8);
        tracked.Heal();
        tracked.Run(12);

        Assert.True(Math.Abs(ReportedSeconds(tracked) - SeenSeconds(tracked)) <= 0.5, tracked.ToString());
    }

    [Fact]
    public void OwnerRebootsWithinTheDeadtime_TheOutageBeginsWithItsSilence()
    {
        var tracked = Serving("three", "s2");

        tracked.PowerOff("s2");
        tracked.Run(1.4);
        tracked.Start("s2");
        tracked.Run(20);

        Assert.True(Math.Abs(ReportedSeconds(tracked) - SeenSeconds(tracked)) <= 0.5, tracked.ToString());
    }

    [Fact]
    public void NodeStalls_ItsPeerGetsTheEventAtOnce()
    {
        var tracked = Serving("witness", "s2");

        tracked.Freeze("s2");
        tracked.Run(1);
        tracked.Heal();
        tracked.Run(0.1);

        Assert.Contains(tracked.Cluster["s1"].EventsOfOthers, static one => one.Kind == EventKind.LoopStalled);
    }

    [Fact]
    public void CoordinatorIsIsolatedJustAfterTheOwnersAgentHasRestarted_NoOutageIsReported()
    {
        var tracked = Serving("pair", "s2");
        tracked.KillAgent("s2");
        tracked.Start("s2");
        tracked.Run(2);

        Isolate(tracked, seconds: 4, "s1");

        Assert.True(ReportedSeconds(tracked) == 0, tracked.ToString());
    }

    [Fact]
    public void TargetOfASwitchoverIsUnreachable_TheOutageIsAFailureFromTheMove()
    {
        var tracked = Serving("pair", "s1");
        tracked.Firewalled.Add("s2");

        tracked.Cluster["s2"].Ask(ConfiguredCluster.Ask(CommandKind.Takeover) with { Node = "s2" });
        tracked.Run(0.2);
        tracked["s1"].Observe(new Reading(ScenarioCluster.Group, Sight.Failed, "s2", tracked.Now));
        tracked.Run(12);

        var incident = Assert.Single(tracked.IncidentsOf("s1"));
        Assert.Equal(IncidentMessages.OutageOwnerUnreachable("s2").Text, incident.Title);
        Assert.Equal(SeenSeconds(tracked), ReportedSeconds(tracked), tolerance: 0.5);
    }

    [Theory]
    [InlineData("pair", "s1", "s2")]
    [InlineData("pair", "s2", "s1")]
    [InlineData("witness", "s2", "s1")]
    [InlineData("three", "s2", "s1")]
    public void StandbyBootsIsolated_NoOutageRemains(string shape, string owner, string standby)
    {
        var tracked = Serving(shape, owner);
        tracked.PowerOff(standby);
        tracked.Isolate(standby);
        tracked.Run(5);
        tracked.Start(standby);

        Isolate(tracked, seconds: 45, standby);

        Assert.True(Math.Abs(ReportedSeconds(tracked) - SeenSeconds(tracked)) <= 0.5, tracked.ToString());
    }

    [Theory]
    [InlineData("pair", "s1", "s2")]
    [InlineData("pair", "s2", "s1")]
    [InlineData("witness", "s1", "s2")]
    [InlineData("witness", "s2", "s1")]
    public void OwnerFailsWhileTheStandbyIsIsolated_TheOutageIsAnUpperBound_WhichTheOwnerCorrects(
        string shape, string owner, string standby)
    {
        var tracked = Serving(shape, owner);
        tracked.Isolate(standby);
        tracked.Cluster[owner].AnswersProbes = false;
        tracked.Run(10);
        tracked.PowerOff(owner);
        tracked.Run(5);
        tracked.Reconnect();
        tracked.Run(12);
        Assert.True(Failures() is [{ IsUpperBound: true }], tracked.ToString());

        tracked.Start(owner);
        tracked.Run(20);

        Assert.True(Failures() is [_], tracked.ToString());
        Assert.True(Math.Abs(ReportedSeconds(tracked) - SeenSeconds(tracked)) <= 1, tracked.ToString());

        List<ServiceOutage> Failures() => [.. tracked.IncidentsOf(standby)
            .SelectMany(static incident => incident.Outages).Where(static outage => !outage.IsPlanned)];
    }

    [Theory]
    [InlineData("s1", false)]
    [InlineData("s1", true)]
    [InlineData("s2", false)]
    [InlineData("s2", true)]
    public void OwnerRebootsWithinDeadtime_TheOutageIsAsLongAsClientsSawIt(string owner, bool probeFails)
    {
        foreach (var phase in (double[])[0, 0.1, 0.2, 0.3, 0.4])
        {
            var tracked = Serving("pair", owner, takesOverEarly: false);
            tracked.Run(10);
            tracked.DelaysWrites = true;
            tracked.Run(0.6 + phase);
            var probe = new ServiceProbe(tracked.Cluster.Names.Single(name => name != owner), ScenarioCluster.Group,
                owner, TrackedCluster.Vip, 80, "timeout") { Since = tracked.Now.AddSeconds(-0.95) };

            tracked.PowerOff(owner);
            tracked.Run(1);
            foreach (var name in tracked.Cluster.Names)
                tracked.Cluster[name].Takes = static run => run.Kind == OperationKind.Start ? OneSecond : null;
            tracked.Start(owner);
            tracked.Run(0.8);
            if (probeFails) tracked.Observations = cluster => cluster with { ServiceProbes = [probe] };
            for (var step = 0; step < 500 && tracked.ClientOutages[^1].To == tracked.Now; step++) tracked.Run(0.01);
            tracked.Run(0.24);
            var success = probe with { Problem = null, Since = tracked.Now, ProbedAt = tracked.Now };
            if (probeFails) tracked.Observations = cluster => cluster with { ServiceProbes = [success] };
            tracked.Run(12);

            Assert.True(Math.Abs(ReportedSeconds(tracked) - SeenSeconds(tracked)) <= 0.5, $"{phase} s: {tracked}");
        }
    }

    [Fact]
    [Trait(Category.Name, Rounds.Category)]
    public void RandomFaultNearTheDeadtime_TheOutageIsAsLongAsClientsSawIt()
    {
        for (var seed = 0; seed < Rounds.Of(20); seed++)
        {
            var random = new Random(Rounds.Seed(seed));
            var shape = random.GetItems(["pair", "pair", "witness", "three"], 1)[0];
            var owner = $"s{random.Next(1, 3)}";
            var tracked = Serving(shape, owner, shape == "pair" && random.Next(2) == 0);
            var (victim, seconds) = ($"s{random.Next(1, 3)}", 0.8 + (random.Next(250) / 100.0));
            tracked.Run(5);
            tracked.DelaysWrites = true;
            tracked.Run(0.5 + (random.Next(50) / 100.0));

            if (random.Next(2) == 0) tracked.PowerOff(victim);
            else tracked.Isolate(victim);
            tracked.Run(seconds);
            tracked.Heal();
            tracked.Run(15);

            var (reported, seen) = (ReportedSeconds(tracked), SeenSeconds(tracked));
            var mayGoUnrecorded = seen < EarlyPair.Deadtime.TotalSeconds
                && tracked.Cluster[owner].Runs(ScenarioCluster.Group);
            // The client measures in steps of 10 ms.
            Assert.True(reported <= (seen == 0 ? 0 : seen + 0.52) && (mayGoUnrecorded || reported >= seen - 0.52),
                $"seed {seed}: {tracked}");
        }
    }

    [Theory]
    [InlineData("pair")]
    [InlineData("witness")]
    [InlineData("three")]
    public void IsolatedOwnerLosesItsServers_NoServiceGetsAnIncident(string shape)
    {
        var tracked = Serving(shape, "s1");
        tracked.Isolate("s1");
        tracked.Run(4);

        tracked.Observations = static cluster => cluster with
        {
            Services = [new("site", "haproxy", [new(TrackedCluster.Vip, 80, ScenarioCluster.Group)], 1)],
            EmptyBackends = cluster is { Node: "s1", View.Members: [_] } ? [new("s1", "haproxy", "ha.site")] : [],
        };
        Isolate(tracked, 4);

        Assert.Empty(tracked.IncidentsOf("s2", "service/site"));
    }

    private static TrackedCluster Serving(string shape, string owner, bool takesOverEarly = true)
    {
        var document = EarlyPair.Document with
        {
            Options = EarlyPair.Document.Options! with
            {
                NoQuorumPolicy = shape == "three" ? NoQuorumPolicy.Stop : NoQuorumPolicy.Ignore,
                EarlyTakeover = takesOverEarly ? EarlyPair.Delay : null,
            },
            Fencing = shape != "witness" ? null
                : new() { Witness = new() { Address = "w1", SharedKey = new('a', 64) } },
        };
        var cluster = EarlyPair.New(document, shape == "three" ? ["s1", "s2", "s3"] : ["s1", "s2"]);
        cluster.Arbitrate(EarlyPair.Deadtime);
        var tracked = new TrackedCluster(cluster, age: 5, hasPingNode: false);
        cluster[owner].Ask(ConfiguredCluster.Ask(CommandKind.Takeover) with { Node = owner });
        tracked.Run(3);
        Assert.Equal([owner], cluster.HoldersOf(ScenarioCluster.Group));
        tracked.ClientOutages.Clear();
        return tracked;
    }

    private static void Isolate(TrackedCluster tracked, double seconds, params string[] nodes)
    {
        foreach (var node in nodes) tracked.Isolate(node);
        tracked.Run(seconds);
        tracked.Heal();
        tracked.Run(12);
    }

    private static double SeenSeconds(TrackedCluster tracked) =>
        tracked.ClientOutages.Sum(static outage => (outage.To - outage.From).TotalSeconds);

    private static double ReportedSeconds(TrackedCluster tracked) => tracked.IncidentsOf("s1")
        .SelectMany(static incident => incident.Outages).Where(static outage => !outage.IsPlanned)
        .Sum(outage => ((outage.To ?? tracked.Now) - outage.From).TotalSeconds);
}
