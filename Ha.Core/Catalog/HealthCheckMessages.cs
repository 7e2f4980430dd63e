namespace Ha.Core.Catalog;

public static class HealthCheckMessages
{
    /// <summary>A health check has changed its state. The change is one of the predicates below.</summary>
    public static Message HealthCheckChanged(string check, string node, Message change) =>
        Message.Of($"Health check {check} on {node} {change}{Clauses.PeriodAfter(change.Text)}");

    /// <summary>A health check affects placement. The change is a predicate, which a peer reports as text.</summary>
    public static TransitionCause HealthCheckChangeCause(string check, string node, bool isUnhealthy, string change) =>
        new(isUnhealthy ? CauseKind.CheckFailed : CauseKind.CheckRecovered, check,
            Message.Of($"health check {check} on {node} {change:text}"));

    public static Message HealthCheckResumed() => Message.Of($"has started because its group is running there");

    public static Message HealthCheckSuspended() => Message.Of($"has stopped because its group is not running there");

    public static Message HealthCheckExpired() =>
        Message.Of($"no longer counts as unhealthy: its hold-down has expired and its group is not running there");

    /// <summary>The first probe has succeeded.</summary>
    public static Message HealthCheckPassed(string detail) => Message.Of($"is healthy{Result(detail)}");

    /// <summary>A probe has succeeded before <c>fall</c> probes failed.</summary>
    public static Message HealthCheckPassingAgain(string detail) => Message.Of($"is passing again{Result(detail)}");

    public static Message HealthCheckHeldDown() =>
        Message.Of($"is passing, but stays unhealthy until its hold-down expires");

    /// <summary>Fewer than <c>rise</c> probes have succeeded.</summary>
    public static Message HealthCheckRecovering(string detail) => Message.Of($"is recovering{Result(detail)}");

    /// <summary><c>rise</c> probes have succeeded.</summary>
    public static Message HealthCheckRecovered(int successes, string detail) =>
        Message.Of($"is healthy again after {successes} successful {Probes(successes)}{Result(detail)}");

    /// <summary>Fewer than <c>fall</c> probes have failed.</summary>
    public static Message HealthCheckFailing(string detail) => Message.Of($"has started to fail{Result(detail)}");

    public static Message HealthCheckFailingAgain(string detail) => Message.Of($"is failing again{Result(detail)}");

    /// <summary><c>fall</c> probes have failed.</summary>
    public static Message HealthCheckFailed(int failures, string detail) =>
        Message.Of($"is unhealthy after {failures} failed {Probes(failures)}{Result(detail)}");

    /// <summary>A check has failed again soon after its recovery.</summary>
    public static Message HealthCheckFlapping(int failures, TimeSpan healthyFor, TimeSpan holdDown, string detail) =>
        Message.Of($"is flapping and stays unhealthy for at least {holdDown:exact}, after {failures} failed "
            + $"{Probes(failures)} within {healthyFor:s} of its recovery{Result(detail)}");

    public static Message HealthCheckDelayed(string check) => Message.Of($"health check {check} could not run");

    private static string Probes(int count) => count == 1 ? "probe" : "probes";

    private static string Result(string detail) => detail.Length == 0 ? "" : $": {Clauses.WithoutPeriod(detail)}";
}
