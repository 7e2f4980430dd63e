using Ha.Api.Access.Audit;
using Ha.Api.Infrastructure.Storage;
using Microsoft.Extensions.DependencyInjection;

namespace Ha.Api.Tests;

/// <summary>Each audit log entry names its target and the change, and contains no secret.</summary>
[Trait(Category.Name, Category.Ci)]
public sealed class AuditTargetTests : IAsyncLifetime
{
    private ApiApplication api = null!;
    private int logged;

    public async ValueTask InitializeAsync()
    {
        api = await ApiApplication.StartAsync(["--Webhooks:AllowLoopback=true", "--Webhooks:MailServer=127.0.0.1:9"],
            before: application =>
                CanaryCluster.Plant(application.Agent, $"{application.RuntimeDirectory}/haproxy.cfg"));
        api.Parts.GetRequiredService<SqliteFile<AuditContext>>().Use(static _ => true);
    }

    public async ValueTask DisposeAsync() => await api.DisposeAsync();

    [Fact]
    public async Task UserEntries_HaveTheNameAndThePermissions_ButNoToken()
    {
        var user = await TokenUserTests.AddAsync(api.Client, """{"name":"anna","rights":["operate"]}""");
        var created = await NextEntryAsync();
        var path = $"users/{user.Id}";
        using var anna = api.NewClient(user.Token);
        var denied = await SendAsync("DELETE", path, client: anna);
        var exceeding = await SendAsync("PUT", path, """{"name":"anna","rights":["fence"]}""");
        var changed = await SendAsync("PUT", path, """{"name":"berta","rights":["configure"]}""");
        var renewed = await SendAsync("POST", $"{path}/token");
        var deleted = await SendAsync("DELETE", path);

        Assert.All([created, denied, exceeding], entry => Assert.Equal(new("user", "anna", user.Id), entry.Target));
        Assert.All([changed, renewed, deleted], entry => Assert.Equal(new("user", "berta", user.Id), entry.Target));
        AssertChanges(created, new AuditChange("permissions", null, "read, operate"));
        Assert.Equal((403, 403), (denied.Status, exceeding.Status));
        AssertChanges(exceeding, new("name", null, "anna"), new("permissions", null, "read, fence"));
        AssertChanges(changed, new("permissions", "read, operate", "read, configure"), new("name", "anna", "berta"));
        AssertChanges(renewed, new AuditChange("token", null, "changed"));
        AssertChanges(deleted, new AuditChange("permissions", "read, configure"));
        Assert.DoesNotContain(user.Token!, await EverythingAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task ReceiverEntries_HaveTheHost_ButNeitherUrlNorSecret()
    {
        using var reader = api.NewClient((await TokenUserTests.AddAsync(api.Client, """{"name":"viewer"}""")).Token);
        await NextEntryAsync();
        var created = await SendAsync("POST", "webhooks",
            """{"url":"http://127.0.0.1:9/hidden1?key=hidden2","enabled":false}""");
        var id = created.Target!.Id;
        var changed = await SendAsync("PUT", $"webhooks/{id}",
            """{"url":"http://localhost:9/hidden3","enabled":false,"secret":"hidden4-0123456789-0123456789"}""");
        var denied = await SendAsync("DELETE", $"webhooks/{id}", client: reader);
        var deleted = await SendAsync("DELETE", $"webhooks/{id}");
        var rejected = await SendAsync("POST", "webhooks", """{"url":"http://anna:hidden5@localhost/hidden6"}""");
        var mail = await SendAsync("POST", "webhooks",
            """{"url":"mailto:hidden7@pager.example","format":"mail","enabled":false}""");

        Assert.Equal([201, 200, 403, 204, 400, 201],
            new[] { created, changed, denied, deleted, rejected, mail }.Select(static entry => entry.Status));
        Assert.Equal(new("receiver", "127.0.0.1", id), created.Target);
        Assert.All([changed, denied, deleted], entry => Assert.Equal(new("receiver", "localhost", id), entry.Target));
        AssertChanges(changed,
            new("host", "127.0.0.1", "localhost"), new("url", null, "changed"), new("secret", null, "changed"));
        Assert.Equal(("localhost", "pager.example"), (rejected.Target!.Name, mail.Target!.Name));
        Assert.DoesNotContain("hidden", await EverythingAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task ReceiverWithAnUnknownScheme_IsLoggedWithoutItsHost()
    {
        var rejected = await SendAsync("POST", "webhooks", """{"url":"ntfy://hidden-topic"}""");

        Assert.Equal((400, new AuditTarget("receiver")), (rejected.Status, rejected.Target));
        Assert.DoesNotContain("hidden", await EverythingAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task RequestWithAnUpperCasePath_IsLogged()
    {
        using var response = await api.Client.PostAsync("/API/v1/users", CommandTests.Json("""{"name":"anna"}"""));

        Assert.Equal(201, (await NextEntryAsync()).Status);
    }

    [Fact]
    public async Task EverythingThatAReaderCauses_IsAMinorEntry()
    {
        using var reader = api.NewClient((await TokenUserTests.AddAsync(api.Client, """{"name":"viewer"}""")).Token);
        var created = await NextEntryAsync();
        var denied = await SendAsync("DELETE", "users/x", client: reader);
        var signedOut = await SendAsync("PUT", "sign-outs/x", client: reader);

        Assert.Equal([(201, false), (403, true), (204, true)], new[] { created, denied, signedOut }
            .Select(static entry => (entry.Status, AuditKey.Parse(entry.Uid)!.Value.Tag >= AuditKey.FirstMinorTag)));
    }

    [Fact]
    public async Task CommandEntries_HaveTheTargetAndTheRequestedState_AlsoInTheCsv()
    {
        var standby = await SendAsync("PUT", "nodes/s1/mode", """{"mode":"standby","force":true}""");
        var move = await SendAsync("POST", "takeovers", $$"""{"group":"{{Sample.Group}}","to":"s2"}""");
        var oversized = await SendAsync("PUT", $"haproxy/servers/app/{new string('x', 2000)}/state", "{}");
        var drain = await SendAsync("PUT", "haproxy/servers/=app/one/state", """{"state":"drain","weight":5}""");

        Assert.Equal(new("node", "s1"), standby.Target);
        AssertChanges(standby, new("mode", "active", "standby"), new("force", null, "true"));
        Assert.Equal(new("group", Sample.Group), move.Target);
        AssertChanges(move, new AuditChange("node", "s1", "s2"));
        Assert.All([oversized.Target!.Name!, oversized.What, oversized.Request],
            static text => Assert.InRange(text.Length, 1, 1100));
        Assert.Equal(new("server", "=app/one"), drain.Target);
        AssertChanges(drain, new("state", null, "drain"), new("weight", null, "5"));
        Assert.DoesNotContain("  ", drain.What, StringComparison.Ordinal);

        var lines = (await api.Client.GetStringAsync("/api/v1/audit/export")).Split("\r\n");
        var cells = lines[0].Split(',').Zip(lines[1].Split(',')).ToDictionary();
        Assert.StartsWith("time,actor,from,for,what,reason,request,status,", lines[0], StringComparison.Ordinal);
        Assert.Equal(("server", "'=app/one"), (cells["targetKind"], cells["target"]));
        Assert.Contains("drain", cells["changes"], StringComparison.Ordinal);
    }

    [Fact]
    public async Task ConfigurationEntries_HaveTheVersionAndTheChangedPlaces_ButNoValue()
    {
        api.Client.DefaultRequestHeaders.IfMatch.Add(new("\"1.0\""));
        var replaced = await SendAsync("PUT", "configuration", CanaryCluster.Document.Replace("kanarPwd", "hidden1"));
        api.Client.DefaultRequestHeaders.IfMatch.Clear();
        var rolledBack = await SendAsync("POST", "configuration/rollback", """{"version":"1.0"}""");

        Assert.Equal(new("configuration", "1.0"), replaced.Target);
        var change = Assert.Single(replaced.Changes!.Value);
        Assert.EndsWith("/parameters/pwd", change.Name, StringComparison.Ordinal);
        Assert.Equal((null, "changed"), (change.Old, change.New));
        Assert.Equal(("configuration", "1.0"), (rolledBack.Target!.Kind, Assert.Single(rolledBack.Changes!.Value).New));
        Assert.DoesNotMatch("hidden|kanar", await EverythingAsync());
    }

    private static void AssertChanges(AuditEntry entry, params AuditChange[] expected) =>
        Assert.Equal(expected, (entry.Changes ?? []).ToArray());

    private async Task<string> EverythingAsync() =>
        await api.Client.GetStringAsync("/api/v1/audit") + await api.Client.GetStringAsync("/api/v1/audit/export");

    private async Task<AuditEntry> SendAsync(string method, string path, string? body = null, HttpClient? client = null)
    {
        using var request = new HttpRequestMessage(new(method), $"/api/v1/{path}");
        if (body is not null) request.Content = CommandTests.Json(body);
        using var response = await (client ?? api.Client).SendAsync(request);
        return await NextEntryAsync();
    }

    // A request is logged after its response has been sent.
    private async Task<AuditEntry> NextEntryAsync()
    {
        ImmutableArray<AuditEntry> entries = [];
        await Until.TrueAsync(async () =>
            (entries = (await api.GetAsync("/api/v1/audit", HaJson.Default.PageAuditEntry)).Items).Length > logged,
            "the request is logged");
        logged = entries.Length;
        return entries.MaxBy(static entry => entry.Id)!;
    }
}
