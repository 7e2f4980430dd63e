using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using Ha.Core.Protocol.Packets;

namespace Ha.Core.Tests.Engine;

/// <summary>A machine that is no node sends on the cluster's port.</summary>
public sealed class UnknownSenderScenarios
{
    // ::ffff:10.9.9.9
    private static readonly UInt128 Stranger = ((UInt128)0xFFFF << 32) | 0x0A090909u;

    [Fact]
    public void OtherClusterOnTheSamePort_IsReportedOnceWithItsAddress()
    {
        var (cluster, packets) = WithPacketsOf(new AuthenticationKeys(
            1, [new AuthenticationKey(1, AuthenticationMethod.Sha1, "another key"u8.ToArray())]));

        for (var i = 0; i < 60; i++)
        {
            cluster["s1"].Receive(packets[i % packets.Count], Stranger);
            cluster.Run(TimeSpan.FromSeconds(1));
        }

        var rejected = Assert.Single(cluster["s1"].Events, static one => one.Kind == EventKind.AuthenticationFailed);
        Assert.Equal("10.9.9.9", rejected.Fact("source"));
    }

    [Fact]
    public void UnlistedHostWithTheClusterKey_IsReportedOnceWithItsAddress()
    {
        var (cluster, packets) = WithPacketsOf(null);

        for (var i = 0; i < 60; i++)
        {
            cluster["s1"].Receive(packets[i % packets.Count], Stranger);
            cluster.Run(TimeSpan.FromSeconds(1));
        }

        var rejected = Assert.Single(
            cluster["s1"].Events, static one => one.Is(nameof(PacketMessages.PacketFromUnknownNode)));
        Assert.Equal("10.9.9.9", rejected.Fact("source"));
    }

    [Fact]
    public void PeerWithAnotherKey_IsTheFirstProblemOfBoth_UntilItsPacketsEnd()
    {
        var cluster = new ScenarioCluster();
        cluster["s2"].Keys = new(1, [new AuthenticationKey(1, AuthenticationMethod.Sha1, "an old key"u8.ToArray())]);
        foreach (var name in cluster.Names) cluster[name].Configured = [cluster["s1"].Address, cluster["s2"].Address];
        cluster.StartAll();
        cluster.Run(TimeSpan.FromSeconds(150));

        Assert.All(cluster.Names, name => Assert.Equal(
            Message.CodeOf(nameof(PacketMessages.HealthKeysDiffer)), Warnings(name).First().Code));
        cluster["s2"].KillAgent();
        cluster.Run(TimeSpan.FromSeconds(60));
        Assert.DoesNotContain(Warnings("s1"),
            static problem => problem.Code == Message.CodeOf(nameof(PacketMessages.HealthKeysDiffer)));

        IEnumerable<VerdictProblem> Warnings(string name) =>
            VerdictRules.Of(cluster[name].Snapshot, cluster[name].Snapshot.TakenAt).Problems
                .Where(static problem => problem.Level == VerdictLevel.Warning);
    }

    // What the nodes of another cluster say to each other.
    private static (ScenarioCluster Cluster, List<byte[]> Packets) WithPacketsOf(AuthenticationKeys? keys)
    {
        var packets = new List<byte[]>();
        var other = new ScenarioCluster(names: ["x1", "x2"]) { Overhears = (_, datagram) => packets.Add(datagram) };
        if (keys is not null) foreach (var name in other.Names) other[name].Keys = keys;
        other.StartAll();
        other.Run(TimeSpan.FromSeconds(5));
        var cluster = new ScenarioCluster();
        cluster.StartAll();
        cluster.Run(TimeSpan.FromSeconds(5));
        return (cluster, packets);
    }
}
