namespace Ha.Core.Catalog;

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

    public static Message DrillMeasurement(string address, int tried, int failed, double longestMs) =>
        Message.Of($"Of {tried} new connections to {address}, {failed} failed, "
            + $"and the longest wait was {longestMs} ms");

    public static Message DrillNotRun(DrillKind kind, string group, string problem) =>
        Message.Of($"Drill '{Name(kind)}' of group {group} was not run: {Clauses.WithPeriod(problem)}");

    public static Message DrillPortClosed(string address) =>
        Message.Of($"{address} accepted no connections before the drill; specify the service's port with --port");

    public static Message DrillNodeNotResponding(string node) =>
        Message.Of($"node {node} did not respond; check that its agent has the same version");

    public static Message DrillAgentNotSupervised(string node) =>
        Message.Of($"the agent on {node} was not started by systemd and would not be restarted; use --force to run "
            + $"the drill anyway");

    public static Message DrillWatchdogArmed(string node) =>
        Message.Of($"the watchdog would reset {node}; use --force to run the drill anyway");

    public static Message DrillCannotIsolate(string node, string detail) =>
        Message.Of($"cannot isolate {node}: {detail:text}");

    public static Message DrillNoHaproxy(string node) =>
        Message.Of($"no builtin:haproxy resource is running on {node}");

    public static Message DrillAborted(string detail) => Message.Of($"the drill was aborted: {detail:text}");

    public static Message DrillRecoveryTimedOut(int minutes) =>
        Message.Of($"the cluster has not recovered after {minutes} min; see 'ha-agent status'");

    public static Message DrillSwitchoverTimedOut(string node) =>
        Message.Of($"the switchover to {node} has not finished; see 'ha-agent status'");

    public static Message DrillSwitchoverFailed(string node, string? detail) =>
        Message.Of($"the switchover to {node} failed{(detail is null ? "" : ": ")}{detail:text}");

    public static Message DrillGroupNotReturned(string group, string node, string detail) =>
        Message.Of($"group {group} remains on {node}: {detail:text}");

    private static string Name(DrillKind kind) => JsonNamingPolicy.KebabCaseLower.ConvertName(kind.ToString());
}
