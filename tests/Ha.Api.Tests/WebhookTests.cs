using System.Net;
using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Ha.Api.Alerts.Webhooks;

namespace Ha.Api.Tests;

public sealed partial class WebhookTests(SharedApi shared) : IClassFixture<SharedApi>
{
    private const string Path = "/api/v1/webhooks";
    private const string Secret = "a-secret-of-the-test";

    private static readonly string[] Local =
    [
        "--Webhooks:AllowLoopback=true", "--Webhooks:FirstRetryMs=50", "--Webhooks:LongestRetrySeconds=1",
        "--Webhooks:SyncWaitMs=0",
    ];

    [Fact]
    public async Task Events_ArriveSignedAndInOrder()
    {
        await using var receiver = await Receiver.StartAsync();
        await using var api = await ApiApplication.StartAsync(Local);
        await MakeAsync(api, receiver, """ "minimumSeverity":"warning" """);

        api.Agent.Append([.. Enumerable.Range(1, 20)
            .Select(number => Now(number, number % 2 == 0 ? EventSeverity.Error : EventSeverity.Info))]);
        await Until.TrueAsync(() => receiver.Received.Length == 10, "ten messages");

        Assert.Equal(Enumerable.Range(1, 10)
            .Select(n => $"s1/5/{n * 2}"), receiver.Received.Select(delivery => delivery.Id));
        foreach (var delivery in receiver.Received)
        {
            var expected = HMACSHA256.HashData(Encoding.UTF8.GetBytes(Secret),
                Encoding.UTF8.GetBytes($"{delivery.Id}.{delivery.Timestamp}.{delivery.Body}"));
            Assert.Equal("v1," + Convert.ToBase64String(expected), delivery.Signature);
            var message = JsonSerializer.Deserialize(delivery.Body, ApiJson.Shared.WebhookMessage)!;
            Assert.Equal(("ha.event", delivery.Id), (message.Type, message.Data!.Id));
        }
        // The answer to the last one is on its way to the record.
        await Until.TrueAsync(async () =>
            (await DeliveriesAsync(api)).All(delivery => delivery.State == DeliveryState.Delivered),
            "all are recorded");
    }

    [Fact]
    public async Task FailingReceiver_IsTriedAgainAndNothingOvertakes()
    {
        await using var receiver = await Receiver.StartAsync();
        receiver.Answer = request => request switch { 1 => 500, 2 => 302, 3 => 429, _ => 204 };
        await using var api = await ApiApplication.StartAsync(Local);
        await MakeAsync(api, receiver);

        api.Agent.Append(Now(1), Now(2));
        await Until.TrueAsync(() => receiver.Received.Length == 5, "three failures, then both messages");

        Assert.Equal(["s1/5/1", "s1/5/1", "s1/5/1", "s1/5/1", "s1/5/2"],
            receiver.Received.Select(delivery => delivery.Id));
        Assert.Single(receiver.Received.Take(4).Select(delivery => delivery.Body).Distinct());
        await Until.TrueAsync(async () =>
            (await DeliveriesAsync(api)).All(delivery => delivery.State == DeliveryState.Delivered), "both recorded");
        Assert.Equal(4, (await DeliveriesAsync(api)).Single(delivery => delivery.MessageId == "s1/5/1").Attempts);
    }

    [Fact]
    public async Task MessageThatIsRefused_IsGivenUpAfterAFewTries_AndTheNextOneGoes()
    {
        await using var receiver = await Receiver.StartAsync();
        receiver.Answer = request => request <= 3 ? 400 : 200;
        await using var api = await ApiApplication.StartAsync(Local);
        await MakeAsync(api, receiver);

        api.Agent.Append(Now(1), Now(2));
        await Until.TrueAsync(async () => (await DeliveriesAsync(api))
            .Any(delivery => delivery is { MessageId: "s1/5/2", State: DeliveryState.Delivered }),
            "the second one goes");

        var refused = (await DeliveriesAsync(api)).Single(delivery => delivery.MessageId == "s1/5/1");
        Assert.Equal((DeliveryState.Dead, 3, 400), (refused.State, refused.Attempts, refused.LastStatus));
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task MessageThatCannotBeDelivered_BecomesADeadLetterAndCanBeSentAgain()
    {
        await using var receiver = await Receiver.StartAsync();
        receiver.Answer = _ => 500;
        await using var api = await ApiApplication.StartAsync([.. Local, "--Webhooks:GiveUpAfterSeconds=4"]);
        var webhook = await MakeAsync(api, receiver);

        // Of the future: one that a busy machine brings here too late would not be sent at all.
        api.Agent.Append(Now(1) with { At = DateTimeOffset.UtcNow.AddHours(1) });
        await Until.TrueAsync(async () =>
            (await DeliveriesAsync(api)) is [{ State: DeliveryState.Dead }], "the message is given up");
        var dead = (await DeliveriesAsync(api)).Single();
        Assert.Equal((500, "The receiver returned 500."), (dead.LastStatus, dead.LastError));
        Assert.True(dead.Attempts > 1);
        Assert.Equal(1, (await api.GetAsync($"{Path}/{webhook}", ApiJson.Shared.Webhook)).DeadLetters);

        receiver.Answer = _ => 200;
        using var again = await api.Client.PostAsync($"{Path}/{webhook}/deliveries/{dead.Id}/redeliver", null);
        Assert.Equal(HttpStatusCode.OK, again.StatusCode);
        await Until.TrueAsync(async () =>
            (await DeliveriesAsync(api)) is [{ State: DeliveryState.Delivered }], "the message is delivered");
        await ApiApplication.ProblemAsync(
            await api.Client.PostAsync($"{Path}/{webhook}/deliveries/999/redeliver", null),
            HttpStatusCode.NotFound, "not-found");
    }

    [Fact]
    public async Task ReceiverThatIsGone_DisablesTheWebhook()
    {
        await using var receiver = await Receiver.StartAsync();
        receiver.Answer = _ => 410;
        await using var api = await ApiApplication.StartAsync(Local);
        var webhook = await MakeAsync(api, receiver);

        api.Agent.Append(Now(1), Now(2));
        await Until.TrueAsync(async () =>
            !(await api.GetAsync($"{Path}/{webhook}", ApiJson.Shared.Webhook)).Enabled, "disabled");

        Assert.Contains("410", (await api.GetAsync($"{Path}/{webhook}", ApiJson.Shared.Webhook)).DisabledReason,
            StringComparison.Ordinal);
        Assert.Single(receiver.Received);
        receiver.Answer = _ => 200;
        using var enabled = await api.Client.PutAsync(
            $"{Path}/{webhook}", CommandTests.Json($$"""{"url":"{{receiver.Url}}"}"""));
        await Until.TrueAsync(() => receiver.Received.Length == 2, "what waited is sent when it is enabled again");
        Assert.Equal("s1/5/2", receiver.Received[1].Id);
    }

    [Fact]
    public async Task ReceiverThatIsDown_GetsEverythingAfterARestartOfTheApi()
    {
        await using var api = await ApiApplication.StartAsync(Local);
        await using var receiver = await Receiver.StartAsync();
        receiver.Answer = _ => 503;
        await MakeAsync(api, receiver);
        api.Agent.Append(Now(1), Now(2), Now(3));
        await Until.TrueAsync(async () =>
            (await DeliveriesAsync(api)).Length == 3 && receiver.Received.Length > 0, "messages wait");

        await api.RestartProgramAsync(between: () => receiver.Answer = _ => 200);

        await Until.TrueAsync(async () =>
            (await DeliveriesAsync(api)).All(delivery => delivery.State == DeliveryState.Delivered), "all delivered");
        Assert.Equal(["s1/5/1", "s1/5/2", "s1/5/3"], receiver.Received.Select(delivery => delivery.Id).Distinct());
    }

    [Fact]
    public async Task HistoryDeleted_LosesNoWebhookAndSendsNothingTwice()
    {
        await using var receiver = await Receiver.StartAsync();
        await using var api = await ApiApplication.StartAsync(Local);
        await MakeAsync(api, receiver);
        api.Agent.Append(Now(1));
        await Until.TrueAsync(() => receiver.Received.Length == 1, "the first message");

        File.Delete(api.StateFile("history.db"));
        api.Agent.Append(Now(2));

        await Until.TrueAsync(() => receiver.Received.Length == 2, "the second message");
        await Until.TrueAsync(async () =>
            (await api.Client.GetAsync("/api/v1/events/s1/5/1")).IsSuccessStatusCode, "the history is back");
        Assert.Equal(["s1/5/1", "s1/5/2"], receiver.Received.Select(delivery => delivery.Id));
    }

    [Fact]
    public async Task TestButton_SendsOnceAndSaysWhatCameOfIt()
    {
        await using var receiver = await Receiver.StartAsync();
        receiver.Answer = request => request == 1 ? 200 : 500;
        await using var api = await ApiApplication.StartAsync(Local);
        var webhook = await MakeAsync(api, receiver);

        var good = await (await api.Client.PostAsync($"{Path}/{webhook}/test", null))
            .Content.ReadFromJsonAsync(ApiJson.Shared.WebhookTestResult);
        var bad = await (await api.Client.PostAsync($"{Path}/{webhook}/test", null))
            .Content.ReadFromJsonAsync(ApiJson.Shared.WebhookTestResult);

        Assert.Equal((true, 200), (good!.Delivered, good.Status));
        Assert.Equal((false, 500), (bad!.Delivered, bad.Status));
        Assert.Contains("\"type\":\"ha.test\"", receiver.Received[0].Body, StringComparison.Ordinal);
        Assert.Equal(2, receiver.Received.Length);
    }

    [Fact]
    public async Task Deliveries_ArePagedAndFiltered()
    {
        await using var receiver = await Receiver.StartAsync();
        await using var api = await ApiApplication.StartAsync(Local);
        var webhook = await MakeAsync(api, receiver);
        api.Agent.Append([.. Enumerable.Range(1, 5).Select(number => Now(number))]);
        await Until.TrueAsync(async () => (await DeliveriesAsync(api))
            .Count(delivery => delivery.State == DeliveryState.Delivered) == 5, "all delivered");

        var first = await api.GetAsync($"{Path}/{webhook}/deliveries?limit=3&state=delivered",
            ApiJson.Shared.PageWebhookDelivery);
        var second = await api.GetAsync(first.NextLink!, ApiJson.Shared.PageWebhookDelivery);

        Assert.Equal(["s1/5/5", "s1/5/4", "s1/5/3", "s1/5/2", "s1/5/1"], first.Items.Concat(second.Items)
            .Select(delivery => delivery.MessageId));
        Assert.Null(second.NextLink);
        Assert.Empty((await api.GetAsync($"{Path}/{webhook}/deliveries?state=dead",
            ApiJson.Shared.PageWebhookDelivery)).Items);
        await ApiApplication.ProblemAsync(await api.Client.GetAsync($"{Path}/{webhook}/deliveries?state=lost"),
            HttpStatusCode.BadRequest, "malformed-request");
    }

    private static ClusterEvent Now(int number, EventSeverity severity = EventSeverity.Info) =>
        Sample.Event(number, severity: severity) with { At = DateTimeOffset.UtcNow };

    private static async Task<string> MakeAsync(ApiApplication api, Receiver receiver, string more = "\"enabled\":true")
    {
        using var response = await api.Client.PostAsync(
            Path, CommandTests.Json($$"""{"url":"{{receiver.Url}}","secret":"{{Secret}}",{{more}}}"""));
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync());
        return (await response.Content.ReadFromJsonAsync(ApiJson.Shared.Webhook))!.Id;
    }

    private static async Task<ImmutableArray<WebhookDelivery>> DeliveriesAsync(ApiApplication api)
    {
        var webhook = (await api.GetAsync(Path, ApiJson.Shared.PageWebhook)).Items.Single();
        return (await api.GetAsync($"{Path}/{webhook.Id}/deliveries", ApiJson.Shared.PageWebhookDelivery)).Items;
    }

    private static Ha.Api.Infrastructure.Agent.AgentState StateOf(ApiApplication api) =>
        ((Ha.Api.Infrastructure.Agent.AgentClient)api.Parts.GetService(typeof(Ha.Api.Infrastructure.Agent.AgentClient))!).State;

    private static Outbox OutboxOf(ApiApplication api) => (Outbox)api.Parts.GetService(typeof(Outbox))!;

    private static long MarkOf(ApiApplication api) =>
        DatabaseOf(api).Use(static outbox => outbox.Marks.SingleOrDefault()?.Position ?? 0);
}
