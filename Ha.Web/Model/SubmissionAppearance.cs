namespace Ha.Web.Model;

public static class SubmissionAppearance
{
    public static Appearance Of(SubmissionOutcome outcome) => outcome.State switch
    {
        SubmissionState.Checking =>
            new(Tone.Busy, Shape.Half, "checking the outcome …", "The dashboard is waiting for the cluster to settle."),
        SubmissionState.Running => new(Tone.Busy, Shape.Half, "in progress …", "The cluster is still applying it."),
        SubmissionState.Applied when outcome.Report is { Succeeded: false } or { HasFailedSteps: true } =>
            new(Tone.Warning, Shape.Triangle, "applied, with a failure", "Correct it, or roll the change back."),
        SubmissionState.Applied => new(Tone.Good, Shape.Check, "applied", "The cluster has completed it."),
        SubmissionState.Failed => new(Tone.Bad, Shape.Square, "failed", "Correct the cause and retry."),
        SubmissionState.NotReceived => new(Tone.Warning, Shape.Triangle, "not applied",
            "The cluster did not receive the change, or did not keep it. Submit it again."),
        SubmissionState.Unknown => new(Tone.Warning, Shape.Triangle, "outcome unknown",
            "The cluster's state does not show whether it was applied. Check before you repeat it."),
    };
}
