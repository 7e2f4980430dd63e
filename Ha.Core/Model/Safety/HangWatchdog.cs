namespace Ha.Core.Model.Safety;

/// <summary>
/// The timeout of a watchdog that only ha.cf configures: it resets a hung node, and no failover relies on it. Heartbeat
/// uses a little more than deadtime, so the old owner reboots after the failover; this timeout resets it before, where
/// deadtime allows.
/// </summary>
public static class HangWatchdog
{
    /// <summary>The maximum: a hung node serves no clients.</summary>
    public static readonly TimeSpan MaxTimeout = TimeSpan.FromSeconds(10);

    /// <summary>The shortest timeout that a busy machine survives.</summary>
    public static readonly TimeSpan MinTimeout = TimeSpan.FromSeconds(2);

    /// <summary>The timeout to request when none is short enough for deadtime.</summary>
    public static readonly TimeSpan Unprotected = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan ResetLatency = TimeSpan.FromSeconds(1);

    /// <param name="keepalive">Also the maximum age of the last heartbeat when a node hangs.</param>
    /// <param name="isInTime">Whether a hung node is reset before the others take over.</param>
    public static WatchdogSettings Settings(TimeSpan deadtime, TimeSpan keepalive, out bool isInTime)
    {
        var longest = SelfFencing.MaxWatchdogTimeout(deadtime, keepalive, ResetLatency);
        isInTime = longest >= MinTimeout;
        return new WatchdogSettings(
            !isInTime ? Unprotected : longest < MaxTimeout ? longest : MaxTimeout, ResetLatency);
    }
}
