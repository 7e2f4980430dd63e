using Ha.Agent.Linux.Netlink;
using Ha.Core.Primitives;

namespace Ha.Agent.Tests.Netlink;

public sealed class ArpBudgetTests
{
    [Theory]
    [InlineData(5)]
    [InlineData(ArpBudget.PerAddress)]
    [InlineData(40)]
    [Trait(Category.Name, Rounds.Category)]
    public void AnyDemand_ReachesTheLimitButExceedsItInNoSecond(int limit)
    {
        var (budget, random) = (new ArpBudget { Limit = limit }, new SplitMix64(Rounds.LongSeed(70)));
        var priorities = Enum.GetValues<ArpPriority>();
        List<long> sent = [];

        for (var at = 0L; at < 20_000_000; at += random.Next(0, 5_000))
        {
            var priority = priorities[random.Next(0, priorities.Length)];
            if (budget.TryTake(priority, TimeSpan.FromMicroseconds(at))) sent.Add(at);
        }

        Assert.Equal(limit, sent.Max(first => sent.Count(at => at >= first && at <= first + 1_000_000)));
    }

    [Fact]
    public void ProbesWithoutEnd_LeaveRoomForBothFramesOfAnAnnouncement()
    {
        var budget = new ArpBudget();
        for (var probes = 0; probes < 100; probes++) budget.TryTake(ArpPriority.Probe, default);

        Assert.Equal(2, Enumerable.Range(0, 3).Count(_ => budget.TryTake(ArpPriority.Urgent, default)));
    }

    [Fact]
    public void AfterAStartOrAPeersReturn_TheKernelHasMoreRoom()
    {
        var budget = new ArpBudget();
        int Taken(ArpPriority priority, int second) =>
            Enumerable.Range(0, 20).Count(_ => budget.TryTake(priority, TimeSpan.FromSeconds(second)));

        Assert.Equal((0, 8), (Taken(ArpPriority.Background, 0), Taken(ArpPriority.Urgent, 0)));
        Assert.Equal((3, 6), (Taken(ArpPriority.Background, 3), Taken(ArpPriority.Urgent, 3)));
        budget.NotePeerReturn(TimeSpan.FromSeconds(60));
        Assert.Equal((0, 8), (Taken(ArpPriority.Background, 60), Taken(ArpPriority.Urgent, 60)));
        Assert.Equal((3, 6), (Taken(ArpPriority.Background, 63), Taken(ArpPriority.Urgent, 63)));
    }
}
