using Ha.Simulation.Faults;

namespace Ha.Simulation.Tests;

/// <summary>Guarantee 7 of docs/concepts/guarantees.md, in virtual time.</summary>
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
}
