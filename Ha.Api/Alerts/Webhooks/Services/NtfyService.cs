using System.Net.Http.Headers;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks.Services;

/// <summary>Publishing to an ntfy topic. The name of an unprotected topic is its password.</summary>
internal sealed class NtfyService : AlertService
{
    // At its limit of 4,096 bytes, ntfy turns a message into an attachment.
    private const int MaxBytes = 4000;
    private const int MaxTopic = 64;

    public override string UrlForm => "https://ntfy.sh/TOPIC";

    public override string Body(AlertText text) => new JsonObject
    {
        ["message"] = Shorten(string.Join('\n', text.Lines), MaxBytes - Encoding.UTF8.GetByteCount(text.LinkLine),
            static rune => rune.Utf8SequenceLength) + text.LinkLine,
        ["priority"] = text.Severity switch
        {
            EventSeverity.Critical => "urgent",
            EventSeverity.Error => "high",
            _ => "default",
        },
    }.ToJsonString();

    public override WebhookResponse Explain(WebhookResponse response, JsonElement error) =>
        response.Status is StatusCodes.Status401Unauthorized or StatusCodes.Status403Forbidden
            ? response with { Remedy = "Enter an access token that may publish to the topic." } : response;

    protected override TokenUrl? Split(string url) => TokenUrl.Parse(url);

    // A query could carry a credential ('auth') or switch on Markdown and templates.
    protected override bool IsValid(TokenUrl url) =>
        IsWord(url.Token) && url is { Token.Length: <= MaxTopic, Query: "" };

    protected override HttpRequestMessage Request(TokenUrl url, string secret, string body)
    {
        var message = JsonNode.Parse(body)!;
        var request = Post(url.WithoutQuery, (string)message["message"]!, "text/plain");
        request.Headers.Add("X-Priority", (string)message["priority"]!);
        if (secret.Length > 0) request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", secret);
        return request;
    }
}
