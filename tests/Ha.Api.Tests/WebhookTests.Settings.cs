using System.Net;
using System.Net.Http.Json;

namespace Ha.Api.Tests;

// What may be set, and what is shown of it.
public sealed partial class WebhookTests
{
    [Fact]
    public async Task Webhook_IsMadeShownChangedAndDeletedAndItsSecretNeverShown()
    {
        await using var api = await ApiApplication.StartAsync();

        using var created = await api.Client.PostAsync(Path, CommandTests.Json(
            $$"""
              {"url":"https://alerts.example.com/ha","secret":"{{Secret}}","minimumSeverity":"warning",
               "kinds":["nodeDead"]}
              """));
        Assert.Equal(HttpStatusCode.Created, created.StatusCode);
        var made = (await created.Content.ReadFromJsonAsync(ApiJson.Shared.Webhook))!;
        var address = created.Headers.Location!.OriginalString;
        Assert.Equal($"{Path}/{made.Id}", address);

        using var changed = await api.Client.PutAsync(
            address, CommandTests.Json("""{"url":"https://other.example.com/","enabled":false}"""));
        Assert.Equal(HttpStatusCode.OK, changed.StatusCode);
        var shown = await api.GetAsync(address, ApiJson.Shared.Webhook);
        Assert.Equal(("https://other.example.com/", false, EventSeverity.Info, 0),
            (shown.Url, shown.Enabled, shown.MinimumSeverity, shown.Kinds.Length));
        Assert.Single((await api.GetAsync(Path, ApiJson.Shared.PageWebhook)).Items);
        string[] responses =
        [
            await created.Content.ReadAsStringAsync(), await changed.Content.ReadAsStringAsync(),
            await api.Client.GetStringAsync(Path),
        ];
        foreach (var response in responses)
            Assert.DoesNotContain(Secret, response, StringComparison.Ordinal);

        Assert.Equal(HttpStatusCode.NoContent, (await api.Client.DeleteAsync(address)).StatusCode);
        foreach (var path in new[] { address, address + "/deliveries" })
            await ApiApplication.ProblemAsync(await api.Client.GetAsync(path), HttpStatusCode.NotFound, "not-found");
        await ApiApplication.ProblemAsync(await api.Client.DeleteAsync(address), HttpStatusCode.NotFound, "not-found");
        await ApiApplication.ProblemAsync(await api.Client.PostAsync(address + "/test", null), HttpStatusCode.NotFound,
            "not-found");
    }

    [Fact]
    public async Task GeneratedSecret_IsShownOnceAndTheSameKeyMakesOneWebhook()
    {
        await using var api = await ApiApplication.StartAsync();
        api.Client.DefaultRequestHeaders.Add("Idempotency-Key", "make-1");

        using var firstAnswer = await api.Client.PostAsync(Path, CommandTests.Json("""{"url":"https://a.example/"}"""));
        using var otherAnswer = await api.Client.PostAsync(Path, CommandTests.Json("""{"url":"https://a.example/"}"""));
        var first = await firstAnswer.Content.ReadFromJsonAsync(ApiJson.Shared.Webhook);
        var again = await otherAnswer.Content.ReadFromJsonAsync(ApiJson.Shared.Webhook);

        Assert.StartsWith("whsec_", first!.Secret, StringComparison.Ordinal);
        Assert.Equal((first.Id, null), (again!.Id, again.Secret));
        await ApiApplication.ProblemAsync(
            await api.Client.PostAsync(Path, CommandTests.Json("""{"url":"https://b.example/"}""")),
            HttpStatusCode.UnprocessableEntity, "idempotency-key-reused");
        Assert.Single((await api.GetAsync(Path, ApiJson.Shared.PageWebhook)).Items);
    }

    [Theory]
    [InlineData("""{"url":"ftp://a.example/"}""", "/url")]
    [InlineData("""{"url":"/hook"}""", "/url")]
    [InlineData("""{"url":"https://user:word@a.example/"}""", "/url")]
    [InlineData("""{"url":"http://169.254.169.254/latest/meta-data"}""", "/url")]
    [InlineData("""{"url":"http://[fe80::1]/"}""", "/url")]
    [InlineData("""{"url":"http://[::ffff:169.254.169.254]/"}""", "/url")]
    [InlineData("""{"url":"http://127.0.0.1:8443/"}""", "/url")]
    [InlineData("""{"url":"http://localhost/"}""", "/url")]
    [InlineData("""{"url":"http://2130706433/"}""", "/url")]
    [InlineData("""{"url":"https://a.example/","secret":"short"}""", "/secret")]
    [InlineData("""{"url":"https://a.example/","secret":"whsec_%%%%%%%%%%%%%%%%%%%%"}""", "/secret")]
    [InlineData("""{"url":"https://a.example/","headers":{}}""", "/headers")]
    [InlineData("""{"url":"https://a.example/","kinds":["disaster"]}""", "/kinds/0")]
    [InlineData("{}", "")]
    public async Task WrongSettings_AreRefused(string body, string pointer)
    {
        var api = shared.Api;

        var problem = await ApiApplication.ProblemAsync(
            await api.Client.PostAsync(Path, CommandTests.Json(body)), HttpStatusCode.BadRequest, "malformed-request");

        Assert.Equal(pointer, problem.Errors.Single().Pointer);
    }
}
