using Ha.Core.Primitives;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>What is to be done about files that a running HAProxy has not read.</summary>
internal enum UnreadFilesAdvice
{
    None = 0,

    Read = 1,

    Report = 2,
}

/// <summary>
/// Decides what to do about changed files that a running HAProxy has not loaded. A standby reloads once they are
/// stable, or at once if a virtual IP arrives first. An active HAProxy is left to its operators, who get one warning.
/// Belongs to one thread.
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
    private bool isOwn, reported;

    public bool IsOpen => since != MonotonicTime.Never;

    /// <param name="isUnread">Whether the files differ from the loaded ones.</param>
    /// <param name="isAtRest">Whether they were checked as they are now, and are good.</param>
    public UnreadFilesAdvice Advise(bool isUnread, bool isAtRest, HaproxyTurn turn, MonotonicTime now)
    {
        if (turn == HaproxyTurn.Waits) lastWaiting = now;
        if (!isUnread)
        {
            (since, isOwn, reported) = (MonotonicTime.Never, false, false);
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
            case HaproxyTurn.Serves when isAtRest && !reported && now - since >= ReportDelay:
                reported = true;
                return UnreadFilesAdvice.Report;
            default:
                return UnreadFilesAdvice.None;
        }
    }

    /// <summary>Records a reload. Files that keep changing are reloaded with a backoff.</summary>
    public void Tried(MonotonicTime now)
    {
        pause = now - lastTry > MaxPause * 2 ? FirstPause : pause * 2 < MaxPause ? pause * 2 : MaxPause;
        lastTry = now;
        next = now + pause;
    }
}
