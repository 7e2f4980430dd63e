using Ha.Core.Monitoring.Health;
using Ha.Web.Model;

namespace Ha.Web.Tests;

/// <summary>When fencing and forced switchovers are offered, and what they send.</summary>
public sealed class DisruptiveCommandTests
{
    private const string Api = "s1:8443";

    private static readonly ClusterSnapshot Fenceable = WithFencing(SampleCluster.AtRest("s1", SampleCluster.Then));

    [Fact]
    public void WithoutFenceDevices_NoNodeCanBeFencedOrConfirmedOff()
    {
        var plan = Plan(Change(Fenceable, "s2", Unreachable) with { Fencing = null }, "s2");

        Assert.Equal((null, null), (plan.Fence(FenceAction.Off), plan.ConfirmOff()));
    }

    [Theory]
    [InlineData("s1", null, Api)]
    [InlineData("s2", Api, null)]
    public void Fence_IsSentToANodeOtherThanItsTarget(string target, string? onlyApi, string? exceptApi)
    {
        var plan = Plan(Fenceable, target).Fence(FenceAction.Reboot)!;

        var command = plan.Request("hung", null);

        Assert.True(plan is { IsDisruptive: true, RequiresReason: true });
        Assert.Equal([target], plan.Scenario!.FailNodes!);
        Assert.Equal(($"api/v1/nodes/{target}/fence", new FenceRequest(FenceAction.Reboot, "hung"), onlyApi, exceptApi),
            (command.Path, command.Body, command.Api, command.ExceptApi));
    }

    [Fact]
    public void ConfirmOff_IsOfferedOnlyForAnUnreachableNodeThatIsNotFenced()
    {
        var lost = Change(Fenceable, "s2", node => Unreachable(node) with { Generation = 7 });
        var fenced = Change(lost, "s2", node => node with { MayStillServe = false, Loss = NodeLoss.Dead });

        Assert.Equal(new OffConfirmation(7, "seen"), Plan(lost, "s2").ConfirmOff()!.Request("seen", null).Body);
        Assert.Null(Plan(Fenceable, "s2").ConfirmOff());
        Assert.Null(Plan(fenced, "s2").ConfirmOff());
        Assert.Null(Plan(lost, "s1").Fence(FenceAction.Off));
    }

    [Fact]
    public void StartAlone_IsOfferedOnlyWhileTheLocalNodeWaitsForItsPeer()
    {
        var alone = Change(Fenceable, "s2", node => Unreachable(node) with { Generation = 0 });
        var waiting = alone with
        {
            View = alone.View! with { Authority = new() { Obstacle = AuthorityObstacle.WaitsForAll } },
        };

        Assert.Equal(Api, Plan(waiting, "s1").StartAlone()!.Request("destroyed", null).Api);
        Assert.Null(Plan(waiting, "s2").StartAlone());
        Assert.Null(Plan(alone, "s1").StartAlone());
    }

    [Fact]
    public void InvalidFilesOnTheOnlyStandby_MakeSwitchoverAndStandbyForced()
    {
        var healthy = SampleHaproxy.Cluster(SampleCluster.Then);
        var cluster = healthy.WithHaproxy("s2", new ServiceConfiguration("haproxy", "b", "unknown keyword"));
        var target = Assert.Single(FailoverCandidates.Of(cluster, cluster.Groups[0]));

        var move = CommandPlan.ForcedMove(cluster, cluster.Groups[0], target);
        var standby = CommandPlan.Standby(cluster, cluster.Nodes[0]);
        var ordinary = CommandPlan.Standby(healthy, healthy.Nodes[0]);

        Assert.Equal((true, true, true, false),
            (target.CanBeForced, move.IsDisruptive, standby.IsDisruptive, ordinary.IsDisruptive));
        Assert.True(move.Request("", null).Body is TakeoverRequest { To: "s2", From: "s1", Force: true });
        Assert.True(standby.Request("", null).Body is ModeChange { Force: true });
        Assert.True(ordinary.Request("", null).Body is ModeChange { Force: null });
    }

    internal static ClusterSnapshot WithFencing(ClusterSnapshot cluster) => cluster with { Fencing = new([], [], []) };

    private static FencingPlan Plan(ClusterSnapshot cluster, string node) =>
        new(cluster, cluster.Nodes.Single(one => one.Name == node), Api);

    private static NodeSnapshot Unreachable(NodeSnapshot node) =>
        node with { State = NodeState.Dead, MayStillServe = true };

    private static ClusterSnapshot Change(
        ClusterSnapshot cluster, string name, Func<NodeSnapshot, NodeSnapshot> change) =>
        cluster with { Nodes = [.. cluster.Nodes.Select(node => node.Name == name ? change(node) : node)] };
}
