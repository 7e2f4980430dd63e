using System.Net;

namespace Ha.Api.Tests;

/// <summary>The backup as a download.</summary>
public sealed class BackupTests
{
    private const string Passphrase = "correct horse battery";

    [Fact]
    public async Task Backup_NeedsAPassphraseAndBothPermissions_AndEachRequestIsAudited()
    {
        await using var api = await ApiApplication.StartAsync();
        var archive = api.StateFile("archive");
        await File.WriteAllTextAsync(archive, "encrypted");
        List<string> passphrases = [];
        api.Agent.OnBackup = request =>
        {
            passphrases.Add(request.Passphrase);
            return passphrases.Count == 1 ? new WrittenArchive(archive) : new ArchiveFailure("the disk is full");
        };

        foreach (var right in (string[])["administer", "configure"])
        {
            var user = await TokenUserTests.AddAsync(api.Client, $$"""{"name":"{{right}}","rights":["{{right}}"]}""");
            using var client = api.NewClient(user.Token);
            await ApiApplication.ProblemAsync(await PostAsync(client), HttpStatusCode.Forbidden, "forbidden");
        }

        await ApiApplication.ProblemAsync(
            await PostAsync(api.Client, "short"), HttpStatusCode.BadRequest, "malformed-request");
        using var download = await PostAsync(api.Client);
        var failure = await ApiApplication.ProblemAsync(
            await PostAsync(api.Client), HttpStatusCode.Conflict, "backup-failed");

        Assert.Equal("encrypted", await download.Content.ReadAsStringAsync());
        Assert.Equal("attachment", download.Content.Headers.ContentDisposition?.DispositionType);
        Assert.Equal([Passphrase, Passphrase], passphrases);
        Assert.Equal("the disk is full", failure.Detail);
        (string, int)[] expected =
            [("administer", 403), ("configure", 403), ("operator", 200), ("operator", 400), ("operator", 409)];
        await Until.TrueAsync(async () => (await api.GetAsync("/api/v1/audit", HaJson.Default.PageAuditEntry)).Items
            .Where(static entry => entry.Request == "POST /api/v1/backups")
            .Select(static entry => (entry.Actor, entry.Status)).Order().SequenceEqual(expected),
            "the audit log has each request");
        Assert.DoesNotContain(Passphrase, await api.Client.GetStringAsync("/api/v1/audit/export")
            + string.Concat(api.Logged), StringComparison.Ordinal);
    }

    [Fact]
    public async Task SupportBundle_NeedsThePermissionToConfigure_AndReportsTheAgentsFailure()
    {
        const string Route = "/api/v1/support-bundles";
        await using var api = await ApiApplication.StartAsync();
        var user = await TokenUserTests.AddAsync(api.Client, """{"name":"anna","rights":["operate","administer"]}""");
        using var lesser = api.NewClient(user.Token);
        var archive = api.StateFile("archive");
        await File.WriteAllTextAsync(archive, "bundle");

        await ApiApplication.ProblemAsync(await lesser.PostAsync(Route, null), HttpStatusCode.Forbidden, "forbidden");
        await ApiApplication.ProblemAsync(
            await api.Client.PostAsync(Route, null), HttpStatusCode.Conflict, "backup-failed");
        api.Agent.SupportBundle = new WrittenArchive(archive);
        using var download = await api.Client.PostAsync(Route, null);

        Assert.Equal("bundle", await download.Content.ReadAsStringAsync());
        Assert.EndsWith(".tar.gz", download.Content.Headers.ContentDisposition?.FileNameStar, StringComparison.Ordinal);
    }

    [Fact]
    public async Task NpmImport_NeedsThePermissionToConfigure_AndIsBounded()
    {
        const string Route = "/api/v1/appliance/npm-imports?servers=app=192.168.1.11";
        const string Result = """{"document":"{}","report":[]}""";
        await using var api = await ApiApplication.StartAsync();
        var user = await TokenUserTests.AddAsync(api.Client, """{"name":"anna","rights":["operate","administer"]}""");
        using var lesser = api.NewClient(user.Token);
        using ByteArrayContent archive = new([1]), large = new(new byte[NpmUpload.MaxBytes + 1]);
        api.Agent.SupportBundle = new WrittenArchive(api.StateFile("result"));
        await File.WriteAllTextAsync(api.StateFile("result"), Result);

        using var refused = await lesser.PostAsync(Route, archive);
        using var converted = await api.Client.PostAsync(Route, archive);
        using var request = new HttpRequestMessage(HttpMethod.Post, Route) { Content = large };
        request.Headers.ExpectContinue = true;
        using var rejected = await api.Client.SendAsync(request);

        Assert.Equal((HttpStatusCode.Forbidden, Result, HttpStatusCode.RequestEntityTooLarge),
            (refused.StatusCode, await converted.Content.ReadAsStringAsync(), rejected.StatusCode));
    }

    private static Task<HttpResponseMessage> PostAsync(HttpClient client, string passphrase = Passphrase) =>
        client.PostAsync("/api/v1/backups", CommandTests.Json($$"""{"passphrase":"{{passphrase}}"}"""));
}
