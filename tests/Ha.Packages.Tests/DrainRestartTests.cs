using Ha.Core.Contracts;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.Probing;

namespace Ha.Packages.Tests;

/// <summary>The ways in which administrators and their tools restart a node's programs.</summary>
public sealed class DrainRestartTests : PackageScenario
{
    [Fact]
    public void SystemctlAndNeedrestart_RestartTheAgentWithoutCuttingADrain_AndAStopStillLeavesTheCluster()
    {
        BootCluster();
        WaitUntilReadyForFailover(S2);
        using (var clients = new ConnectedClients(Lab, count: 5))
        {
            Eventually(() => clients.Answers > 0, () => clients.Problem);

            // The first restart switches over, and so begins the drain.
            AssertRestartCutsNothing(clients, S1, "systemctl restart ha-agent");
            AssertRestartCutsNothing(clients, S2, """
                ha-agent maintenance on --wait; systemctl stop ha-agent; sleep 1; systemctl start ha-agent
                timeout 30 sh -c 'until ha-agent maintenance off --wait; do sleep 1; done'
                """);
            AssertRestartCutsNothing(clients, S1, "systemctl restart ha-agent");
            AssertRestartCutsNothing(clients, S1, "systemctl try-restart ha-agent");
            AssertRestartCutsNothing(clients, S2, "/etc/needrestart/restart.d/ha-agent.service");
            S1.Run("systemctl", "stop", "--no-block", "ha-agent");
            Eventually(() => StateOfS1() == NodeState.Leaving, S2.Diagnostics);
        }

        Eventually(() => StateOfS1() == NodeState.Left, S2.Diagnostics);
    }

    private NodeState? StateOfS1() => ControlClient.Snapshot(S2.Host)?.Nodes[0].State;

    private void AssertRestartCutsNothing(ConnectedClients clients, Server server, string command)
    {
        var generation = ControlClient.Snapshot(server.Host)!.Generation;

        server.Shell(command);

        WaitUntilReadyForFailover(S1);
        var responses = clients.Answers;
        Eventually(() => clients.Cut > 0 || clients.Answers > responses + 10, () => clients.Problem);
        Assert.True(clients.Cut == 0, $"{command}: {clients.Problem}\n{server.Diagnostics()}");
        Assert.NotEqual(generation, ControlClient.Snapshot(server.Host)!.Generation);
        Assert.Equal("s2", ServedBy());
    }
}
