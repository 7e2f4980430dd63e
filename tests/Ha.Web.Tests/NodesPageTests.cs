using Ha.Core.Catalog;
using Ha.Web.Components.Nodes;
using Microsoft.Playwright;
using static Ha.Core.Catalog.HealthCheckMessages;
using static Ha.Web.Tests.RenderedPage;

namespace Ha.Web.Tests;

/// <summary>The page of nodes and resources.</summary>
public sealed class NodesPageTests(Browser browser, DashboardSite site) : DashboardScenario(browser, site)
{
    private static readonly CheckSnapshot Answers = new()
    {
        Id = "web-answers", Type = "http", Target = "http://192.168.1.100/health", Group = "192.168.1.100/24/eth0:0",
        Nodes = [new("s1", CheckState.Healthy, "HTTP 200 OK", SampleCluster.Then.AddDays(-3))],
    };

    [Fact]
    public async Task HealthyCluster_ShowsLinksResourcesAndTheGuarantee()
    {
        var cluster = SampleCluster.AtRest();

        var html = await OfAsync<NodesView>(Live(cluster), name: "Nodes");

        Assert.Contains("ucast eth0 192.168.1.203", html, StringComparison.Ordinal);
        Assert.Contains(cluster.Groups[0].Reason, html, StringComparison.Ordinal);
        Assert.Contains(cluster.Promise, html, StringComparison.Ordinal);
        Assert.Contains(cluster.Warnings[0].Split('\'')[0], html, StringComparison.Ordinal);
        Assert.Contains("No health checks are configured", html, StringComparison.Ordinal);
        Assert.Equal(0, Count(html, "Clear failures …"));
        // Standby and reboot on both, takeover on one, results of two resources, maintenance.
        Assert.Equal(8, Count(html, "<button"));
    }

    [Fact]
    public async Task AddressHasMoved_TheNodeSaysHowManyClientsStay()
    {
        var left = new ClientDrain(12, SampleCluster.Then.AddMinutes(4));

        var html = await OfAsync<NodesView>(Live(SampleCluster.AtRest().WithClientsLeft("s2", left)), name: "Nodes");

        Assert.Equal(1, Count(html, "12 connections draining, timeout in 4 min"));
    }

    [Fact]
    public async Task OldPicture_OffersNoActions()
    {
        var html = await OfAsync<NodesView>(Live(SampleCluster.AtRest()), age: TimeSpan.FromSeconds(12), name: "Nodes");

        // What only opens a line may be pressed.
        Assert.Equal(Count(html, "<button") - Count(html, "Results of"), Count(html, "disabled"));
    }

    [Fact]
    public async Task NodeInStandby_SaysWhoWantedItAndWhy()
    {
        var request = SampleCluster.Operation("op-1", CommandState.Succeeded, SampleCluster.Then) with
        {
            Command = new OperatorCommand { Id = "op-1", Kind = CommandKind.Standby, Node = "s1", Actor = "operator" },
        };

        var html = await OfAsync<NodesView>(
            Live(SampleCluster.AtRest().WithStandby("s1", "s2") with { Operations = [request] }), name: "Nodes");

        Assert.Contains("Standby set by operator", html, StringComparison.Ordinal);
        Assert.Contains(": patching", html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task FailedResource_ShowsCountAndOutputAndCanBeCleared()
    {
        var now = DateTimeOffset.UtcNow;
        First.History = Second.History =
        [
            SampleCluster.Event(3, Check(HealthCheckRecovered(2, "")), at: now.AddHours(-2),
                kind: EventKind.CheckRecovered, subject: "web-answers"),
            SampleCluster.Event(2, Check(HealthCheckFailed(3, "")), EventSeverity.Error, now.AddHours(-3),
                EventKind.CheckFailed, subject: "web-answers"),
            SampleCluster.Event(1,
                ResourceMessages.ResourceOperationFailed(OperationKind.Monitor, "haproxy", "s1",
                    OperationOutcome.Failed, TimeSpan.FromMilliseconds(31), willRetry: false, detail: null),
                EventSeverity.Error, now.AddHours(-4), EventKind.OperationFailed, subject: "haproxy"),
        ];
        First.Results =
        [
            new ResourceResult
            {
                Number = 7, Operation = OperationKind.Monitor, IntervalMs = 10_000, At = now.AddHours(-4),
                DurationMs = 31, Outcome = OperationOutcome.Failed, ExitCode = 1, Reason = "monitor failed",
                Output = "haproxy is stopped",
            },
        ];
        Answer(_ => FakeApi.Accepted(
            SampleCluster.Operation("op-2", CommandState.Running, now, "clear the failures of all groups", "")));
        await ShowAsync(SampleCluster.AtRest("s1", now) with { Checks = [Answers] });
        var page = await OpenAsync("/nodes");

        var haproxy = page.GetByRole(AriaRole.Row, new() { Name = "haproxy" }).First;
        await Assertions.Expect(haproxy).ToContainTextAsync("1 failure in 24 h");
        var bars = page.GetByRole(AriaRole.Img, new() { Name = "Unhealthy in 3 of the last 48 half-hour periods" });
        await Assertions.Expect(bars).ToBeVisibleAsync();
        await haproxy.GetByRole(AriaRole.Button, new() { Name = "Results of haproxy" }).ClickAsync();
        await page.GetByText("monitor every 10 s").ClickAsync();
        await Assertions.Expect(page.GetByText("haproxy is stopped")).ToBeVisibleAsync();
        await page.AssertAccessibleAsync("results are open");
        await page.GetByRole(AriaRole.Button, new() { Name = "Clear failures …" }).ClickAsync();
        await page.GetByRole(AriaRole.Dialog).GetByRole(AriaRole.Button, new() { Name = "Clear failures" })
            .ClickAsync();

        await Assertions.Expect(page.GetByRole(AriaRole.Dialog)).ToBeHiddenAsync();
        Assert.Equal("cleanup 192.168.1.100/24/eth0:0", Assert.Single(Commands).What);
        await page.AssertFitsPhoneAsync();
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task MaintenanceIsBegun_ThePlanComesFirst()
    {
        Answer(_ => FakeApi.Accepted(SampleCluster.Operation(
            "op-2", CommandState.Running, DateTimeOffset.UtcNow, "start maintenance mode", "")));
        var page = await OpenAsync("/nodes", ColorScheme.Dark);
        await page.AssertAccessibleAsync("at rest");

        await page.GetByRole(AriaRole.Button, new() { Name = "Start maintenance …" }).ClickAsync();
        var dialog = page.GetByRole(AriaRole.Dialog, new() { Name = "Start maintenance?" });
        await Assertions.Expect(dialog).ToContainTextAsync("Monitoring and failover are suspended.");
        await dialog.GetByLabel("Duration").SelectOptionAsync("1 hour");
        await dialog.GetByRole(AriaRole.Button, new() { Name = "Start maintenance" }).ClickAsync();

        await Assertions.Expect(dialog).ToBeHiddenAsync();
        var command = Assert.Single(Commands);
        Assert.Equal(("maintenance", true), (command.What, command.Body.GetProperty("enabled").GetBoolean()));
    }

    private static Message Check(Message change) => HealthCheckChanged("web-answers", "s1", change);

    [Fact]
    public async Task Fencing_ShowsThePlannedActions_AndNeedsAReason()
    {
        var now = DateTimeOffset.UtcNow;
        await ShowAsync(DisruptiveCommandTests.WithFencing(SampleCluster.AtRest("s1", now)));
        First.OnSimulate = Second.OnSimulate = request =>
            Microsoft.AspNetCore.Http.Results.Json(WhatIfPageTests.Death(request), Client.ApiSession.Json);
        Answer(_ => FakeApi.Accepted(SampleCluster.Operation("op-9", CommandState.Running, now, "fence s1", "")));
        var page = await OpenAsync("/nodes");

        await page.GetByRole(AriaRole.Button, new() { Name = "Fence: power off" }).First.ClickAsync();
        var dialog = page.GetByRole(AriaRole.Dialog);
        var confirm = dialog.GetByRole(AriaRole.Button, new() { Name = "Power off s1" });
        await Assertions.Expect(dialog.Locator(".turns li").First).ToContainTextAsync("s2");
        await Assertions.Expect(confirm).ToBeDisabledAsync();
        await dialog.GetByLabel("Reason").FillAsync("hung");
        await Assertions.Expect(confirm).ToBeEnabledAsync();
        await page.AssertAccessibleAsync("fencing");
        await page.TakePicturesAsync("fencing");
        await confirm.ClickAsync();

        await Assertions.Expect(dialog).ToBeHiddenAsync();
        var command = Assert.Single(Commands);
        Assert.Equal(("fence s1", "off", "hung"), (command.What,
            command.Body.GetProperty("action").GetString(), command.Body.GetProperty("reason").GetString()));
    }
}
