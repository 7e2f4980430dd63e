using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using Ha.Core.Policy.Model;
using Ha.Core.Primitives;
using static Ha.Core.Tests.Engine.HaproxyCluster;
using static System.StringComparison;

namespace Ha.Core.Tests.Engine;

/// <summary>Operations, the verdict and the open problems report what became of the service.</summary>
public sealed class OutcomeScenarios
{
    private static readonly string StartFailure =
        ResourceMessages.ResourceFailureDetail(OperationKind.Start, Haproxy, OperationOutcome.Failed, default, "").Text;

    [Theory]
    [InlineData(CommandKind.Standby, "s1", AutoFailback.On)]
    [InlineData(CommandKind.Standby, "s2", AutoFailback.Off)]
    [InlineData(CommandKind.Takeover, "s2", AutoFailback.Off)]
    [InlineData(CommandKind.Move, "s1", AutoFailback.Off)]
    public void TargetFailsToStart_TheServiceRunsAgainWhenTheOperationFails(
        CommandKind kind, string askedOn, AutoFailback failback)
    {
        var cluster = new ScenarioCluster(failback);
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Runs(Haproxy) && cluster.IsAtRest(), Long);
        cluster["s2"].BreakHaproxy();

        var operation = Finish(cluster, Ask(kind) with
        {
            Node = kind == CommandKind.Standby ? "s1" : "s2", Group = ScenarioCluster.Group, To = "s2",
        }, askedOn);

        Assert.Equal(CommandState.Failed, operation.State);
        Assert.Contains(StartFailure, operation.Detail, StringComparison.Ordinal);
        Assert.Equal(["s1"], cluster.HoldersOf(Haproxy));
        Assert.Equal(["s1"], cluster.HoldersOf(ScenarioCluster.Group));
        cluster.Run(Second);
        Assert.All(cluster.Names, name => Assert.Empty(cluster[name].Intents.Standby));
        Assert.Empty(cluster["s1"].Intents.Pins);
    }

    [Fact]
    public void TargetWaitsForACondition_TheStepNamesIt_AndTheStandbyIsRolledBack()
    {
        var cluster = Cold();
        cluster["s2"].Lacks = static run =>
            run is { Kind: OperationKind.Start, Resource.Id: Haproxy } ? ScenarioNode.FreeProcess : null;

        var operation = Finish(cluster, Ask(CommandKind.Standby));

        Assert.Equal(CommandState.Failed, operation.State);
        Assert.Equal(FailoverCandidateMessages.CandidateWaiting("s2", ScenarioNode.FreeProcess.Description.Text).Text,
            operation.Steps.First(static step => step.State == StepState.Failed).Detail);
        Assert.Equal(["s1"], cluster.HoldersOf(Haproxy));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public void CloneHasFailedOnTheOtherNode_StandbyFailsAndStopsNothing(int variant)
    {
        var cluster = WarmWithFailureOnS2();
        // Between two attempts, during one, and with attempts that take long.
        if (variant == 2) cluster["s2"].Takes = static run => run.Kind == OperationKind.Start ? 5 * Second : null;
        cluster["s2"].Operations.Clear();
        if (variant > 0) cluster.RunUntil(() => cluster["s2"].Operations.Count > 0, Long);
        cluster["s1"].Operations.Clear();

        var operation = Finish(cluster, Ask(CommandKind.Standby));

        Assert.Equal(CommandState.Failed, operation.State);
        Assert.Contains(StartFailure, operation.Detail, StringComparison.Ordinal);
        Assert.DoesNotContain(cluster["s1"].Operations,
            static done => done.Text.StartsWith("Stop", StringComparison.Ordinal));
        Assert.Empty(cluster["s1"].Intents.Standby);
        Assert.True(cluster["s1"].Events.TrueForAll(static raised => raised.Severity != EventSeverity.Critical),
            string.Join('\n', cluster["s1"].Events.Select(static raised => $"{raised.Severity} {raised.Sentence}")));
    }

    // The failed instance passes through several states between two attempts, and each node has its own snapshot.
    [Theory]
    [InlineData(CommandKind.Standby)]
    [InlineData(CommandKind.Takeover)]
    [InlineData(CommandKind.Move)]
    public void CloneHasFailedOnTheOtherNode_AMoveThereIsRejectedAtAnyTime_UnlessItIsForced(CommandKind kind)
    {
        var command = Ask(kind) with { Node = kind == CommandKind.Standby ? "s1" : "s2", Group = Address, To = "s2" };
        var cluster = Warm();
        Assert.Null(UnfitTargets.Refuse(command, cluster["s1"].Snapshot));
        cluster["s2"].Takes = static run => run.Kind is OperationKind.Start or OperationKind.Stop ? Second : null;
        cluster["s2"].BreakHaproxy();
        cluster["s2"].TakeAway(Haproxy);
        cluster.Run(Second / 2);

        for (var tenth = 0; tenth < 100; tenth++)
        {
            cluster.Run(Second / 10);
            Assert.All(cluster.Names, name => Assert.Equal(
                RejectionCode.ServiceWouldStop, UnfitTargets.Refuse(command, cluster[name].Snapshot)?.Code));
        }

        Assert.Null(UnfitTargets.Refuse(command with { Force = true }, cluster["s1"].Snapshot));
        Assert.Null(UnfitTargets.Refuse(Ask(CommandKind.Standby) with { Node = "s2" }, cluster["s1"].Snapshot));
    }

    [Theory]
    [InlineData(500)]
    [InlineData(1400)]
    [InlineData(1800)]
    public void StandbyDuringOrAfterAFailingStartOnTheOtherNode_KeepsTheVirtualIp(int afterMs)
    {
        var cluster = Warm(static document => document with { Options = document.Options! with { Failback = false } });
        cluster["s2"].BreakHaproxy();
        cluster["s2"].Takes = static run => run.Kind switch
        {
            OperationKind.Start => Second,
            OperationKind.Stop => Second * 0.3,
            _ => null,
        };
        cluster["s2"].TakeAway(Haproxy);
        cluster.Run(TimeSpan.FromMilliseconds(afterMs));
        cluster["s1"].Operations.Clear();

        Assert.Equal(CommandState.Failed, Finish(cluster, Ask(CommandKind.Standby)).State);

        Assert.True(cluster["s1"].Operations.TrueForAll(static done => !done.Text.StartsWith("Stop", Ordinal)),
            string.Join('\n', cluster["s1"].Events.Select(static raised => raised.Sentence)));
    }

    [Fact]
    public void StandbyIsForced_ItStays_AndTheOperationReportsTheOutage()
    {
        var cluster = WarmWithFailureOnS2();

        AssertOutageUntilOnline(cluster, Finish(cluster, Ask(CommandKind.Standby) with { Force = true }));
    }

    [Fact]
    public void GroupIsAllowedOnOneNodeOnly_ItsStandbyStays_AndTheOperationReportsTheOutage()
    {
        var cluster = Warm(static document => document with
        {
            Locations =
                [new ConfiguredLocation { Id = "not-s2", Resource = Address, Node = "s2", Score = -Score.Infinity }],
        });

        AssertOutageUntilOnline(cluster, Finish(cluster, Ask(CommandKind.Standby)));
    }

    [Theory]
    [InlineData(CommandKind.Move, false)]
    [InlineData(CommandKind.Move, true)]
    [InlineData(CommandKind.Takeover, false)]
    public void WithoutFailback_AVirtualIpWithACloneOrAFollower_IsSwitchedOver(CommandKind kind, bool hasFollower)
    {
        var cluster = Warm(document => document with
        {
            Options = document.Options! with { Failback = false },
            Resources = !hasFollower ? document.Resources
                : [.. document.Resources, new ConfiguredResource { Id = "report", Type = "systemd:report" }],
            Colocations = !hasFollower ? document.Colocations
                : [.. document.Colocations, new ConfiguredColocation { Id = "r", Resource = "report", With = Address }],
        });

        foreach (var target in (string[])["s2", "s1"])
        {
            var operation = Finish(cluster, Ask(kind) with { Node = target, Group = Address, To = target });

            Assert.Equal(CommandState.Succeeded, operation.State);
            Assert.Equal([target], cluster.HoldersOf(Address));
            Assert.Equal(["s1", "s2"], cluster.HoldersOf(Haproxy));
        }
    }

    [Theory]
    [InlineData(GroupSet.Foreign, "s1")]
    [InlineData(GroupSet.Failback, "s1")]
    [InlineData(GroupSet.Local, "s2")]
    public void Clone_IsNeitherForeignNorLocal(GroupSet set, string owner)
    {
        var cluster = Warm();

        Assert.Equal(CommandState.Succeeded, Finish(cluster, Ask(CommandKind.Standby) with { Set = set }).State);

        Assert.Equal([owner], cluster.HoldersOf(Address));
        Assert.Equal(["s1", "s2"], cluster.HoldersOf(Haproxy));
    }

    [Fact]
    public void CloneFailsOnTheOtherNode_TheVerdictIsAWarningThroughAllRetries()
    {
        var cluster = WarmWithFailureOnS2();

        for (var i = 0; i < 1000; i++)
        {
            cluster.Run(TimeSpan.FromMilliseconds(10));
            AssertS2IsNotReady(cluster);
        }

        cluster["s2"].Fate = static _ => null;
        cluster.RunUntil(() => cluster["s2"].Runs(Haproxy) && cluster.IsAtRest(), Long);
        Assert.Equal(VerdictLevel.Well, VerdictOf(cluster).Level);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void FilesDifferOnTheOtherNode_TheVerdictIsAWarningUntilTheyAgree(bool isWarm)
    {
        var cluster = isWarm ? Warm() : Cold();
        cluster["s1"].See(Haproxy, "aaaa");
        cluster["s2"].See(Haproxy, "bbbb");
        cluster.Run(Second);
        AssertS2IsNotReady(cluster);

        cluster["s2"].See(Haproxy, "aaaa");
        cluster.Run(Second);
        Assert.Equal(VerdictLevel.Well, VerdictOf(cluster).Level);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void NodeFailsAndReturns_OneProblemIsRaised_AndNoneStaysOpen(bool isWarm)
    {
        var cluster = isWarm ? Warm() : Cold();
        var survivor = cluster["s2"];
        survivor.Events.Clear();
        IEnumerable<EventKind> Open() => OpenProblemEvents
            .Of(survivor.Events.Select(static (raised, index) => new JournalEntry(index, raised)), survivor.Snapshot)
            .Select(static entry => entry.Event.Kind);

        cluster["s1"].PowerOff();
        cluster.Run(2 * Second);
        var problem = Assert.Single(survivor.Events, static raised => raised.Severity > EventSeverity.Info);
        Assert.Equal((EventKind.NodeDead, EventSeverity.Error), (problem.Kind, problem.Severity));
        Assert.Contains(survivor.Events, static raised => raised.Kind == EventKind.AuthorityDecided);
        Assert.Equal([EventKind.NodeDead], Open());

        cluster["s1"].Start();
        cluster.Run(3 * Second);
        Assert.Empty(Open());
    }

    // The cluster has a deadtime of 0.4 s and the default lease of 3 s.
    [Fact]
    public void DeadtimeBreaksTheLeaseRule_TheGuaranteeStatesTheOverlap() => Assert.Contains(
        TimeText.Exact(TimeSpan.FromMilliseconds(3600)), Warm()["s1"].Snapshot.Promise, StringComparison.Ordinal);

    private static ScenarioCluster WarmWithFailureOnS2()
    {
        var cluster = Warm();
        cluster["s2"].BreakHaproxy();
        cluster["s2"].TakeAway(Haproxy);
        cluster.Run(Second / 2);
        return cluster;
    }

    private static ClusterVerdict VerdictOf(ScenarioCluster cluster) =>
        VerdictRules.Of(cluster["s1"].Snapshot, cluster.Clock.Wall);

    private static void AssertS2IsNotReady(ScenarioCluster cluster)
    {
        var verdict = VerdictOf(cluster);
        var problem = Assert.Single(verdict.Problems);
        Assert.Equal((VerdictLevel.Warning, "s2"), (verdict.Level, problem.Subject));
        Assert.Equal(Message.CodeOf(nameof(ClusterHealthMessages.HealthNodeNotReady)), problem.Code);
        Assert.EndsWith(problem.Sentence, verdict.Sentence, Ordinal);
        Assert.DoesNotContain(ClusterHealthMessages.HealthOk(Message.None, ["s2"]).Text, verdict.Sentence, Ordinal);
    }

    private static void AssertOutageUntilOnline(ScenarioCluster cluster, CommandSnapshot standby)
    {
        Assert.Equal(CommandState.Failed, standby.State);
        Assert.Contains("ha-agent online s1", standby.Detail, StringComparison.Ordinal);
        cluster.Run(Second);
        Assert.Equal(["s1"], cluster["s1"].Intents.Standby);
        Assert.Empty(cluster.HoldersOf(Address));

        cluster["s1"].Ask(Ask(CommandKind.Online));
        cluster.RunUntil(() => cluster["s1"].Runs(Address), Long);
    }

    private static CommandSnapshot Finish(ScenarioCluster cluster, OperatorCommand command, string node = "s1")
    {
        cluster[node].Ask(command);
        Assert.Null(cluster[node].LastAnswer!.Rejection);
        cluster.RunUntil(() => ConfiguredCluster.Ended(cluster[node]), Long);
        return cluster[node].Snapshot.Operations[0];
    }
}
