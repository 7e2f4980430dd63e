using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using static Ha.Core.Tests.Engine.EarlyPair;
using static Ha.Core.Tests.Engine.ScenarioCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>The host and the agent of the active node are both silent, for a moment or for good.</summary>
public sealed class EarlyTakeoverScenarios
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1), Moment = TimeSpan.FromMilliseconds(30);

    [Theory]
    [InlineData("s1", "s2")]
    [InlineData("s2", "s1")]
    public void PowerLoss_TheStandbyTakesTheAddressEarly_AndFailsOverAtTheDeadtime(string owner, string standby)
    {
        var cluster = Serving(owner);
        Assert.Equal(Group, Assert.Single(cluster[standby].Snapshot.EarlyTakeover!.Groups));

        cluster[owner].PowerOff();

        Assert.InRange(cluster.RunUntil(() => cluster[standby].Runs(Group), Deadtime), Delay / 2, Delay + Moment);
        Assert.Equal([$"Start {Group}: {owner}"], cluster[standby].Counterparts);
        var group = cluster[standby].Snapshot.Groups.Single(static one => one.Id == Group);
        Assert.Equal((GroupState.Active, standby), (group.State, Assert.Single(group.ActiveOn)));
        cluster.Run(Second);
        Assert.Empty(Moves(cluster));
        cluster.Run(Second + Moment);
        Assert.Equal(["failover"], Moves(cluster));
        Assert.Contains(cluster[standby].Events, static one => one is { Kind: EventKind.GroupActive, Subject: Group });
    }

    [Theory]
    [InlineData("s2", 50, "s2")]
    [InlineData("s3", 50, "s3")]
    [InlineData("s2", -1_000_000, "s3")]
    [InlineData("s3", -1_000_000, "s2")]
    public void OwnerOfThreeLosesPower_TheNodeThatThePlannerPrefersTakesOverEarly(string node, int score, string taker)
    {
        var cluster = New(Document with
        {
            // Without failback, the infinite stickiness of the clone would outweigh a finite score.
            Options = Document.Options! with { NoQuorumPolicy = null, Failback = true },
            Locations = [.. Document.Locations, new() { Id = "next", Resource = Group, Node = node, Score = score }],
        }, "s1", "s2", "s3");
        cluster.Voter = new(cluster.Now);
        cluster.StartAll();
        cluster.Run(5 * Deadtime);

        cluster["s1"].PowerOff();

        cluster.Run(Deadtime / 2);
        Assert.Equal([taker], cluster.HoldersOf(Group));
        cluster.Run(5 * Deadtime);
        Assert.Equal([taker], cluster.HoldersOf(Group));
    }

    [Theory]
    [InlineData("s1", "s2", 400)]
    [InlineData("s1", "s2", 1800)]
    [InlineData("s2", "s1", 400)]
    [InlineData("s2", "s1", 1800)]
    public void PauseWithinTheDeadtime_EndsAsASwitchoverWithADrain_AndNothingFailsBack(
        string owner, string standby, int pauseMs)
    {
        var cluster = Serving(owner);

        Pause(cluster, owner);
        cluster.Run(TimeSpan.FromMilliseconds(pauseMs));
        Resume(cluster, owner);

        cluster.RunUntil(() => !cluster[owner].Runs(Group), Delay / 2);
        cluster.Run(10 * Deadtime);
        Assert.Equal([standby], cluster.HoldersOf(Group));
        Assert.Equal([$"Stop {Group}: {standby}"], cluster[owner].Counterparts);
        Assert.Equal([$"Start {Group}: {owner}", $"Start {Group}: {owner}"], cluster[standby].Counterparts);
        Assert.Equal(["switchover"], Moves(cluster));
        Assert.DoesNotContain(Events(cluster), static one => one.Kind is EventKind.NodeDead or EventKind.ViewInstalled);
    }

    [Theory]
    [InlineData("s1", "s2")]
    [InlineData("s2", "s1")]
    public void ProbesAreNotSent_TheTakeoverWaitsUntilTheyAre(string owner, string standby)
    {
        var cluster = Serving(owner);
        cluster[standby].WithholdsProbes = true;
        cluster[owner].PowerOff();
        cluster.Run(3 * Delay);
        Assert.False(cluster[standby].Runs(Group));

        cluster[standby].WithholdsProbes = false;
        cluster.Run(Delay);

        Assert.True(cluster[standby].Runs(Group));
    }

    [Fact]
    public void FailbackIsConfigured_TheAddressReturnsWithASecondDrain()
    {
        var cluster = Serving(document: Document with { Options = Document.Options! with { Failback = true } });

        PauseFor(cluster, "s1", Second);

        Assert.Equal(["s1"], cluster.HoldersOf(Group));
        Assert.Equal($"Stop {Group}: s1", cluster["s2"].Counterparts[^1]);
    }

    [Fact]
    public void PauseBeyondTheDeadtime_TheFormerOwnerReleasesTheAddress()
    {
        var cluster = Serving();

        PauseFor(cluster, "s1", 5 * Second);

        Assert.Equal(["s2"], cluster.HoldersOf(Group));
        Assert.DoesNotContain(Events(cluster), static one => one.Kind == EventKind.EarlyTakeoverEnded);
    }

    [Theory]
    [InlineData("agent stalls")]
    [InlineData("heartbeats are lost")]
    [InlineData("probes are dropped")]
    [InlineData("standby receives nothing")]
    [InlineData("standby pauses")]
    [InlineData("both pause")]
    public void OwnerStillServes_NothingMoves(string fault)
    {
        var cluster = Serving();
        var (owner, standby) = (cluster["s1"], cluster["s2"]);
        if (fault is "agent stalls" or "both pause") owner.Pause();
        if (fault is "standby pauses" or "both pause") standby.Pause();
        if (fault is "heartbeats are lost" or "standby receives nothing") cluster.Cut("s1", "s2");
        owner.AnswersProbes = fault is not ("probes are dropped" or "standby receives nothing" or "both pause");
        standby.HasNeighbour = fault != "standby receives nothing";

        cluster.Run(1.5 * Second);
        (owner.AnswersProbes, standby.HasNeighbour) = (true, true);
        standby.Resume();
        cluster.Run(Moment);
        Resume(cluster, "s1");
        cluster.Run(5 * Deadtime);

        Assert.Equal(["s1"], cluster.HoldersOf(Group));
        Assert.DoesNotContain(Events(cluster), static one => one.Kind == EventKind.EarlyTakeover);
    }

    [Theory]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public void TestProbesGetNoResponse_BothNodesShowIt_AndAFailoverWaitsForTheDeadtime(bool host, bool neighbour)
    {
        var cluster = Serving();
        (cluster["s1"].AnswersProbes, cluster["s2"].HasNeighbour) = (host, neighbour);
        cluster.Run(90 * Second);
        Assert.All(cluster.Names, name => Assert.Empty(cluster[name].Snapshot.EarlyTakeover!.Groups));

        cluster["s1"].PowerOff();

        Assert.True(cluster.RunUntil(() => cluster["s2"].Runs(Group), 2 * Deadtime) > Deadtime - Delay);
    }

    [Fact]
    public void ThirdFalseAlarm_SuspendsEarlyTakeover_ForHalfAnHour()
    {
        var cluster = Serving();

        foreach (var owner in (string[])["s1", "s2", "s1", "s2"]) PauseFor(cluster, owner, Second);

        Assert.Equal(3, Events(cluster).Count(static one => one.Kind == EventKind.EarlyTakeover));
        Assert.Single(Events(cluster), static one => one.Kind == EventKind.EarlyTakeoverSuspended);
        Assert.All(cluster.Names, name => Assert.Empty(cluster[name].Snapshot.EarlyTakeover!.Groups));
        cluster.Run(TimeSpan.FromMinutes(30));
        cluster["s2"].PowerOff();
        cluster.RunUntil(() => cluster["s1"].Runs(Group), Delay + Moment);
    }

    [Theory]
    [InlineData(CommandKind.Standby)]
    [InlineData(CommandKind.Maintenance)]
    public void OperatorKeepsTheAddressOffTheStandby_ItIsNotTakenEarly(CommandKind kind)
    {
        var cluster = Serving();
        cluster["s2"].Ask(ConfiguredCluster.Ask(kind) with { Enabled = kind == CommandKind.Maintenance ? true : null });
        cluster.Run(Second);

        PauseFor(cluster, "s1", Second);

        Assert.DoesNotContain(Events(cluster), static one => one.Kind == EventKind.EarlyTakeover);
    }

    [Fact]
    public void StandbyCannotForward_NoFailureCounts_AndTheFailoverFollowsAtTheDeadtime()
    {
        var cluster = Serving();
        cluster["s2"].Fate = static run => run.IsEarly ? OperationOutcome.Failed : null;

        cluster["s1"].PowerOff();

        Assert.True(cluster.RunUntil(() => cluster["s2"].Runs(Group), Deadtime + Moment) > Deadtime - Delay);
        Assert.Equal(2, Events(cluster).Count(static one => one.Kind == EventKind.EarlyTakeover));
    }

    [Fact]
    public void NewOwnerMayNoLongerServeWhenTheOldOneReturns_TheOldOneKeepsTheAddress_AndAnnouncesIt()
    {
        var cluster = Serving();
        Pause(cluster, "s1");
        cluster.Run(Second);
        cluster["s2"].Misses(Group, WaitMessages.WaitForCarrier("eth0"));

        Resume(cluster, "s1");

        cluster.RunUntil(() => !cluster["s2"].Runs(Group), Delay);
        cluster.Run(Deadtime);
        Assert.Equal(["s1"], cluster.HoldersOf(Group));
        Assert.Contains(cluster["s1"].Operations, static one => one.Text == $"Announce {Group}");
    }

    [Fact]
    public void ConfirmingStartMustWait_TheAddressIsStoppedBeforeItReturns()
    {
        var cluster = Serving();
        cluster["s2"].Lacks =
            static run => run is { Kind: OperationKind.Start, IsEarly: false } ? ScenarioNode.FreeProcess : null;

        PauseFor(cluster, "s1", Second);

        Assert.Equal(["s1"], cluster.HoldersOf(Group));
    }

    [Fact]
    public void NewOwnerShutsDownDuringTheSilence_ItReleasesTheAddress()
    {
        var cluster = Serving();
        Pause(cluster, "s1");
        cluster.Run(Second);

        cluster["s2"].Stop();
        cluster.RunUntil(() => cluster["s2"].Halted is not null, 10 * Deadtime);

        Assert.True(cluster["s2"].Halted!.Clean && !cluster["s2"].Runs(Group));
    }

    [Fact]
    public void FivePercentLoss_CausesNoTakeoverInTenMinutes()
    {
        var cluster = Serving();
        cluster.Loses = 5;

        cluster.Run(TimeSpan.FromMinutes(10));

        Assert.DoesNotContain(Events(cluster), static one => one.Kind is EventKind.EarlyTakeover or EventKind.NodeDead);
    }

    [Theory]
    [InlineData(EarlyObstacle.None)]
    [InlineData(EarlyObstacle.SingleNode)]
    [InlineData(EarlyObstacle.Protection)]
    [InlineData(EarlyObstacle.OtherResources)]
    [InlineData(EarlyObstacle.RoleHooks)]
    [InlineData(EarlyObstacle.NoDrain)]
    [InlineData(EarlyObstacle.TiedToGroup)]
    public void Scope_ExcludesWhatMustHaveOneOwnerOrCannotDrain(EarlyObstacle obstacle)
    {
        var (vip, database) = (Document.Resources[1], new ConfiguredResource { Id = "db", Type = "lsb:db" });
        var document = obstacle switch
        {
            EarlyObstacle.Protection => Document with { Nodes = [new() { Name = "s1", Votes = 2 }] },
            EarlyObstacle.OtherResources => Document with
            {
                Resources = Document.Resources.Add(database), Groups = [new() { Id = "g", Members = [Group, "db"] }],
            },
            EarlyObstacle.RoleHooks => Document with { RoleHooks = [new() { Id = "h", Group = Group, Command = "x" }] },
            EarlyObstacle.NoDrain => Document with
            {
                Resources = Document.Resources.Replace(vip, vip with { Parameters = vip.Parameters.Add("drain", "0") }),
            },
            EarlyObstacle.TiedToGroup => Document with
            {
                Resources = Document.Resources.Add(database),
                Colocations = Document.Colocations.Add(new() { Id = "c", Resource = "db", With = Group }),
            },
            _ => Document,
        };

        var scope = DocumentCompiler.Compile(
            document, obstacle == EarlyObstacle.SingleNode ? ["s1"] : ["s1", "s2"]).EarlyTakeover;

        Assert.Equal(obstacle, scope.Groups is [var only] ? only.Obstacle : scope.Obstacle);
        Assert.Equal(obstacle == EarlyObstacle.None, scope.Addresses.Contains(Group));
    }

    private static void PauseFor(ScenarioCluster cluster, string node, TimeSpan time)
    {
        Pause(cluster, node);
        cluster.Run(time);
        Resume(cluster, node);
        cluster.Run(5 * Deadtime);
    }

    private static List<ClusterEvent> Events(ScenarioCluster cluster) =>
        [.. cluster.Names.SelectMany(name => cluster[name].Events)];

    private static List<string> Moves(ScenarioCluster cluster) =>
        [.. Events(cluster).Select(static one => one.Fact("move")).OfType<string>()];
}
