namespace Ha.Simulation.Tests;

/// <summary>Guarantees 1 to 3 of docs/concepts/guarantees.md, in virtual time.</summary>
[Trait(Category.Name, Category.Ci)]
public sealed class GuaranteeSeedTests
{
    private static readonly SeedOptions Options = new() { Mix = ClusterMix.Guarantees };

    [Fact]
    public void DrawnFaults_SpareTheClients()
    {
        var batch = new SeedBatch();

        batch.Run(first: 1, count: 100, Options);

        Assert.Empty(batch.Failures.Select(static failed => $"seed {failed.Seed}: {failed.Violation}"));
    }
}
