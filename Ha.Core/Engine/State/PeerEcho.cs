namespace Ha.Core.Engine.State;

/// <summary>
/// The peer's evidence that this node lives: which of our statuses it says it has heard last (docs/wire-format.md,
/// field <c>ec</c>). It is dated by when we sent that status.
/// </summary>
internal sealed class PeerEcho
{
    /// <summary>When that status was sent, moved forward by own pauses; long ago when there is none.</summary>
    public MonotonicTime SentAt { get; private set; } = MonotonicTime.LongAgo;

    /// <summary>How far that was moved forward: the peer's own clock did not stand still.</summary>
    public TimeSpan Forgiven { get; private set; }

    /// <summary>Whether the peer has ever heard this life of ours.</summary>
    public bool Exists => SentAt != MonotonicTime.LongAgo;

    /// <summary>The peer has heard what this node sent then.</summary>
    public void Record(MonotonicTime sentAt)
    {
        if (sentAt <= SentAt) return;
        SentAt = sentAt;
        Forgiven = TimeSpan.Zero;
    }

    /// <summary>
    /// Whether the peer may hold this node for dead by now: this node did not run for a while, and all of the time
    /// since the last sign of life that the peer is known to have had is a deadtime.
    /// </summary>
    /// <param name="deadtime">The silence that this node allows others to count.</param>
    /// <param name="now">The time.</param>
    public bool MayConsiderUsDead(TimeSpan deadtime, MonotonicTime now) =>
        Forgiven > TimeSpan.Zero && now - SentAt + Forgiven >= deadtime;

    /// <summary>The peer's life is over, and what it had heard with it.</summary>
    public void Forget()
    {
        SentAt = MonotonicTime.LongAgo;
        Forgiven = TimeSpan.Zero;
    }

    /// <summary>This node did not run for a while: silence during it does not count.</summary>
    public void DiscountStall(TimeSpan gap, MonotonicTime now)
    {
        if (!Exists) return;
        SentAt = MonotonicTime.Min(now, SentAt + gap);
        Forgiven += gap;
    }
}
