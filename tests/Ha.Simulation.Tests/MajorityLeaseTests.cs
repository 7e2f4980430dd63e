using Ha.Core.Configuration.Setup;
using Ha.Simulation.Faults;
using Ha.Simulation.World;

namespace Ha.Simulation.Tests;

/// <summary>S20 of docs/internals/simulation-testing.md.</summary>
[Trait(Category.Name, Category.Ci)]
public sealed class MajorityLeaseTests
{
    private static readonly SeedOptions Options = new() { Mix = ClusterMix.Leases };

    [Fact]
    public void OverlappingFaults_NeverLetTwoNodesAccept()
    {
        var batch = new SeedBatch();

        batch.Run(first: 1, count: 40, Options);

        Assert.Empty(batch.Failures.Select(static failed => $"seed {failed.Seed}: {failed.Violation}"));
    }

    [Theory]
    [InlineData(FaultKind.Pause, 1_900_000, 0)]
    [InlineData(FaultKind.AgentKilled, 5_000_000, 0)]
    [InlineData(FaultKind.MachineFrozen, 5_000_000, 1)]
    public void OwnerWithAWitnessStalls_TheGuaranteesHold(FaultKind kind, long duration, int amount)
    {
        var (profile, plan) = Cluster(nodes: 2);
        plan = plan.With([new Fault(kind, plan.Faults[0].At, duration, Node: 0, Amount: amount)]);

        Assert.Null(SimulationRun.Of(profile with { HasOverlappingFaults = false }, plan, seed: 1).Violation);
    }

    [Theory]
    [InlineData(FaultKind.OneWay)]
    [InlineData(FaultKind.Isolate)]
    public void SuccessorIsExcludedFromTheView_NothingStartsWhileItHasAVote(FaultKind kind)
    {
        var (profile, plan) = Cluster(nodes: 3);
        var at = plan.Faults[0].At;
        plan = plan.With([new(FaultKind.CutPair, at, 5_000_000, Node: 0, Peer: 1), new(kind, at, 600_000, Node: 0)]);

        Assert.All(Enumerable.Range(1, 4), seed => Assert.Null(SimulationRun.Of(profile, plan, (ulong)seed).Violation));
    }

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    public void WithAGateThatClosesLate_AnIsolatedOwnerAcceptsBesideItsSuccessor(int nodes)
    {
        var (profile, plan) = Cluster(nodes);
        plan = plan.With([new Fault(FaultKind.Isolate, plan.Faults[0].At, 3_000_000, Node: 0)]);

        Assert.Null(SimulationRun.Of(profile, plan, seed: 1).Violation);
        Assert.Equal("S20 one accepts", SimulationRun.Of(profile with { HasSlowGate = true }, plan, 1).Violation?.Rule);
    }

    private static (SimulationProfile Profile, FaultPlan Plan) Cluster(int nodes) => Enumerable.Range(1, 100)
        .Select(static seed => SimulationRun.Draw((ulong)seed, Options))
        .Where(static drawn => !drawn.Profile.HasSecondAddress)
        .First(drawn => drawn.Profile.Nodes == nodes && drawn.Profile.EarlyTakeover == EarlyTakeoverDefaults.Delay);
}
