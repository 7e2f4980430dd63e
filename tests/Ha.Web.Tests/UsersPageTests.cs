using Ha.Web.Client;
using Microsoft.AspNetCore.Http;
using Microsoft.Playwright;

namespace Ha.Web.Tests;

/// <summary>Who may come in, what they may do, and what they did.</summary>
public sealed class UsersPageTests(Browser browser, DashboardSite site) : DashboardScenario(browser, site)
{
    private static readonly Person Anna = new()
    {
        Id = "p-1", Name = "anna", Rights = [Right.Read, Right.Operate], TokenSince = DateTimeOffset.UtcNow.AddDays(-3),
    };

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task SomebodyGetsAToken_ItIsShownOnce()
    {
        First.People = Second.People = [Anna];
        Answer(_ => Results.Json(Anna with { Name = "bert", Token = "ha_new" }, ApiSession.Json, statusCode: 201));
        var page = await OpenAsync("/people");
        await Assertions.Expect(page.GetByText("anna")).ToBeVisibleAsync();
        await page.AssertAccessibleAsync("one person");

        await page.GetByLabel("Token name").FillAsync("bert");
        await page.GetByLabel("New token").GetByLabel("Fence").CheckAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Create token …" }).ClickAsync();
        var dialog = page.GetByRole(AriaRole.Dialog);
        await Assertions.Expect(dialog).ToContainTextAsync("Permissions: fence.");
        First.People = Second.People = [Anna, Anna with { Id = "p-2", Name = "bert" }];
        await dialog.GetByRole(AriaRole.Button, new() { Name = "Create token" }).ClickAsync();

        await Assertions.Expect(dialog).ToContainTextAsync("ha_new");
        await page.AssertAccessibleAsync("a new token");
        await dialog.GetByRole(AriaRole.Button, new() { Name = "Close" }).ClickAsync();
        await Assertions.Expect(dialog).ToBeHiddenAsync();
        await Assertions.Expect(page.GetByText("ha_new")).ToHaveCountAsync(0);
        await Assertions.Expect(page.GetByLabel("Token name")).ToBeEmptyAsync();
        Assert.Equal("""{"name":"bert","rights":["fence"]}""", Assert.Single(Commands).Body.ToString());
        await page.AssertFitsPhoneAsync();
    }

    [Fact]
    public async Task RejectedName_ClosesTheDialog_AndIsExplainedAtItsField()
    {
        Answer(_ => Results.Text("""
            { "type": "malformed-request", "title": "Malformed request", "status": 400, "detail": "", "code": "",
              "instance": "", "traceId": "", "retryable": false,
              "errors": [{ "pointer": "/name", "detail": "Use ASCII." }] }
            """, "application/problem+json", statusCode: 400));
        var page = await OpenAsync("/people");
        var name = page.GetByLabel("Token name");
        await name.FillAsync("Jörg Müller");

        await page.GetByRole(AriaRole.Button, new() { Name = "Create token …" }).ClickAsync();
        await page.GetByRole(AriaRole.Dialog).GetByRole(AriaRole.Button, new() { Name = "Create token" }).ClickAsync();

        await Assertions.Expect(name).ToBeFocusedAsync();
        await Assertions.Expect(name).ToHaveAccessibleDescriptionAsync("Use ASCII.");
        await Assertions.Expect(name).ToHaveValueAsync("Jörg Müller");
    }

    [Fact]
    public async Task RecordOfAllNodes_IsOneList()
    {
        var now = DateTimeOffset.UtcNow;
        First.Audit = [Entry(1, SampleCluster.StandbyTitle, now.AddMinutes(-5), 202)];
        Second.Audit = [Entry(1, "Change a webhook", now.AddMinutes(-1), 403)];

        var page = await OpenAsync("/people", ColorScheme.Dark);

        var entries = page.GetByRole(AriaRole.Region, new() { Name = "Audit log" }).GetByRole(AriaRole.Listitem);
        await Assertions.Expect(entries.Nth(0)).ToContainTextAsync("Denied");
        await Assertions.Expect(entries.Nth(1)).ToContainTextAsync(SampleCluster.StandbyTitle);
        await Assertions.Expect(entries.Nth(1)).ToContainTextAsync("anna · from 10.0.0.9 on s1 · “new disk”");
        await page.AssertAccessibleAsync("the record");

        var download = await page.RunAndWaitForDownloadAsync(() =>
            page.GetByRole(AriaRole.Button, new() { Name = "Download CSV (s2)" }).ClickAsync());
        Assert.Equal("audit-s2.csv", download.SuggestedFilename);
        var table = await File.ReadAllTextAsync(await download.PathAsync());
        Assert.StartsWith("time,actor", table, StringComparison.Ordinal);
    }

    [Fact]
    public async Task SignOutThatEveryNodeHasRecorded_IsListedOnce_AndATokenIsNoUser()
    {
        var signOut = Entry(1, "Sign out", DateTimeOffset.UtcNow, 204) with { Request = "PUT /api/v1/sign-outs/a1" };
        var token = signOut with { Id = 2, Request = "POST /api/v1/users", Target = new("user", "deploy") };
        (First.Audit, Second.Audit) = ([signOut, token], [signOut]);

        var page = await OpenAsync("/people");

        var entries = page.GetByRole(AriaRole.Region, new() { Name = "Audit log" }).GetByRole(AriaRole.Listitem);
        await Assertions.Expect(page.GetByText("token deploy")).ToBeVisibleAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Button, new() { Name = "Download CSV" })).ToHaveCountAsync(2);
        Assert.Equal(2, await entries.CountAsync());
    }

    [Fact]
    public async Task AuditCsv_IsForbiddenWithoutThePermission()
    {
        First.Audit = Second.Audit = [Entry(1, "Change a webhook", DateTimeOffset.UtcNow, 200)];
        var page = await OpenAsync("/people", ColorScheme.Dark);
        var button = page.GetByRole(AriaRole.Button, new() { Name = "Download CSV (s2)" });
        var address = await button.EvaluateAsync<string>("button => button.formAction");
        First.Caller = Second.Caller = new Caller("carla", [Right.Read]);

        var response = await page.APIRequest.PostAsync(address, new()
        {
            Headers = [new(Security.SessionKey.Name, await Browser.SessionKeyOfAsync(page))],
        });

        Assert.Equal(StatusCodes.Status403Forbidden, response.Status);
    }

    [Fact]
    public async Task WhoMayOnlyProbe_SeesEverythingAndMovesNothing()
    {
        First.Caller = Second.Caller = new Caller("carla", [Right.Read]);

        var page = await Browser.OpenAsync(Dashboard.Address);
        await page.GetByLabel("API token").FillAsync(Token);
        await page.GetByRole(AriaRole.Button, new() { Name = "Sign in" }).ClickAsync();

        await Assertions.Expect(page.GetByText("carla (no operate permission)")).ToBeVisibleAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Button, new() { Name = "Switchover to s2 …" }))
            .ToBeDisabledAsync();
    }

    private static AuditEntry Entry(long id, string what, DateTimeOffset at, int status) => new()
    {
        Id = id, At = at, Actor = "anna", From = "192.168.1.202", For = "10.0.0.9", What = what, Reason = "new disk",
        Request = "PUT /api/v1/nodes/s1/mode", Status = status,
    };
}
