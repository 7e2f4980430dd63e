using Ha.Core.Contracts;
using Ha.Core.Protocol.Packets;
using static Ha.Core.Tests.Engine.HaproxyCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>A running cluster gets a stronger key, one node after the other.</summary>
public sealed class KeyChangeScenarios
{
    private static readonly AuthenticationKey Old = new(1, AuthenticationMethod.Md5, "old"u8.ToArray());
    private static readonly AuthenticationKey New =
        new(4, AuthenticationMethod.Sha256, "e93b07d15fa6482c1b7d0e35"u8.ToArray());

    [Fact]
    public void KeyIsChangedNodeByNode_TheNodesStayReachable_AndTheOldKeyIsRetired()
    {
        var cluster = new ScenarioCluster();
        foreach (var name in cluster.Names) cluster[name].Keys = new AuthenticationKeys(1, [Old, New]);
        cluster.StartAll();
        cluster.RunUntil(() => Members(cluster, "s1") == 2 && cluster.IsAtRest(), Long);

        Change(cluster, "s2");
        Assert.Contains(cluster["s2"].Snapshot.Warnings, text =>
            text.Contains("authkeys", StringComparison.Ordinal) && text.Contains("s1", StringComparison.Ordinal));
        Change(cluster, "s1");

        foreach (var name in cluster.Names)
        {
            Assert.Contains(cluster[name].Events, one => one is { Kind: EventKind.FilesAgree, Subject: "authkeys" });
            Assert.DoesNotContain(cluster[name].Events,
                one => one.Kind is EventKind.AuthenticationFailed or EventKind.NodeDead or EventKind.MalformedPacket);
            Assert.DoesNotContain(cluster[name].Snapshot.Warnings,
                text => text.Contains("authkeys", StringComparison.Ordinal));
        }
    }

    private static void Change(ScenarioCluster cluster, string name)
    {
        cluster[name].Stop();
        cluster.RunUntil(() => cluster[name].Halted is not null, Long);
        cluster[name].Keys = new AuthenticationKeys(4, [Old, New]);
        cluster[name].Start();
        cluster.RunUntil(() => cluster.Names.All(one => Members(cluster, one) == 2), Long);
        cluster.Run(Second);
    }

    private static int Members(ScenarioCluster cluster, string name) =>
        cluster[name].Snapshot.View?.Members.Length ?? 0;
}
