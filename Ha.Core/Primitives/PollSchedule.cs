namespace Ha.Core.Primitives;

/// <summary>
/// Aligns periodic work to multiples of its interval. Waking an idle processor costs more than most polls, so all polls
/// of a node share their wake-ups.
/// </summary>
public static class PollSchedule
{
    /// <summary>The wait until the next multiple, in whole milliseconds, which timers would otherwise round down.
    /// </summary>
    public static TimeSpan UntilNext(TimeSpan now, TimeSpan interval)
    {
        var left = interval.Ticks - (now.Ticks % interval.Ticks);
        // A timer that fires slightly early must not cause a second poll.
        if (left < interval.Ticks / 10) left += interval.Ticks;
        return TimeSpan.FromMilliseconds((left + TimeSpan.TicksPerMillisecond - 1) / TimeSpan.TicksPerMillisecond);
    }
}
