using Ha.Tests;
using Microsoft.Playwright;

namespace Ha.Web.Tests;

/// <summary>What a person does with the dashboard, and what the page does when something dies.</summary>
public sealed class BrowserTests(Browser browser, DashboardSite site) : DashboardScenario(browser, site)
{
    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task WrongToken_IsRefusedAndTheRightOneLetsIn()
    {
        var page = await Browser.OpenAsync(Dashboard.Address);
        await page.GetByLabel("API token").FillAsync("wrong");
        await page.GetByRole(AriaRole.Button, new() { Name = "Sign in" }).ClickAsync();
        await Assertions.Expect(page.ErrorNotice()).ToContainTextAsync("Invalid token.");

        await Browser.SignInAsync(page, Token);

        await Assertions.Expect(page.GetByRole(AriaRole.Heading, new() { Name = "192.168.1.100" })).ToBeVisibleAsync();
        var cookie = Assert.Single(await page.Context.CookiesAsync(), one =>
            one.Name.StartsWith("ha-web-", StringComparison.Ordinal)
            && !one.Name.Contains("form", StringComparison.Ordinal));
        Assert.Equal((true, SameSiteAttribute.Lax), (cookie.HttpOnly, cookie.SameSite));
        Assert.DoesNotContain(Token, cookie.Value, StringComparison.Ordinal);

        await page.GetByRole(AriaRole.Button, new() { Name = "Sign out" }).ClickAsync();
        await Assertions.Expect(page.GetByLabel("API token")).ToBeVisibleAsync();
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task EveryAnswer_ForbidsInlineCodeFramesAndOtherHosts()
    {
        var outside = new List<string>();
        var violations = new List<string>();
        var page = await Browser.OpenAsync(Dashboard.Address);
        page.Request += (_, request) =>
        {
            if (new Uri(request.Url).Authority != Dashboard.Address.Authority)
            {
                outside.Add(request.Url);
            }
        };
        page.Console += (_, line) =>
        {
            if (line.Text.Contains("Content Security Policy", StringComparison.Ordinal))
            {
                violations.Add(line.Text);
            }
        };
        await Browser.SignInAsync(page, Token);
        var response = await page.GotoAsync("/");
        var policy = await response!.HeaderValueAsync("content-security-policy");

        Assert.Contains("default-src 'none'", policy, StringComparison.Ordinal);
        Assert.DoesNotContain("unsafe", policy, StringComparison.Ordinal);
        Assert.Contains("no-store", await response.HeaderValueAsync("cache-control"), StringComparison.Ordinal);
        Assert.Equal("nosniff", await response.HeaderValueAsync("x-content-type-options"));
        Assert.Empty(outside);
        Assert.Empty(violations);
        Assert.Equal(404, (await page.GotoAsync("/no-such-page"))!.Status);
        await Assertions.Expect(page.GetByRole(AriaRole.Heading, new() { Name = "Page not found" }))
            .ToBeVisibleAsync();
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task SkipLink_FocusesTheContentOfTheCurrentPage()
    {
        var page = await Browser.OpenAsync(Dashboard.Address);
        await Browser.SignInAsync(page, Token);
        await page.GotoAsync("/history?view=events");

        await page.Locator(".skip-link").PressAsync("Enter");

        await Assertions.Expect(page.Locator("main")).ToBeFocusedAsync();
        Assert.EndsWith("/history?view=events#main", page.Url, StringComparison.Ordinal);
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task ChangeInTheCluster_IsSeenWithoutReload()
    {
        var page = await Browser.OpenAsync(Dashboard.Address);
        await Browser.SignInAsync(page, Token);
        await Assertions.Expect(page.GetByText("on s1", new() { Exact = true })).ToBeVisibleAsync();

        var incident = SampleIncidents.Failover(DateTimeOffset.UtcNow.AddMinutes(-2));
        First.Incidents = Second.Incidents = [incident];
        await ShowAsync(
            SampleCluster.AtRest("s1", DateTimeOffset.UtcNow).WithStandby("s1", "s2") with { IncidentsVersion = 1 });

        await Assertions.Expect(page.GetByText("on s2", new() { Exact = true })).ToBeVisibleAsync();
        await Assertions.Expect(page.GetByText(incident.Title, new() { Exact = true })).ToBeVisibleAsync();
        // One button beside the problem, and one at the node.
        await Assertions.Expect(page.GetByRole(AriaRole.Button, new() { Name = "Bring s1 online …" }))
            .ToHaveCountAsync(2);
        await Assertions.Expect(page.Locator("button:disabled")).ToHaveCountAsync(0);
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task Standby_ByKeyboardOnly_AsksFirstCarriesTheReasonAndReportsTheOutcome()
    {
        var now = DateTimeOffset.UtcNow;
        var running = SampleCluster.Operation("op-1", CommandState.Running, now);
        Answer(_ => FakeApi.Accepted(running));
        var page = await Browser.OpenAsync(Dashboard.Address);
        await page.GetByLabel("API token").FocusAsync();
        await page.Keyboard.TypeAsync(Token);
        await page.Keyboard.PressAsync("Enter");
        var opener = page.Locator("button:enabled", new() { HasText = "Put s1 in standby …" });
        await opener.WaitForAsync();

        await TabToAsync(page, "Put s1 in standby …");
        await page.Keyboard.PressAsync("Enter");
        var dialog = page.GetByRole(AriaRole.Dialog, new() { Name = "Put s1 in standby?" });
        await Assertions.Expect(dialog).ToContainTextAsync("Move 192.168.1.100 and haproxy from s1 to s2.");
        await Assertions.Expect(dialog.GetByRole(AriaRole.Button, new() { Name = "Cancel" })).ToBeFocusedAsync();

        await page.Keyboard.PressAsync("Escape");
        await Assertions.Expect(dialog).ToBeHiddenAsync();
        await Assertions.Expect(opener).ToBeFocusedAsync();
        Assert.Empty(Commands);

        await page.Keyboard.PressAsync("Enter");
        await Assertions.Expect(dialog.GetByRole(AriaRole.Button, new() { Name = "Cancel" })).ToBeFocusedAsync();
        await page.Keyboard.PressAsync("Shift+Tab");
        await page.Keyboard.TypeAsync("patching the kernel");
        await page.Keyboard.PressAsync("Tab");
        await page.Keyboard.PressAsync("Tab");
        await page.Keyboard.PressAsync("Enter");

        await Assertions.Expect(dialog).ToBeHiddenAsync();
        var command = Assert.Single(Commands);
        Assert.Equal("mode s1", command.What);
        Assert.Equal("patching the kernel", command.Body.GetProperty("reason").GetString());
        Assert.NotEmpty(command.Key);
        await Assertions.Expect(page.Locator("#outcome")).ToBeFocusedAsync();

        await ShowAsync(SampleCluster.AtRest("s1", now) with { Operations = [running] });
        await Assertions.Expect(page.GetByRole(AriaRole.Group, new() { Name = "Command in progress" }))
            .ToBeVisibleAsync();
        await Assertions.Expect(opener).ToBeHiddenAsync();

        var done = SampleCluster.Operation("op-1", CommandState.Succeeded, now);
        await ShowAsync(SampleCluster.AtRest("s1", now).WithStandby("s1", "s2") with { Operations = [done] });
        await Assertions.Expect(page.Locator("#outcome")).ToContainTextAsync("s1 is in standby. Completed in 0.1 s.");
    }

    // After Escape and Enter, the server can receive the click before the dialog's close event.
    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task DialogReopenedBeforeItsCloseEvent_StaysOpen()
    {
        Answer(_ => FakeApi.Accepted(
            SampleCluster.Operation("op-1", CommandState.Running, DateTimeOffset.UtcNow)));
        var page = await Browser.OpenAsync(Dashboard.Address);
        await Browser.SignInAsync(page, Token);
        var opener = page.GetByRole(AriaRole.Button, new() { Name = "Put s1 in standby …" });
        await opener.ClickAsync();
        var dialog = page.GetByRole(AriaRole.Dialog, new() { Name = "Put s1 in standby?" });
        await Assertions.Expect(dialog.GetByRole(AriaRole.Button, new() { Name = "Cancel" })).ToBeFocusedAsync();

        await opener.EvaluateAsync("opener => { document.querySelector('dialog').close(); opener.click(); }");
        await Assertions.Expect(dialog).ToBeVisibleAsync();
        // A browser that is busy tells of the first end only now.
        await page.EvaluateAsync("document.querySelector('dialog').dispatchEvent(new Event('close'))");
        await dialog.GetByLabel("Reason").FillAsync("patching the kernel");
        await dialog.GetByRole(AriaRole.Button, new() { Name = "Put s1 in standby" }).ClickAsync();

        await Assertions.Expect(page.Locator("#outcome")).ToContainTextAsync("In progress");
        await Assertions.Expect(dialog).ToBeHiddenAsync();
        Assert.Equal("patching the kernel", Assert.Single(Commands).Body.GetProperty("reason").GetString());
    }

    [Fact]
    public async Task RefusedCommand_IsExplainedInTheDialog()
    {
        Answer(_ =>
            FakeApi.Problem(409, "No other node could take the resources", "Bring another node online first."));
        var page = await Browser.OpenAsync(Dashboard.Address);
        await Browser.SignInAsync(page, Token);
        await page.GetByRole(AriaRole.Button, new() { Name = "Switchover to s2 …" }).ClickAsync();
        var dialog = page.GetByRole(AriaRole.Dialog, new() { Name = "Switch over 192.168.1.100 to s2?" });

        await dialog.GetByRole(AriaRole.Button, new() { Name = "Switch over" }).ClickAsync();

        await Assertions.Expect(dialog.GetByRole(AriaRole.Alert))
            .ToContainTextAsync("Bring another node online first.");
        await dialog.GetByRole(AriaRole.Button, new() { Name = "Cancel" }).ClickAsync();
        await Assertions.Expect(dialog).ToBeHiddenAsync();
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task ApiOfItsNodeKilled_ThePageGoesOnViaTheOther()
    {
        var page = await Browser.OpenAsync(Dashboard.Address);
        await Browser.SignInAsync(page, Token);
        var (killed, other, name) = await page.Locator(".live strong").InnerTextAsync() == "s1"
            ? (First, Second, "s2") : (Second, First, "s1");

        await killed.DisposeAsync();

        await Assertions.Expect(page.Locator(".live")).ToContainTextAsync($"live via {name}");
        await other.SetAsync(SampleCluster.AtRest(name, DateTimeOffset.UtcNow).WithStandby("s1", "s2"));
        await Assertions.Expect(page.GetByText("on s2", new() { Exact = true })).ToBeVisibleAsync();
    }

    [Fact]
    public async Task AllApisGone_ThePageSaysSoKeepsThePictureAndTakesNoClicks()
    {
        var page = await Browser.OpenAsync(Dashboard.Address);
        await Browser.SignInAsync(page, Token);

        await First.DisposeAsync();
        await Second.DisposeAsync();

        await Assertions.Expect(page.GetByText("Disconnected from the cluster.")).ToBeVisibleAsync();
        await Assertions.Expect(page.GetByText("on s1", new() { Exact = true })).ToBeVisibleAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Button, new() { Name = "Put s1 in standby …" }))
            .ToBeDisabledAsync();
    }

    [Fact]
    public async Task DashboardKilledAndStartedAgain_ThePageComesBackByItselfStillSignedIn()
    {
        var page = await Browser.OpenAsync(Dashboard.Address);
        await Browser.SignInAsync(page, Token);

        await Dashboard.KillAsync();
        await Assertions.Expect(page.Locator("#circuit-banner"))
            .ToContainTextAsync("Disconnected from the dashboard server");
        await Assertions.Expect(page.GetByText("on s1", new() { Exact = true })).ToBeVisibleAsync();
        await Dashboard.StartAgainAsync();

        await Assertions.Expect(page.Locator("#circuit-banner")).ToBeHiddenAsync();
        await page.Locator("button:enabled", new() { HasText = "Put s1 in standby …" }).WaitForAsync();
    }

    [Fact]
    public async Task ThemeSwitch_IsKeptByTheBrowser()
    {
        var page = await Browser.OpenAsync(Dashboard.Address);
        await page.GetByRole(AriaRole.Button, new() { Name = "Theme: system" }).ClickAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Theme: light" }).ClickAsync();

        await page.ReloadAsync();

        await Assertions.Expect(page.GetByRole(AriaRole.Button, new() { Name = "Theme: dark" })).ToBeVisibleAsync();
        Assert.Equal("dark", await page.EvaluateAsync<string>("document.documentElement.dataset.theme"));
    }

    [Theory]
    [InlineData(1440, 800)]
    [InlineData(1280, 720)]
    public async Task Laptop_TheOverviewNeedsNoScrolling(int width, int height)
    {
        First.Incidents = Second.Incidents =
        [
            .. Enumerable.Range(1, 3)
                .Select(hours => SampleIncidents.Failover(DateTimeOffset.UtcNow.AddHours(-hours), $"f{hours}")),
        ];
        var page = await Browser.OpenAsync(
            Dashboard.Address, options => options.ViewportSize = new ViewportSize { Width = width, Height = height });
        await Browser.SignInAsync(page, Token);

        await page.Locator(".incident-list").WaitForAsync();
        await Assertions.Expect(page.Locator(".node-row").Last).ToBeInViewportAsync(new() { Ratio = 1 });
        var bottom = await page.EvaluateAsync<int>("document.querySelector('main').getBoundingClientRect().bottom");
        Assert.InRange(bottom, 0, height);
    }

    [Fact]
    public async Task Phone_ShowsHealthAndTheAddressWithoutScrolling()
    {
        var page = await Browser.OpenAsync(
            Dashboard.Address, options => options.ViewportSize = new ViewportSize { Width = 390, Height = 844 });
        await Browser.SignInAsync(page, Token);

        await Assertions.Expect(page.Locator(".verdict")).ToBeInViewportAsync(new() { Ratio = 1 });
        await Assertions.Expect(page.Locator(".hero")).ToBeInViewportAsync(new() { Ratio = 1 });
    }

    [Fact]
    public async Task Phone_TheMenuOpensAndLeadsToThePages()
    {
        var page = await OpenAsync("/");
        await page.SetViewportSizeAsync(390, 844);
        var link = page.Locator("nav.pages a[href=nodes]");
        await Assertions.Expect(link).ToBeHiddenAsync();

        await page.ClickAsync("#menu-switch");

        await Assertions.Expect(page.Locator(".sidebar a[href=account]")).ToBeVisibleAsync();
        await page.AssertAccessibleAsync("menu");
        await page.AssertFitsPhoneAsync();
        await page.TakePicturesAsync("menu");
        await link.ClickAsync();
        await page.AssertUrlAsync("/nodes$");
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task Phone_NeedsNoSidewaysScrolling()
    {
        var page = await OpenAsync("/");

        await page.AssertFitsPhoneAsync();
    }

    private static async Task TabToAsync(IPage page, string buttonText)
    {
        for (var presses = 0; presses < 120; presses++)
        {
            await page.Keyboard.PressAsync("Tab");
            if ((await page.EvaluateAsync<string>("document.activeElement.textContent")).Trim() == buttonText)
            {
                return;
            }
        }

        Assert.Fail($"No number of Tab presses leads to '{buttonText}'.");
    }
}
