using System.Net;
using System.Net.Http.Json;
using Ha.Api.Alerts.Settings;
using Microsoft.Extensions.DependencyInjection;

namespace Ha.Api.Tests;

/// <summary>The alert settings through REST.</summary>
[Collection(ReadOnlyApi.Name)]
public sealed class AlertSettingsTests(SharedApi shared)
{
    private const string Path = "/api/v1/alert-settings";
    private const string Login = """{"host":"127.0.0.1","port":2525,"user":"ha","password":"hidden-password"}""";

    [Theory]
    [InlineData("mail-server", """{"host":null}""", "/host")]
    [InlineData("mail-server", """{"host":"mail.example:25"}""", "/host")]
    [InlineData("mail-server", """{"host":"smtp://mail.example"}""", "/host")]
    [InlineData("mail-server", """{"host":"127.0.0.1"}""", "/host")]
    [InlineData("mail-server", """{"host":"::1"}""", "/host")]
    [InlineData("mail-server", """{"host":"m.example","port":0}""", "/port")]
    [InlineData("mail-server", """{"host":"m.example","from":"nobody"}""", "/from")]
    [InlineData("mail-server", """{"host":"m.example","tls":"none","user":"a","password":"b"}""", "/tls")]
    [InlineData("mail-server", """{"host":"m.example","user":"a\r\n","password":"b"}""", "/user")]
    [InlineData("mail-server", """{"host":"m.example","user":"a"}""", "/password")]
    [InlineData("mail-server", """{"host":"m.example","password":"b"}""", "/password")]
    [InlineData("mail-server", """{"host":"m.example","caCertificates":"text"}""", "/caCertificates")]
    [InlineData("mail-server",
        """{"host":"m.example","caCertificates":"-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----"}""",
        "/caCertificates")]
    [InlineData("dashboard-url", """{"url":"javascript:alert(1)"}""", "/url")]
    [InlineData("dashboard-url", """{"url":"https://ha.example/?a=b"}""", "/url")]
    [InlineData("dashboard-url", """{"url":null}""", "/url")]
    [InlineData("dead-mans-switch", """{"url":null}""", "/url")]
    [InlineData("dead-mans-switch", """{"url":"mailto:a@example.com"}""", "/url")]
    [InlineData("dead-mans-switch", """{"url":"https://monitor.example/***"}""", "/url")]
    public async Task InvalidValue_IsRejectedWithItsField(string setting, string body, string field) =>
        Assert.Equal(field, await RejectedFieldAsync(shared.Api, setting, body));

    [Fact]
    public async Task DeadMansSwitchOnThisNode_IsRejected_AndNoneCanBeTested()
    {
        Assert.Equal("/url",
            await RejectedFieldAsync(shared.Api, "dead-mans-switch", $$"""{"url":"{{shared.Api.Address}}"}"""));
        using var tested = await shared.Api.Client.PostAsync($"{Path}/dead-mans-switch/test", null);
        await ApiApplication.ProblemAsync(tested, HttpStatusCode.Conflict, "conflict");
    }

    [Fact]
    public async Task MailServer_OverridesTheNodesOptions_AndKeepsItsPasswordOnlyForTheSameLogin()
    {
        await using var api = await ApiApplication.StartAsync(
            ["--Webhooks:AllowLoopback=true", "--Webhooks:MailServer=localhost"]);
        var own = new MailStatus(SettingSource.Node, new() { Host = "localhost", Port = 25, Tls = MailTlsMode.None });
        Assert.Equal(own, (await GetAsync(api)).Mail);

        Assert.Equal(
            new(SettingSource.Cluster,
                new() { Host = "127.0.0.1", Port = 2525, Tls = MailTlsMode.StartTls, User = "ha" }),
            (await PutAsync(api, "mail-server", Login)).Mail);
        await PutAsync(api, "mail-server", """{"host":"127.0.0.1","port":2525,"user":"ha","from":"a@example.com"}""");
        Assert.Equal("hidden-password", api.Parts.GetRequiredService<AlertSettingsStore>().MailServer!.Password);
        foreach (var changed in new[]
        {
            """{"host":"localhost","port":2525,"user":"ha"}""", """{"host":"127.0.0.1","user":"ha"}""",
            """{"host":"127.0.0.1","port":2525,"user":"other"}""",
        })
        {
            Assert.Equal("/password", await RejectedFieldAsync(api, "mail-server", changed));
        }

        using var removed = await api.Client.DeleteAsync($"{Path}/mail-server");
        Assert.Equal(own, (await GetAsync(api)).Mail);
        var entries = await AuditAsync(api, 6);
        Assert.All(entries, entry => Assert.Equal(new("setting", "mail-server"), entry.Target));
        Assert.Contains(new("password", null, "changed"), entries[0].Changes!.Value);
        Assert.Equal(new("from", null, "a@example.com"), Assert.Single(entries[1].Changes!.Value));
        Assert.Contains(new("host", "127.0.0.1"), entries[5].Changes!.Value);
        await AssertNoSecretAsync(api);

        using var user = api.NewClient(
            (await TokenUserTests.AddAsync(api.Client, """{"name":"anna","rights":["operate"]}""")).Token);
        using var read = await user.GetAsync(Path);
        using var written = await user.PutAsync($"{Path}/mail-server", CommandTests.Json(Login));
        Assert.All([read, written], response => Assert.Equal(HttpStatusCode.Forbidden, response.StatusCode));
    }

    [Fact]
    public async Task SettingsAndTheLastCall_ReachEveryNode()
    {
        await using var monitor = await ServiceMock.StartAsync(HttpMethod.Get);
        await using var s1 = await ApiApplication.StartAsync(["--Webhooks:AllowLoopback=true"]);
        await using var s2 = await ApiApplication.StartAsync(["--Webhooks:AllowLoopback=true"],
            before: application => application.Agent.Show(Sample.Cluster(node: "s2")));
        s1.Agent.Peers.Add(s2.Agent);
        s2.Agent.Peers.Add(s1.Agent);
        var links = s1.Parts.GetRequiredService<IncidentLinks>();
        Assert.Matches("^https://[^/]+:8080/incidents/i1$", links.UrlOf("i1"));

        await PutAsync(s2, "dashboard-url", """{"url":"https://ha.example/cluster/"}""");
        var set = await PutAsync(s2, "dead-mans-switch", $$"""{"url":"{{monitor.Origin}}/hidden-key"}""");
        await Until.TrueAsync(async () => (await GetAsync(s2)).DeadMansSwitch.LastCall is { Node: "s1", Status: 200 },
            "s2 shows the call of s1");

        Assert.Equal("https://ha.example/cluster/incidents/s1%2F7", links.UrlOf("s1/7"));
        Assert.Equal($"{monitor.Origin}/***", set.DeadMansSwitch.Url);
        var kept = await PutAsync(s2, "dead-mans-switch", $$"""{"url":"{{set.DeadMansSwitch.Url}}"}""");
        Assert.NotNull(kept.DeadMansSwitch.LastCall);
        using var tested = await s2.Client.PostAsync($"{Path}/dead-mans-switch/test", null);
        var call = (await tested.Content.ReadFromJsonAsync(HaJson.Default.CheckIn))!;
        Assert.Equal(("s2", 200, null), (call.Node, call.Status, call.Error));
        Assert.All(monitor.Received, request => Assert.Equal("/hidden-key", request.Target));
        await AuditAsync(s2, 4);
        await AssertNoSecretAsync(s2);

        using var noSwitch = await s2.Client.DeleteAsync($"{Path}/dead-mans-switch");
        using var noUrl = await s2.Client.DeleteAsync($"{Path}/dashboard-url");
        await Until.TrueAsync(async () => await GetAsync(s1) is
            { DeadMansSwitch.State: DeadMansSwitchState.Off, Dashboard.Source: SettingSource.Default }, "s1 follows");
    }

    internal static async Task<AlertSettingsOverview> PutAsync(ApiApplication api, string setting, string body)
    {
        using var response = await api.Client.PutAsync($"{Path}/{setting}", CommandTests.Json(body));
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync());
        return (await response.Content.ReadFromJsonAsync(HaJson.Default.AlertSettingsOverview))!;
    }

    private static Task<AlertSettingsOverview> GetAsync(ApiApplication api) =>
        api.GetAsync(Path, HaJson.Default.AlertSettingsOverview);

    private static async Task<string> RejectedFieldAsync(ApiApplication api, string setting, string body)
    {
        using var response = await api.Client.PutAsync($"{Path}/{setting}", CommandTests.Json(body));
        var problem = await ApiApplication.ProblemAsync(response, HttpStatusCode.BadRequest, "malformed-request");
        return Assert.Single(problem.Errors).Pointer;
    }

    // A request is logged after its response has been sent.
    private static async Task<List<AuditEntry>> AuditAsync(ApiApplication api, int count)
    {
        ImmutableArray<AuditEntry> entries = [];
        await Until.TrueAsync(async () =>
            (entries = (await api.GetAsync("/api/v1/audit", HaJson.Default.PageAuditEntry)).Items).Length == count,
            "the requests are logged");
        return [.. entries.OrderBy(static entry => entry.Id)];
    }

    private static async Task AssertNoSecretAsync(ApiApplication api) => Assert.DoesNotContain("hidden-",
        await api.Client.GetStringAsync(Path) + await api.Client.GetStringAsync("/api/v1/audit")
        + string.Concat(api.Logged), StringComparison.Ordinal);
}
