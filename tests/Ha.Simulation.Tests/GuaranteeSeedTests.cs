using Ha.Simulation.World;

namespace Ha.Simulation.Tests;

/// <summary>Guarantees 1 to 3 of docs/concepts/guarantees.md, in virtual time.</summary>
[Trait(Category.Name, Category.Ci)]
public sealed class GuaranteeSeedTests
{
    private static readonly SeedOptions Options = new() { Mix = ClusterMix.Guarantees };

    // No seed is left out. Each failure has a plan among the known faults, and leaves this list with it.
    [Fact]
    public void FirstSeeds_SpareTheClients_ExceptForKnownFaults()
    {
        var batch = new SeedBatch();

        batch.Run(first: 1, count: 80, Options);

        Assert.Equal(
            [(16, "G3 cut"), (21, "G1 displaced"), (43, "G1 other address")],
            batch.Failures.Select(static failed => ((int)failed.Seed, failed.Violation!.Rule)));
        Assert.Equal(batch.Failed, batch.FailuresByRule.Values.Sum(static failures => failures.All));
    }

    [Fact]
    public void TwoAddresses_StartOnDifferentNodes()
    {
        var (drawn, plan) = SimulationRun.Draw(1, Options);
        var profile = (drawn with { HasSecondAddress = true }).WithSetupGroups();
        var world = new SimulatedWorld(profile, plan.With([]), seed: 1, new Trace(live: null));

        Assert.Null(world.Run(until: 5 * Micros.Second));

        Assert.Equal([0], OwnersOf("vip"));
        Assert.Equal([1], OwnersOf("vip-2"));

        IEnumerable<int> OwnersOf(string address) => world.Nodes
            .Where(node => node.Host[world.Checker.Cluster.IndexOf(address)] == ResourceTruth.Running)
            .Select(static node => node.Index);
    }
}
