using Ha.Api.Monitoring.Metrics;

namespace Ha.Api.Tests.Metrics;

/// <summary>Which events are new to the counters. Event number N occurs N seconds after counting began.</summary>
public sealed class NewEventFilterTests
{
    private static readonly DateTimeOffset Now = Sample.Noon.AddMinutes(1);
    private readonly NewEventFilter filter = new(Sample.Noon);

    [Theory]
    [InlineData(false, false)]
    [InlineData(false, true)]
    [InlineData(true, false)]
    [InlineData(true, true)]
    public void EventThatArrivesTwice_IsAcceptedOnce(bool firstIsDelayed, bool secondIsDelayed)
    {
        Assert.True(filter.Accept(Sample.Event(1), firstIsDelayed, Now));
        Assert.False(filter.Accept(Sample.Event(1), secondIsDelayed, Now));
    }

    [Fact]
    public void DelayedEvent_FromBeforeTheStartOrLongAgo_IsRejected()
    {
        Assert.False(filter.Accept(Sample.Event(-1), isDelayed: true, Now));
        Assert.False(filter.Accept(Sample.Event(1), isDelayed: true, Now + NewEventFilter.MaxDelay));
    }

    [Fact]
    public void LiveEvent_OfANodeWhoseClockIsBehind_IsAccepted() =>
        Assert.True(filter.Accept(Sample.Event(-3600), isDelayed: false, Now));

    [Fact]
    public void ReplayedEvent_WhoseIdWasForgotten_IsRejected()
    {
        for (var number = 1; number <= NewEventFilter.MaxRemembered + 1; number++)
            Assert.True(filter.Accept(Sample.Event(number), isDelayed: false, Now));

        Assert.False(filter.Accept(Sample.Event(1), isDelayed: true, Now));
    }
}
