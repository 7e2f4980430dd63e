using System.Collections.Immutable;
using Ha.Agent.LoadBalancing.Services;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>The members and the secret of the peers section.</summary>
public sealed class TablePeerTests
{
    private static readonly ImmutableArray<string> Nodes = ["s1", "s2", "s3"];

    [Fact]
    public void Directory_UpdatesMembersKeepsOfflineNodesAndDropsRemovedOnes()
    {
        PeerDirectory? first = null;
        var second = new PeerDirectory(
            "s2", Nodes, _ => Peer(2, "192.0.2"), sent => first!.Receive(new("s2", sent.Topic, sent.Text)));
        first = new("s1", Nodes, _ => Peer(1), sent => second.Receive(new("s1", sent.Topic, sent.Text)));
        ImmutableArray<TablePeer> stored = [Peer(2), Peer(3), Peer(4)];

        first.Request(Set, ["s1", "s2"]);
        Wait.Until(() => !first.Merge(Set, stored).Contains(Peer(2)), "the response");

        Assert.Equal<TablePeer>([Peer(1), Peer(2, "192.0.2"), Peer(3)], first.Merge(Set, stored).ToList());
    }

    [Fact]
    public void Secret_IsCreatedOnce()
    {
        using var cluster = new ServiceCluster();
        cluster.Put(Site("shop") with { Persistence = SessionPersistence.Source });
        byte[] Secret() => Assert.Single(cluster.Generate().Files, static file => file.IsSecret).Content;

        Assert.Equal(Secret(), Secret());
    }

    [Fact]
    public void Watch_RegeneratesOnceForANewAddressAndReportsOnlyALastingFault()
    {
        using var cluster = new ServiceCluster();
        cluster.Put(Site("shop") with { Persistence = SessionPersistence.Source });
        cluster.Generate();
        var (clock, rollouts) = (new RoundClock(), new List<string>());
        var directory = new PeerDirectory("s1", Nodes, _ => Peer(1, "192.0.2"), static _ => { });
        var watch = new PeerWatch(cluster.Host, directory, static _ => "", rollouts.Add, clock);
        int Findings(params string[] running)
        {
            clock.Rounds++;
            return watch.Poll(cluster.Document, new("1", "s1", ["s1", "s2"]), _ => running).Length;
        }

        Assert.Equal([0, 0, 0, 1], Enumerable.Range(0, 4).Select(_ => Findings("s1", "s2")).ToList());
        Assert.Equal(0, Findings("s1"));
        Assert.Equal(Set, Assert.Single(rollouts));
    }

    private static TablePeer Peer(int n, string subnet = "127.0.0") => new($"s{n}", $"s{n}", $"{subnet}.{n}:10694");

    private sealed class RoundClock : TimeProvider
    {
        public int Rounds { get; set; }

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => Rounds * PeerWatch.Interval.Ticks;
    }
}
