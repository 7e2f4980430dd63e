using Ha.Web.Model;

namespace Ha.Web.Tests;

/// <summary>How a health check was since yesterday, from the events that tell of its changes.</summary>
public sealed class LastDayTests
{
    private static readonly CheckOnNode Healthy = new("s1", CheckState.Healthy, "", SampleCluster.Then.AddDays(-9));

    [Fact]
    public void NothingHappened_ItWasAllDayAsItIs() =>
        Assert.All(Day().CheckStates("web", Healthy), state => Assert.Equal(CheckState.Healthy, state));

    [Fact]
    public void ItBeganToLookAnHourAgo_BeforeThatNobodyKnows() => Assert.Equal(
        [.. Enumerable.Repeat(CheckState.Unknown, 46), CheckState.Healthy, CheckState.Healthy],
        Day().CheckStates("web", Healthy with { Since = SampleCluster.Then.AddMinutes(-59) }).ToList());

    [Fact]
    public void ItFailedForAMoment_TheHalfHourIsBad()
    {
        var day = Day(Change(-45, EventKind.CheckFailed), Change(-44, EventKind.CheckRecovered));

        var probes = day.CheckStates("web", Healthy);

        Assert.Equal((46, 1), (probes.IndexOf(CheckState.Unhealthy), probes.Count(one => one != CheckState.Healthy)));
    }

    [Fact]
    public void ItRecoveredToday_ItWasUnhealthyBefore()
    {
        var probes = Day(Change(-45, EventKind.CheckRecovered)).CheckStates("web", Healthy);

        Assert.Equal((CheckState.Unhealthy, CheckState.Healthy), (probes[0], probes[^1]));
    }

    [Theory]
    [InlineData(EventKind.CheckRecovered, CheckState.Healthy)]
    [InlineData(EventKind.CheckFailed, CheckState.Unhealthy)]
    public void ItStartedToday_ItsStateWasUnknownBefore(EventKind kind, CheckState state)
    {
        var first = Change(-45, kind);

        var probes = Day(first with { Data = first.Data.Add("before", "unknown") }).CheckStates("web", Healthy);

        Assert.Equal([.. Enumerable.Repeat(CheckState.Unknown, 46), state, state], probes.ToList());
    }

    [Fact]
    public void FailuresOfAResource_AreCountedForEachNode()
    {
        var day = Day(
            SampleCluster.Event(1, "failed", kind: EventKind.OperationFailed, subject: "haproxy"),
            SampleCluster.Event(2, "failed", kind: EventKind.OperationFailed, subject: "haproxy", node: "s2"),
            SampleCluster.Event(3, "disturbed", kind: EventKind.ResourceDisturbed, subject: "haproxy"));

        Assert.Equal((2, 1), (day.Failures("haproxy", "s1"), day.Failures("haproxy", "s2")));
        Assert.Equal(0, day.Failures("vip", "s1"));
    }

    private static LastDay Day(params ImmutableArray<ClusterEvent> events) => new(SampleCluster.Then, events);

    private static ClusterEvent Change(double minutes, EventKind kind) =>
        SampleCluster.Event(1, "", at: SampleCluster.Then.AddMinutes(minutes), kind: kind, subject: "web");
}
