using Ha.Simulation.Faults;
using Ha.Simulation.World;

namespace Ha.Simulation.Tests;

/// <summary>The model of the lifetime that the kernel gives a virtual IP.</summary>
[Trait(Category.Name, Category.Ci)]
public sealed class KernelLeaseTests
{
    private const long FaultAt = 30 * Micros.Second;

    /// <summary>The default lease of 3 s ends long before a failover.</summary>
    private static readonly SimulationProfile Pair = new() { Deadtime = TimeSpan.FromSeconds(9) };

    [Theory]
    [InlineData(FaultKind.Pause, 2_000, ResourceTruth.Running)]
    [InlineData(FaultKind.Pause, 4_000, ResourceTruth.Stopped)]
    [InlineData(FaultKind.AgentKilled, 2_000, ResourceTruth.Running)]
    [InlineData(FaultKind.AgentKilled, 4_000, ResourceTruth.Stopped)]
    public void WithoutItsAgent_AnAddressLastsForItsLease(FaultKind kind, int afterMs, ResourceTruth expected) =>
        Assert.Equal(expected, AddressAfter(Pair, kind, afterMs));

    [Fact]
    public void ResumedAgent_RestoresAnExpiredAddress() =>
        Assert.Equal(ResourceTruth.Running, AddressAfter(Pair, FaultKind.Pause, afterMs: 5_100));

    [Fact]
    public void StallTolerance_LengthensTheLease() => Assert.Equal(ResourceTruth.Running,
        AddressAfter(Pair with { StallTolerance = TimeSpan.FromSeconds(10) }, FaultKind.Pause, afterMs: 4_000));

    [Theory]
    [InlineData(1, true)]
    [InlineData(0, false)]
    public void WithAWitness_AStalledOwnerIsReplacedOnlyIfItsLeaseEnds(int lease, bool isReplaced)
    {
        var (drawn, _) = SimulationRun.Draw(1, new SeedOptions { Mix = ClusterMix.Witness });
        var profile = drawn with { AddressLease = lease };
        var owner = SimulationProfile.NodeIndex(profile.Groups[0].PreferredNode!);
        var plan = FaultPlan.Of(profile, new Fault(FaultKind.Pause, FaultAt, 10 * Micros.Second, owner));
        var world = new SimulatedWorld(profile, plan, seed: 1, new Trace(live: null));

        Assert.Null(world.Run(until: FaultAt + (8 * Micros.Second)));

        var holder = Assert.Single(world.Nodes, static node => node.Host[0] == ResourceTruth.Running);
        Assert.Equal(isReplaced ? 1 - owner : owner, holder.Index);
    }

    // The fault lasts for 5 s.
    private static ResourceTruth AddressAfter(SimulationProfile profile, FaultKind kind, int afterMs)
    {
        var plan = FaultPlan.Of(profile, new Fault(kind, FaultAt, 5 * Micros.Second, Node: 0));
        var world = new SimulatedWorld(profile, plan, seed: 1, new Trace(live: null));

        Assert.Null(world.Run(until: FaultAt + (afterMs * Micros.Millisecond)));
        return world.Nodes[0].Host[0];
    }
}
