using Ha.Lab.Troubles;

namespace Ha.EndToEnd.Tests;

/// <summary>Fixed plans of <c>./test.sh faults --guarantees</c>, for docs/concepts/guarantees.md.</summary>
public sealed class GuaranteeTests(ITestOutputHelper output)
{
    private static readonly GuaranteePlan Isolation = new(ClusterShape.Pair, ServiceShape.Database,
        ClusterHistory.Switchover, Disturbance.Isolated, StrikesActive: false, Seconds: 4);

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void PreferredStandbyIsIsolated_EveryClientStaysOnTheActiveNode()
    {
        var seen = Observe(Isolation);

        Assert.All(seen.Connections, one => Assert.Equal((seen.Active, null), (one.Via, one.CutAt)));
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void AgentRestartsWhileItDrainsAfterAPause_NoConnectionIsCutWhenDrainHasPassed()
    {
        var seen = Observe(Isolation with
        {
            History = ClusterHistory.EarlierPause, Fault = Disturbance.AgentRestarted, Seconds = 1,
        });

        Assert.All(seen.Connections, one => Assert.True(one.CutAt is null && one.RespondedAt > seen.Fault.To));
    }

    [Theory]
    [InlineData("Pair", "Http", "Boot", "Isolated", false, 1.7)]
    [InlineData("Pair", "Database", "Failover", "Isolated", false, 13)]
    [InlineData("Pair", "Tcp", "Boot", "AllBlocked", true, 1.7)]
    [InlineData("Pair", "Database", "Boot", "Hung", true, 13)]
    [InlineData("Pair", "Https", "Boot", "Paused", true, 0.5)]
    [InlineData("Pair", "Database", "EarlierPause", "AgentStalled", true, 6)]
    [InlineData("Pair", "Tcp", "EarlierPause", "AgentRestarted", true, 1)]
    [InlineData("Pair", "Http", "Boot", "PausedBehindCache", true, 5)]
    [InlineData("Pair", "Database", "EarlierPause", "PowerLost", false, 0.5)]
    [InlineData("Witness", "Database", "Switchover", "AllBlocked", true, 2.5)]
    [InlineData("Witness", "Http", "Boot", "AgentStalled", true, 1.8)]
    [InlineData("Three", "Http", "Failover", "Isolated", false, 7)]
    public void Fault_KeepsEveryGuarantee(
        string cluster, string service, string history, string fault, bool strikesActive, double seconds)
    {
        using var pauses = new MachinePauses();
        var plan = new GuaranteePlan(Enum.Parse<ClusterShape>(cluster), Enum.Parse<ServiceShape>(service),
            Enum.Parse<ClusterHistory>(history), Enum.Parse<Disturbance>(fault), strikesActive, seconds);

        Assert.Empty(new GuaranteeRing(pauses, output.WriteLine).Evaluate(plan, $"{cluster}/{fault}"));
    }

    // CI judges only what a busy machine cannot change.
    private Experience Observe(GuaranteePlan plan)
    {
        using var cluster = new GuaranteeCluster(plan, takesOverEarly: true);
        var seen = new GuaranteeTrial(plan, cluster).Run();
        output.WriteLine(cluster.Transcript);
        return seen;
    }
}
