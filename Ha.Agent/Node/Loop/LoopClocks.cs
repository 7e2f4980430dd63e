using Ha.Core.Primitives;

namespace Ha.Agent.Node.Loop;

/// <param name="Now">Monotonic and wall clock.</param>
/// <param name="SuspendedMicroseconds">How long the machine was suspended since boot.</param>
internal sealed record LoopClocks(Func<ClusterTime> Now, Func<long> SuspendedMicroseconds)
{
    private static readonly long UnixEpochTicks = DateTime.UnixEpoch.Ticks;

    public static readonly LoopClocks System = new(ReadNow, LoopCalls.SuspendedMicroseconds);

    /// <summary>CLOCK_MONOTONIC of this machine.</summary>
    public static MonotonicTime Monotonic => new(Stopwatch.GetTimestamp() / (Stopwatch.Frequency / 1_000_000));

    /// <summary>The wait until the next poll; see <see cref="PollSchedule"/>.</summary>
    public static TimeSpan UntilPoll(TimeSpan interval) =>
        PollSchedule.UntilNext(Stopwatch.GetElapsedTime(0), interval);

    private static ClusterTime ReadNow() =>
        new(Monotonic, (DateTime.UtcNow.Ticks - UnixEpochTicks) / TimeSpan.TicksPerMillisecond);
}
