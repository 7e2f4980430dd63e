using Ha.Core.Contracts;
using Ha.Core.Monitoring.Jitter;

namespace Ha.Core.Tests.Jitter;

public sealed class HeartbeatTallyTests
{
    private readonly HeartbeatTally tally = new(TimeSpan.FromMilliseconds(100), TimeSpan.FromSeconds(1));

    [Theory]
    [InlineData(20, 0, 0)]
    [InlineData(130, 0, 30)]
    [InlineData(199, 1, 99)]
    [InlineData(5000, 49, 0)]
    public void Gap_CountsTheSameLossBeforeAndAfterItEnds(int gapMs, long missed, long delayMs)
    {
        Assert.Null(tally.Read("s2", new(0)));
        tally.Record(new(0));
        Assert.Equal(new HeartbeatCounters("s2", 1, missed, 0), tally.Read("s2", new(gapMs * 1000)));

        tally.Record(new(gapMs * 1000));

        Assert.Equal(new HeartbeatCounters("s2", 2, missed, delayMs * 1000), tally.Read("s2", new(gapMs * 1000)));
    }
}
