namespace Ha.Core.Compatibility.Keepalived;

/// <summary>The timers of ha.cf for a migrated pair, and what they change.</summary>
/// <param name="Interval">The longest <c>advert_int</c>: the cluster has one deadtime for all groups.</param>
/// <param name="StartupDelay">keepalived's <c>vrrp_startup_delay</c>.</param>
public sealed record MigrationTimers(TimeSpan Interval, TimeSpan StartupDelay)
{
    /// <summary>A backup waits for this many advertisements, and for less than another one, by its priority.</summary>
    private const int MissedAdvertisements = 3;

    private static readonly TimeSpan DefaultInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan DefaultDeadtime = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MinDeadtime = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan DefaultKeepalive = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan DefaultInitdead = TimeSpan.FromSeconds(12);

    /// <summary>Any other interval than the default is a decision, to fail over sooner or to survive a pause.</summary>
    public TimeSpan Deadtime => Interval == DefaultInterval ? DefaultDeadtime
        : new[] { MissedAdvertisements * Interval, MinDeadtime }.Max();

    public TimeSpan Keepalive => Deadtime >= DefaultDeadtime ? DefaultKeepalive
        : TimeSpan.FromMilliseconds(Math.Floor(Deadtime.TotalMilliseconds / 5));

    public TimeSpan Initdead => TimeSpan.FromSeconds(Math.Ceiling(
        new[] { DefaultInitdead, 2 * Deadtime, StartupDelay + (MissedAdvertisements * Interval) }.Max().TotalSeconds));

    /// <summary>The longest time in which keepalived's backup takes over from a dead master.</summary>
    public TimeSpan FailoverBefore(int priority) => (MissedAdvertisements + ((256 - priority) / 256.0)) * Interval;

    /// <summary>The longest pause of the master that keepalived's backup always tolerates.</summary>
    public TimeSpan PauseBefore(int priority) => FailoverBefore(priority) - Interval;
}
