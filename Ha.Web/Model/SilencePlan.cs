namespace Ha.Web.Model;

public static class SilencePlan
{
    private const string Events = "Receivers of events still get every event.";

    public static CommandPlan Begin(SilenceKind kind, string target) => kind == SilenceKind.Incident
        ? new CommandPlan("Acknowledge this incident?", "Acknowledge",
            [
                "Other users see that you are working on it.",
                "It alerts again if it becomes critical, has a new problem or is resolved.",
            ],
            "Incident acknowledged.",
            (reason, _) => new(HttpMethod.Put, PathOf(kind, target), new AcknowledgementRequest { Reason = reason }))
        : new CommandPlan($"Silence the alerts of {FormText.Word(kind)} {target}?", "Silence",
            [
                kind == SilenceKind.Service ? $"Incidents that concern only {target} send no alert, even if it is down."
                    : $"Incidents that concern only {target} send no alert, unless they are critical.",
                "An incident that outlasts the silence alerts then.", Events,
            ],
            $"The alerts of {target} are silenced.",
            (reason, until) =>
                new(HttpMethod.Put, PathOf(kind, target), new SilenceRequest { Until = until!.Value, Reason = reason }))
        {
            CanEnd = true,
            Durations = [.. CommandPlan.Spans.Where(static span => span.Minutes > 0), (7 * 1440, "7 days")],
        };

    public static CommandPlan End(Silence silence)
    {
        var (title, confirm, done) = silence.Kind == SilenceKind.Incident
            ? ("Withdraw the acknowledgement?", "Withdraw", "Acknowledgement withdrawn.")
            : ($"End the silence of {silence.Target}?", "End silence", "Silence ended.");
        return new(title, confirm, ["The alerts of open incidents that were held back are sent at once."], done,
            (_, _) => new(HttpMethod.Delete, PathOf(silence.Kind, silence.Target), null)) { TakesReason = false };
    }

    /// <summary>For example <c>Service shop is silenced until 14:00:00 by anna: new database</c>.</summary>
    public static string Describe(Silence silence, Moment now) =>
        (silence.Kind == SilenceKind.Incident ? $"Acknowledged at {now.When(silence.At)}"
            : $"{silence.Kind} {silence.Target} is silenced until {now.When(silence.Until)}")
        + $" by {silence.Actor}{(silence.Reason.Length > 0 ? $": {silence.Reason}" : "")}";

    private static string PathOf(SilenceKind kind, string target) => $"api/v1/{FormText.Word(kind)}s/"
        + $"{Uri.EscapeDataString(target)}/{(kind == SilenceKind.Incident ? "acknowledgement" : "silence")}";
}
