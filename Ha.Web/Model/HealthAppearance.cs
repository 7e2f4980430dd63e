namespace Ha.Web.Model;

/// <summary>The appearance of health checks and operation results.</summary>
public static class HealthAppearance
{
    public static Appearance Of(CheckState state) => state switch
    {
        CheckState.Unknown =>
            new(Tone.Unknown, Shape.Diamond, "Unknown", "Too few probes so far, or none run on this node."),
        CheckState.Healthy => new(Tone.Good, Shape.Disc, "Healthy", "The check is passing."),
        CheckState.Failing =>
            new(Tone.Warning, Shape.Triangle, "Failing", "Probes are failing, but the fall threshold is not reached."),
        CheckState.Unhealthy => new(Tone.Bad, Shape.Square, "Unhealthy", "Several consecutive probes failed."),
        CheckState.Recovering =>
            new(Tone.Warning, Shape.Half, "Recovering", "Probes are passing, but not yet for long enough."),
        CheckState.Flapping => new(Tone.Bad, Shape.Cross, "Flapping", "Changes state often; treated as unhealthy."),
    };

    public static Appearance Of(OperationOutcome outcome) => outcome switch
    {
        OperationOutcome.Succeeded => new(Tone.Good, Shape.Check, "Succeeded", "The operation succeeded."),
        OperationOutcome.NotRunning => new(Tone.Neutral, Shape.Ring, "Not running", "The resource was not running."),
        OperationOutcome.Cancelled => new(Tone.Neutral, Shape.Cross, "Canceled", "The operation never ran."),
        OperationOutcome.TimedOut => new(Tone.Bad, Shape.Square, "Timed out", "The operation was killed on timeout."),
        OperationOutcome.Failed or OperationOutcome.InvalidParameters or OperationOutcome.NotImplemented
            or OperationOutcome.NotPermitted or OperationOutcome.NotConfigured or OperationOutcome.NotInstalled =>
            new(Tone.Bad, Shape.Square, "Failed", "The operation failed."),
    };

    /// <summary>For example <c>start</c> or <c>monitor every 10 s</c>.</summary>
    public static string TextOf(ResourceResult result) => result.Operation.ToString().ToLowerInvariant()
        + (result.IntervalMs > 0 ? $" every {Moment.Span(TimeSpan.FromMilliseconds(result.IntervalMs))}" : "");
}
