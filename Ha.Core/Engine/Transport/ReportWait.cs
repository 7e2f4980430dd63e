namespace Ha.Core.Engine.Transport;

/// <summary>
/// Backs off the requests for a missing report, so that they do not flood a path that drops large packets.
/// </summary>
internal sealed class ReportWait
{
    private const int RequestsBeforeBackoff = 4;
    private static readonly TimeSpan MaxBackoff = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan WarningDelay = TimeSpan.FromSeconds(5);

    private readonly State[] states = new State[MembershipView.MaxNodes];

    /// <param name="tooLong">True once, when it has been awaited for too long.</param>
    /// <returns>When to ask again.</returns>
    public MonotonicTime Request(int peer, MonotonicTime now, TimeSpan pause, out bool tooLong)
    {
        ref var state = ref states[peer];
        if (state.Requests++ == 0) state.Since = now;
        tooLong = !state.HasWarned && now - state.Since >= WarningDelay;
        state.HasWarned |= tooLong;
        var longer = pause * (1 << Math.Clamp(state.Requests - RequestsBeforeBackoff, 0, 10));
        return now + (longer < MaxBackoff ? longer : MaxBackoff);
    }

    /// <returns>True if its absence had been reported.</returns>
    public bool HasCome(int peer)
    {
        var hadWarned = states[peer].HasWarned;
        states[peer] = default;
        return hadWarned;
    }

    private record struct State
    {
        public int Requests { get; set; }

        public MonotonicTime Since { get; set; }

        public bool HasWarned { get; set; }
    }
}
