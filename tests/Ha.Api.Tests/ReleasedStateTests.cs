using System.Net;
using System.Text.Json.Nodes;
using Ha.Api.Alerts.Silences;
using Ha.Api.Alerts.Webhooks;
using Ha.Api.Infrastructure.Storage;
using Ha.Api.LoadBalancing.Requests;
using Ha.Api.Monitoring.Incidents;
using Ha.Api.Tests.Statistics;
using Microsoft.Extensions.DependencyInjection;

namespace Ha.Api.Tests;

/// <summary>What the API of a released version has left on disk (tests/releases) is served as it was.</summary>
public sealed class ReleasedStateTests
{
    private const string Token = "ha_dWYam0DsvjUh_9UkntRg6kyIg3__XROKm_-uC750mOk";
    private const string Webhooks = "/api/v1/webhooks";

    [Fact]
    public async Task Of046c8d14_Token_Events_Operations_AndWebhooks_AreThere()
    {
        await using var receiver = await Receiver.StartAsync();
        // The files are as old as the release: nothing of them may be out of date here.
        await using var api = await ApiApplication.StartAsync(
            ["--Api:HistoryDays=36500", "--Webhooks:AllowLoopback=true"], withAgent: false,
            before: api => Restore(api, "046c8d14"));
        using var client = api.NewClient(Token);

        Assert.False(File.Exists(api.StateFile("first-token")));
        var events = await ReadAsync(client, "/api/v1/events?limit=500", HaJson.Default.PageClusterEvent);
        Assert.Equal(134, events.Items.Length);
        var operations = await ReadAsync(client, "/api/v1/operations", HaJson.Default.PageCommandSnapshot);
        Assert.Equal(9, operations.Items.Length);

        var webhooks = (await ReadAsync(client, Webhooks, ApiJson.Shared.PageWebhook)).Items;
        Assert.Equal([0, 21], webhooks.Select(one => one.Pending + one.DeadLetters));
        var pager = webhooks[0];
        using var changed = await client.PutAsync($"{Webhooks}/{pager.Id}",
            CommandTests.Json($$"""{"url":"{{receiver.Url}}","minimumSeverity":"warning"}"""));
        Assert.Equal(HttpStatusCode.OK, changed.StatusCode);
        using var tested = await client.PostAsync($"{Webhooks}/{pager.Id}/test", null);
        var message = Assert.Single(receiver.Received);
        Assert.Equal(WebhookRequest.Sign(
            "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw", message.Id, message.Timestamp, message.Body), message.Signature);
        Assert.DoesNotContain(api.Logged, line => line.Contains("damaged", StringComparison.Ordinal));
    }

    [Fact]
    public async Task OfDb4ea691_Users_AuditLog_Events_Operations_AndWebhooks_AreThere()
    {
        await using var api = await ApiApplication.StartAsync(
            ["--Api:HistoryDays=36500"], withAgent: false, before: api => Restore(api, "db4ea691"));
        using var anna = api.NewClient("ha_Qy-qWqqklpDCwrgI-AKOgjbKdkRanQIAv1-W03px8Ic");
        using var removed = api.NewClient("ha_0WhE4DJ45eDxykJAloo0QdWnwrgobr-0RdvQExaL6zs");

        var users = await api.GetAsync("/api/v1/users", HaJson.Default.PagePerson);
        Assert.Equal(["anna: Read Operate Configure", "prometheus: Read"],
            users.Items.Select(static user => $"{user.Name}: {string.Join(' ', user.Rights)}"));
        Assert.Equal("anna", (await ReadAsync(anna, "/api/v1/session", HaJson.Default.Caller)).Name);
        using var refused = await removed.GetAsync("/api/v1/session");
        Assert.Equal(HttpStatusCode.Unauthorized, refused.StatusCode);

        var audit = (await api.GetAsync("/api/v1/audit", HaJson.Default.PageAuditEntry)).Items;
        Assert.Equal([202, 403, 202, 202, 201, 201, 204, 201, 201, 201], audit.Select(static entry => entry.Status));
        Assert.Equal((10, "anna", "PUT /api/v1/nodes/s2/mode", "disk replacement"),
            (audit[0].Id, audit[0].Actor, audit[0].Request, audit[0].Reason));

        var events = await ReadAsync(anna, "/api/v1/events?limit=500", HaJson.Default.PageClusterEvent);
        Assert.Equal(82, events.Items.Length);
        var operations = await ReadAsync(anna, "/api/v1/operations", HaJson.Default.PageCommandSnapshot);
        Assert.Equal(
            [CommandKind.Standby, CommandKind.Move, CommandKind.Move, CommandKind.SetServer, CommandKind.Configure],
            operations.Items.Select(static operation => operation.Kind));
        var webhooks = (await ReadAsync(anna, Webhooks, ApiJson.Shared.PageWebhook)).Items;
        Assert.Equal(
            [("https://pager.example/hook", WebhookFormat.Signed), ("https://chat.example/hook", WebhookFormat.Slack)],
            webhooks.Select(static webhook => (webhook.Url, webhook.Format)));
        Assert.DoesNotContain(api.Logged, line => line.Contains("damaged", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Of0ed38202_Accounts_Tokens_SingleSignOn_AlertSettings_AndTheirHistory_AreThere()
    {
        await using var api = await ApiApplication.StartAsync(
            ["--Api:HistoryDays=36500"], withAgent: false, before: api => Restore(api, "0ed38202"));
        using var signIn = await api.Anonymous.PostAsync(
            "/auth/v1/password", CommandTests.Json("""{"name":"anna","password":"correct horse battery"}"""));
        using var anna = api.NewClient((string?)JsonNode.Parse(await signIn.Content.ReadAsStringAsync())!["token"]);
        using var fencing = api.NewClient("ha_AM9TcKADj91cmzp0M_WuH5u5nu0zwdj3lRXj2lHvu7w");

        Assert.Equal(["anna administrator", "oscar operator"],
            (await ItemsAsync("accounts")).Select(static user => $"{user!["name"]} {user["role"]}"));
        Assert.NotNull(Assert.Single(await ItemsAsync("users"))!["expiresAt"]);
        Assert.Equal(HttpStatusCode.OK, (await fencing.GetAsync("/api/v1/session")).StatusCode);
        Assert.Equal("noc", (string?)(await JsonAsync("single-sign-on"))["settings"]!["groups"]![0]!["group"]);
        var alerts = await JsonAsync("alert-settings");
        Assert.Equal("mail.example.test", (string?)alerts["mail"]!["server"]!["host"]);
        Assert.NotNull(alerts["deadMansSwitch"]!["url"]);
        Assert.Equal(["chat", "pager"], (await ItemsAsync("webhooks")).Select(static one => $"{one!["name"]}").Order());
        Assert.Equal(138, (await ItemsAsync("events?limit=500")).Count);
        Assert.Equal(6, (await ItemsAsync("operations")).Count);
        Assert.Equal(11, (await ItemsAsync("audit")).Count(static entry => (long)entry!["id"]! <= 11));
        Assert.DoesNotContain(api.Logged, line => line.Contains("damaged", StringComparison.Ordinal));

        async Task<JsonNode> JsonAsync(string path) => JsonNode.Parse(await anna.GetStringAsync($"/api/v1/{path}"))!;
        async Task<JsonArray> ItemsAsync(string path) => (await JsonAsync(path))["items"]!.AsArray();
    }

    // These two expire by the clock, so they are read without the program.
    [Fact]
    public void Of0ed38202_StatisticsAndIncidents_AreThere()
    {
        using var node = new StatisticsNode("s1") { Now = 1798553340 };
        var directory = Directory.CreateDirectory(Path.GetDirectoryName(node.Path)!).FullName;
        foreach (var name in (string[])["statistics.db", "incidents.db"])
            File.Copy(Path.Combine(StateOf("0ed38202"), name), Path.Combine(directory, name));
        using var incidents = DatabaseFiles.At<IncidentsContext>(
            Path.Combine(directory, "incidents.db"), IncidentsMigrations.All, node);
        var range = StatisticsRange.All[0];

        var owners = Assert.Single(node.Reader.Owners(range).Items).Periods;
        var servers = node.Reader.Report(StatisticsSubject.Service("shop"), range).Series
            .Single(static series => series.Metric == StatisticsMetric.Servers);
        var archive = incidents.Use(static stored => stored.Load());

        Assert.Equal(["s1", "s2"], node.Store.Origins().Order());
        Assert.Equal((1798553230, 1798553340), (owners[0].From.ToUnixTimeSeconds(), owners[^1].To.ToUnixTimeSeconds()));
        Assert.Equal(1, servers.Values.Max());
        Assert.Equal([IncidentKind.Failure, IncidentKind.Switchover, IncidentKind.Drill, IncidentKind.Failure],
            archive.Incidents.Values.OrderBy(static one => one.Id).Select(static one => one.Incident.Kind));
        Assert.Equal(2, archive.Starts.Count);
    }

    [Theory]
    [InlineData("ec1721ea", "anna oscar", 188, 17, 11)]
    [InlineData("d9006713", "anna oscar", 309, 23, 13)]
    [InlineData("ea04d9aa", "anna lena oscar", 294, 22, 15)]
    public async Task OfLaterReleases_UsersReceiversAndTheirHistory_AreThere(
        string release, string users, int events, int operations, int audited)
    {
        await using var api = await ApiApplication.StartAsync(
            ["--Api:HistoryDays=36500"], withAgent: false, before: api => Restore(api, release));
        using var signIn = await api.Anonymous.PostAsync(
            "/auth/v1/password", CommandTests.Json("""{"name":"anna","password":"correct horse battery"}"""));
        using var anna = api.NewClient((string?)JsonNode.Parse(await signIn.Content.ReadAsStringAsync())!["token"]);

        Assert.Equal(users.Split(' '), (await ItemsAsync("accounts")).Select(static user => $"{user!["name"]}"));
        Assert.Equal(["chat", "pager"], (await ItemsAsync("webhooks")).Select(static one => $"{one!["name"]}").Order());
        Assert.Equal(events, (await ItemsAsync("events?limit=500")).Count);
        Assert.Equal(operations, (await ItemsAsync("operations")).Count);
        Assert.Equal(audited, (await ItemsAsync("audit")).Count(entry => (long)entry!["id"]! <= audited));
        Assert.DoesNotContain(api.Logged, line => line.Contains("damaged", StringComparison.Ordinal));

        async Task<JsonArray> ItemsAsync(string path) =>
            JsonNode.Parse(await anna.GetStringAsync($"/api/v1/{path}"))!["items"]!.AsArray();
    }

    [Fact]
    public async Task OfEa04d9aa_LimitedUser_SignsIn_AndKeepsTheLimit()
    {
        await using var api = await ApiApplication.StartAsync(
            withAgent: false, before: api => Restore(api, "ea04d9aa"));
        using var signIn = await api.Anonymous.PostAsync(
            "/auth/v1/password", CommandTests.Json("""{"name":"lena","password":"a third password"}"""));
        using var lena = api.NewClient((string?)JsonNode.Parse(await signIn.Content.ReadAsStringAsync())!["token"]);

        var limit = JsonNode.Parse(await lena.GetStringAsync("/api/v1/session"))!["limit"];
        using var audit = await lena.GetAsync("/api/v1/audit");

        Assert.Equal("""{"services":["shop"],"hosts":["*.example.test"]}""", limit?.ToJsonString());
        Assert.Equal(HttpStatusCode.Forbidden, audit.StatusCode);
    }

    // They expire by the clock, so REST would not list them.
    [Theory]
    [InlineData("d9006713")]
    [InlineData("ea04d9aa")]
    public async Task OfLaterReleases_Silences_AreThere(string release)
    {
        await using var api = await ApiApplication.StartAsync(withAgent: false, before: api => Restore(api, release));
        var silences = api.Parts.GetRequiredService<SilenceStore>().Known;

        Assert.Equal([(SilenceKind.Node, "s2", "new disk"), (SilenceKind.Service, "shop", "new shop")],
            silences.Select(static one => (one.Kind, one.Target, one.Reason)));
    }

    [Fact]
    public void OfEc1721ea_RequestLogStatisticsAndIncidents_AreThere()
    {
        using var node = new StatisticsNode("s1") { Now = 1798710000 };
        var directory = Directory.CreateDirectory(Path.GetDirectoryName(node.Path)!).FullName;
        foreach (var name in (string[])["statistics.db", "incidents.db"])
            File.Copy(Path.Combine(StateOf("ec1721ea"), name), Path.Combine(directory, name));
        using var incidents = DatabaseFiles.At<IncidentsContext>(
            Path.Combine(directory, "incidents.db"), IncidentsMigrations.All, node);
        using var log = new RequestStore(new() { StateDirectory = Path.GetDirectoryName(StateOf("ec1721ea"))! }, node);

        var own = Assert.Single(log.Search(new() { Service = "old", Limit = 9 }, "s1", null, default).Items);
        var copied = Assert.Single(log.Search(new() { Service = "closed", Limit = 9 }, "s1", "s2", default).Items);

        Assert.Equal(("s1", "192.168.1.10", 301, "/moved?page=2"), (own.Node, own.Client, own.Status, own.Path));
        Assert.Equal(("s2", 503), (copied.Node, copied.Status));
        Assert.Equal(["s1", "s2"], node.Store.Origins().Order());
        Assert.Equal(7, incidents.Use(static stored => stored.Load()).Incidents.Count);
    }

    private static string StateOf(string release) =>
        Path.Combine(AppContext.BaseDirectory, $"releases/{release}/var/lib/ha-api/api");

    private static void Restore(ApiApplication api, string release)
    {
        Directory.CreateDirectory(api.StateFile(""));
        foreach (var file in Directory.EnumerateFiles(StateOf(release)))
        {
            var copy = api.StateFile(Path.GetFileName(file));
            File.Copy(file, copy);
            File.SetUnixFileMode(copy, UnixFileMode.UserRead | UnixFileMode.UserWrite);
        }
    }

    private static async Task<T> ReadAsync<T>(
        HttpClient client, string path, System.Text.Json.Serialization.Metadata.JsonTypeInfo<T> type) =>
        System.Text.Json.JsonSerializer.Deserialize(await client.GetStringAsync(path), type)!;
}
