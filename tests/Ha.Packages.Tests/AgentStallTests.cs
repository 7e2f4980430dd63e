using System.Text.Json.Nodes;
using Ha.Lab;
using Ha.Lab.Hosts;
using Ha.Lab.Probing;

namespace Ha.Packages.Tests;

/// <summary>The pair of the README, with the stall tolerance and the early takeover that setup writes.</summary>
public sealed class AgentStallTests : PackageScenario
{
    [Fact]
    public void AgentStallsForFourSeconds_NoConnectionIsCut_AndAPowerLossIsTakenOverEarly()
    {
        BootBoth();
        FollowReadme();
        WaitUntilServedBy(S1);
        WaitUntilReadyForFailover(S2);
        Eventually(() => S1.Host.LifetimeOf(Laboratory.VirtualAddress) == 10, () => S1.Run("ip", "address"));

        using (var clients = new ConnectedClients(Lab, 20))
        {
            S1.Run("systemctl", "kill", "--kill-whom=main", "--signal=STOP", "ha-agent");
            LabClock.Pause(TimeSpan.FromSeconds(4));
            S1.Run("systemctl", "kill", "--kill-whom=main", "--signal=CONT", "ha-agent");
            WaitUntilReadyForFailover(S2);
            Assert.Equal((0, "s1"), (clients.Cut, ServedBy()));
        }

        var incidents = JsonNode.Parse(S2.Run("ha-agent", "incidents", "--json"))!.AsArray();
        Assert.DoesNotContain(incidents, static incident => incident!["outages"]!.AsArray().Count > 0);
        S1.Host.Die();
        WaitUntilServedBy(S2);
        Assert.Contains("\"kind\":\"earlyTakeover\"", S2.Run("ha-agent", "events", "--json"), StringComparison.Ordinal);
    }
}
