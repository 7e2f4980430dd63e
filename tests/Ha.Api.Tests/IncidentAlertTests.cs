using System.Net;
using System.Net.Http.Json;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using Ha.Api.Alerts.Webhooks;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using static Ha.Api.Tests.AlertPair;

namespace Ha.Api.Tests;

/// <summary>What receivers get from two nodes. A last message proves that no duplicate preceded it.</summary>
[Trait(Category.Name, Category.Ci)]
public sealed class IncidentAlertTests
{
    [Fact]
    public async Task ApiWithoutItsAgent_AlertsByItself_AndResolvesThatAfterAReboot()
    {
        await using var pair = await StartAsync("--Webhooks:AgentAbsenceSeconds=1");
        var id = await pair.AddAsync(WebhookFormat.Signed, WebhookContent.Incidents);

        await pair.S1.Agent.DisposeAsync();
        await pair.ReceivesAsync(1);

        var body = pair.Bodies[0];
        Assert.Equal(("ha.incident.opened", "s1"), ((string)body["type"]!, (string)body["data"]!["nodes"]![0]!));

        await KnowsAsync(pair.S1, id, (string)body["data"]!["id"]!);
        await pair.S1.RestartProgramAsync(between: () => pair.S1.StartAgent());
        await pair.ReceivesAsync(2);
        Assert.Equal($"{body["data"]!["id"]}/resolved", pair.Ids.Last());
    }

    [Fact]
    public async Task ChatReceiver_GetsChangesInOneMessage_WhichACriticalOneSendsEarly()
    {
        await using var pair = await StartAsync("--Webhooks:GroupWaitMs=600000");
        var id = await pair.AddAsync(WebhookFormat.Slack);
        var first = Incident("a");
        pair.ShowIncidents(first);
        await Until.TrueAsync(async () => await DeliveriesAsync(pair.S1, id) is [{ Attempts: 0 }], "the alert waits");

        pair.ShowIncidents(Incident("b", EventSeverity.Critical) with { Title = "shop is down" }, first);
        await KnowsAsync(pair.S2, id, "b");

        var text = (string)Assert.Single(pair.Bodies)["text"]!;
        Assert.All([first.Title, "shop is down"], title => Assert.Contains(title, text, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Receiver_IsUntestedUntilADelivery_AndFailingAfterAFailedTest_OnEveryNode()
    {
        await using var pair = await StartAsync();
        var id = await pair.AddAsync(WebhookFormat.Slack);
        await BecomesAsync(WebhookState.Untested);

        pair.Mock.Respond = _ => new(404);
        using var tested = await pair.S1.Client.PostAsync($"{Route}/{id}/test", null);
        await BecomesAsync(WebhookState.Failing);
        Assert.Contains("404", (await StatusAsync(pair.S2)).TestError, StringComparison.Ordinal);

        pair.Mock.Respond = _ => new(200);
        pair.ShowIncidents(Incident("a"));
        await BecomesAsync(WebhookState.Ok);

        using var changed = await pair.S1.Client.PutAsJsonAsync($"{Route}/{id}",
            new WebhookSettings { Url = $"{pair.Mock.Origin}/other", Format = WebhookFormat.Slack },
            ApiJson.Shared.WebhookSettings);
        await BecomesAsync(WebhookState.Untested);

        Task BecomesAsync(WebhookState state) =>
            Until.TrueAsync(async () => (await StatusAsync(pair.S2)).State == state, $"the receiver is {state}");
    }

    [Fact]
    public async Task SignedReceiver_GetsEachStageOnce_AcrossAStoppedApiAndLostDatabases()
    {
        await using var pair = await StartAsync();
        var id = await pair.AddAsync(WebhookFormat.Signed, WebhookContent.Incidents);
        var incident = Incident("a");
        pair.S1.Agent.Append(Sample.Event(1, EventKind.NodeDead) with { At = DateTimeOffset.UtcNow });
        pair.ShowIncidents(incident);
        await KnowsAsync(pair.S2, id, "a");

        pair.ShowSenders(Running("s1") with { IsRunning = false }, Running("s2"));
        pair.ShowIncidents(incident = incident with { AlertSeverity = EventSeverity.Critical });
        await pair.ReceivesAsync(2);
        pair.ShowIncidents(incident = Closed(incident));
        await KnowsAsync(pair.S1, id, "a", isResolved: true);
        Assert.Equal([false, true], (await StatusAsync(pair.S1)).Nodes.Select(node => node.IsSender));

        await pair.S1.RestartProgramAsync(between: () =>
        {
            File.Delete(pair.S1.StateFile("webhooks.db"));
            File.Delete(pair.S1.StateFile("alert-ledger.json"));
        });
        pair.ShowSenders(Running("s1"), Running("s2"));
        pair.ShowIncidents(Incident("b"), incident);
        await pair.ReceivesAsync(4);

        Assert.Equal(["a/opened", "a/escalated/critical", "a/resolved", "b/opened"], pair.Ids);
        Assert.Equal(["ha.incident.opened", "ha.incident.escalated", "ha.incident.resolved", "ha.incident.opened"],
            pair.Bodies.Select(body => (string)body["type"]!));
        var first = pair.Bodies[0].AsObject();
        Assert.Equal(["type", "timestamp", "cluster", "url", "data"], first.Select(field => field.Key));
        Assert.Equal(("reference", "a"), ((string)first["cluster"]!, (string)first["data"]!["id"]!));
        Assert.EndsWith("/incidents/a", (string)first["url"]!, StringComparison.Ordinal);
        Assert.Contains(incident.Title, (await DeliveriesAsync(pair.S2, id))[0].Title, StringComparison.Ordinal);
    }

    [Fact]
    public async Task CoordinatorThatCannotReachTheReceiver_HandsOverOnce_AndStopsFailing()
    {
        await using var pair = await StartAsync("--Webhooks:AllowLoopback=false");
        var id = await pair.AddAsync(
            new WebhookSettings { Url = $"{pair.Mock.Origin}/hook", Format = WebhookFormat.Slack, Name = "On call" });
        var incident = Incident("a");
        pair.ShowIncidents(incident);
        await Until.TrueAsync(() => ReportOf(pair.S1) is { Receivers: 1, Failing: ["On call"] }, "s1 is failing");
        Assert.Equal(WebhookState.Failing, (await StatusAsync(pair.S2)).State);

        pair.RelayReports();
        await Until.TrueAsync(() => ReportOf(pair.S1) is { Failing: [] }, "s2 delivers, and s1 recovers");
        pair.RelayReports();
        pair.ShowIncidents(Closed(incident));
        await pair.ReceivesAsync(2);

        Assert.Equal(["a/opened", "a/resolved"], pair.Ids);
        await Until.TrueAsync(async () => await DeliveriesAsync(pair.S1, id) is [], "s1 drops its alert");
        await Until.TrueAsync(() => !pair.S1.Agent.AlertSenderReports.IsEmpty, "the agent gets reports");
    }

    [Fact]
    public async Task NodeThatWasCutOff_DoesNotDeliverItsStaleOpening()
    {
        await using var pair = await StartAsync();
        var id = await pair.AddAsync(WebhookFormat.Slack);
        var options = pair.S1.Parts.GetRequiredService<WebhookOptions>();
        pair.Mock.Respond = request => new(request.Headers["webhook-id"] == "a/opened" ? 503 : 200);
        foreach (var (api, node, incident) in new[] { (pair.S1, "s1", "a"), (pair.S2, "s2", "b") })
        {
            api.Agent.Partition();
            api.Agent.Show(Sample.Cluster(2, node: node) with { View = new($"2.{node}", node, [node]) });
            var wait = api.Parts.GetRequiredService<SyncWait>();
            await Until.TrueAsync(() => wait.Settled()?.View?.Members is [_], "the node is alone");
            api.Agent.Incidents = [Incident(incident)];
        }

        await KnowsAsync(pair.S2, id, "b");
        await Until.TrueAsync(() => ReportOf(pair.S1) is { Failing: [_] }, "s1 retries");

        options.SyncWaitMs = int.MaxValue;
        pair.Join();
        pair.ShowSenders(Running("s1"), Running("s2"));
        var merged = Closed(Incident("a") with { MergedIds = ["b"] });
        pair.ShowIncidents(merged);
        await KnowsAsync(pair.S1, id, "b");
        await Until.TrueAsync(async () =>
            await DeliveriesAsync(pair.S1, id) is [{ MessageId: "b/resolved" }], "s1 replaces its opening");
        options.SyncWaitMs = 0;
        await KnowsAsync(pair.S2, id, "a", isResolved: true);

        Assert.Equal(["b/opened", "b/resolved"], pair.Ids.Where(message => message != "a/opened"));
        Assert.Empty(ReportOf(pair.S1)!.Failing);
    }

    [Fact]
    public async Task PendingAlert_SkipsItsBackoff_WhenContactIsGained()
    {
        await using var pair = await StartAsync("--Webhooks:LongestRetrySeconds=600");
        var id = await pair.AddAsync(WebhookFormat.Slack);
        pair.Mock.Respond = _ => pair.Mock.Received.IsEmpty ? new(503, RetryAfter: "600") : new(200);
        pair.ShowIncidents(Incident("a"));
        await Until.TrueAsync(async () => await DeliveriesAsync(pair.S1, id) is [{ Attempts: 1 }], "s1 backs off");

        pair.ShowSenders(Running("s1"), Running("s2"));

        await KnowsAsync(pair.S1, id, "a");
    }

    [Fact]
    public async Task AlertDuringABackoff_IsListed_AndWaitsUntilTheReceiverIsCorrected()
    {
        await using var pair = await StartAsync("--Webhooks:LongestRetrySeconds=600");
        var id = await pair.AddAsync(WebhookFormat.Signed, WebhookContent.Incidents);
        pair.Mock.Respond = request => request.Target == "/hook" ? new(503, RetryAfter: "600") : new(200);
        var first = Incident("a");
        pair.ShowIncidents(first);
        await Until.TrueAsync(async () => await DeliveriesAsync(pair.S1, id) is [{ Attempts: 1 }], "s1 backs off");
        pair.ShowIncidents(first, Incident("b"));
        await Until.TrueAsync(async () => await DeliveriesAsync(pair.S1, id) is [_, _], "s1 lists both alerts");

        using var changed = await pair.S2.Client.PutAsJsonAsync($"{Route}/{id}",
            new WebhookSettings { Url = $"{pair.Mock.Origin}/corrected" }, ApiJson.Shared.WebhookSettings);
        changed.EnsureSuccessStatusCode();
        await KnowsAsync(pair.S1, id, "b");

        Assert.Equal(["a/opened", "a/opened", "b/opened"], pair.Ids);
    }

    [Fact]
    public async Task RetryThatHasJustArrived_IsNotRepeated_WhenContactIsGained()
    {
        var (arrived, released) = (new TaskCompletionSource(), new TaskCompletionSource());
        await using var pair = await StartAsync("--Webhooks:AttemptSeconds=120");
        var id = await pair.AddAsync(WebhookFormat.Slack);
        pair.Mock.Respond = _ =>
        {
            if (pair.Mock.Received.IsEmpty) return new(503);
            if (arrived.TrySetResult()) released.Task.Wait(TimeSpan.FromMinutes(2));
            return new(200);
        };
        pair.ShowIncidents(Incident("a"));
        await Until.TrueAsync(() => arrived.Task.IsCompleted, "the retry arrives");

        pair.ShowSenders(Running("s1"), Running("s2"));
        var wait = pair.S1.Parts.GetRequiredService<SyncWait>();
        await Until.TrueAsync(() => wait.Settled()?.AlertSenders is [_, _], "s1 gains contact");
        released.SetResult();
        await KnowsAsync(pair.S1, id, "a");
        pair.ShowIncidents(Closed(Incident("a")));
        await KnowsAsync(pair.S1, id, "a", isResolved: true);

        Assert.Equal(["a/opened", "a/opened", "a/resolved"], pair.Ids);
    }

    [Theory]
    [InlineData("s1", new[] { 0, 1, 2 })]
    [InlineData("s2", new[] { 1, 0, 2 })]
    [InlineData("s3", new[] { 1, 2, 0 })]
    public void NodesThatAreAllFailing_TakeTurnsAfterAPartition_AndTheElectedOneIsFirst(string elected, int[] places)
    {
        ImmutableArray<string> nodes = ["s1", "s2", "s3"];
        var cluster = Sample.Cluster() with
        {
            View = new("2.s1", "s1", nodes), AlertSenders = [.. nodes.Select(Running)],
        };

        Assert.Equal(places, nodes.Select(node => SenderElection.PlaceOf(cluster with { Node = node }, elected)));
    }

    [Fact]
    public async Task RetryThatHangs_IsCanceled_WhenAnotherNodeDelivers()
    {
        var (hanging, released) = (new TaskCompletionSource(), new TaskCompletionSource());
        await using var pair = await StartAsync("--Webhooks:AttemptSeconds=120");
        var id = await pair.AddAsync(WebhookFormat.Slack);
        pair.Mock.Respond = _ =>
        {
            if (!pair.Mock.Received.IsEmpty && hanging.TrySetResult()) released.Task.Wait(TimeSpan.FromMinutes(2));
            return new(503);
        };
        pair.ShowIncidents(Incident("a"));
        await Until.TrueAsync(() => hanging.Task.IsCompleted, "the retry hangs");

        var receiver = pair.S1.Parts.GetRequiredService<IncidentSender>().Receivers![0];
        pair.S2.Parts.GetRequiredService<DueAlerts>()
            .NoteDelivered(receiver, id, new([new(AlertStage.Opened, Incident("a"), "a")]));

        await Until.TrueAsync(async () => await DeliveriesAsync(pair.S1, id) is [], "s1 drops its alert");
        released.SetResult();
    }

    [Fact]
    public async Task ServerThatEchoesTheRequest_DoesNotPutTheUrlIntoTheLog()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        await using var pair = await StartAsync("--Webhooks:FirstRetryMs=600000", "--Webhooks:LongestRetrySeconds=600");
        var id = await pair.AddAsync(new WebhookSettings
        {
            Url = $"http://{listener.LocalEndpoint}/secret-path", Format = WebhookFormat.Slack,
        });
        pair.ShowIncidents(Incident("a"));

        using var connection = await listener.AcceptTcpClientAsync().WaitAsync(TimeSpan.FromSeconds(30));
        using var reader = new StreamReader(connection.GetStream());
        await connection.GetStream().WriteAsync(Encoding.ASCII.GetBytes($"{await reader.ReadLineAsync()}\r\n\r\n"));
        await Until.TrueAsync(async () => await DeliveriesAsync(pair.S1, id) is [{ Attempts: > 0 }], "it fails");

        Assert.DoesNotContain(pair.S1.Logged.Append((await DeliveriesAsync(pair.S1, id))[0].LastError!),
            line => line.Contains("secret-path", StringComparison.Ordinal));
    }

    [Fact]
    public async Task ChatReceiverOfEvents_GetsNoDuplicate_WhenAnotherNodeTakesOver()
    {
        await using var pair = await StartAsync();
        var id = await pair.AddAsync(WebhookFormat.Slack, WebhookContent.Events);
        var first = Sample.Event(1) with { At = DateTimeOffset.UtcNow };
        pair.S1.Agent.Append(first);
        pair.S2.Agent.Append(first, Sample.Event(2) with { At = DateTimeOffset.UtcNow });
        await KnowsAsync(pair.S2, id, first.Id);

        pair.ShowSenders(Running("s1") with { IsRunning = false }, Running("s2"));
        await pair.ReceivesAsync(2);

        Assert.Equal(["s1/5/1", "s1/5/2"], pair.Ids);
    }

    [Fact]
    public async Task DiskThatTakesNoWrites_DoesNotHoldBackOrRepeatAlerts()
    {
        await using var pair = await StartAsync();
        var id = await pair.AddAsync(WebhookFormat.Signed, WebhookContent.Incidents);
        Directory.CreateDirectory(pair.S1.StateFile("alert-ledger.json.new"));
        pair.S1.Parts.GetRequiredService<SqliteFile<WebhooksContext>>().Use(db => db.Database.ExecuteSqlRaw(
            "CREATE TRIGGER IsFull BEFORE INSERT ON Deliveries BEGIN SELECT RAISE(FAIL, 'disk is full'); END"));

        pair.ShowIncidents(Closed(Incident("a")));
        await KnowsAsync(pair.S2, id, "a", isResolved: true);

        Assert.Equal(["a/opened", "a/resolved"], pair.Ids);
    }

    [Fact]
    public async Task Pagerduty_IsTestedWithoutAPage_Retries429_AndGivesUpOn400UntilItIsResent()
    {
        const string Key = "0123456789abcdef0123456789abcdef";
        await using var pair = await StartAsync();
        var id = await pair.AddAsync(new WebhookSettings
        {
            Url = $"{pair.Mock.Origin}/v2/enqueue", Format = WebhookFormat.Pagerduty, Secret = Key,
        });
        pair.Mock.Respond = _ => new(pair.Mock.Received.Length switch { 1 => 429, 3 or 4 or 5 => 400, _ => 202 });
        using var tested = await pair.S1.Client.PostAsync($"{Route}/{id}/test", null);

        pair.ShowIncidents(Closed(Incident("a", EventSeverity.Critical)));
        await Until.TrueAsync(async () =>
            await DeliveriesAsync(pair.S1, id) is [{ State: DeliveryState.Dead }, _], "the resolution is given up");
        Assert.Equal([id], ReportOf(pair.S1)!.Failing.ToArray());
        var dead = (await DeliveriesAsync(pair.S1, id))[0];
        using var again = await pair.S1.Client.PostAsync($"{Route}/{id}/deliveries/{dead.Id}/redeliver", null);
        await KnowsAsync(pair.S1, id, "a", isResolved: true);

        Assert.Equal([null, "trigger", "trigger", "resolve", "resolve", "resolve", "resolve"],
            pair.Bodies.Select(body => (string?)body["event_action"]));
        Assert.Equal(["/v2/change/enqueue", "/v2/enqueue"], pair.Mock.Received.Select(one => one.Target).Distinct());
        Assert.All(pair.Bodies, body => Assert.Equal(Key, (string)body["routing_key"]!));
        Assert.All(pair.Bodies[1..], body => Assert.Equal($"{id}/a", (string)body["dedup_key"]!));
        var trigger = pair.Bodies[1];
        Assert.Equal(("critical", "reference"),
            ((string)trigger["payload"]!["severity"]!, (string)trigger["payload"]!["source"]!));
        Assert.EndsWith("/incidents/a", (string)trigger["links"]![0]!["href"]!, StringComparison.Ordinal);
        foreach (var path in new[] { Route, $"{Route}/{id}/deliveries", "/api/v1/audit" })
            Assert.DoesNotContain(Key, await pair.S1.Client.GetStringAsync(path), StringComparison.Ordinal);
        Assert.DoesNotContain(pair.S1.Logged, line => line.Contains(Key, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(WebhookContent.Incidents, 503)]
    [InlineData(WebhookContent.Incidents, 410)]
    [InlineData(WebhookContent.Events, 503)]
    public async Task FailingReceiver_IsReportedUntilItIsDisabled(WebhookContent content, int status)
    {
        await using var pair = await StartAsync();
        pair.Mock.Respond = _ => new(status);
        var id = await pair.AddAsync(WebhookFormat.Signed, content);
        pair.ShowIncidents(Incident("a"));
        pair.S1.Agent.Append(Sample.Event(1) with { At = DateTimeOffset.UtcNow });
        await Until.TrueAsync(() => ReportOf(pair.S1) is { Failing: [_] }, "s1 reports the receiver");

        using var changed = await pair.S1.Client.PutAsJsonAsync($"{Route}/{id}",
            new WebhookSettings { Url = $"{pair.Mock.Origin}/hook", Enabled = false }, ApiJson.Shared.WebhookSettings);

        await Until.TrueAsync(() => ReportOf(pair.S1) is { Receivers: 0, Failing: [] }, "the report clears");
        Assert.Equal(content, JsonSerializer.Deserialize(
            await changed.Content.ReadAsStringAsync(), ApiJson.Shared.Webhook)!.Content);
    }

    private static async Task<WebhookStatus> StatusAsync(ApiApplication api) =>
        (await api.GetAsync($"{Route}/status", ApiJson.Shared.PageWebhookStatus)).Items.Single();

    private static async Task<ImmutableArray<WebhookDelivery>> DeliveriesAsync(ApiApplication api, string id) =>
        (await api.GetAsync($"{Route}/{id}/deliveries", ApiJson.Shared.PageWebhookDelivery)).Items;
}
