using Ha.Core.Model.Safety;

namespace Ha.Core.Tests.Fencing;

/// <summary>The timeout of a watchdog that only ha.cf names.</summary>
public sealed class HangWatchdogTests
{
    [Theory]
    [InlineData(30_000, 2_000, 10_000, true)]
    [InlineData(10_000, 1_000, 7_390, true)]
    [InlineData(400, 100, 5_000, false)]
    public void NodeThatHangs_IsGoneBeforeTheTakeover_WhereDeadtimeAllows(
        int deadtime, int keepalive, int longest, bool expected)
    {
        var settings = HangWatchdog.Settings(
            TimeSpan.FromMilliseconds(deadtime), TimeSpan.FromMilliseconds(keepalive), out var isInTime);

        Assert.Equal(expected, isInTime);
        Assert.InRange(settings.Timeout.TotalMilliseconds, longest - 10, longest + 10);
        if (isInTime)
        {
            Assert.True(SelfFencing.Holds(
                TimeSpan.FromMilliseconds(deadtime), TimeSpan.FromMilliseconds(keepalive), settings));
        }
    }
}
