using System.Text.RegularExpressions;
using Microsoft.Playwright;

namespace Ha.Web.Tests;

/// <summary>The page of HAProxy: what each node tells, and what can be asked of servers.</summary>
public sealed class HaproxyPageTests(Browser browser, DashboardSite site) : DashboardScenario(browser, site)
{
    [Fact]
    public async Task HaproxyIsAnOrdinaryService_ThePageSaysWhereItsStateIs()
    {
        var page = await OpenAsync("/haproxy");

        await Assertions.Expect(page.GetByText("No managed HAProxy")).ToBeVisibleAsync();
        await page.AssertAccessibleAsync("empty");
    }

    [Fact]
    public async Task OneServerIsDown_BothNodesStandSideBySide_AndOnlyProblemsLeavesTheOthersOut()
    {
        await ShowAsync(SampleHaproxy.Cluster(DateTimeOffset.UtcNow));
        First.Haproxy = [SampleHaproxy.On("s1", SampleHaproxy.Server("web1"),
            SampleHaproxy.Server("web2", HaproxyServerState.Down))];
        Second.Haproxy = [SampleHaproxy.On("s2")];

        var page = await OpenAsync("/haproxy");

        await Assertions.Expect(page.GetByRole(AriaRole.Region, new() { Name = "haproxy on s1" }))
            .ToContainTextAsync("virtual IP");
        var web2 = page.GetByRole(AriaRole.Row, new() { Name = "web2" });
        await Assertions.Expect(web2.GetByRole(AriaRole.Cell).Nth(0)).ToContainTextAsync("Down");
        await Assertions.Expect(web2.GetByRole(AriaRole.Cell).Nth(0)).ToContainTextAsync("connection failed");
        await Assertions.Expect(web2.GetByRole(AriaRole.Cell).Nth(1)).ToContainTextAsync("Up");
        await page.AssertAccessibleAsync("one server down");

        await page.GetByRole(AriaRole.Link, new() { Name = "Problems only" }).ClickAsync();
        await Assertions.Expect(page)
            .ToHaveURLAsync(new Regex("only=problems$", RegexOptions.None, Regex.InfiniteMatchTimeout));
        await Assertions.Expect(web2).ToBeVisibleAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Row, new() { Name = "web1" })).ToHaveCountAsync(0);
        await page.AssertFitsPhoneAsync();
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task ServerIsDrainedForAnHour_ThePlanComesFirst_AndThePreferenceIsShown()
    {
        var now = DateTimeOffset.UtcNow;
        Answer(_ => FakeApi.Accepted(
            SampleCluster.Operation("op-3", CommandState.Running, now, "set server app/web1 in haproxy to drain", "")));
        await ShowAsync(SampleHaproxy.Cluster(now));
        First.Haproxy = [SampleHaproxy.On("s1")];
        var page = await OpenAsync("/haproxy", ColorScheme.Dark);
        await page.GetByRole(AriaRole.Button, new() { Name = "Edit app/web1" }).ClickAsync();
        await page.AssertAccessibleAsync("actions of a server");

        await page.GetByRole(AriaRole.Button, new() { Name = "Drain app/web1" }).ClickAsync();
        var dialog = page.GetByRole(AriaRole.Dialog, new() { Name = "Drain app/web1?" });
        await Assertions.Expect(dialog).ToContainTextAsync("web2 continues to serve app.");
        await dialog.GetByLabel("Duration").SelectOptionAsync("1 hour");
        await dialog.GetByLabel("Reason").FillAsync("new disk");
        await dialog.GetByRole(AriaRole.Button, new() { Name = "Drain app/web1" }).ClickAsync();

        await Assertions.Expect(dialog).ToBeHiddenAsync();
        var command = Assert.Single(Commands);
        Assert.Equal(("server app/web1", "drain", "new disk"), (command.What,
            command.Body.GetProperty("state").GetString(), command.Body.GetProperty("reason").GetString()));
        Assert.InRange(command.Body.GetProperty("until").GetDateTimeOffset(), now.AddMinutes(59), now.AddMinutes(75));
    }

    [Fact]
    public async Task SelectedServers_AreChangedInTurn_UntilOneIsRejected()
    {
        var now = DateTimeOffset.UtcNow;
        Answer(command => command.What == "server app/web3" ? FakeApi.Problem(409, "Busy", "")
            : FakeApi.Accepted(SampleCluster.Operation(command.What, CommandState.Succeeded, now, "drain", "")));
        await ShowAsync(SampleHaproxy.Cluster(now));
        string[] names = ["web1", "cache", "web2", "web3", "web4"];
        First.Haproxy = [SampleHaproxy.On("s1", [.. names.Select(name => SampleHaproxy.Server(name))])];
        var page = await OpenAsync("/haproxy");

        await page.GetByLabel("Select all servers on this page").CheckAsync();
        await page.GetByLabel("Search servers").FillAsync("web");
        await Assertions.Expect(page.GetByRole(AriaRole.Row, new() { Name = "cache" })).ToHaveCountAsync(0);
        await page.TakePicturesAsync("selected servers");
        await page.GetByRole(AriaRole.Button, new() { Name = "Drain …" }).ClickAsync();
        var dialog = page.GetByRole(AriaRole.Dialog);
        await dialog.GetByRole(AriaRole.Button, new() { Name = "Drain 4 servers" }).ClickAsync();

        await Assertions.Expect(dialog.GetByRole(AriaRole.Alert)).ToContainTextAsync("2 of 4");
        Assert.Equal(["server app/web1", "server app/web2", "server app/web3"],
            Commands.Select(command => command.What).Order());
    }

    [Fact]
    public async Task FilesHaveChangedOnOneNode_ItsOwnApiIsAskedToReload()
    {
        await ShowAsync(SampleHaproxy.Cluster(DateTimeOffset.UtcNow));
        Answer(_ => Microsoft.AspNetCore.Http.Results.Json(SampleHaproxy.On("s2"), Client.ApiSession.Json));
        First.Haproxy = [SampleHaproxy.On("s1")];
        var changed = SampleHaproxy.On("s2");
        Second.Haproxy = [changed with { Configuration = changed.Configuration with { IsLoaded = false } }];
        First.Differences = Second.Differences = [SampleHaproxy.Changed("s2")];
        var page = await OpenAsync("/haproxy");
        var lines = page.GetByRole(AriaRole.Region, new() { Name = "haproxy.cfg on s2" });
        await Assertions.Expect(lines.GetByRole(AriaRole.Row, new() { Name = "only on disk" }).Last)
            .ToContainTextAsync("server web3");

        await page.GetByRole(AriaRole.Button, new() { Name = "Reload …" }).ClickAsync();
        var dialog = page.GetByRole(AriaRole.Dialog, new() { Name = "Reload haproxy on s2?" });
        await dialog.GetByRole(AriaRole.Button, new() { Name = "Reload" }).ClickAsync();

        await Assertions.Expect(page.GetByText("Reloaded haproxy on s2.")).ToBeVisibleAsync();
        Assert.Empty(First.Commands);
        Assert.StartsWith("reload haproxy", Assert.Single(Second.Commands).What, StringComparison.Ordinal);
    }

    [Fact]
    public async Task OneNodeIsGone_TheOtherIsShownAndTheReasonReported()
    {
        await ShowAsync(SampleHaproxy.Cluster(DateTimeOffset.UtcNow));
        First.Haproxy = [SampleHaproxy.On("s1")];
        var page = await OpenAsync("/haproxy");

        await Second.DisposeAsync();

        await Assertions.Expect(page.GetByText($"Failed to load HAProxy status from {Second.Address.Authority}."))
            .ToBeVisibleAsync();
        await Assertions.Expect(page.GetByText("No response from s2.")).ToBeVisibleAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Row, new() { Name = "web1" })).ToBeVisibleAsync();
    }
}
