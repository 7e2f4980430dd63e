using Ha.Agent.Monitoring.Probes;
using Ha.Core.Contracts;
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
}
