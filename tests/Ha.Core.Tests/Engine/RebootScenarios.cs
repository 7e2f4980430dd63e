using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using static Ha.Core.Tests.Engine.ConfiguredCluster;

namespace Ha.Core.Tests.Engine;

public sealed class RebootScenarios
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1), Settling = TimeSpan.FromSeconds(3);

    [Theory]
    [InlineData(2, false)]
    [InlineData(2, true)]
    [InlineData(3, false)]
    [InlineData(3, true)]
    public void AllNodesAskAtOnce_AndRebootOneAfterTheOther(int count, bool isReversed)
    {
        string[] names = [.. Enumerable.Range(1, count).Select(static number => $"s{number}")];
        var cluster = Started(names);
        List<string> waiting = [.. isReversed ? names.Reverse() : names];

        for (int round = 0, attempts = 0; round < count; round++)
        {
            cluster.RunUntil(() => waiting.TrueForAll(name => IsReady(cluster, name)), Long);
            waiting.ForEach(name => Request(cluster, name));
            cluster.Run(Settling);

            var node = Assert.Single(names, name => Next(cluster, name) is not null);
            var step = Next(cluster, node)!;
            Assert.Null(step.ReturnReason);
            Assert.True(waiting.Remove(node));
            Assert.NotEqual(node, Assert.Single(cluster.HoldersOf(ScenarioCluster.Proxy)));

            cluster[node].Stop();
            cluster.Run(Settling);
            Assert.DoesNotContain(waiting, name => IsReady(cluster, name));
            cluster[node].Start();
            cluster.RunUntil(() => RebootRules.Next(cluster[node].Snapshot, step.Until) is not null, Long);
            Assert.DoesNotContain(waiting, name => IsReady(cluster, name));
            // A node that has just become the coordinator rejects the first attempt.
            while (RebootRules.Next(cluster[node].Snapshot, step.Until) is not null && attempts++ < 2 * count)
                Return(cluster, node, step.Until);
        }

        Assert.All(cluster["s1"].Snapshot.Nodes, static node => Assert.Equal(NodeMode.Active, node.Mode));
    }

    [Theory]
    [InlineData("s1")]
    [InlineData("s2")]
    public void StandbyOfAnOperator_IsNeitherTakenForARebootNorEndedByOne(string node)
    {
        var cluster = Started("s1", "s2");
        var until = Request(cluster, node);
        cluster.Run(Settling);

        cluster["s1"].Ask(Ask(CommandKind.Standby) with { Node = node });
        Return(cluster, node, until);
        Request(cluster, node);
        cluster.Run(Settling);

        Assert.Null(RebootRules.Next(cluster[node].Snapshot, until));
        Assert.Equal((NodeMode.Standby, null), cluster["s1"].Snapshot.Nodes.Where(other => other.Name == node)
            .Select(static other => (other.Mode, other.StandbyUntil)).Single());
    }

    [Fact]
    public void PeerThatFailsBeforeTheReboot_CancelsIt()
    {
        var cluster = Started("s1", "s2");
        var until = Request(cluster, "s1");
        cluster.Run(Settling);

        cluster["s2"].PowerOff();
        cluster.RunUntil(() => Next(cluster, "s1")?.ReturnReason is not null, Long);

        Assert.True(Next(cluster, "s1")!.ReturnReason!.Is(nameof(RebootMessages.RebootCanceled)));
        cluster.Run(Second);
        Return(cluster, "s1", until);
        cluster.RunUntil(() => cluster["s1"].Runs(ScenarioCluster.Proxy), Long);
    }

    [Fact]
    public void PeerWithABrokenConfiguration_IsNotReady()
    {
        var cluster = Verdict.ExampleSnapshot.Cluster(
            new("s2", ResourceState.Stopped, "") { WaitsFor = "a file" });
        var standby = Ask(CommandKind.Standby) with { Node = "s1" };

        Assert.Equal(RejectionCode.NoOtherNode,
            UnfitTargets.Refuse(RebootRules.Request(standby, cluster.TakenAt), cluster)?.Code);
        Assert.Null(RebootRules.FindObstacle(cluster, "s2"));
        Assert.NotNull(RebootRules.FindObstacle(cluster with { Maintenance = true }, "s2"));
    }

    [Fact]
    public void ReturnedPeer_IsReadyOnlyAfterItsProbes()
    {
        var cluster = Verdict.ExampleSnapshot.Cluster();
        var own = new ServiceProbe("s1", cluster.Groups[0].Id, "s1", "192.168.1.100", 80, Problem: null);

        Assert.NotNull(RebootRules.FindObstacle(cluster with { ServiceProbes = [own] }, "s1"));
        Assert.Null(RebootRules.FindObstacle(cluster with { ServiceProbes = [own, own with { From = "s2" }] }, "s1"));
    }

    private static bool IsReady(ScenarioCluster cluster, string node) =>
        RebootRules.FindObstacle(cluster[node].Snapshot, node) is null;

    private static RebootStep? Next(ScenarioCluster cluster, string node) =>
        RebootRules.Next(cluster[node].Snapshot, attempted: null);

    private static DateTimeOffset Request(ScenarioCluster cluster, string node)
    {
        var command = RebootRules.Request(Ask(CommandKind.Standby), cluster.Clock.Wall.AddTicks(1));
        cluster[node].Ask(command);
        return command.Until!.Value;
    }

    private static void Return(ScenarioCluster cluster, string node, DateTimeOffset until)
    {
        cluster[node].Ask(Ask(CommandKind.Online) with { ForReboot = true, Until = until });
        cluster.Run(Settling);
    }
}
