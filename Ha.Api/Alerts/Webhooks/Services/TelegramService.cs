namespace Ha.Api.Alerts.Webhooks.Services;

/// <summary>The method <c>sendMessage</c> of the Telegram Bot API.</summary>
internal sealed class TelegramService : AlertService
{
    private const int MaxCharacters = 4096;
    private const string Chat = "chat_id";
    private const string Thread = "message_thread_id";

    public override string UrlForm => "https://api.telegram.org/botTOKEN/sendMessage?chat_id=ID";

    // Telegram finds mentions, commands and links even in plain text, but not inside a code entity.
    public override string Body(AlertText text)
    {
        var shown = Shorten(string.Join('\n', text.Lines), MaxCharacters - text.LinkLine.Length,
            static rune => rune.Utf16SequenceLength);
        return new JsonObject
        {
            ["text"] = shown + text.LinkLine,
            ["entities"] = new JsonArray(
                new JsonObject { ["type"] = "code", ["offset"] = 0, ["length"] = shown.Length }),
            ["link_preview_options"] = new JsonObject { ["is_disabled"] = true },
        }.ToJsonString();
    }

    public override WebhookResponse Explain(WebhookResponse response, JsonElement error) => response with
    {
        RetryAfter = Seconds(Number(error, "parameters", "retry_after")) ?? response.RetryAfter,
        Remedy = Number(error, "parameters", "migrate_to_chat_id") is { } chat
            ? $"The group has become a supergroup. Change the chat ID to {(long)chat}."
            : response.Status switch
            {
                StatusCodes.Status400BadRequest => "Check the chat ID, and that the bot was added to the chat.",
                StatusCodes.Status401Unauthorized or StatusCodes.Status404NotFound => "Check the bot token.",
                StatusCodes.Status403Forbidden => "Allow the bot to post in the chat.",
                _ => null,
            },
    };

    protected override TokenUrl? Split(string url) => TokenUrl.Parse(url, "bot", "/sendMessage");

    protected override bool IsValid(TokenUrl url) =>
        url.Token.Split(':') is [var bot, var key] && IsDigits(bot) && IsWord(key)
        && url.Parameters.ContainsKey(Chat) && url.Parameters.All(static parameter => parameter.Key switch
        {
            Chat => IsChat(parameter.Value.ToString()),
            Thread => int.TryParse(parameter.Value.ToString(), out var thread) && thread > 0,
            _ => false,
        });

    protected override HttpRequestMessage Request(TokenUrl url, string secret, string body)
    {
        var message = JsonNode.Parse(body)!;
        message[Chat] = url.Parameters.GetValueOrDefault(Chat).ToString();
        if (int.TryParse(url.Parameters.GetValueOrDefault(Thread).ToString(), out var thread)) message[Thread] = thread;
        return Post(url.WithoutQuery, message.ToJsonString());
    }

    private static bool IsChat(string id) =>
        id.StartsWith('@') ? IsWord(id[1..]) : IsDigits(id.StartsWith('-') ? id[1..] : id);
}
