using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks.Services;

/// <summary>A messaging service with its own protocol. A credential in its URL is never shown.</summary>
internal abstract class AlertService
{
    private const double MaxRetrySeconds = 86_400;
    private const string Ellipsis = "…";

    private static readonly TelegramService Telegram = new();
    private static readonly DiscordService Discord = new();
    private static readonly NtfyService Ntfy = new();
    private static readonly PagerdutyService Pagerduty = new();

    /// <summary>The form of a valid URL, for error messages.</summary>
    public abstract string UrlForm { get; }

    /// <summary>The service of a format; null for the formats that are signed or mailed.</summary>
    public static AlertService? Of(WebhookFormat? format) => format switch
    {
        WebhookFormat.Telegram => Telegram,
        WebhookFormat.Discord => Discord,
        WebhookFormat.Ntfy => Ntfy,
        WebhookFormat.Pagerduty => Pagerduty,
        _ => null,
    };

    public bool Accepts(string url) => Split(url) is { } parts && IsValid(parts);

    public virtual string Mask(string url) => Split(url)?.With(TokenUrl.Mask) ?? TokenUrl.Mask;

    /// <summary>Replaces the mask with the stored credential, unless that would send it somewhere else.</summary>
    public string Unmask(string url, string stored) =>
        Split(url) is { Token: TokenUrl.Mask } given && Split(stored) is { } known && given.Prefix == known.Prefix
            ? given.With(known.Token) : url;

    /// <summary>The message for the outbox. It names no destination, so it survives a change of the URL.</summary>
    public abstract string Body(AlertText text);

    /// <exception cref="HttpRequestException">The stored URL is invalid.</exception>
    public HttpRequestMessage Request(WebhookRow webhook, string body) => Request(
        Split(webhook.Url) ?? throw new HttpRequestException($"The URL is invalid. Change it to {UrlForm}."),
        webhook.Secret, body);

    /// <summary>Adds what the service's error means. The error's text is never used: it may quote the URL.</summary>
    /// <param name="response">The status and headers.</param>
    /// <param name="error">The response body; undefined if it is not JSON.</param>
    public abstract WebhookResponse Explain(WebhookResponse response, JsonElement error);

    protected abstract TokenUrl? Split(string url);

    protected abstract bool IsValid(TokenUrl url);

    protected abstract HttpRequestMessage Request(TokenUrl url, string secret, string body);

    protected static HttpRequestMessage Post(string url, string content, string mediaType = "application/json") =>
        new(HttpMethod.Post, url) { Content = new StringContent(content, Encoding.UTF8, mediaType) };

    protected static bool IsWord(string? text) =>
        text is { Length: > 0 } && text.All(static c => char.IsAsciiLetterOrDigit(c) || c is '_' or '-');

    protected static bool IsDigits(string? text) => text is { Length: > 0 and <= 20 } && text.All(char.IsAsciiDigit);

    protected static double? Number(JsonElement json, params ReadOnlySpan<string> path)
    {
        foreach (var name in path)
            if (json.ValueKind != JsonValueKind.Object || !json.TryGetProperty(name, out json)) return null;
        return json.ValueKind == JsonValueKind.Number && json.TryGetDouble(out var number) ? number : null;
    }

    protected static TimeSpan? Seconds(double? seconds) =>
        seconds is > 0 ? TimeSpan.FromSeconds(Math.Min(seconds.Value, MaxRetrySeconds)) : null;

    /// <summary>Shortens a text to a limit in the units of <paramref name="size"/>, between characters.</summary>
    protected static string Shorten(string text, int limit, Func<Rune, int> size)
    {
        if (text.EnumerateRunes().Sum(size) <= limit) return text;
        var room = limit - Ellipsis.EnumerateRunes().Sum(size);
        return string.Concat(text.EnumerateRunes().TakeWhile(rune => (room -= size(rune)) >= 0)) + Ellipsis;
    }
}
