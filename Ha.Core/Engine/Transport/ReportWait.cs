namespace Ha.Core.Engine.Transport;

/// <summary>
/// How long this node has waited for reports that peers have announced and that did not come. It asks ever more rarely,
/// so that a path that carries small packets only is not filled, and says once that they do not come.
/// </summary>
/// <remarks>
/// The engine calls <see cref="Ask"/> each time it asks for a report, and <see cref="HasCome"/> with each one that
/// comes.
/// </remarks>
internal sealed class ReportWait
{
    private const int AskedEvenly = 4;
    private static readonly TimeSpan MaxBackoff = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan WarningDelay = TimeSpan.FromSeconds(5);

    private readonly State[] states = new State[MembershipView.MaxNodes];

    /// <summary>A report is asked for now.</summary>
    /// <param name="peer">Index of the peer.</param>
    /// <param name="now">The time.</param>
    /// <param name="pause">The usual pause between requests.</param>
    /// <param name="tooLong">True once, when it has been awaited for too long.</param>
    /// <returns>When to ask again.</returns>
    public MonotonicTime Ask(int peer, MonotonicTime now, TimeSpan pause, out bool tooLong)
    {
        ref var state = ref states[peer];
        if (state.Asked++ == 0) state.Since = now;
        tooLong = !state.HasWarned && now - state.Since >= WarningDelay;
        state.HasWarned |= tooLong;
        var longer = pause * (1 << Math.Clamp(state.Asked - AskedEvenly, 0, 10));
        return now + (longer < MaxBackoff ? longer : MaxBackoff);
    }

    /// <summary>A report has come.</summary>
    /// <returns>True when it was said that none comes.</returns>
    public bool HasCome(int peer)
    {
        var hadWarned = states[peer].HasWarned;
        states[peer] = default;
        return hadWarned;
    }

    private record struct State
    {
        public int Asked { get; set; }

        public MonotonicTime Since { get; set; }

        public bool HasWarned { get; set; }
    }
}
