using Ha.Core.Contracts;
using Ha.Core.Model;
using Ha.Simulation.World;

namespace Ha.Simulation.Tests;

/// <summary>What the oracle says of groups whose health check fails.</summary>
public sealed class HealthCheckerTests
{
    private static readonly GroupCheck Check = new(
        SimulationProfile.Group(0, 0, 1).Id, CheckPlace.Everywhere, TimeSpan.FromSeconds(2), Rise: 2, Fall: 2,
        HoldDown: TimeSpan.Zero);

    private static readonly SimulationProfile Checked = new() { Checks = [Check] };

    [Fact]
    public void GroupStaysWhereItsCheckAlwaysFailsThoughAnotherNodeIsHealthy_IsFound()
    {
        var books = Served();

        var broken = CheckerRecords.Broken(() => Inspect(books, seconds: 40, trouble: [1000, 0]));

        Assert.Equal("L1 unhealthy", broken.Rule);
    }

    [Theory]
    [InlineData(900, 0)]
    [InlineData(1000, 100)]
    [InlineData(0, 1000)]
    public void CheckThatPassesNowAndThenOrFailsElsewhereToo_KeepsTheGroupWhereItIs(int here, int elsewhere) =>
        Inspect(Served(), seconds: 40, trouble: [here, elsewhere]);

    [Fact]
    public void GroupThatFailedElsewhere_MayStay()
    {
        var books = Served();
        books.Do(1, OperationKind.Probe, books.Vip, OperationOutcome.Failed);

        Inspect(books, seconds: 40, trouble: [1000, 0]);
    }

    private static CheckerRecords Served()
    {
        var books = new CheckerRecords(Checked).Talk(2).ProbeAll();
        return books.Do(0, OperationKind.Start, books.Vip).Do(0, OperationKind.Start, books.Haproxy).Talk(60);
    }

    private static void Inspect(CheckerRecords books, int seconds, int[] trouble)
    {
        for (var second = 0; second < seconds; second++)
        {
            books.Talk(1);
            books.Checker.Outages.InspectHealth(books.Now, Micros.Second, quiet: true, trouble);
        }
    }
}
