using Ha.Core.Primitives;

namespace Ha.Agent.Node.Loop;

/// <summary>
/// Whether this node may keep claiming its resources: until the engine's deadline, and only while the loop runs. A
/// stalled process thus loses authority before its loop catches up. Written by the loop, read by any thread.
/// </summary>
/// <param name="longestSilence">A loop that has not run for longer has no authority.</param>
internal sealed class LoopAuthority(Lateness lateness, TimeSpan longestSilence)
{
    // Until the engine sets a deadline, only the loop's progress counts.
    private long until = MonotonicTime.Never.Microseconds;

    /// <summary>How long the loop may be silent, from the time between two heartbeats.</summary>
    public static TimeSpan MaxSilence(TimeSpan keepalive) =>
        TimeSpan.FromTicks(Math.Max(keepalive.Ticks / 2, TimeSpan.FromMilliseconds(500).Ticks));

    public void Extend(MonotonicTime end) => Volatile.Write(ref until, end.Microseconds);

    public bool IsValid(MonotonicTime now) =>
        now.Microseconds < Volatile.Read(ref until) && lateness.SinceLastRun(now) <= longestSilence;
}
