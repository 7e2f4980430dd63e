using Ha.Core.Primitives;

namespace Ha.Agent.Monitoring.Connectivity;

/// <summary>
/// Decides whether large packets are lost while small ones pass. A host that has never replied to a large ping may
/// filter them, and is ignored. Reads no clock.
/// </summary>
internal sealed class LargePings
{
    /// <summary>With 30 % loss in each direction, the chance of as many without a large reply is 3e-8.</summary>
    public const int MaxSmallReplies = 16;

    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private MonotonicTime sentAt = MonotonicTime.LongAgo;
    private bool hasPassed, isInDoubt;
    private int smallReplies;

    public bool AreLost => smallReplies == MaxSmallReplies;

    /// <summary>Whether to send a large and a small ping now. In doubt, that is at every call.</summary>
    public bool TakeRequests(MonotonicTime now)
    {
        if (!isInDoubt && now - sentAt < Interval) return false;
        sentAt = now;
        return true;
    }

    /// <summary>Takes the replies to the last two requests.</summary>
    public void Note(bool large, bool small)
    {
        if (large) (hasPassed, smallReplies) = (true, 0);
        else if (small && hasPassed && !AreLost) smallReplies++;
        isInDoubt = small && smallReplies > 0 && !AreLost;
    }
}
