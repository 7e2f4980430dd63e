namespace Ha.Core.Engine.Executor;

/// <summary>
/// The condition that one resource waits for on this node. A condition that the driver has observed applies until the
/// driver clears it. One that only a start has found expires after a growing backoff, so that the start is retried.
/// </summary>
internal sealed class AwaitedCondition
{
    private static readonly TimeSpan MinBackoff = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxBackoff = TimeSpan.FromSeconds(5);

    /// <summary>The wait has ended if no start is retried within this time after the backoff.</summary>
    private static readonly TimeSpan RetryWindow = TimeSpan.FromSeconds(3);

    private WaitCondition observed = WaitCondition.None;
    private WaitCondition fromStart = WaitCondition.None;
    private WaitCondition expired = WaitCondition.None;
    private TimeSpan backoff;
    private MonotonicTime expiresAt = MonotonicTime.Never;
    private MonotonicTime forgetAt = MonotonicTime.Never;

    public WaitCondition Current => observed.IsNone ? fromStart : observed;

    /// <summary>The condition that events report. It lasts through retries, so a wait is reported once.</summary>
    public WaitCondition ForEvents => Current.IsNone ? expired : Current;

    public MonotonicTime NextDeadline => MonotonicTime.Min(expiresAt, forgetAt);

    public void Observe(WaitCondition condition)
    {
        observed = condition;
        if (condition.IsNone) Forget();
    }

    /// <summary>Records the condition that kept a start from running.</summary>
    public void DeferStart(WaitCondition condition, MonotonicTime now)
    {
        fromStart = condition;
        expired = WaitCondition.None;
        forgetAt = MonotonicTime.Never;
        var next = backoff + backoff;
        backoff = backoff == TimeSpan.Zero ? MinBackoff : next < MaxBackoff ? next : MaxBackoff;
        expiresAt = now + backoff;
    }

    /// <summary>A start has run, or an operator has cleared the failures.</summary>
    public void Forget()
    {
        (fromStart, expired, backoff) = (WaitCondition.None, WaitCondition.None, TimeSpan.Zero);
        (expiresAt, forgetAt) = (MonotonicTime.Never, MonotonicTime.Never);
    }

    /// <summary>Expires or forgets the condition if that is due.</summary>
    /// <returns>Whether anything has changed.</returns>
    public bool Advance(MonotonicTime now)
    {
        if (NextDeadline > now) return false;
        if (forgetAt <= now)
        {
            Forget();
            return true;
        }

        (expired, fromStart) = (fromStart, WaitCondition.None);
        expiresAt = MonotonicTime.Never;
        forgetAt = now + RetryWindow;
        return true;
    }
}
