using Ha.Api.Alerts.Webhooks.Services;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>Renders a message in the format of a receiver.</summary>
internal static class WebhookBody
{
    /// <summary>The body of an event or a test.</summary>
    public static string Of(WebhookFormat format, WebhookMessage message, string cluster) =>
        format == WebhookFormat.Signed ? JsonSerializer.Serialize(message, ApiJson.Shared.WebhookMessage)
            : Of(format, TextOf(message.Data, cluster));

    /// <summary>The message of incident alerts. The incidents must already be masked.</summary>
    public static OutgoingMessage Of(
        WebhookRow receiver, AlertGroup group, string cluster, Func<string, string> linkOf, DateTimeOffset now)
    {
        var (alert, text) = (group.Alerts[0], IncidentAlertText.Of(group, cluster, linkOf));
        var (incident, link) = (alert.Incident, linkOf(alert.Incident.Id));
        // Two clusters with the same node names can have the same incident id, but not the same webhook id.
        var key = $"{receiver.Id}/{alert.PagerKey}";
        var timestamp = alert.Stage switch
        {
            AlertStage.Opened => incident.StartedAt,
            AlertStage.Escalated => now,
            AlertStage.Resolved => incident.EndedAt ?? now,
        };
        return new(group.MessageId, text.Headline, receiver.Format switch
        {
            WebhookFormat.Signed => JsonSerializer.Serialize(
                new IncidentMessage($"ha.incident.{alert.StageName}", timestamp, cluster, link, incident),
                ApiJson.Shared.IncidentMessage),
            WebhookFormat.Pagerduty when alert.Stage == AlertStage.Resolved => PagerdutyService.Resolve(key),
            WebhookFormat.Pagerduty => PagerdutyService.Trigger(key, text, cluster, incident.StartedAt),
            _ => Of(receiver.Format, text),
        });
    }

    private static string Of(WebhookFormat format, AlertText text) => format switch
    {
        _ when AlertService.Of(format) is { } service => service.Body(text),
        WebhookFormat.Teams => Card(text).ToJsonString(),
        // An empty line ends the subject.
        WebhookFormat.Mail => text.Details.IsEmpty ? text.Headline
            : $"{text.Headline}\n\n{string.Join('\n', text.Details)}\n{text.LinkLine}",
        _ => new JsonObject { ["text"] = Escaped(string.Join('\n', text.Lines) + text.LinkLine) }.ToJsonString(),
    };

    private static AlertText TextOf(ClusterEvent? happened, string cluster) => happened is null
        ? new($"{cluster}: this is a test. Alerts will be sent here.", EventSeverity.Info)
        : new($"{AlertText.SignOf(happened.Severity, Recovery.IsEnd(happened.Kind))} {cluster}: {happened.Sentence} " +
            $"({happened.Node}, {happened.At.UtcDateTime:yyyy-MM-dd HH:mm:ss} UTC)", happened.Severity);

    // Slack treats these three characters as markup for links and mentions.
    private static string Escaped(string text) => text.Replace("&", "&amp;", StringComparison.Ordinal)
        .Replace("<", "&lt;", StringComparison.Ordinal).Replace(">", "&gt;", StringComparison.Ordinal);

    private static JsonObject Card(AlertText text)
    {
        var card = new JsonObject
        {
            ["$schema"] = "http://adaptivecards.io/schemas/adaptive-card.json",
            ["type"] = "AdaptiveCard",
            ["version"] = "1.4",
            ["body"] = new JsonArray([.. text.Lines.Select(
                static line => new JsonObject { ["type"] = "RichTextBlock", ["inlines"] = Runs(line) })]),
        };
        if (text.Link is { } link)
        {
            card["actions"] = new JsonArray(
                new JsonObject { ["type"] = "Action.OpenUrl", ["title"] = "Open incident", ["url"] = link });
        }

        return new()
        {
            ["type"] = "message",
            ["attachments"] = new JsonArray(
                new JsonObject { ["contentType"] = "application/vnd.microsoft.card.adaptive", ["content"] = card }),
        };
    }

    // A text run is not Markdown, but it expands {{DATE(…)}}: so each opening brace ends a run.
    private static JsonArray Runs(string text) => new([.. text.Replace("{", "{\0", StringComparison.Ordinal)
        .Split('\0', StringSplitOptions.RemoveEmptyEntries)
        .Select(static run => new JsonObject { ["type"] = "TextRun", ["text"] = run })]);
}
