namespace Ha.Core.Engine.State;

/// <summary>
/// The last heartbeat of this node that a peer has echoed (field <c>ec</c> in docs/internals/wire-format.md).
/// </summary>
internal sealed class PeerEcho
{
    /// <summary>When that status was sent, moved forward by own pauses; long ago when there is none.</summary>
    public MonotonicTime SentAt { get; private set; } = MonotonicTime.LongAgo;

    /// <summary>How far that was moved forward: the peer's own clock did not stand still.</summary>
    public TimeSpan Forgiven { get; private set; }

    public MonotonicTime ReallySentAt => SentAt - Forgiven;

    /// <summary>Whether the peer has echoed any heartbeat of this generation.</summary>
    public bool Exists => SentAt != MonotonicTime.LongAgo;

    public void Record(MonotonicTime sentAt)
    {
        if (sentAt <= SentAt) return;
        SentAt = sentAt;
        Forgiven = TimeSpan.Zero;
    }

    /// <summary>Whether a deadtime has passed since the echoed heartbeat, counting this node's stalls.</summary>
    public bool MayConsiderUsDead(TimeSpan deadtime, MonotonicTime now) =>
        Forgiven > TimeSpan.Zero && now - ReallySentAt >= deadtime;

    public void Forget()
    {
        SentAt = MonotonicTime.LongAgo;
        Forgiven = TimeSpan.Zero;
    }

    public void DiscountStall(TimeSpan gap, MonotonicTime now)
    {
        if (!Exists) return;
        SentAt = MonotonicTime.Min(now, SentAt + gap);
        Forgiven += gap;
    }
}
