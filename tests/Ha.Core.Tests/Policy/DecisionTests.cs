using Ha.Core.Catalog;
using Ha.Core.Policy.Model;
using Ha.Core.Policy.Plan;
using static Ha.Core.Tests.Policy.SmallCluster;

namespace Ha.Core.Tests.Policy;

/// <summary>The reasons that a plan gives for the placement of a resource.</summary>
public sealed class DecisionTests
{
    private static Placement PlacementOf(SmallCluster cluster) =>
        cluster.Plan().Placements.Single(placement => placement.Group == "web");

    private static SmallCluster Web(string meta = "") =>
        new SmallCluster("s1", "s2").With(Primitive("web", meta));

    private static Message Failed(string operation) =>
        NodeReasonMessages.PlacementOperationFailed(operation, "web", RecordedFailure.ExitCode, 1);

    private static void AssertPlaced(
        Placement placement, PlacementKind kind, string? node, params (string Node, NodeReason Reason)[] excluded)
    {
        Assert.Equal((kind, node), (placement.Kind, placement.Node));
        Assert.Equal(excluded, placement.Excluded.Select(other => (other.Node, Assert.Single(other.Against))));
        Assert.All(excluded,
            other => Assert.Contains(other.Reason.Describe().Text, placement.Reason, StringComparison.Ordinal));
    }

    [Fact]
    public void PreferredNode_HasTheReasonOfItsConstraint()
    {
        var placement = PlacementOf(Web().Runs("web").Prefers("web", "s1", 100, NodeReason.Preferred));

        AssertPlaced(placement, PlacementKind.HighestScore, "s1");
        Assert.Equal([NodeReason.Preferred], placement.Candidates[0].Favoring);
    }

    [Fact]
    public void UnreachableAndStandbyNodes_AreExcluded()
    {
        var cluster = new SmallCluster("s1", "s2", "s3").With(Primitive("web")).Runs("web").Lost("s2").Standby("s3");
        cluster.Options = cluster.Options with { FencingEnabled = true, HaveFenceDevices = true };
        AssertPlaced(PlacementOf(cluster), PlacementKind.OnlyEligibleNode, "s1",
            ("s2", new(NodeReasonKind.Unreachable)), ("s3", new(NodeReasonKind.Standby)));
    }

    [Fact]
    public void FailedStart_IsReportedWithItsExitCode()
    {
        var placement = PlacementOf(Web().Reports("s2", "web", "monitor", 7).FailedStart("web", "s1", 1));

        AssertPlaced(placement, PlacementKind.OnlyEligibleNode, "s2",
            ("s1", new(NodeReasonKind.OperationFailed, "web") { Evidence = Failed("start") }));
        Assert.Equal([new(NodeReasonKind.PossiblyRunning)], placement.Candidates[0].Favoring);
    }

    [Fact]
    public void FailCount_IsReportedWithItsThreshold() => AssertPlaced(
        PlacementOf(Web("migration-threshold=3").Runs("web").Failures("web", "s1", 4)),
        PlacementKind.OnlyEligibleNode, "s2", ("s1", new(NodeReasonKind.FailCount, "web") { Count = 4, Limit = 3 }));

    [Fact]
    public void ColocatedResource_IsReportedWithItsNode()
    {
        var cluster = new SmallCluster("s1", "s2").With(Primitive("db"), Primitive("web")).Runs("db", "s1").Runs("web")
            .Together("web", "db");
        AssertPlaced(PlacementOf(cluster), PlacementKind.OnlyEligibleNode, "s1",
            ("s2", new(NodeReasonKind.LacksPrimary, "db", "s1")));
    }

    [Fact]
    public void NoEligibleNode_EachNodeHasItsReason()
    {
        var ceded = new NodeReason(NodeReasonKind.HeldByHeartbeat);
        var cluster = Web().Runs("web").Standby("s1").Prefers("web", "s2", -Score.Infinity, ceded);
        AssertPlaced(PlacementOf(cluster), PlacementKind.NoEligibleNode, null,
            ("s1", new(NodeReasonKind.Standby)), ("s2", ceded));
    }

    [Theory]
    [InlineData("target-role=Stopped", PlacementKind.Disabled, "")]
    [InlineData("is-managed=false", PlacementKind.Unmanaged, "s1")]
    [InlineData("maintenance=true", PlacementKind.InMaintenance, "s1")]
    public void ConfiguredState_IsTheReason(string meta, PlacementKind kind, string unmanagedOn)
    {
        var placement = PlacementOf(Web(meta).Runs("web", "s1"));
        Assert.Equal((kind, unmanagedOn), (placement.Kind, string.Join(' ', placement.UnmanagedOn)));
    }

    [Fact]
    public void Blocked_NamesTheFailureAndItsNode() => Assert.Equal(
        PlacementMessages.PlacementBlocked(NodeReasonMessages.PlacementFailureOnNode(Failed("stop"), "s1")),
        PlacementOf(Web().Runs("web", "s1").Reports("s1", "web", "stop", 1)).Describe());

    [Fact]
    public void BlockedAndRunningElsewhere_IsNotTouched()
    {
        var cluster = new SmallCluster("s1", "s2", "s3").With(Primitive("web")).Runs("web", "s1", "s2", "s3")
            .Reports("s1", "web", "stop", 1);
        Assert.Empty(cluster.Steps());
    }
}
