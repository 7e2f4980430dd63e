using Ha.Agent.Monitoring.Probes;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.Tests.Service;

/// <summary>When a list is sent, in virtual time.</summary>
public sealed class SharedListTests
{
    [Theory]
    [InlineData(0, new[] { 0, 2 })]
    [InlineData(5, new[] { 5, 7 })]
    public void EmptyList_IsSentTwice_OnceTheQueueTakesIt(int queueFullUntil, int[] expected)
    {
        var (second, sent, cluster) = (0, new List<int>(), ProbedCluster.Snapshot("s1"));
        var list = new SharedList<DownServer>(PeerTopics.DownServers, ServiceJson.Default.ImmutableArrayDownServer,
            static server => server.Node, _ =>
            {
                if (second >= queueFullUntil) sent.Add(second);
                return second >= queueFullUntil;
            })
        {
            Clock = () => default(MonotonicTime) + TimeSpan.FromSeconds(second),
        };

        for (; second < 100; second++) list.Publish(cluster, []);

        Assert.Equal(expected, sent);
    }

    [Theory]
    [InlineData(255, true, 255, false)]
    [InlineData(256, true, 256, false)]
    [InlineData(5000, true, 5000, false)]
    [InlineData(9000, true, DownServer.MaxPerNode, true)]
    [InlineData(5000, false, 256, true)]
    public void LongList_ArrivesInAnyOrder_OrIsKnownToBeIncomplete(int count, bool hasPages, int known, bool isCut)
    {
        var (wire, cluster) = (new List<SendSideMessage>(), ProbedCluster.Snapshot("s2"));
        var (sender, receiver) = (NewList(), NewList());

        foreach (var length in (int[])[700, count])
        {
            wire.Clear();
            sender.Publish(ProbedCluster.Snapshot("s1"), Servers(length));
            var random = new Random(length);
            foreach (var message in wire.Where(sent => hasPages || sent.Topic == PeerTopics.DownServers.Name)
                .OrderBy(_ => random.Next())) receiver.Receive(new("s1", message.Topic, message.Text));
        }

        Assert.Equal(Servers(known), receiver.All(cluster));
        Assert.Equal(isCut ? ["s1"] : [], receiver.Incomplete(cluster));

        static IEnumerable<DownServer> Servers(int length) =>
            Enumerable.Range(0, length).Select(static number => new DownServer("s1", "haproxy", $"ha.{number}", "a"));

        SharedList<DownServer> NewList() => new(PeerTopics.DownServers, ServiceJson.Default.ImmutableArrayDownServer,
            static server => server.Node, message =>
            {
                wire.Add((SendSideMessage)message);
                return true;
            }, maxItems: 256) { MaxTotal = DownServer.MaxPerNode };
    }
}
