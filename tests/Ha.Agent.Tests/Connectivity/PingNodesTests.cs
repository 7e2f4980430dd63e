using System.Collections.Concurrent;
using System.Collections.Immutable;
using Ha.Agent.Monitoring.Connectivity;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Driver;

namespace Ha.Agent.Tests.Connectivity;

/// <summary>Ping nodes behind a real cable.</summary>
public sealed class PingNodesTests : IDisposable
{
    private static readonly TimeSpan Quick = TimeSpan.FromMilliseconds(400);

    private readonly HostPair hosts = new();
    private readonly ConcurrentQueue<PingCompleted> received = new();

    [Fact]
    public void EachAnswersInItsWay_AndTheCableIsPulledAndPutBack()
    {
        ImmutableArray<PingNode> nodes =
        [
            Node("gateway", "10.77.0.2"), Node("six", "fd77::2"), Node("group", "10.77.0.9", "10.77.0.2"),
            Node("nobody", "10.77.0.9"), Node("itself", "10.77.0.1"), Node("unreachable", "192.0.2.1"),
            Node("unresolved", "no-such-host.invalid"),
        ];
        using var request = hosts.One.Run(() => new PingNodes(nodes, Quick, Quick * 10, Receive, Assert.Fail));

        AllAre(PingOutcome.Answered, 0, 1, 2);
        AllAre(PingOutcome.Missed, 3, 5);
        AllAre(PingOutcome.Own, 4);

        hosts.Two.Execute("ip", "link", "set", "eth0", "down");
        AllAre(PingOutcome.Missed, 0, 1, 2);
        hosts.Two.Execute("ip", "link", "set", "eth0", "up");
        hosts.Two.Execute("ip", "addr", "replace", "fd77::2/64", "dev", "eth0", "nodad");
        AllAre(PingOutcome.Answered, 0, 1, 2);
        Assert.DoesNotContain(received, static one => one.Node == 6);
    }

    [Fact]
    public void Pause_IsThatOfHeartbeats_ButEightFitIntoADeadping_AndNoRouterIsFlooded()
    {
        Assert.Equal(2000, Pause(2000, 30_000));
        Assert.Equal(1250, Pause(5000, 10_000));
        Assert.Equal(200, Pause(20, 2000));
        Assert.Equal(50, Pause(20, 100));

        static double Pause(int keepalive, int deadping) => PingNodes.PauseOf(
            TimeSpan.FromMilliseconds(keepalive), TimeSpan.FromMilliseconds(deadping)).TotalMilliseconds;
    }

    public void Dispose() => hosts.Dispose();

    private static PingNode Node(string name, params string[] addresses) => new(name,
        [.. addresses.Select(static one => new PingAddress(one, one.Contains(':', StringComparison.Ordinal)))]);

    private bool Receive(ClusterInput input)
    {
        received.Enqueue((PingCompleted)input);
        return true;
    }

    // From now on, so that what was under way does not count.
    private void AllAre(PingOutcome sight, params int[] nodes)
    {
        received.Clear();
        Wait.Until(() => nodes.All(node => received.Count(one => one.Node == node && one.Sight == sight) >= 2),
            $"{string.Join(", ", nodes)}: {sight}");
    }
}
