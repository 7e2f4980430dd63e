using Ha.Core.Contracts;
using Ha.Core.Primitives;
using Ha.Core.Protocol.Packets;

namespace Ha.Core.Tests.Engine;

/// <summary>
/// The network is cut, a serial line of 19,200 baud lives, one heartbeat a second.
/// </summary>
public sealed class SerialScenarios
{
    private static readonly TimeSpan Long = TimeSpan.FromSeconds(60);

    private readonly ScenarioCluster cluster = new() { Keepalive = TimeSpan.FromSeconds(1) };
    private readonly Dictionary<string, Port> ports;

    public SerialScenarios() => ports = cluster.Names.ToDictionary(name => name, name => new Port(cluster, name));

    [Fact]
    public void NetworkIsCut_TheNodesSeeEachOther_NothingMoves()
    {
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Runs(ScenarioCluster.Proxy), Long);
        cluster.Line = (from, datagram) => ports[from].Send(datagram);
        cluster.Run(Long);

        Assert.Equal(["s1"], cluster.HoldersOf(ScenarioCluster.Group));
        Assert.All(cluster.Names, name => Assert.DoesNotContain(cluster[name].Events,
            one => one.Kind is EventKind.NodeDead or EventKind.LinkOneWay or EventKind.PartitionHealed));
    }

    [Fact]
    public void OnlyTheLineWorks_TheClusterFormsAndObeysItsOperator_AndReplacesADeadNode()
    {
        cluster.Line = (from, datagram) => ports[from].Send(datagram);
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Runs(ScenarioCluster.Proxy), Long);

        cluster["s1"].Ask(new OperatorCommand { Id = "move", Kind = CommandKind.Standby, Node = "s1", Actor = "anna" });
        cluster.RunUntil(() => cluster["s2"].Runs(ScenarioCluster.Proxy), Long);
        cluster["s1"].Ask(new OperatorCommand { Id = "back", Kind = CommandKind.Online, Node = "s1", Actor = "anna" });
        cluster.RunUntil(() => cluster["s1"].Runs(ScenarioCluster.Proxy), Long);
        cluster["s1"].PowerOff();
        cluster.RunUntil(() => cluster["s2"].Runs(ScenarioCluster.Proxy), Long);
    }

    /// <summary>One end of the line, as the agent drives it.</summary>
    private sealed class Port(ScenarioCluster cluster, string name)
    {
        private readonly ClassicConverter converter = new(cluster[name].Keys);
        private readonly LineQueue queue = new(19200, TimeSpan.FromSeconds(1));
        private bool isBusy;

        public void Send(byte[] datagram)
        {
            var message = converter.Convert(datagram, out var isStatus, out var sequence);
            queue.Offer(message, isStatus, sequence, cluster.Now);
            if (!isBusy) Write();
        }

        private void Write()
        {
            isBusy = queue.TryTake(cluster.Now, out var message);
            if (!isBusy)
            {
                var next = queue.NextTake;
                isBusy = next != MonotonicTime.Never;
                if (isBusy) cluster.At(next, Write);
                return;
            }

            var (bytes, other) = (message.ToArray(), cluster[cluster.Names.Single(one => one != name)]);
            cluster.At(cluster.Now + queue.TimeOf(bytes.Length), () =>
            {
                other.Receive(bytes);
                Write();
            });
        }
    }
}
