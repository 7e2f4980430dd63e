namespace Ha.Api.Alerts.Webhooks.Services;

/// <summary>Discord's endpoint "Execute Webhook".</summary>
internal sealed class DiscordService : AlertService
{
    private const int MaxCharacters = 2000;
    private const int SuppressEmbeds = 1 << 2;
    private const int UnknownWebhook = 10015;
    private const string Thread = "thread_id";

    // Headings, quotes and lists need the start of a line, and every line starts with our own text.
    // The slash prevents automatic links, inside which a backslash would not escape.
    private const string Markup = @"\*_~`|[]</";

    public override string UrlForm => "https://discord.com/api/webhooks/ID/TOKEN";

    public override string Body(AlertText text)
    {
        var lines = string.Join('\n', text.Lines.Select(static line => line.ReplaceLineEndings(" ")));
        var shown = Shorten(lines, MaxCharacters - text.LinkLine.Length, static rune => Escape(rune).Length);
        return new JsonObject
        {
            ["content"] = string.Concat(shown.EnumerateRunes().Select(Escape)) + text.LinkLine,
            ["allowed_mentions"] = new JsonObject { ["parse"] = new JsonArray() },
            ["flags"] = SuppressEmbeds,
        }.ToJsonString();
    }

    // Discord restricts clients that keep calling a deleted webhook. The code distinguishes its 404 from a proxy's.
    public override WebhookResponse Explain(WebhookResponse response, JsonElement error) =>
        response.Status == StatusCodes.Status404NotFound && Number(error, "code") is UnknownWebhook
            ? response with { IsDeleted = true, Remedy = "The webhook was deleted in Discord. Enter a new URL." }
            : response with
            {
                RetryAfter = response.RetryAfter ?? Seconds(Number(error, "retry_after")),
                Remedy = response.Status is StatusCodes.Status401Unauthorized or StatusCodes.Status404NotFound
                    ? "Copy the webhook URL from Discord again." : null,
            };

    protected override TokenUrl? Split(string url) => TokenUrl.Parse(url);

    protected override bool IsValid(TokenUrl url) =>
        url.Prefix.Split('/') is [.., "webhooks", var id, ""] && IsDigits(id) && IsWord(url.Token)
        && url.Parameters.All(static parameter => parameter.Key == Thread && IsDigits(parameter.Value.ToString()));

    // Without 'wait', Discord reports success even for a message that it does not save.
    protected override HttpRequestMessage Request(TokenUrl url, string secret, string body) =>
        Post($"{url.WithoutQuery}?wait=true"
            + (url.Parameters.TryGetValue(Thread, out var thread) ? $"&{Thread}={thread}" : ""), body);

    private static string Escape(Rune rune) =>
        rune.IsAscii && Markup.Contains((char)rune.Value, StringComparison.Ordinal) ? $"\\{rune}" : rune.ToString();
}
