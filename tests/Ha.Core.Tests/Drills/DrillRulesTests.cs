using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Drills;
using Ha.Core.Tests.Verdict;

namespace Ha.Core.Tests.Drills;

/// <summary>When a takeover may be tried, and who takes part.</summary>
public sealed class DrillRulesTests
{
    private static readonly DrillRequest Move = new() { Kind = DrillKind.Move };

    [Fact]
    public void AllIsHealthy_TheOtherNodeLeadsAndEverythingThatRunsThereShallComeBack()
    {
        var parts = DrillRules.Find(ExampleSnapshot.Cluster(), Move, out var refusal);

        Assert.Null(refusal);
        Assert.Equal(("s1", "s2", "192.168.1.100"), (parts!.On, parts.From, parts.Address));
        Assert.Equal(ExampleSnapshot.Web, Assert.Single(parts.Groups));
        Assert.True(DrillRules.IsOver(ExampleSnapshot.Cluster(), parts));
    }

    [Fact]
    public void NoFailoverCandidate_DrillIsRejectedWithTheReason()
    {
        var cluster = ExampleSnapshot.Cluster(onS2: new("s2", ResourceState.Failed, "no such file"));

        Assert.Null(DrillRules.Find(cluster, Move, out var refusal));

        Assert.Equal(RejectionCode.NoOtherNode, refusal!.Code);
        Assert.EndsWith(FailoverCandidateMessages.CandidateResourceFailed("s2", "haproxy", "no such file").Text,
            refusal.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public void ClusterInMaintenanceOrAtWork_OrWithoutAView_IsNotReady()
    {
        var cluster = ExampleSnapshot.Cluster();

        AssertRefused(RejectionCode.NotReady, cluster with { Maintenance = true }, Move);
        AssertRefused(RejectionCode.NotReady, cluster with { View = null }, Move);
        AssertRefused(RejectionCode.NotReady,
            cluster with { Transition = new TransitionSnapshot("1/1", "s2 came back", []) }, Move);
    }

    [Fact]
    public void GroupIsUnknownOrHasNoAddress_NobodyCouldConnect()
    {
        AssertRefused(RejectionCode.UnknownGroup, ExampleSnapshot.Cluster(), Move with { Group = "nothing" });
        AssertRefused(RejectionCode.UnknownGroup, ExampleSnapshot.Cluster() with { Groups = [] }, Move);
    }

    [Fact]
    public void FenceDevicesWouldSwitchItOff_OnlyByForce()
    {
        var cluster = ExampleSnapshot.Cluster() with { Fencing = new FencingSnapshot([], [], []) };
        var cut = new DrillRequest { Kind = DrillKind.Cut };

        AssertRefused(RejectionCode.CannotBeFenced, cluster, cut);
        Assert.NotNull(DrillRules.Find(cluster, cut with { Force = true }, out _));
        Assert.NotNull(DrillRules.Find(cluster, Move, out _));
    }

    [Fact]
    public void ServiceHasMovedAndTheOtherNodeIsNotBack_ItIsNotOver()
    {
        var parts = DrillRules.Find(ExampleSnapshot.Cluster(), Move, out _)!;
        var cluster = ExampleSnapshot.Cluster();
        var group = cluster.Groups[0] with { ActiveOn = ["s2"] };

        var alone = cluster with
        {
            Groups = [group], Nodes = [ExampleSnapshot.Node("s1", NodeState.Dead), ExampleSnapshot.Node("s2")],
        };

        Assert.False(DrillRules.IsOver(alone, parts));
        Assert.True(DrillRules.IsOver(cluster with { Groups = [group] }, parts));
    }

    [Theory]
    [InlineData(CheckState.Failing, false)]
    [InlineData(CheckState.Healthy, true)]
    public void ServiceHasMoved_ItIsOverOnlyWhenTheFormerNodePassesItsCheck(CheckState state, bool isOver)
    {
        var cluster = ExampleSnapshot.Cluster();
        var parts = DrillRules.Find(cluster, Move, out _)!;
        var check = new CheckSnapshot
        {
            Id = "service", Type = "service", Target = "", Group = parts.Group, Nodes = [new("s1", state, "", null)],
        };

        var moved = cluster with { Groups = [cluster.Groups[0] with { ActiveOn = ["s2"] }], Checks = [check] };

        Assert.Equal(isOver, DrillRules.IsOver(moved, parts));
    }

    [Fact]
    public void Report_ComesBackFromItsEvent()
    {
        var report = new DrillReport
        {
            Id = "s2-1", Kind = DrillKind.KillAgent, Group = "web", Address = "192.168.1.100:80", On = "s1",
            From = "s2", Actor = "anna", StartedAt = ExampleSnapshot.Now, Tried = 900, Failed = 2, LongestMs = 7.5,
            ServedBy = "s1", Problem = "db stays on s2",
        };
        var ended = new ClusterEvent
        {
            Id = "s2/1/9", Node = "s2", At = ExampleSnapshot.Now.AddSeconds(9), MonotonicMicroseconds = 0,
            Kind = EventKind.DrillEnded, Severity = EventSeverity.Info, Subject = "web", Sentence = "",
            Data = report.ToData(),
        };

        Assert.Equal(report with { EndedAt = ended.At }, DrillReport.Of(ended));
        Assert.Equal(report, DrillReport.Of(ended with { Kind = EventKind.DrillBegan }));
        Assert.Null(DrillReport.Of(ended with { Kind = EventKind.GroupActive }));
    }

    private static void AssertRefused(RejectionCode code, ClusterSnapshot cluster, DrillRequest request)
    {
        Assert.Null(DrillRules.Find(cluster, request, out var refusal));
        Assert.Equal(code, refusal!.Code);
    }
}
