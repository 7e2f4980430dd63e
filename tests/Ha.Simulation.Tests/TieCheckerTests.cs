using Ha.Core.Contracts;
using Ha.Simulation.World;

namespace Ha.Simulation.Tests;

/// <summary>What the oracle says of groups that have to do with each other.</summary>
public sealed class TieCheckerTests
{
    // The second group comes after the first, and is never where that is.
    private static readonly SimulationProfile Tied = new()
    {
        Groups = [SimulationProfile.Group(0, 0, scripts: 0), SimulationProfile.Group(1, 1, scripts: 0)],
        Ties =
        [
            new GroupTie(TieKind.After, SimulationProfile.Group(1, 1, 0).Id, SimulationProfile.Group(0, 0, 0).Id),
            new GroupTie(TieKind.Apart, SimulationProfile.Group(1, 1, 0).Id, SimulationProfile.Group(0, 0, 0).Id),
        ],
    };

    [Fact]
    public void GroupStartedWithoutWhatItComesAfter_IsFound()
    {
        var books = Probed();

        var broken = CheckerRecords.Broken(() => books.Do(1, OperationKind.Start, Follower(books)));

        Assert.Equal("S8 order", broken.Rule);
    }

    [Fact]
    public void GroupStartedAfterWhatItComesAfter_IsAllowed()
    {
        var books = Probed();

        books.Do(0, OperationKind.Start, books.Vip).Do(1, OperationKind.Start, Follower(books)).Talk(1);

        Assert.True(books.Checker.Cluster.MayBeActive(1, 1));
    }

    // Found by seed 30437 of --profile checks: the probe that found nothing ended after its stop had been ordered.
    [Fact]
    public void StopWhereTheGroupDoesNotRun_LeavesNobodyBehind()
    {
        var books = Probed();
        books.Do(0, OperationKind.Start, books.Vip).Do(1, OperationKind.Start, Follower(books)).Talk(60);

        books.Do(1, OperationKind.Stop, books.Vip);
    }

    [Fact]
    public void GroupStoppedUnderWhatComesAfterIt_IsFound()
    {
        var books = Probed();
        books.Do(0, OperationKind.Start, books.Vip).Do(1, OperationKind.Start, Follower(books)).Talk(60);

        var broken = CheckerRecords.Broken(() => books.Do(0, OperationKind.Stop, books.Vip));

        Assert.Equal("S8 order", broken.Rule);
    }

    [Fact]
    public void FailureOfOneGroup_ExcusesWhatIsTiedToIt()
    {
        var books = Probed();
        books.Do(0, OperationKind.Start, books.Vip, OperationOutcome.Failed);

        Assert.True(books.Checker.Cluster.HasFailed(1));
        Assert.True(books.Checker.Cluster.IsTied(1));
        Assert.False(new CheckerRecords().Checker.Cluster.IsTied(0));
    }

    [Fact]
    public void GroupsThatStayApart_LackRoomWhenANodeIsMissing()
    {
        var books = Probed();
        Assert.False(books.Checker.Ties.LacksRoom(1));

        books.Checker.LifeEnded(books.Now, 0);

        Assert.True(books.Checker.Ties.LacksRoom(1));
    }

    private static Core.Model.ResourceDefinition Follower(CheckerRecords books) =>
        books.Profile.Groups[1].Resources[0];

    private static CheckerRecords Probed()
    {
        var books = new CheckerRecords(Tied).Talk(1).ProbeAll();
        for (var node = 0; node < 2; node++)
            books.Do(node, OperationKind.Probe, Follower(books), OperationOutcome.NotRunning);
        return books;
    }
}
