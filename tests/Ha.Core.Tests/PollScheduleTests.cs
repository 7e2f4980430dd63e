using Ha.Core.Primitives;

namespace Ha.Core.Tests;

public sealed class PollScheduleTests
{
    [Theory]
    [InlineData(7000, 1000, 1000)]
    [InlineData(7300, 1000, 700)]
    [InlineData(7300.2, 1000, 700)]
    [InlineData(7300, 250, 200)]
    [InlineData(7997, 1000, 1003)]
    public void Poll_IsDueAtTheNextMultiple_UnlessATimerHasFiredEarly(double now, int interval, int wait) =>
        Assert.Equal(TimeSpan.FromMilliseconds(wait),
            PollSchedule.UntilNext(TimeSpan.FromMilliseconds(now), TimeSpan.FromMilliseconds(interval)));
}
