using System.Net;
using System.Net.Http.Json;
using Ha.Api.Alerts.Webhooks;
using Ha.Api.Infrastructure.Hosting;

namespace Ha.Api.Tests;

public sealed partial class WebhookTests
{
    private const string Token = AlertServiceTests.Token;

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task ServiceCredentials_AreUsedAfterAnEdit_ButNeverReturnedOrLogged()
    {
        await using var mock = await ServiceMock.StartAsync();
        await using var api = await ApiApplication.StartAsync(Local);
        mock.Respond = request => new(401, $$"""{"description":"{{request.Target}}"}""");
        List<string> shown = [];
        WebhookFormat[] formats = [WebhookFormat.Telegram, WebhookFormat.Discord, WebhookFormat.Ntfy];
        foreach (var format in formats)
        {
            var settings = new WebhookSettings
            {
                Url = mock.Origin + AlertServiceTests.PathOf(format), Format = format,
                Content = WebhookContent.Events, Secret = format == WebhookFormat.Ntfy ? $"tk_{Token}" : null,
            };
            using var created = await api.Client.PostAsJsonAsync(Path, settings, ApiJson.Shared.WebhookSettings);
            var address = created.Headers.Location!.OriginalString;
            var masked = (await api.GetAsync(address, ApiJson.Shared.Webhook)).Url;
            Assert.Equal(mock.Origin + AlertServiceTests.PathOf(format, "***"), masked);
            using var changed = await api.Client.PutAsJsonAsync(
                address, settings with { Url = masked, Name = "On call", Secret = null },
                ApiJson.Shared.WebhookSettings);
            Assert.Equal(HttpStatusCode.OK, changed.StatusCode);
            using var tested = await api.Client.PostAsync($"{address}/test", null);
            foreach (var response in new[] { created, changed, tested })
                shown.Add(await response.Content.ReadAsStringAsync());
        }

        api.Agent.Append(Now(1));
        await Until.TrueAsync(async () => (await api.GetAsync(Path, ApiJson.Shared.PageWebhook)).Items
            .All(webhook => webhook.DeadLetters == 1), "all three have failed");

        foreach (var webhook in (await api.GetAsync(Path, ApiJson.Shared.PageWebhook)).Items)
            shown.Add(await api.Client.GetStringAsync($"{Path}/{webhook.Id}/deliveries"));
        shown.AddRange([await api.Client.GetStringAsync(Path), await api.Client.GetStringAsync("/api/v1/audit")]);
        Assert.All(shown.Concat(api.Logged), text => Assert.DoesNotContain(Token, text));
        Assert.All(mock.Received, request => Assert.Contains(Token, request.Target));
        Assert.Equal([$"Bearer tk_{Token}"], mock.Received
            .Select(request => request.Headers.GetValueOrDefault("Authorization")).OfType<string>().Distinct());
    }

    [Fact]
    public async Task Discord_IsRetriedAfter429_AndDisabledWhenItsWebhookIsDeleted()
    {
        await using var mock = await ServiceMock.StartAsync();
        await using var api = await ApiApplication.StartAsync(Local);
        mock.Respond = _ => mock.Received.Length switch
        {
            0 => new(429, """{"retry_after":0.01}"""),
            1 => new(200),
            _ => new(404, """{"code":10015}"""),
        };
        using var created = await api.Client.PostAsJsonAsync(Path, new WebhookSettings
        {
            Url = mock.Origin + AlertServiceTests.PathOf(WebhookFormat.Discord), Format = WebhookFormat.Discord,
            Content = WebhookContent.Events,
        }, ApiJson.Shared.WebhookSettings);
        var address = created.Headers.Location!.OriginalString;

        api.Agent.Append(Now(1), Now(2));
        await Until.TrueAsync(async () => !(await api.GetAsync(address, ApiJson.Shared.Webhook)).Enabled, "disabled");

        Assert.Equal([(DeliveryState.Dead, 1), (DeliveryState.Delivered, 2)],
            (await DeliveriesAsync(api)).Select(delivery => (delivery.State, delivery.Attempts)));
        Assert.Equal(HttpStatusCode.NoContent, (await api.Client.DeleteAsync(address)).StatusCode);
        Assert.Empty(await WebhooksOfAsync(api));
    }

    [Fact]
    public async Task Edit_CannotMoveAStoredCredentialToAnotherServerOrFormat()
    {
        await using var mock = await ServiceMock.StartAsync();
        await using var api = await ApiApplication.StartAsync(Local);
        await using var other = await ServiceMock.StartAsync();
        var stored = new WebhookSettings { Url = $"{mock.Origin}/topic", Format = WebhookFormat.Ntfy };
        using var created = await api.Client.PostAsJsonAsync(
            Path, stored with { Secret = Token }, ApiJson.Shared.WebhookSettings);
        var address = created.Headers.Location!.OriginalString;

        (WebhookSettings Settings, string Pointer)[] edits =
        [
            (stored with { Url = $"{other.Origin}/***", Secret = "" }, "/url"),
            (stored with { Url = $"{other.Origin}/topic" }, "/secret"),
            (stored with { Url = $"{mock.Origin}/***", Format = null }, "/format"),
        ];
        foreach (var (settings, pointer) in edits)
        {
            using var response = await api.Client.PutAsJsonAsync(address, settings, ApiJson.Shared.WebhookSettings);
            var problem = await ApiApplication.ProblemAsync(response, HttpStatusCode.BadRequest, "malformed-request");
            Assert.Equal(pointer, problem.Errors.Single().Pointer);
        }

        using var cleared = await api.Client.PutAsJsonAsync(
            address, stored with { Secret = "" }, ApiJson.Shared.WebhookSettings);
        using var tested = await api.Client.PostAsync($"{address}/test", null);
        Assert.False(mock.Received.Single().Headers.ContainsKey("Authorization"));
    }

    [Theory]
    [InlineData(WebhookFormat.Telegram, "/bot12:key/sendMessage", null, "/url")]
    [InlineData(WebhookFormat.Telegram, "/bot12:key/sendMessage?chat_id=ops", null, "/url")]
    [InlineData(WebhookFormat.Telegram, "/bot12:key/sendMessage?chat_id=1&parse_mode=HTML", null, "/url")]
    [InlineData(WebhookFormat.Telegram, "/bot***/sendMessage?chat_id=1", null, "/url")]
    [InlineData(WebhookFormat.Telegram, "/sendMessage", null, "/url")]
    [InlineData(WebhookFormat.Telegram, "/bot12:key/sendMessage?chat_id=@ops", Secret, "/secret")]
    [InlineData(WebhookFormat.Discord, "/api/webhooks/34/key/slack", null, "/url")]
    [InlineData(WebhookFormat.Ntfy, "/", null, "/url")]
    [InlineData(WebhookFormat.Ntfy, "/topic?auth=key", null, "/url")]
    [InlineData(WebhookFormat.Ntfy, "/topic", "two\nlines-of-a-token", "/secret")]
    [InlineData(WebhookFormat.Pagerduty, "/v2/enqueue", null, "/secret")]
    [InlineData(WebhookFormat.Pagerduty, "/v2/enqueue", Secret, "/secret")]
    [InlineData(WebhookFormat.Pagerduty, "/v1/enqueue", "0123456789abcdef0123456789abcdef", "/url")]
    public void InvalidServiceSettings_AreRejected(WebhookFormat format, string path, string? secret, string pointer) =>
        Assert.Equal([pointer], Rejected(new() { Url = $"http://127.0.0.1{path}", Format = format, Secret = secret }));

    [Fact]
    public void ContentThatContradictsKindsOrFormat_IsRejected()
    {
        var settings = new WebhookSettings { Url = "http://127.0.0.1/v2/enqueue", Secret = new string('a', 32) };

        Assert.Equal(["/content"],
            Rejected(settings with { Content = WebhookContent.Incidents, Kinds = [EventKind.NodeDead] }));
        Assert.Equal(["/content"],
            Rejected(settings with { Content = WebhookContent.Events, Format = WebhookFormat.Pagerduty }));
    }

    [Fact]
    public void PublicService_RequiresHttps()
    {
        Assert.Equal(["/url"], Rejected(new() { Url = "http://ntfy.sh/topic", Format = WebhookFormat.Ntfy }));
        Assert.Empty(Rejected(new() { Url = "https://ntfy.sh/topic", Format = WebhookFormat.Ntfy }));
    }

    private static IEnumerable<string> Rejected(WebhookSettings settings) => WebhookValidation
        .Check(settings, stored: null, Guards.Of(new WebhookOptions { AllowLoopback = true }, static () => []))
        .Select(error => error.Pointer);
}
