namespace Ha.Core.Model;

public enum CloudCall
{
    /// <summary>Reads which instance has the address.</summary>
    Read,

    /// <summary>The same, and tests the permission to assign it.</summary>
    Verify,

    Assign,
}

public enum CloudRole
{
    Standby,

    /// <summary>The resource has started, and this node has not had the address yet.</summary>
    Claiming,

    Owner,
}

/// <summary>
/// Decides when one node calls the provider of a cloud address (docs/internals/virtual-ip-takeover.md#cloud-addresses).
/// Calls are frequent after a change, and then slow down to spare the provider's rate limit.
/// </summary>
/// <param name="own">The provider's id of this node.</param>
/// <param name="interval">The longest pause of an owner, and the longest pause after an error.</param>
public sealed class CloudAssignment(string own, TimeSpan interval, CloudRole role)
{
    private const int StandbyIntervals = 10;
    private const int ToleratedFailures = 2;

    private static readonly TimeSpan FirstPause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan ToleratedMisdirection = TimeSpan.FromSeconds(5);

    private TimeSpan pause = FirstPause;
    private TimeSpan assignPause = FirstPause;
    private MonotonicTime assignAt = MonotonicTime.LongAgo;
    private MonotonicTime verifyAt = MonotonicTime.LongAgo;
    private MonotonicTime misdirectedSince = MonotonicTime.Never;
    private bool mustAssign;
    private bool isInDoubt = role != CloudRole.Owner;
    private int failures;
    private int failuresSinceStart;

    public CloudRole Role { get; private set; } = role;

    /// <summary>The instance that had the address at the last read. Empty if none had; null if that is unknown.
    /// </summary>
    public string? Holder { get; private set; }

    public MonotonicTime Due { get; private set; } = MonotonicTime.LongAgo;

    public CloudCall Next => mustAssign ? CloudCall.Assign
        : Role == CloudRole.Standby && Due >= verifyAt ? CloudCall.Verify : CloudCall.Read;

    public bool IsFailing => failures > ToleratedFailures;

    public bool IsHeldHere => Holder == own;

    /// <summary>Whether a start has nothing more to wait for.</summary>
    public bool IsSettled => (Role == CloudRole.Owner && IsHeldHere) || failuresSinceStart > ToleratedFailures;

    /// <summary>
    /// Whether clients go elsewhere although the resource runs here, and a move is not in progress. That is assumed
    /// if the provider has not responded to a takeover.
    /// </summary>
    public bool IsMisdirected(MonotonicTime now) => (Holder is null ? isInDoubt : Holder != own) && Role switch
    {
        CloudRole.Standby => false,
        CloudRole.Claiming => IsSettled,
        CloudRole.Owner => now >= misdirectedSince + ToleratedMisdirection,
    };

    public void Start(MonotonicTime now)
    {
        (Role, failuresSinceStart, mustAssign, assignPause) = (CloudRole.Claiming, 0, false, FirstPause);
        (Due, pause) = (now, FirstPause);
    }

    /// <summary>Another node may have taken the address after the last call.</summary>
    public void DoubtHolder() => (isInDoubt, Holder) = (true, IsHeldHere ? null : Holder);

    public void Stop(MonotonicTime now)
    {
        (Role, mustAssign, verifyAt) = (CloudRole.Standby, false, now);
        (Due, pause) = (now + FirstPause, FirstPause);
    }

    /// <summary>The membership or the placement has changed, so another node may have moved the address.</summary>
    public void Recheck(MonotonicTime now) => (Due, pause) = (MonotonicTime.Min(Due, now + FirstPause), FirstPause);

    /// <param name="mayAssign">Whether the cluster's state lets this node take the address from that holder.</param>
    public void NoteHolder(string holder, bool mayAssign, MonotonicTime now)
    {
        if (Next == CloudCall.Verify) verifyAt = now + (interval * StandbyIntervals);
        (Holder, isInDoubt) = (holder, false);
        var isWanted = Role != CloudRole.Standby && holder != own;
        misdirectedSince = isWanted ? MonotonicTime.Min(misdirectedSince, now) : MonotonicTime.Never;
        if (isWanted && mayAssign)
        {
            // The failures remain, because a token may be able to read, but not to assign.
            mustAssign = Role == CloudRole.Claiming || now >= assignAt;
            Due = mustAssign ? now : assignAt;
            return;
        }

        failures = 0;
        if (Role == CloudRole.Claiming && !isWanted) Role = CloudRole.Owner;
        if (!isWanted && now >= assignAt + interval) assignPause = FirstPause;
        Wait(now, Role == CloudRole.Standby ? interval * StandbyIntervals : interval);
    }

    /// <summary>The claim ends here, even if a partitioned peer takes the address before the next read.</summary>
    public void NoteAssigned(MonotonicTime now)
    {
        (Role, Holder, mustAssign, failures) = (CloudRole.Owner, null, false, 0);
        // A read may be stale, and another cluster may have the same address in its configuration.
        assignPause = Doubled(assignPause, interval);
        (assignAt, Due, pause) = (now + assignPause, now, FirstPause);
    }

    /// <summary>A failed assignment may have taken effect, so a read precedes the next one.</summary>
    public void NoteFailure(MonotonicTime now)
    {
        if (failures++ == 0) pause = FirstPause;
        failuresSinceStart++;
        mustAssign = false;
        Wait(now, interval);
    }

    private static TimeSpan Doubled(TimeSpan time, TimeSpan limit) => new(Math.Min(2 * time.Ticks, limit.Ticks));

    private void Wait(MonotonicTime now, TimeSpan limit) => (Due, pause) = (now + pause, Doubled(pause, limit));
}
