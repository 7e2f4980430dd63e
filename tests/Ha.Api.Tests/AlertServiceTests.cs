using System.Text;
using System.Text.Json.Nodes;
using Ha.Api.Alerts.Webhooks;
using Ha.Api.Infrastructure.Hosting;

namespace Ha.Api.Tests;

/// <summary>The requests to Telegram, Discord and ntfy, and the meaning of their responses.</summary>
public sealed class AlertServiceTests : IAsyncLifetime
{
    internal const string Token = "canary-token_0123456789";
    private const string Markup = "@everyone <@1> [a](http://b) **c** `d` \\*\n# e";

    private ServiceMock mock = null!;

    public async ValueTask InitializeAsync() => mock = await ServiceMock.StartAsync();

    public async ValueTask DisposeAsync() => await mock.DisposeAsync();

    internal static string PathOf(WebhookFormat format, string token = Token) => format switch
    {
        WebhookFormat.Telegram => $"/bot{(token == Token ? "12:" : "")}{token}/sendMessage?chat_id=-100",
        WebhookFormat.Discord => $"/api/webhooks/34/{token}",
        WebhookFormat.Pagerduty => "/v2/enqueue",
        _ => $"/{token}",
    };

    [Fact]
    public async Task Telegram_GetsTheTextUnparsed_InOneCodeEntity()
    {
        await SendAsync(WebhookFormat.Telegram, Markup, query: "&message_thread_id=7");

        var request = mock.Received.Single();
        var body = JsonNode.Parse(request.Body)!;
        var text = (string)body["text"]!;
        Assert.Equal($"/bot12:{Token}/sendMessage", request.Target);
        Assert.Equal(("-100", 7), ((string)body["chat_id"]!, (int)body["message_thread_id"]!));
        Assert.Contains(Markup, text);
        Assert.Null(body["parse_mode"]);
        Assert.Equal($$"""[{"type":"code","offset":0,"length":{{text.Length}}}]""", body["entities"]!.ToJsonString());
        Assert.True((bool)body["link_preview_options"]!["is_disabled"]!);
    }

    [Fact]
    public async Task Discord_GetsEscapedText_WithMentionsAndEmbedsOff()
    {
        await SendAsync(WebhookFormat.Discord, Markup, query: "?thread_id=7");

        var request = mock.Received.Single();
        var body = JsonNode.Parse(request.Body)!;
        Assert.Equal($"/api/webhooks/34/{Token}?wait=true&thread_id=7", request.Target);
        Assert.Contains(@"@everyone \<@1> \[a\](http:\/\/b) \*\*c\*\* \`d\` \\\* # e", (string)body["content"]!);
        Assert.Equal(("""{"parse":[]}""", 4), (body["allowed_mentions"]!.ToJsonString(), (int)body["flags"]!));
    }

    [Theory]
    [InlineData(EventSeverity.Critical, "urgent", "tk_access", "Bearer tk_access")]
    [InlineData(EventSeverity.Error, "high", "", null)]
    [InlineData(EventSeverity.Info, "default", "", null)]
    public async Task Ntfy_GetsPlainText_WithPriorityAndAccessToken(
        EventSeverity severity, string priority, string secret, string? authorization)
    {
        await SendAsync(WebhookFormat.Ntfy, Markup, severity, secret: secret);

        var request = mock.Received.Single();
        Assert.Equal(($"/{Token}", "text/plain; charset=utf-8", priority, authorization),
            (request.Target, request.Headers["Content-Type"], request.Headers["X-Priority"],
                request.Headers.GetValueOrDefault("Authorization")));
        Assert.Contains(Markup, request.Body);
    }

    [Theory]
    [InlineData(WebhookFormat.Telegram, "😀", 4096)]
    [InlineData(WebhookFormat.Telegram, "a😀", 4096)]
    [InlineData(WebhookFormat.Discord, "*", 2000)]
    [InlineData(WebhookFormat.Discord, "a*😀", 2000)]
    [InlineData(WebhookFormat.Ntfy, "ä😀", 4000)]
    public async Task LongText_IsShortenedToTheLimit_BetweenCharacters(WebhookFormat format, string part, int limit)
    {
        await SendAsync(format, string.Concat(Enumerable.Repeat(part, 5000)));

        var body = mock.Received.Single().Body;
        var text = format == WebhookFormat.Ntfy ? body
            : (string)JsonNode.Parse(body)![format == WebhookFormat.Telegram ? "text" : "content"]!;
        Assert.InRange(format == WebhookFormat.Ntfy ? Encoding.UTF8.GetByteCount(text) : text.Length, limit - 3, limit);
        Assert.DoesNotContain(Rune.ReplacementChar, text.EnumerateRunes());
        Assert.NotEqual('\\', text[^2]);
    }

    [Theory]
    [InlineData(WebhookFormat.Telegram, """{"ok":false,"parameters":{"retry_after":35}}""", null, 35.0)]
    [InlineData(WebhookFormat.Telegram, """{"parameters":{"retry_after":1e300}}""", null, 86_400.0)]
    [InlineData(WebhookFormat.Telegram, """{"parameters":[]}""", "9", 9.0)]
    [InlineData(WebhookFormat.Discord, """{"retry_after":64.57}""", "65", 65.0)]
    [InlineData(WebhookFormat.Discord, """{"retry_after":0.5}""", null, 0.5)]
    [InlineData(WebhookFormat.Discord, "<html>", null, null)]
    [InlineData(WebhookFormat.Ntfy, """{"code":42901}""", null, null)]
    [InlineData(WebhookFormat.Ntfy, "", "5", 5.0)]
    public async Task RateLimit_IsRetried_AfterTheTimeThatTheServiceNames(
        WebhookFormat format, string body, string? header, double? seconds)
    {
        mock.Respond = _ => new(429, body, header);

        var response = await SendAsync(format, "text");

        Assert.Equal((false, false, seconds), (response.IsRefusal, response.IsGone, response.RetryAfter?.TotalSeconds));
    }

    [Theory]
    [InlineData("""{"message":"Unknown Webhook","code":10015}""", true)]
    [InlineData("Not Found", false)]
    public async Task Discord404_IsFinalOnlyForADeletedWebhook(string body, bool isGone)
    {
        mock.Respond = _ => new(404, body);

        Assert.Equal(isGone, (await SendAsync(WebhookFormat.Discord, "text")).IsGone);
    }

    [Fact]
    public async Task TelegramGroupThatWasMigrated_NamesTheNewChat()
    {
        mock.Respond = _ => new(400, """{"ok":false,"parameters":{"migrate_to_chat_id":-1001234567890123}}""");

        Assert.Contains("-1001234567890123", (await SendAsync(WebhookFormat.Telegram, "text")).Remedy);
    }

    [Fact]
    public async Task PagerdutyTest_WithTheKeyOfARuleset_OnlyResolves()
    {
        await SendAsync(WebhookFormat.Pagerduty, "text", secret: new string('R', 32));

        var request = mock.Received.Single();
        Assert.Equal(("/v2/enqueue", "resolve"),
            (request.Target, (string)JsonNode.Parse(request.Body)!["event_action"]!));
    }

    private async Task<WebhookResponse> SendAsync(WebhookFormat format, string text,
        EventSeverity severity = EventSeverity.Error, string query = "", string secret = "")
    {
        using var request = new WebhookRequest(
            Guards.Of(new WebhookOptions { AllowLoopback = true }, static () => []), TimeProvider.System);
        var webhook = new SharedWebhook(
            "wh-1", mock.Origin + PathOf(format) + query, secret, true, null, severity, "[]", 0, 0) { Format = format };
        var message = new WebhookMessage
        {
            Type = "ha.event", Timestamp = Sample.Noon, Data = Sample.Event(1, severity: severity, text: text),
        };
        return await request.SendAsync(
            webhook.ToRow(), "s1/5/1", WebhookBody.Of(format, message, "reference"), CancellationToken.None);
    }
}
