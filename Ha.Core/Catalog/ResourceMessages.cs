using static Ha.Core.Catalog.Clauses;

namespace Ha.Core.Catalog;

public static class ResourceMessages
{
    public static Message ResourceStarted(string resource, string node, TimeSpan duration) =>
        Message.Of($"Resource {resource} started on {node} in {duration}.");

    public static Message ResourceStopped(string resource, string node, TimeSpan duration) =>
        Message.Of($"Resource {resource} stopped on {node} in {duration}.");

    public static Message ResourceAnnounced(string resource, string node, TimeSpan duration) =>
        Message.Of($"Resource {resource} was announced on {node} in {duration}.");

    /// <summary>A monitor has succeeded for the first time, or after a failure.</summary>
    public static Message ResourceMonitorSucceeded(string resource, string node) =>
        Message.Of($"Monitor of {resource} on {node} succeeded.");

    public static Message ResourceFoundRunning(string resource, string node) =>
        Message.Of($"Resource {resource} is already running on {node}.");

    public static Message ResourceFoundStopped(string resource, string node) =>
        Message.Of($"Resource {resource} is not running on {node}.");

    public static Message ResourceOperationFailed(OperationKind operation, string resource, string node,
        OperationOutcome outcome, TimeSpan duration, bool willRetry, string? detail) =>
        Message.Of($"{Capitalize(NounOf(operation))} of {resource} on {node} {Describe(operation, outcome, duration)}"
            + $"{(willRetry ? " and will be retried" : "")}{AfterColon(detail)}{PeriodAfter(detail ?? "")}");

    /// <summary>The last failure of a resource, as its node reports it.</summary>
    public static Message ResourceFailureDetail(
        OperationKind operation, string resource, OperationOutcome outcome, TimeSpan duration, string? detail) =>
        Message.Of($"{NounOf(operation)} of {resource} {Describe(operation, outcome, duration)}{AfterColon(detail)}");

    public static Message ResourceOperationWaiting(OperationKind operation, string resource, string condition) =>
        Message.Of($"{NounOf(operation)} of {resource} is waiting for {condition:text}");

    /// <summary>An operation has failed. The detail comes from the node's report.</summary>
    public static TransitionCause ResourceFailureCause(string resource, string node, string detail) =>
        new(CauseKind.ResourceFailed, resource, Message.Of($"on {node}, {WithoutPeriod(detail)}"));

    public static Message ResourceFailureDetected(string resource, string node, Message problem) =>
        Message.Of($"Resource {resource} has failed on {node}: {problem}{PeriodAfter(problem.Text)}");

    public static Message ResourceMainProcessExited(string unit, int pid) =>
        Message.Of($"the main process of {unit} (PID {pid}) has exited");

    /// <summary>An OCF agent has returned one of the codes for a degraded service.</summary>
    public static Message ResourceDegraded(string resource, string node, string output) =>
        Message.Of($"Resource {resource} on {node} is degraded: {output:text}{PeriodAfter(output)}");

    public static Message ResourceNotMonitored(string resource, string node, string path) =>
        Message.Of($"Resource {resource} is running on {node} but is not monitored: {path} does not report its status. "
            + $"Make its `status` action print `running` or `stopped`.");

    public static Message ResourceUnitStartedOutside(string unit, string node) =>
        Message.Of($"{unit} is running on {node} although the cluster has stopped it there");

    public static Message ResourceUnitStopRemedy(string unit, string node) =>
        Message.Of($"run 'systemctl stop {unit}' on {node}");

    public static Message ResourcesReleasing(string node, Message cause) =>
        Message.Of($"Node {node} is releasing all its resources. Cause: {cause}.");

    public static Message ResourcesNoneToRelease(string node, Message cause) =>
        Message.Of($"Node {node} may not run resources, and has none to release. Cause: {cause}.");

    /// <summary>The reason for aborting a transition when its coordinator releases its resources.</summary>
    public static Message ResourcesReleasingReason(string node, Message cause) =>
        Message.Of($"node {node} is releasing its resources: {cause}");

    public static TransitionCause ResourcesReleasedCause(string node) =>
        new(CauseKind.ResourcesReleased, node, Message.Of($"node {node} has released its resources"));

    private static string NounOf(OperationKind operation) => operation switch
    {
        OperationKind.Probe => "probe",
        OperationKind.Start => "start",
        OperationKind.Stop => "stop",
        OperationKind.Announce => "announcement",
        OperationKind.Monitor => "monitor",
        OperationKind.Cancel => "monitor cancellation",
        OperationKind.Fence => "fencing",
    };

    // The API masks the output that follows "found it not running: ".
    private static string Describe(OperationKind operation, OperationOutcome outcome, TimeSpan duration) =>
        outcome switch
        {
            OperationOutcome.TimedOut => $"timed out after {TimeText.Seconds(duration)}",
            OperationOutcome.NotInstalled => "failed (not installed)",
            OperationOutcome.InvalidParameters => "failed (invalid parameters for this node)",
            OperationOutcome.NotConfigured => "failed (invalid parameters for every node)",
            OperationOutcome.NotPermitted => "failed (insufficient privileges)",
            OperationOutcome.NotImplemented => "failed (not implemented by the resource agent)",
            OperationOutcome.Cancelled => "was canceled",
            OperationOutcome.NotRunning when operation == OperationKind.Monitor => "found it not running",
            OperationOutcome.Failed or OperationOutcome.Succeeded or OperationOutcome.NotRunning => "failed",
        };

    // The detail of an operation introduces any output of a process itself, so that the API can mask it.
    private static string AfterColon(string? detail) => string.IsNullOrEmpty(detail) ? "" : $": {detail}";
}
