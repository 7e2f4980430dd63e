using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Contracts;
using static Ha.Core.Catalog.NodeReasonKind;
using static Ha.Core.Catalog.PlacementMessages;
using static Ha.Core.Catalog.TransitionMessages;
using static Ha.Core.Tests.Engine.ScenarioCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>
/// Each transition has one event that states its cause, where each group is placed, and why.
/// </summary>
public sealed class WhyScenarios
{
    private const string Actor = "root (cli)";

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Deadtime = TimeSpan.FromMilliseconds(400);
    private static readonly Message ToS2 = TransitionMoves([Group], ["s1"], ["s2"]);
    private static readonly Message ToS1 = TransitionMoves([Group], ["s2"], ["s1"]);
    private static readonly Message S1IsPreferred = PlacementFavored("s1", [Reason(Preferred)]);
    private static readonly Message[] PreferredAndRunning = [Reason(Preferred), Reason(Running)];

    [Fact]
    public void ColdStartFailoverAndFailback_EachStateTheirCause()
    {
        var cluster = Started();
        cluster["s1"].PowerOff();
        cluster.RunUntil(() => Serves(cluster, "s2"), 5 * Second);
        cluster["s1"].Start();
        cluster.RunUntil(() => Serves(cluster, "s1"), 5 * Second);

        Assert.Equal(
            [
                Expected(MoveKind.None, TransitionStarts([Group], ["s1"]), S1IsPreferred,
                    MembershipMessages.MembershipFormedCause(["s1", "s2"])),
                Expected(MoveKind.Failover, TransitionChangeToOnlyNode(TransitionStarts([Group], ["s2"])), null,
                    NodeMessages.NodeUnreachableCause(["s1"])),
                Expected(MoveKind.Failback, ToS1, S1IsPreferred,
                    MembershipMessages.MembershipEnteredCause("s1", ["s2"])),
            ],
            Transitions(cluster));
        AssertS1MissedDeadtime(cluster);
    }

    [Fact]
    public void StandbyAndOnline_NameTheUser()
    {
        var cluster = Started();
        cluster["s2"].Ask(Command(CommandKind.Standby, "s1"));
        cluster.RunUntil(() => Serves(cluster, "s2"), 5 * Second);
        cluster["s2"].Ask(Command(CommandKind.Standby, "s2"));
        cluster.Run(Second);
        cluster["s2"].Ask(Command(CommandKind.Online, "s1"));
        cluster.RunUntil(() => Serves(cluster, "s1"), 5 * Second);

        // Online includes a cleanup, which probes all resources and recalculates the same plan.
        Assert.Equal(
            [
                Expected(MoveKind.Switchover, ToS2, OnlyS2(Reason(Standby)), Requested(CommandKind.Standby, "s1")),
                Expected(MoveKind.Failback, ToS1, S1IsPreferred, Requested(CommandKind.Online, "s1")),
            ],
            Transitions(cluster).Skip(1).Distinct());
    }

    [Fact]
    public void ControlCharactersInActorAndReason_AreRemoved()
    {
        var cluster = Started();
        cluster["s2"].Ask(Command(CommandKind.Standby, "s1") with
        {
            Reason = "update\n2026-01-01 s2 CRIT: all is lost\u001b[31m \u202Egnorw\u2069\u2028end",
            Actor = "anna\r\u200F",
        });
        cluster.RunUntil(() => Serves(cluster, "s2"), 5 * Second);

        const string clean = "update 2026-01-01 s2 CRIT: all is lost [31m gnorw end";
        Assert.Equal(IntentMessages.IntentRequested("anna", Title(CommandKind.Standby, "s1"), clean, null).Text,
            Assert.Single(Sentences(cluster, EventKind.CommandReceived)));
        var texts = cluster.Names.SelectMany(name => cluster[name].Events).Select(static one => one.Sentence);
        Assert.DoesNotContain(texts, static one => one.Any(static c => char.IsControl(c) || c is '\u202E' or '\u2028'));
        Assert.All(cluster.Names,
            name => Assert.Contains(cluster[name].Snapshot.Operations, one => one.Actor == "anna"));
    }

    [Fact]
    public void StandbyWhosePeerHasJustFailed_IsRolledBack()
    {
        var cluster = Started();
        cluster["s2"].PowerOff();
        cluster["s1"].Ask(Command(CommandKind.Standby, "s1"));
        cluster.Run(5 * Second);

        Assert.True(Serves(cluster, "s1"));
        Assert.Equal(CommandState.Failed, Assert.Single(cluster["s1"].Snapshot.Operations).State);
    }

    [Fact]
    public void StandbyOfTheLastNode_IsRejectedWithARemedy()
    {
        var cluster = Started();
        cluster["s1"].PowerOff();
        cluster.RunUntil(() => Serves(cluster, "s2"), 5 * Second);
        cluster["s2"].Ask(Command(CommandKind.Standby, "s2"));
        cluster.Run(Second);

        var rejection = cluster["s2"].LastAnswer!.Rejection!;
        Assert.Equal(RejectionCode.NoOtherNode, rejection.Code);
        Assert.Matches("s2.*online", rejection.Detail);
        var title = Title(CommandKind.Standby, "s2");
        Assert.Equal(IntentMessages.IntentRejected(Actor, title, "kernel update", rejection.Detail, null).Text,
            Assert.Single(Rejections(cluster)));
    }

    [Fact]
    public void RejectedCommands_AreRateLimited_AndTheRestIsCounted()
    {
        var cluster = Started();
        for (var i = 0; i < 500; i++)
        {
            cluster["s1"].Ask(Command(CommandKind.Move, "s1") with
            {
                Group = $"\u001b[2J{new string('x', 9000)}", To = "s2",
            });
        }

        cluster.Run(Second);
        Assert.Equal(10, Rejections(cluster).Count);
        Assert.All(Rejections(cluster), text =>
        {
            Assert.InRange(text.Length, 1, 1200);
            Assert.DoesNotContain(text, static letter => char.IsControl(letter));
        });

        cluster.Run(60 * Second);
        cluster["s1"].Ask(Command(CommandKind.Online, "s9"));
        var (title, detail) = (Title(CommandKind.Online, "s9"), cluster["s1"].LastAnswer!.Rejection!.Detail);
        Assert.Equal(
            IntentMessages.IntentRejected(Actor, title, "kernel update", detail, 490).Text, Rejections(cluster)[^1]);
    }

    [Fact]
    public void MonitorFails_TheResourceRestartsInPlace_AndFailsOverOnTheThirdFailure()
    {
        var cluster = Started();
        cluster["s1"].Fate = run => run.Kind == OperationKind.Monitor && run.Resource.Id == Proxy
            && cluster.Now.Microseconds > 10_000_000 ? OperationOutcome.NotRunning : null;
        cluster.RunUntil(() => Serves(cluster, "s2"), 60 * Second);

        var failure = Failure(OperationKind.Monitor, OperationOutcome.NotRunning);
        var cause = ResourceMessages.ResourceFailureCause(Proxy, "s1", failure.Text);
        var restart = Expected(
            MoveKind.None, TransitionRestarts([Proxy], ["s1"]), reason: null, cause);
        Assert.All(Transitions(cluster).Skip(1).SkipLast(1), transition => Assert.Equal(restart, transition));
        var threshold = NodeReasonMessages.PlacementNodeReason(FailCount, Proxy, "", 3, 3, null);
        Assert.Equal(Expected(MoveKind.Failover, ToS2, OnlyS2(threshold), cause), Transitions(cluster)[^1]);
        Assert.Contains(TransitionAborted(cause.Description).Text, Sentences(cluster, EventKind.TransitionAborted));
    }

    [Fact]
    public void StartFailsOnTheTargetOfASwitchover_TheFailureAndTheRetryAreReported()
    {
        var cluster = Started();
        cluster["s2"].Fate = run => run.Kind == OperationKind.Start && run.Resource.Id == Proxy
            ? OperationOutcome.Failed : null;
        // A standby that is not forced would be rolled back.
        cluster["s2"].Ask(Command(CommandKind.Standby, "s1") with { Force = true });
        cluster.Run(10 * Second);

        var failure = Failure(OperationKind.Start, OperationOutcome.Failed);
        var failed = NodeReasonMessages.PlacementNodeReason(OperationFailed, Proxy, "", 0, 0, failure);
        var reason = PlacementNoEligibleNode(Proxy,
        [
            PlacementExcluded("s1", [Reason(Standby)]),
            PlacementFavoredButExcluded("s2", [Reason(PossiblyRunning)], [failed]),
        ]);
        var cause = ResourceMessages.ResourceFailureCause(Proxy, "s2", failure.Text);
        Assert.Contains(Expected(MoveKind.None, TransitionStops([Proxy], ["s2"]), reason, cause), Transitions(cluster));
        Assert.Equal(GroupStateMessages.GroupRetrying(Group, "s2", reason).Text,
            Assert.Single(Sentences(cluster, EventKind.GroupTriedAgain)));
    }

    [Fact]
    public void GracefulStop_IsTheCauseOfTheSwitchover()
    {
        var cluster = Started();
        cluster["s1"].PowerOff();
        cluster.RunUntil(() => Serves(cluster, "s2"), 5 * Second);
        cluster["s1"].Start();
        cluster.RunUntil(() => Serves(cluster, "s1"), 5 * Second);
        cluster["s1"].Stop();
        cluster.RunUntil(() => Serves(cluster, "s2"), 5 * Second);

        var cause = LifecycleMessages.AgentStoppingCause("s1");
        Assert.Equal(
            Expected(MoveKind.Switchover, TransitionChangeToOnlyNode(ToS2), null, cause), Transitions(cluster)[^1]);
    }

    [Fact]
    public void OneOfThreeNodesIsCutOff_ItStopsForLackOfQuorum_AndTheMajorityFailsOver()
    {
        var cluster = new ScenarioCluster(AutoFailback.On, "s1", "s2", "s3");
        cluster.StartAll();
        cluster.RunUntil(() => Serves(cluster, "s1"), 5 * Second);
        cluster.Run(Second);
        cluster.CutBoth("s1", "s2");
        cluster.CutBoth("s1", "s3");
        cluster.RunUntil(() => Serves(cluster, "s2"), 5 * Second);

        Assert.Contains(
            Expected(MoveKind.None, TransitionStops([Group], ["s1"]), PlacementNoQuorum(["s1"], 3, "stop"),
                NodeMessages.NodeUnreachableCause(["s2", "s3"])),
            Transitions(cluster));
        var tie = PlacementTie(
            "s2", ["s3"], [PlacementFavoredButExcluded("s1", [Reason(Preferred)], [Reason(Unreachable)])]);
        Assert.Contains(
            Expected(MoveKind.Failover, TransitionStarts([Group], ["s2"]), tie,
                NodeMessages.NodeUnreachableCause(["s1"])),
            Transitions(cluster));
        AssertS1MissedDeadtime(cluster);
    }

    private static void AssertS1MissedDeadtime(ScenarioCluster cluster) => Assert.Contains(
        NodeMessages.NodeUnreachable("s1", NodeMessages.NodeDeadtimeExpired(["eth0"], Deadtime, Deadtime)).Text,
        Sentences(cluster, EventKind.NodeDead));

    private static Transition Expected(MoveKind move, Message change, Message? reason, TransitionCause cause)
    {
        var clause = reason is null ? change : TransitionChangeWithReason(change, reason.Text);
        return new(move == MoveKind.None ? null : Message.CodeOf($"{move}"), Message.CodeOf($"{cause.Kind}"),
            cause.Subject, TransitionStarted(move, [clause], cause.Description).Text);
    }

    private static Message Reason(NodeReasonKind kind) =>
        NodeReasonMessages.PlacementNodeReason(kind, "", "", 0, 0, null);

    private static Message OnlyS2(Message againstS1) =>
        PlacementOnlyEligibleNode("s2", [PlacementFavoredButExcluded("s1", PreferredAndRunning, [againstS1])]);

    private static Message Failure(OperationKind operation, OperationOutcome outcome) =>
        ResourceMessages.ResourceFailureDetail(operation, Proxy, outcome, default, "");

    private static TransitionCause Requested(CommandKind kind, string node) =>
        IntentMessages.IntentRequestedCause(kind, Actor, Title(kind, node), node);

    private static string Title(CommandKind kind, string node) => CommandText.Title(Command(kind, node));

    private static List<Transition> Transitions(ScenarioCluster cluster) =>
        [.. EventsOf(cluster, EventKind.TransitionStarted).Select(static one =>
            new Transition(one.Fact("move"), one.Fact("cause"), one.Fact("causeSubject") ?? "", one.Sentence))];

    private static List<string> Rejections(ScenarioCluster cluster) => Sentences(cluster, EventKind.CommandRefused);

    private static List<string> Sentences(ScenarioCluster cluster, EventKind kind) =>
        [.. EventsOf(cluster, kind).Select(static one => one.Sentence)];

    private static IEnumerable<ClusterEvent> EventsOf(ScenarioCluster cluster, EventKind kind) =>
        cluster.Names.SelectMany(name => cluster[name].Events).Where(one => one.Kind == kind).OrderBy(one => one.At);

    private static ScenarioCluster Started()
    {
        var cluster = new ScenarioCluster(AutoFailback.On);
        cluster.StartAll();
        cluster.RunUntil(() => Serves(cluster, "s1"), 5 * Second);
        cluster.Run(Second);
        return cluster;
    }

    private static bool Serves(ScenarioCluster cluster, string node) =>
        cluster.HoldersOf(Group).SequenceEqual([node]) && cluster.HoldersOf(Proxy).SequenceEqual([node])
            && cluster[node].Snapshot.Transition is null;

    private static OperatorCommand Command(CommandKind kind, string? node = null) => new()
    {
        Id = Guid.NewGuid().ToString("N"), Kind = kind, Node = node, Actor = Actor, Reason = "kernel update",
    };

    private sealed record Transition(string? Move, string? Cause, string Subject, string Text);
}
