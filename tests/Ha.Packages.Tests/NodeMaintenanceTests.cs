using System.Text.Json.Nodes;
using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;

namespace Ha.Packages.Tests;

public sealed class NodeMaintenanceTests : PackageScenario
{
    [Fact]
    public void OwnerInMaintenance_KeepsItsAddressWhenItsAgentStops_AndFailsOverWhenItsHostShutsDown()
    {
        StopAgentInMaintenance();

        Assert.DoesNotContain(Laboratory.VirtualAddress, S2.Run("ip", "address"), StringComparison.Ordinal);
        Assert.Equal("s1", ServedBy());
        Assert.False(ReportsOutage(), S2.StatusText());

        S1.Run("systemctl", "start", "ha-agent");
        Eventually(() => StateOfS1() == NodeState.Online, S2.Diagnostics);
        Assert.Equal("s1", ServedBy());
        S1.ShutDown();
        WaitUntilServedBy(S2);
    }

    [Fact]
    public void HostThatFailsAfterItsAgentStopped_FailsOver()
    {
        StopAgentInMaintenance();

        S1.Host.Die();

        WaitUntilServedBy(S2);
    }

    private void StopAgentInMaintenance()
    {
        BootCluster();
        WaitUntilReadyForFailover(S2);
        // The time in which the prepared disks were off is an outage.
        Eventually(() => Incidents(S2) is [_, ..] all && all.TrueForAll(static one => one.IsClosed), S2.StatusText);
        PutS1InMaintenance();
        S1.Run("systemctl", "stop", "ha-agent");
        Eventually(() => StateOfS1() == NodeState.Dead, S2.Diagnostics);
        LabClock.Pause(TimeSpan.FromSeconds(10));
    }

    private void PutS1InMaintenance()
    {
        var configuration = JsonNode.Parse(S2.Run("ha-agent", "config", "show"))!;
        configuration["nodes"] = new JsonArray(
            new JsonObject { ["name"] = "s1", ["maintenance"] = true }, new JsonObject { ["name"] = "s2" });
        S2.Host.Write("/run/changed.json", configuration.ToJsonString());
        S2.Run("ha-agent", "config", "set", "/run/changed.json", "--wait");
    }

    private bool ReportsOutage() => Incidents(S2).Exists(static one => one is { IsClosed: false, Outages: [_, ..] });

    private NodeState? StateOfS1() => ControlClient.Snapshot(S2.Host)?.Nodes[0].State;
}
