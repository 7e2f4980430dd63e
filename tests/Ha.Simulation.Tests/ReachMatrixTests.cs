using Ha.Simulation.Faults;

namespace Ha.Simulation.Tests;

/// <summary>Guarantee 11 of docs/concepts/guarantees.md, in virtual time.</summary>
[Trait(Category.Name, Category.Ci)]
public sealed class ReachMatrixTests
{
    [Fact]
    public void EveryCell_KeepsTheAddressWhereClientsReachIt()
    {
        var batch = new SeedBatch();

        batch.Run(first: 0, count: ReachMatrix.Size, new SeedOptions { Mix = ClusterMix.Reach });

        Assert.Empty(batch.Failures.Select(static failed => $"seed {failed.Seed}: {failed.Violation}"));
    }

    [Fact]
    public void WithoutTheProber_AFirewallOnTheStandbyTakesTheAddress()
    {
        const Blocked AllButSsh = Blocked.Heartbeats | Blocked.ServicePorts | Blocked.Icmp | Blocked.OtherPorts;
        var (profile, plan) = Enumerable.Range(0, ReachMatrix.Size).Select(static seed => ReachMatrix.Draw((ulong)seed))
            .First(static cell => cell.Profile.StallTolerance is not null && cell.Plan.Faults
                is [{ Node: 1, Amount: (int)(AllButSsh | Blocked.Inbound | Blocked.WithTracking) }]);

        var result = SimulationRun.Of(profile with { HidesClients = true }, plan, seed: 1);

        Assert.Equal("G1 move", result.Violation?.Rule);
    }
}
