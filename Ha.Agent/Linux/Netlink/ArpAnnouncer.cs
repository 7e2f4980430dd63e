using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Linux.Netlink;

/// <summary>
/// Announces virtual IPs. The first frames are sent on the caller's thread; a dedicated thread repeats them because a
/// switch or neighbour may miss one. No frame is sent after <see cref="Cancel"/> returns (S17).
/// </summary>
internal sealed class ArpAnnouncer : IDisposable
{
    private const int Forever = Timeout.Infinite;

    private static readonly TimeSpan MaxDelay = TimeSpan.FromMilliseconds(100);

    private readonly Lock gate = new();
    private readonly Dictionary<IPAddress, Announcement> running = [];
    private readonly AutoResetEvent changed = new(initialState: false);
    private readonly Thread repeater;
    private readonly FrameSocket socket;
    private bool closed;

    private readonly Func<bool> mayRepeat;

    /// <param name="mayRepeat">Checked before each repeat: whether this node may still claim addresses.</param>
    public ArpAnnouncer(Func<bool>? mayRepeat = null, ArpBudget? budget = null)
    {
        (socket, Budget) = (new("gratuitous ARP", budget), budget);
        this.mayRepeat = mayRepeat ?? (static () => true);
        repeater = BackgroundThread.Start("announcer", Repeat);
    }

    /// <summary>Shared with all other senders of ARP frames; null: no limit.</summary>
    public ArpBudget? Budget { get; }

    /// <summary>Announces immediately and schedules the repeats.</summary>
    /// <param name="link">Nothing is sent if it has no Ethernet address.</param>
    /// <returns>0, or the errno of the first frames. The repeats are sent either way.</returns>
    public int AnnounceNow(NetworkInterface link, IPAddress address, AnnouncementSchedule rhythm)
    {
        if (link.HardwareAddress.IsEmpty || link.IsLoopback) return Errno.None;
        var frames = NeighbourFrames.Announcement(link, address);
        var announcement = new Announcement(link.Index, frames, rhythm);
        int errno;
        lock (gate)
        {
            ObjectDisposedException.ThrowIf(closed, this);
            errno = Send(announcement);
            running[KeyOf(address, link.Index)] = announcement;
            Plan(KeyOf(address, link.Index), announcement, Stopwatch.GetTimestamp());
        }

        changed.Set();
        return errno;
    }

    /// <param name="interfaceIndex">Only relevant for a link-local address.</param>
    public void Cancel(IPAddress address, int interfaceIndex = 0)
    {
        lock (gate) running.Remove(KeyOf(address, interfaceIndex));
    }

    public void Dispose()
    {
        lock (gate)
        {
            if (closed) return;
            closed = true;
            running.Clear();
        }

        changed.Set();
        repeater.Join();
        changed.Dispose();
        socket.Dispose();
    }

    private static IPAddress KeyOf(IPAddress address, int interfaceIndex) =>
        address.IsIPv6LinkLocal ? new IPAddress(address.GetAddressBytes(), interfaceIndex) : address;

    private static long Ticks(TimeSpan time) => (long)(time.TotalSeconds * Stopwatch.Frequency);

    // A dictionary allows removal during enumeration.
    private void Plan(IPAddress address, Announcement announcement, long now)
    {
        var pause = announcement.IsDeferred ? ArpBudget.RetryInterval
            : announcement.Left > 0 ? announcement.Rhythm.Interval : announcement.Rhythm.Refresh;
        if (pause == TimeSpan.Zero) running.Remove(address);
        else announcement.Due = now + Ticks(pause);
    }

    private void Repeat()
    {
        while (true)
        {
            int wait;
            lock (gate)
            {
                if (closed) return;
                wait = SendDue_NeedsLock();
            }

            changed.WaitOne(wait);
        }
    }

    /// <summary>Returns the milliseconds until the next announcement is due.</summary>
    private int SendDue_NeedsLock()
    {
        var now = Stopwatch.GetTimestamp();
        var next = long.MaxValue;
        foreach (var (address, announcement) in running)
        {
            if (announcement.Due <= now)
            {
                // Another node may have taken over during a pause, and a frame would draw its clients away.
                // Only the result of the first frames is reported.
                if (!mayRepeat()) announcement.EndRound();
                else if (now - announcement.Due <= Ticks(MaxDelay)) _ = Send(announcement);
                Plan(address, announcement, now);
            }

            if (running.ContainsKey(address)) next = Math.Min(next, announcement.Due);
        }

        return next == long.MaxValue ? Forever : (int)Stopwatch.GetElapsedTime(now, next).TotalMilliseconds + 1;
    }

    private int Send(Announcement announcement)
    {
        var result = Errno.None;
        var priority = announcement.IsFirst ? ArpPriority.Urgent : ArpPriority.Repeat;
        for (; announcement.Sent < announcement.Frames.Length; announcement.Sent++)
        {
            var errno = socket.Send(announcement.InterfaceIndex, announcement.Frames[announcement.Sent], priority);
            announcement.IsDeferred = errno == FrameSocket.OverBudget;
            if (announcement.IsDeferred) return result;
            if (errno != Errno.None) result = errno;
        }

        announcement.EndRound();
        return result;
    }

    private sealed class Announcement(int interfaceIndex, byte[][] frames, AnnouncementSchedule rhythm)
    {
        public AnnouncementSchedule Rhythm { get; } = rhythm;

        public int InterfaceIndex { get; } = interfaceIndex;

        public byte[][] Frames { get; } = frames;

        public int Left { get; private set; } = rhythm.Count;

        public bool IsFirst { get; private set; } = true;

        /// <summary>The frames of this round that the budget has allowed.</summary>
        public int Sent { get; set; }

        public bool IsDeferred { get; set; }

        public long Due { get; set; }

        public void EndRound() => (Left, IsFirst, Sent, IsDeferred) = (Math.Max(0, Left - 1), false, 0, false);
    }
}

/// <summary>How often an address is announced.</summary>
/// <param name="Count">Announcements per claim, including the first.</param>
/// <param name="Refresh">The period of later announcements; zero disables them.</param>
internal sealed record AnnouncementSchedule(int Count, TimeSpan Interval, TimeSpan Refresh);
