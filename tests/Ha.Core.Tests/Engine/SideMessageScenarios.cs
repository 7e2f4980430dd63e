using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Core.Tests.Engine;

/// <summary>Programs beside the engines speak to each other over the cluster's own protocol; who is silent may serve.
/// </summary>
public sealed class SideMessageScenarios
{
    private static readonly TimeSpan Long = TimeSpan.FromSeconds(30);

    [Fact]
    public void LongMessage_ArrivesWhole_AtWhomItIsFor_AlthoughPacketsAreLost()
    {
        var cluster = Started("s1", "s2", "s3");
        cluster.LosesEvery = 7;
        var text = string.Concat(Enumerable.Range(0, 5000).Select(static number => $"{number} "));

        cluster["s1"].Relay("s2", "webhooks", text);
        cluster["s1"].Relay(null, "webhooks", "to all");

        cluster.RunUntil(() => cluster["s2"].Heard.Count == 2 && cluster["s3"].Heard.Count == 1, Long);
        Assert.Contains($"s1 webhooks: {text}", cluster["s2"].Heard);
        Assert.Equal("s1 webhooks: to all", Assert.Single(cluster["s3"].Heard));
        Assert.Empty(cluster["s1"].Heard);
    }

    [Fact]
    public void PartitionedNode_MayStillServe_UntilItIsReachable()
    {
        var cluster = Started("s1", "s2");

        cluster.CutBoth("s1", "s2");
        cluster.RunUntil(() => cluster["s2"].Snapshot.Nodes[0].State == NodeState.Dead, Long);
        var peer = cluster["s2"].Snapshot.Nodes[0];
        Assert.True(peer.MayStillServe);
        var deadtime = TimeSpan.FromMilliseconds(400);
        var evidence = NodeMessages.NodeDeadtimeExpired(["eth0"], deadtime, deadtime);
        Assert.Equal(SnapshotMessages.SnapshotPeerUnconfirmed("s1", evidence.Text).Text, peer.Reason);

        cluster.HealAll();
        cluster.RunUntil(() => cluster["s2"].Snapshot.Nodes[0].State == NodeState.Online, Long);
        Assert.False(cluster["s2"].Snapshot.Nodes[0].MayStillServe);
    }

    private static ScenarioCluster Started(params string[] names)
    {
        var cluster = new ScenarioCluster(names: names);
        cluster.StartAll();
        cluster.RunUntil(() => names.All(name => cluster[name].Snapshot.View?.Members.Length == names.Length), Long);
        cluster.Run(TimeSpan.FromSeconds(1));
        return cluster;
    }
}
