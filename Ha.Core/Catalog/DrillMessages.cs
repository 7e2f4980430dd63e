using System.Text.Json;

namespace Ha.Core.Catalog;

/// <summary>Messages about failover drills.</summary>
public static class DrillMessages
{
    /// <summary>A drill has started. It affects the node <paramref name="on"/>.</summary>
    public static Message DrillStarted(
        DrillKind kind, string group, string actor, string? reason, string on, string from, string address) =>
        Message.Of($"Drill '{Name(kind)}' of group {group} was started by {actor}"
            + $"{(string.IsNullOrEmpty(reason) ? "" : $" ({reason})")}. The disruption on {on} that follows is "
            + $"intentional. Node {from} is measuring its effect on clients of {address}.");

    /// <summary>A drill has ended after it acted on the cluster.</summary>
    public static Message DrillFinished(
        DrillKind kind, string group, Message measurement, string? servedBy, string? problem) =>
        Message.Of($"Drill '{Name(kind)}' of group {group} has finished. {measurement}; the group is "
            + $"{(servedBy is null ? "not running on exactly one node" : "running on ")}{servedBy}."
            + $"{(problem is null ? "" : $" Problem: {Clauses.WithPeriod(problem)}")}");

    /// <summary>What new clients experienced during a drill.</summary>
    public static Message DrillMeasurement(string address, int tried, int failed, double longestMs) =>
        Message.Of($"Of {tried} new connections to {address}, {failed} failed, "
            + $"and the longest wait was {longestMs} ms");

    /// <summary>A drill has ended without acting on the cluster.</summary>
    public static Message DrillNotRun(DrillKind kind, string group, string problem) =>
        Message.Of($"Drill '{Name(kind)}' of group {group} was not run: {Clauses.WithPeriod(problem)}");

    /// <summary>A problem: no connection succeeded before the drill.</summary>
    public static Message DrillPortClosed(string address) =>
        Message.Of($"{address} accepted no connections before the drill; specify the service's port with --port");

    /// <summary>A problem: the affected node has not confirmed the drill.</summary>
    public static Message DrillNodeNotResponding(string node) =>
        Message.Of($"node {node} did not respond; check that its agent has the same version");

    /// <summary>A problem: the killed agent would not be restarted.</summary>
    public static Message DrillAgentNotSupervised(string node) =>
        Message.Of($"the agent on {node} was not started by systemd and would not be restarted; use --force to run "
            + $"the drill anyway");

    /// <summary>A problem: the isolated node would be reset.</summary>
    public static Message DrillWatchdogArmed(string node) =>
        Message.Of($"the watchdog would reset {node}; use --force to run the drill anyway");

    /// <summary>A problem: the node has no packet filter.</summary>
    public static Message DrillCannotIsolate(string node, string detail) =>
        Message.Of($"cannot isolate {node}: {detail:text}");

    /// <summary>A problem: the node has no HAProxy to kill.</summary>
    public static Message DrillNoHaproxy(string node) =>
        Message.Of($"no builtin:haproxy resource is running on {node}");

    /// <summary>A problem: an unexpected exception.</summary>
    public static Message DrillAborted(string detail) => Message.Of($"the drill was aborted: {detail:text}");

    /// <summary>A problem: the cluster has not recovered in time.</summary>
    public static Message DrillRecoveryTimedOut(int minutes) =>
        Message.Of($"the cluster has not recovered after {minutes} min; see 'ha-agent status'");

    /// <summary>A problem: a switchover has not ended in time.</summary>
    public static Message DrillSwitchoverTimedOut(string node) =>
        Message.Of($"the switchover to {node} has not finished; see 'ha-agent status'");

    /// <summary>A problem: a switchover has failed.</summary>
    public static Message DrillSwitchoverFailed(string node, string? detail) =>
        Message.Of($"the switchover to {node} failed{(detail is null ? "" : ": ")}{detail:text}");

    /// <summary>A problem: a group could not be moved back.</summary>
    public static Message DrillGroupNotReturned(string group, string node, string detail) =>
        Message.Of($"group {group} remains on {node}: {detail:text}");

    private static string Name(DrillKind kind) => JsonNamingPolicy.KebabCaseLower.ConvertName(kind.ToString());
}
