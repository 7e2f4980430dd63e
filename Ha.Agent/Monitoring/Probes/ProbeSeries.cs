using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>
/// Turns the answers and misses of one target into a result. A silence is a failure only if something else on the link
/// has answered since it began, because it may otherwise be this node's own. Reads no clock.
/// </summary>
internal sealed class ProbeSeries
{
    public const int MaxMisses = 3;

    /// <summary>A probe without an answer by the next round is a miss. A later answer still counts.</summary>
    public static readonly TimeSpan Round = TimeSpan.FromMilliseconds(100);

    /// <summary>How long an answer shows that this node's network works.</summary>
    public static readonly TimeSpan Validity = TimeSpan.FromSeconds(2);

    private MonotonicTime sentAt = MonotonicTime.LongAgo;
    private bool isPending;
    private bool isConfirmed;

    public Sight Result { get; private set; }

    /// <summary>The misses in a row, up to <see cref="MaxMisses"/>.</summary>
    public int Misses { get; private set; }

    public MonotonicTime AnsweredAt { get; private set; } = MonotonicTime.LongAgo;

    /// <summary>When the first of the misses in a row was sent.</summary>
    public MonotonicTime SilentSince { get; private set; }

    public bool HasAnswered => AnsweredAt != MonotonicTime.LongAgo;

    /// <summary>Whether a silence has begun, but is too short for a result.</summary>
    public bool IsInDoubt => Misses is > 0 and < MaxMisses;

    /// <param name="usual">The interval, except in doubt.</param>
    /// <param name="unreached">The interval if the target has never answered. A firewall may log each probe.</param>
    public bool IsDue(MonotonicTime now, TimeSpan usual, TimeSpan unreached) =>
        IsInDoubt || now - sentAt >= (Result == Sight.Failed && !HasAnswered ? unreached : usual) - (Round / 2);

    /// <summary>Whether the result depends on a newer answer of any host on the link.</summary>
    public bool NeedsEvidence(MonotonicTime now, MonotonicTime linkAnsweredAt) =>
        Misses > 0 && (linkAnsweredAt <= SilentSince || now - linkAnsweredAt >= Validity / 2);

    /// <param name="linkAnsweredAt">When any host on the link last answered this node.</param>
    public void NoteSent(MonotonicTime now, MonotonicTime linkAnsweredAt)
    {
        if (Misses == 0) SilentSince = now;
        (sentAt, isPending) = (now, true);
        // The evidence must precede this probe, or a link that has just returned would turn its silence into a failure.
        isConfirmed = linkAnsweredAt > SilentSince && now - linkAnsweredAt < Validity;
    }

    public void NoteAnswer(MonotonicTime now) =>
        (isPending, Misses, Result, AnsweredAt) = (false, 0, Sight.Served, now);

    /// <summary>Call in each round, after the replies have been read.</summary>
    public void EndRound(MonotonicTime now, MonotonicTime linkAnsweredAt)
    {
        if (isPending && (Misses = Math.Min(Misses + 1, MaxMisses)) == MaxMisses && Result != Sight.Failed)
            Result = isConfirmed ? Sight.Failed : Sight.Blind;
        isPending = false;
        if (Result == Sight.Failed && now - linkAnsweredAt >= Validity) Result = Sight.Blind;
    }

    /// <summary>Makes the next probe due now, and keeps the result until then.</summary>
    public void Hasten() => sentAt = MonotonicTime.LongAgo;

    /// <summary>Withdraws the result, because the target has changed or is no longer probed.</summary>
    public void Restart() => (isPending, Misses, Result, sentAt) = (false, 0, Sight.Blind, MonotonicTime.LongAgo);
}
