namespace Ha.Web.Model;

/// <summary>The actions on alert receivers, with their descriptions.</summary>
public static class AlertPlan
{
    /// <summary>The types of receivers, each with its setup hint.</summary>
    public static readonly ImmutableArray<(WebhookFormat Format, string Name, string Help)> Formats =
    [
        (WebhookFormat.Slack, "Slack",
            "The URL of an incoming webhook. Mattermost and Rocket.Chat also work."),
        (WebhookFormat.Teams, "Microsoft Teams",
            "The URL of a workflow with the trigger “When a Teams webhook request is received”."),
        (WebhookFormat.Telegram, "Telegram",
            "Create a bot with @BotFather and add it to the chat. The token is never shown again."),
        (WebhookFormat.Discord, "Discord",
            "The URL of a channel's webhook. Its token is shown as *** afterwards; leave *** to keep it."),
        (WebhookFormat.Ntfy, "ntfy",
            "The URL of a topic. The topic is shown as *** afterwards; leave *** to keep it. " +
            "Only a protected topic needs an access token."),
        (WebhookFormat.Pagerduty, "PagerDuty",
            "The routing key of an Events API v2 integration. It is never shown again. Planned work and drills " +
            "page no one."),
        (WebhookFormat.Mail, "Email", "Requires a mail server; see Settings below."),
        (WebhookFormat.Signed, "Webhook",
            "Receives incidents or events as signed JSON. The signing key is shown once."),
    ];

    public static readonly ImmutableArray<(EventSeverity Least, string Name)> Severities =
    [
        (EventSeverity.Error, "errors"), (EventSeverity.Warning, "errors and warnings"),
        (EventSeverity.Info, "all severities"),
    ];

    private const string Path = "api/v1/webhooks";
    private const string Mail = "mailto:";

    /// <summary>Only the host or e-mail recipient, because a URL's path may contain a secret.</summary>
    public static string Host(string url) => url.StartsWith(Mail, StringComparison.Ordinal) ? url[Mail.Length..]
        : Uri.TryCreate(url, UriKind.Absolute, out var address) ? address.Host : url;

    public static string Title(Webhook webhook) => webhook.Name ?? Host(webhook.Url);

    /// <summary>A short summary of a receiver's alerts. Without a status, the counts are those of one node.</summary>
    public static string TextOf(Webhook webhook, WebhookStatus? status) => string.Join(" · ", new[]
    {
        Formats.FirstOrDefault(one => one.Format == webhook.Format).Name ?? "unknown type",
        webhook.Name is null ? "" : Host(webhook.Url),
        NameOf(webhook.Content),
        NameOf(webhook.MinimumSeverity),
        webhook.Kinds.IsEmpty ? "" : $"{webhook.Kinds.Length} event types",
        (status?.Pending ?? webhook.Pending) is > 0 and var pending ? $"{pending} pending" : "",
        (status?.DeadLetters ?? webhook.DeadLetters) is > 0 and var failed ? $"{failed} failed" : "",
    }.Where(part => part.Length > 0));

    public static CommandPlan Add(ReceiverDraft draft)
    {
        var settings = draft.ToSettings();
        var isSigned = draft.Format == WebhookFormat.Signed;
        return new(
            $"Add receiver {draft.Title}?",
            "Add receiver",
            [
                Subscription(draft.Content, draft.Severity),
                "One node sends the alerts. If it cannot, another node does.",
            ],
            isSigned ? $"Signing key for {draft.Title}" : $"Receiver {draft.Title} added. Send a test to verify it.",
            (_, _) => ClusterCommand.AddWebhook(settings))
        {
            TakesReason = false, Secret = isSigned ? "secret" : null,
            Evidence = new(Path, "items", new { Name = draft.Name.Trim(), draft.Format, settings.MinimumSeverity }),
        };
    }

    public static CommandPlan Save(Webhook webhook, ReceiverDraft draft)
    {
        var settings = draft.ToSettings();
        return new(
            $"Update receiver {Title(webhook)}?",
            "Save",
            [
                webhook.Enabled ? Subscription(draft.Content, draft.Severity) : "The receiver stays disabled.",
                .. settings.Url == webhook.Url ? []
                    : new[] { $"Pending and future messages go to the new address at {Host(settings.Url)}." },
            ],
            $"Receiver {draft.Title} updated.",
            (_, _) => ClusterCommand.ChangeWebhook(webhook.Id, settings))
        {
            TakesReason = false,
            Evidence = new(
                Path, "items", new { webhook.Id, Name = draft.Name.Trim(), draft.Content, settings.MinimumSeverity }),
        };
    }

    public static CommandPlan SetEnabled(Webhook webhook, bool enabled) => new(
        $"{(enabled ? "Enable" : "Disable")} receiver {Title(webhook)}?",
        enabled ? "Enable" : "Disable",
        [enabled ? Subscription(webhook.Content, webhook.MinimumSeverity)
            : "What occurs and ends while the receiver is disabled is never sent."],
        $"Receiver {Title(webhook)} {(enabled ? "enabled" : "disabled")}.",
        (_, _) => ClusterCommand.ChangeWebhook(
            webhook.Id, ReceiverDraft.Of(webhook).ToSettings() with { Enabled = enabled })) { TakesReason = false };

    public static CommandPlan Remove(Webhook webhook) => new(
        $"Remove receiver {Title(webhook)}?",
        "Remove",
        ["The receiver and its pending deliveries are deleted on all nodes."],
        $"Receiver {Title(webhook)} removed.",
        (_, _) => ClusterCommand.RemoveWebhook(webhook.Id)) { TakesReason = false };

    public static CommandPlan Test(Webhook webhook) => new(
        $"Send a test to {Title(webhook)}?",
        "Send test",
        ["One test message is sent immediately, without retries."],
        webhook.Format switch
        {
            WebhookFormat.Teams =>
                $"{Title(webhook)} accepted the test. Its workflow runs afterwards: check the channel for the card.",
            WebhookFormat.Pagerduty =>
                $"{Title(webhook)} accepted the test. It pages no one: look for it in the service's recent changes.",
            _ => $"Test delivered to {Title(webhook)}.",
        },
        (_, _) => ClusterCommand.TestWebhook(webhook.Id)) { TakesReason = false, Failure = Failed };

    public static CommandPlan SendAgain(Webhook webhook, WebhookDelivery delivery, string api) => new(
        $"Resend this message to {Title(webhook)}?",
        "Resend",
        [$"Message {delivery.MessageId} keeps its ID, so the receiver can detect a duplicate."],
        "Message queued for delivery.",
        (_, _) => ClusterCommand.Redeliver(webhook.Id, delivery.Id, api)) { TakesReason = false };

    /// <summary>The label of a minimum severity, including one that only the API can set.</summary>
    public static string NameOf(EventSeverity min) =>
        Severities.FirstOrDefault(severity => severity.Least == min).Name
        ?? (min == EventSeverity.Critical ? "critical errors" : "all severities");

    public static string NameOf(WebhookContent content) => content == WebhookContent.Events ? "events" : "incidents";

    private static string Subscription(WebhookContent content, EventSeverity min) => content == WebhookContent.Events
        ? $"The receiver gets one message for each event ({NameOf(min)}), and one when a problem is resolved. "
            + "Silences and acknowledgements do not apply to events."
        : $"The receiver gets one alert when an incident ({NameOf(min)}) opens, gets worse or is resolved.";

    private static string? Failed(JsonElement response) =>
        response.Deserialize<WebhookTestResult>(ApiSession.Json) is { Delivered: false } result
            ? $"Test failed: {result.Error ?? $"status {result.Status}"}" : null;
}
