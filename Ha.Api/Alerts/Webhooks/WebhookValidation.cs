using Ha.Api.Alerts.Webhooks.Services;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>Checks the settings of a webhook. No message quotes a URL or a secret.</summary>
internal static class WebhookValidation
{
    /// <param name="settings">The request, with the stored credential in place of a mask.</param>
    /// <param name="stored">The webhook that is changed; null for a new one.</param>
    /// <param name="guard">The allowed destinations.</param>
    public static ImmutableArray<ProblemError> Check(WebhookSettings settings, WebhookRow? stored, TargetGuard guard) =>
        Text.Collect(
            At("/name", CheckName(settings.Name)),
            At("/url", guard.Check(settings.Url) ?? CheckServiceUrl(settings) ?? CheckTls(settings)),
            At("/format", CheckFormat(settings, stored)),
            At("/content", CheckContent(settings, stored)),
            At("/secret", CheckSecret(settings, stored)));

    private static ProblemError? At(string pointer, string? error) => error is null ? null : new(pointer, error);

    private static string? CheckName(string? name) =>
        name is not null && (name.Length > Text.MaxName || name.Any(char.IsControl))
            ? $"A name must have at most {Text.MaxName} characters and no control characters." : null;

    private static string? CheckContent(WebhookSettings settings, WebhookRow? stored) =>
        (settings.Content ?? stored?.ChosenContent, settings) switch
        {
            (WebhookContent.Events, { Format: WebhookFormat.Pagerduty })
                or (_, { Format: WebhookFormat.Pagerduty, Kinds.IsDefaultOrEmpty: false }) =>
                "PagerDuty receives only incidents. Omit 'content' and 'kinds'.",
            (WebhookContent.Incidents, { Kinds.IsDefaultOrEmpty: false }) =>
                "'kinds' applies only to events. Omit it, or set 'content' to 'events'.",
            _ => null,
        };

    private static string? CheckServiceUrl(WebhookSettings settings) =>
        AlertService.Of(settings.Format) is not { } service || service.Accepts(settings.Url) ? null
            : $"Must have the form {service.UrlForm}." + (settings.Url.Contains(TokenUrl.Mask, StringComparison.Ordinal)
                ? $" {TokenUrl.Mask} keeps a stored value only if the part of the URL before it is unchanged." : "");

    // A server in the local network may lack TLS; the public services do not.
    private static string? CheckTls(WebhookSettings settings) =>
        AlertService.Of(settings.Format) is not null && Uri.TryCreate(settings.Url, UriKind.Absolute, out var url)
        && url is { Scheme: "http", Host: "api.telegram.org" or "discord.com" or "discordapp.com" or "ntfy.sh"
            or "events.pagerduty.com" or "events.eu.pagerduty.com" }
            ? "Must use https. With http, the token would cross the internet in clear text." : null;

    // Another format would reveal the stored credential.
    private static string? CheckFormat(WebhookSettings settings, WebhookRow? stored) =>
        stored is not null && AlertService.Of(stored.Format) != AlertService.Of(settings.Format)
            ? "The format cannot change from or to telegram, discord, ntfy or pagerduty. Send the current format, " +
                "or create a new webhook."
        : (settings.Format == WebhookFormat.Mail)
            == settings.Url.StartsWith(MailRequest.Scheme, StringComparison.Ordinal)
            ? null : "The format 'mail' and a mailto: URL must be used together.";

    private static string? CheckSecret(WebhookSettings settings, WebhookRow? stored) => settings switch
    {
        { Format: WebhookFormat.Ntfy, Secret: null } when stored is { Format: WebhookFormat.Ntfy, Secret.Length: > 0 }
            && TokenUrl.Parse(settings.Url) is { } next && next.Prefix != TokenUrl.Parse(stored.Url)?.Prefix =>
            "The stored access token is not sent to another server. Enter a token, or remove it with an empty string.",
        { Format: WebhookFormat.Pagerduty, Secret: null } when stored is null || (stored.Url != settings.Url
            && stored.Format == WebhookFormat.Pagerduty) =>
            "Enter the routing key of an Events API v2 integration. A stored key is not sent to another URL.",
        { Format: WebhookFormat.Pagerduty, Secret: { } key } => PagerdutyService.IsRoutingKey(key) ? null
            : $"Must be the routing key of an Events API v2 integration: {PagerdutyService.KeyLength} characters.",
        { Secret: null } or { Format: WebhookFormat.Ntfy, Secret: "" } => null,
        { Format: WebhookFormat.Telegram or WebhookFormat.Discord } =>
            "Telegram and Discord take no secret. Their token is part of the URL.",
        { Secret: { } secret } => WebhookRequest.CheckSecret(secret),
    };
}
