using System.Text.Json;
using Ha.Web.Client;

namespace Ha.Web.Model;

/// <summary>What can be done about receivers of alerts, in words.</summary>
public static class AlertPlan
{
    /// <summary>Kinds of receivers, each with what somebody has to know to set one up.</summary>
    public static readonly ImmutableArray<(WebhookFormat Format, string Name, string Help)> Formats =
    [
        (WebhookFormat.Slack, "Slack",
            "The address of an “incoming webhook”; Mattermost and Rocket.Chat have them, too."),
        (WebhookFormat.Teams, "Microsoft Teams",
            "The address of a workflow that begins “when a webhook request is received”."),
        (WebhookFormat.Mail, "E-mail", "Each node needs the setting Webhooks:MailServer."),
        (WebhookFormat.Signed, "Program", "Gets each event as signed JSON; the key is shown once."),
    ];

    /// <summary>From which severity on somebody is told.</summary>
    public static readonly ImmutableArray<(EventSeverity Least, string Name)> Severities =
    [
        (EventSeverity.Error, "errors"), (EventSeverity.Warning, "errors and warnings"),
        (EventSeverity.Info, "everything"),
    ];

    private const string Mail = "mailto:";

    /// <summary>The server or person that it goes to: an address may have a secret in its path.</summary>
    public static string Host(string url) => url.StartsWith(Mail, StringComparison.Ordinal) ? url[Mail.Length..]
        : Uri.TryCreate(url, UriKind.Absolute, out var address) ? address.Host : url;

    /// <summary>The address as the API takes it.</summary>
    public static string Address(string typed, WebhookFormat format) =>
        format == WebhookFormat.Mail && !typed.StartsWith(Mail, StringComparison.Ordinal) ? Mail + typed : typed;

    /// <summary>What a receiver gets, in a few words.</summary>
    public static string Words(Webhook webhook) => string.Join(" · ", new[]
    {
        Formats.FirstOrDefault(one => one.Format == webhook.Format).Name ?? "another kind",
        Severities.FirstOrDefault(one => one.Least == webhook.MinimumSeverity).Name ?? "critical errors",
        webhook.Kinds.IsEmpty ? "" : $"{webhook.Kinds.Length} kinds of events",
        webhook.Pending > 0 ? $"{webhook.Pending} wait" : "",
        webhook.DeadLetters > 0 ? $"{webhook.DeadLetters} given up" : "",
    }.Where(part => part.Length > 0));

    public static CommandPlan Add(string url, WebhookFormat format, EventSeverity least) => new(
        $"Send alerts to {Host(url)}?",
        "Send alerts there",
        [
            $"It is told {Severities.First(one => one.Least == least).Name}, and when what was broken works again.",
            "Whichever node coordinates sends them.",
        ],
        format == WebhookFormat.Signed ? $"The key for {Host(url)}" : $"{Host(url)} gets alerts: send a test.",
        (_, _) => ClusterCommand.AddWebhook(
            new WebhookSettings { Url = url, Format = format, MinimumSeverity = least }))
    {
        TakesReason = false, Secret = format == WebhookFormat.Signed ? "secret" : null,
    };

    public static CommandPlan Change(Webhook webhook, EventSeverity least, bool enabled) => new(
        enabled ? $"Change what {Host(webhook.Url)} is told?" : $"Send nothing to {Host(webhook.Url)} for now?",
        enabled ? "Change" : "Send nothing",
        [enabled ? $"It is told {Severities.First(one => one.Least == least).Name}."
            : "What happens meanwhile is not sent later, either."],
        enabled ? $"{Host(webhook.Url)} is told {Severities.First(one => one.Least == least).Name}."
            : $"{Host(webhook.Url)} is told nothing.",
        (_, _) => ClusterCommand.ChangeWebhook(webhook.Id, new WebhookSettings
        {
            Url = webhook.Url, Format = webhook.Format, Kinds = webhook.Kinds,
            MinimumSeverity = least, Enabled = enabled,
        })) { TakesReason = false };

    public static CommandPlan Remove(Webhook webhook) => new(
        $"Send no more alerts to {Host(webhook.Url)}?",
        "Remove",
        ["It is forgotten on every node, with the messages that still wait for it."],
        $"{Host(webhook.Url)} gets no alerts any more.",
        (_, _) => ClusterCommand.RemoveWebhook(webhook.Id)) { TakesReason = false };

    public static CommandPlan Test(Webhook webhook) => new(
        $"Send a test to {Host(webhook.Url)}?",
        "Send a test",
        ["One message that says that it is a test, at once and once."],
        webhook.Format == WebhookFormat.Teams
            ? $"{Host(webhook.Url)} accepted the test. Its workflow runs afterwards: check the channel for the card."
            : $"{Host(webhook.Url)} has taken the test.",
        (_, _) => ClusterCommand.TestWebhook(webhook.Id)) { TakesReason = false, Failure = Failed };

    public static CommandPlan SendAgain(Webhook webhook, WebhookDelivery delivery, string api) => new(
        $"Send this message to {Host(webhook.Url)} again?",
        "Send again",
        [$"The event {delivery.MessageId}, under its old number: who has it already can tell."],
        "It is on its way again.",
        (_, _) => ClusterCommand.Redeliver(webhook.Id, delivery.Id, api)) { TakesReason = false };

    private static string? Failed(JsonElement answer) =>
        answer.Deserialize<WebhookTestResult>(ApiSession.Json) is { Delivered: false } result
            ? $"The test did not arrive: {result.Error ?? $"status {result.Status}"}" : null;
}
