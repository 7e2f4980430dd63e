namespace Ha.Core.Catalog;

/// <summary>Problems of the watchdog device, as clauses for events, warnings and startup errors.</summary>
public static class WatchdogMessages
{
    /// <summary>The event for a change or problem of the running watchdog.</summary>
    public static Message WatchdogAlarm(string node, Message problem) => Message.Of($"On node {node}, {problem}.");

    public static Message WatchdogNotFed(string device) =>
        Message.Of($"watchdog {device} is not being fed because the node's authority has expired; it will reset the "
            + $"node unless the authority is renewed in time");

    public static Message WatchdogWriteFailed(string device, string detail) =>
        Message.Of($"watchdog {device} cannot be fed and will reset the node ({detail:text})");

    public static Message WatchdogFedAgain(string device) =>
        Message.Of($"watchdog {device} is being fed again; no reset is pending");

    public static Message WatchdogCannotBeDisarmed(string device) =>
        Message.Of($"watchdog {device} cannot be disarmed (nowayout): when the agent stops, the node is reset unless "
            + $"the agent restarts in time");

    public static Message WatchdogOnlyAlarms(string device, string driver) =>
        Message.Of($"watchdog {device} ({driver}) only raises an alarm and never resets the node; configure another "
            + $"device in ha.cf");

    public static Message WatchdogLacksMagicClose(string device, string driver) =>
        Message.Of($"watchdog {device} ({driver}) lacks magic close, so it does not reset the node if the agent is "
            + $"killed; load its driver with nowayout=1, or configure another device in ha.cf");

    public static Message WatchdogUnreliable(Message defect) =>
        Message.Of($"/fencing/watchdog cannot guarantee a single owner: {defect}");

    public static Message WatchdogPretimeoutActive(string device, TimeSpan grace) =>
        Message.Of($"the pretimeout of watchdog {device} cannot be disabled, so the kernel may panic {grace:s} after "
            + $"the last feed; disable it in the driver's parameters");

    public static Message WatchdogSlowerThanDeadtime(string device, TimeSpan timeout, TimeSpan deadtime) =>
        Message.Of($"watchdog {device} resets a hung node after {timeout:s}, possibly after the failover (deadtime "
            + $"{deadtime:exact}), so it does not prevent split-brain");

    public static Message WatchdogTimeoutUnknown(string device) =>
        Message.Of($"watchdog {device} does not report its timeout, which the cluster configuration relies on; use "
            + $"another device");

    public static Message WatchdogTimeoutTooLong(
        string device, TimeSpan timeout, TimeSpan configured, string? detail) =>
        Message.Of($"the driver of watchdog {device} set a timeout of {timeout:s}, but the cluster configuration "
            + $"relies on {configured:exact}; set /fencing/watchdog/timeout to the driver's value, or use another "
            + $"device{InParentheses(detail)}");

    public static Message WatchdogUnavailable(string detail) =>
        Message.Of($"no watchdog will reset this node if it hangs: {detail:text}; then restart the agent");

    private static string InParentheses(string? text) => string.IsNullOrEmpty(text) ? "" : $" ({text})";
}
