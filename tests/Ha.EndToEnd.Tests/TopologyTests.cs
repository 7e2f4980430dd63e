using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.Probing;
using Ha.Lab.Topologies;
using Ha.Lab.Watching;

namespace Ha.EndToEnd.Tests;

/// <summary>What clients see of a switchover and of a node failure, in each network topology.</summary>
public sealed class TopologyTests(ITestOutputHelper output) : ClusterScenario(output)
{
    private const int Few = 10;
    private const int Many = 200;
    private const int Young = 50;

    // Shorter than a drain and than every timeout of a waiting connection, so neither can hide a hang.
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20);

    // The deadtime leaves room for a busy machine: an unplanned failover would cut the connections.
    private static readonly TimerProfile Timers = new("topology", "100ms", "3000ms", "1500ms", "60000ms");

    public static TheoryData<string> Topologies => [.. Topology.All.Select(topology => topology.Name)];

    [Theory]
    [MemberData(nameof(Topologies))]
    public void SwitchoverThenNodeFailure_NewRequestsSucceed_AndNoConnectionHangs(string topology)
    {
        Build(Timers, haproxy: ReferenceHaproxy.Warm, topology: Topology.Named(topology));
        foreach (var node in Cluster.Lab.Nodes) OpenConnections.AllowWaiting(node);
        Cluster.StartAndServe();
        WaitUntil(() => Cluster.Nodes.All(node => node.Node.Processes("haproxy").Count > 0
            && node.Snapshot is { Transition: null, View.Members.Length: 2 } now
            && now.Groups.All(group => group.State == GroupState.Active)), "the cluster does not become idle");
        try
        {
            SwitchOver();
            FailOver();
        }
        catch
        {
            Print(TopologyNetwork.Describe(Cluster.Lab));
            throw;
        }
    }

    private void SwitchOver()
    {
        using var connections = new OpenConnections(Cluster.Lab);
        Assert.Equal(2 * Few, connections.Open(talking: Few, waiting: Few, Timeout));

        var switchover = S2.Cli("takeover", "--wait");
        Assert.True(switchover.ExitCode == 0, switchover.Output + switchover.Error);

        Probe.WaitUntilServedBy(S2.Node, Timeout);
        var draining = LabClock.Now;
        WaitUntil(() => S1.Node.Try("nft", "list", "tables").Output.Contains("ha_silent_", StringComparison.Ordinal),
            "s1 does not stop answering for the address");
        Last(1);
        IReadOnlyList<LabNode> responders = [];
        WaitUntil(() => (responders = AddressResponders.Of(Cluster.Lab)).Count > 0, "no node answers for the address");
        Assert.Equal([S2.Node], responders);
        Probe.WaitUntilServedBy(S2.Node, Soon);
        Assert.Empty(Probe.Recording.Broken(draining));
        Assert.Equal([S2.Node.Name], Probe.Recording.Records
            .Where(request => request.IsAnswered && request.Start >= draining)
            .Select(request => request.Node).Distinct());
        connections.Finish(Timeout);
        Print($"switchover: {connections}");
        Assert.All(connections.All, connection => Assert.Equal(ConnectionState.Finished, connection.State));
    }

    private void FailOver()
    {
        using var connections = new OpenConnections(Cluster.Lab);
        Assert.Equal(Few + Many, connections.Open(talking: Few, waiting: Many, Timeout));
        Last(1);
        Assert.Equal(Young, connections.Open(talking: 0, waiting: Young, Timeout, connection => connection.IsSent));
        // The target is 250 ms. The margin is for a machine that runs other clusters at the same time.
        Last(0.8);

        S2.Node.Die();

        Probe.WaitUntilServedBy(S1.Node, Soon);
        connections.Finish(Timeout);
        Print($"failover: {connections}");
        var reset = connections.All.Count(connection => connection.State == ConnectionState.Reset);
        Assert.True(reset == Few + Many + Young, $"not every connection was reset: {connections}");
    }
}
