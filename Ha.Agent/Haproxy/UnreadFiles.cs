namespace Ha.Agent.Haproxy;

/// <summary>What is to be done about files that a running HAProxy has not read.</summary>
internal enum UnreadFilesAdvice
{
    /// <summary>Nothing, or nothing yet.</summary>
    None = 0,

    /// <summary>It shall read them.</summary>
    Read = 1,

    /// <summary>Its operators shall know.</summary>
    Report = 2,
}

/// <summary>
/// What becomes of files that have changed since a running HAProxy has read them. One that waits for its turn reads
/// them as soon as they are at rest, so that it is up to date when an address comes; when that comes first, it reads
/// them at once. Whoever serves clients is left to its operators, who are told once when it lasts. Ask
/// <see cref="Look"/> again and again, and say <see cref="Tried"/> after each reading. Belongs to one thread.
/// </summary>
internal sealed class UnreadFiles
{
    /// <summary>A change that is noticed so soon after an address has come was made before.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(3);

    private static readonly TimeSpan ReportDelay = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan FirstPause = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MaxPause = TimeSpan.FromMinutes(5);

    private MonotonicTime since = MonotonicTime.Never, lastWaiting = new(0), lastTry = new(0), next = new(0);
    private TimeSpan pause = FirstPause;
    private bool isOwn, told;

    /// <summary>Whether there are such files.</summary>
    public bool IsOpen => since != MonotonicTime.Never;

    /// <summary>Looks.</summary>
    /// <param name="isUnread">Whether the files say something else than it has read.</param>
    /// <param name="isAtRest">Whether they were checked as they are now, and are good.</param>
    /// <param name="turn">Whether clients come through it.</param>
    /// <param name="now">The time.</param>
    public UnreadFilesAdvice Look(bool isUnread, bool isAtRest, HaproxyTurn turn, MonotonicTime now)
    {
        if (turn == HaproxyTurn.Waits) lastWaiting = now;
        if (!isUnread)
        {
            (since, isOwn, told) = (MonotonicTime.Never, false, false);
            return UnreadFilesAdvice.None;
        }

        if (since == MonotonicTime.Never)
        {
            since = now;
            isOwn = lastWaiting != new MonotonicTime(0) && now - lastWaiting <= Grace;
        }

        switch (turn)
        {
            case HaproxyTurn.Waits:
                isOwn = true;
                return isAtRest && now >= next ? UnreadFilesAdvice.Read : UnreadFilesAdvice.None;
            case HaproxyTurn.Serves when isOwn:
                // Once: what it cannot read now is left to its operators.
                isOwn = false;
                return UnreadFilesAdvice.Read;
            case HaproxyTurn.Serves when isAtRest && !told && now - since >= ReportDelay:
                told = true;
                return UnreadFilesAdvice.Report;
            default:
                return UnreadFilesAdvice.None;
        }
    }

    /// <summary>It was had to read them. Files that change all the time are read less and less often.</summary>
    public void Tried(MonotonicTime now)
    {
        pause = now - lastTry > MaxPause * 2 ? FirstPause : pause * 2 < MaxPause ? pause * 2 : MaxPause;
        lastTry = now;
        next = now + pause;
    }
}
