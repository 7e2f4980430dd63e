using Ha.Lab;
using Ha.Lab.Hosts;
using Ha.Lab.Probing;

namespace Ha.Packages.Tests;

/// <summary>What clients see of a switchover and a failover on the cluster that setup builds.</summary>
public sealed class TakeoverTests : PackageScenario
{
    private const long LeaseSeconds = 10;

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void SwitchoverCutsNoConnection_AndAfterAPowerLossTheOtherNodeServes()
    {
        BootCluster();
        using var probe = new Probe(Lab, TimeSpan.FromMilliseconds(20));
        using var open = new OpenConnections(Lab);
        Assert.Equal(10, open.Open(talking: 5, waiting: 5, Soon));
        var from = LabClock.Now;

        WaitUntilReadyForFailover(S2);
        S1.Run("ha-agent", "switchover");
        WaitUntilServedBy(S2);
        open.Finish(Soon);

        Assert.All(open.All, static connection => Assert.Equal(ConnectionState.Finished, connection.State));
        Assert.Empty(probe.Recording.Broken(from));
        Assert.Equal(LeaseSeconds,
            Enumerable.Range(0, 20).Max(_ => S2.Host.LifetimeOf(Laboratory.VirtualAddress)));

        WaitUntilReadyForFailover(S1);
        S2.Host.Die();
        WaitUntilServedBy(S1);
    }
}
