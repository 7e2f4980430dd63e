using System.Text.RegularExpressions;
using Ha.Core.Catalog;
using Microsoft.Playwright;
using static Ha.Core.Catalog.ClusterHealthMessages;
using static Ha.Core.Catalog.FailoverCandidateMessages;

namespace Ha.Web.Tests;

/// <summary>What the page says while something is wrong that once left it green.</summary>
public sealed class WhatClientsGetTests(Browser browser, DashboardSite site) : DashboardScenario(browser, site)
{
    private static readonly ServiceConfiguration Broken = new("haproxy", "",
        HaproxyFileMessages.HaproxyValidationFailed("/etc/haproxy/haproxy.cfg",
            "parsing [/etc/haproxy/haproxy.cfg:24] : unknown keyword 'bnd' in 'frontend' section").Text);

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task HealthyCluster_IsShownOnThePageAndInTheTab()
    {
        var page = await SignedInAsync();

        var summary = HealthOk(HealthServiceActive("192.168.1.100", ["s1"], isProbed: false), ["s2"]).Text;
        await Assertions.Expect(Verdict(page)).ToContainTextAsync($"OK: {summary}");
        await Assertions.Expect(page).ToHaveTitleAsync($"✓ {summary} · web-cluster");
    }

    [Fact]
    public async Task HaproxyDiesDuringMaintenance_NothingIsCalledHealthyAndMaintenanceCanBeEnded()
    {
        var now = DateTimeOffset.UtcNow;
        var running = SampleCluster.Operation("op-2", CommandState.Running, now, "end maintenance mode", "");
        Answer(_ => FakeApi.Accepted(running));
        var page = await SignedInAsync();

        await ShowAsync(SampleCluster.InMaintenance(now));

        var strip = page.GetByRole(AriaRole.Region, new() { Name = "Maintenance" });
        await Assertions.Expect(strip).ToContainTextAsync("Maintenance by alice");
        await Assertions.Expect(strip).ToContainTextAsync("for 2 h");
        await Assertions.Expect(strip).ToContainTextAsync("new disks");
        await Assertions.Expect(strip).ToContainTextAsync("no end time");
        await Assertions.Expect(page.GetByText("Unmonitored").First).ToBeVisibleAsync();
        await Assertions.Expect(page.GetByText("last seen on s1")).ToBeVisibleAsync();
        await Assertions.Expect(page.GetByText("active", new() { Exact = true })).ToHaveCountAsync(0);
        await Assertions.Expect(page.Locator(".hero .tone-good, .slot.tone-good")).ToHaveCountAsync(0);
        await Assertions.Expect(page).ToHaveTitleAsync(Pattern("^▲ maintenance mode"));
        await page.EvaluateAsync("scrollTo(0, document.body.scrollHeight)");
        await Assertions.Expect(strip).ToBeInViewportAsync();

        await strip.GetByRole(AriaRole.Button, new() { Name = "End maintenance …" }).ClickAsync();
        await page.GetByRole(AriaRole.Dialog).GetByRole(AriaRole.Button, new() { Name = "End maintenance" })
            .ClickAsync();

        await Assertions.Expect(page.GetByRole(AriaRole.Dialog)).ToBeHiddenAsync();
        var command = Assert.Single(Commands);
        Assert.Equal(("maintenance", false), (command.What, command.Body.GetProperty("enabled").GetBoolean()));
    }

    [Fact]
    public async Task ConfigurationIsBrokenOnTheOtherNode_NoMoveIsOfferedButTryAgain()
    {
        Answer(_ => FakeApi.Accepted(SampleCluster.Operation(
            "op-2", CommandState.Running, DateTimeOffset.UtcNow, "clear the failures of all groups", "")));
        var page = await SignedInAsync();

        await ShowAsync(SampleCluster.AtRest("s1", DateTimeOffset.UtcNow).WithHaproxy("s2", Broken));

        var obstacle = CandidateConfigurationInvalid(
            "s2", "HAProxy", "line 24 of /etc/haproxy/haproxy.cfg: unknown keyword 'bnd'");
        await Assertions.Expect(Verdict(page)).ToContainTextAsync(HealthNoFailover([obstacle]).Text);
        await Assertions.Expect(page.Locator(".hero")).ToContainTextAsync(obstacle.Text);
        await Assertions.Expect(page.GetByText("Ready for failover", new() { Exact = true })).ToHaveCountAsync(0);
        await Assertions.Expect(page.GetByRole(AriaRole.Button, new() { Name = "Switchover to s2 …" }))
            .ToHaveCountAsync(0);

        await page.Locator(".hero").GetByRole(AriaRole.Button, new() { Name = "Clear failures …" }).ClickAsync();
        await page.GetByRole(AriaRole.Dialog).GetByRole(AriaRole.Button, new() { Name = "Clear failures" })
            .ClickAsync();

        await Assertions.Expect(page.GetByRole(AriaRole.Dialog)).ToBeHiddenAsync();
        Assert.Equal("cleanup 192.168.1.100/24/eth0:0", Assert.Single(Commands).What);
    }

    [Fact]
    public async Task OnlyServerIsInMaintenance_ThePageAndTheTabSayThatClientsGetErrors()
    {
        var page = await SignedInAsync();

        await ShowAsync(SampleCluster.AtRest("s1", DateTimeOffset.UtcNow) with
        {
            EmptyBackends = [new EmptyBackend("s1", "haproxy", "web")],
        });

        await Assertions.Expect(Verdict(page).GetByRole(AriaRole.Alert))
            .ToContainTextAsync(HealthBackendEmpty("web").Text);
        await Assertions.Expect(page.Locator(".hero")).ToContainTextAsync("Unhealthy");
        await Assertions.Expect(page.Locator(".hero.tone-good, .slot.tone-good")).ToHaveCountAsync(0);
        await Assertions.Expect(page).ToHaveTitleAsync($"✕ {HealthBackendEmpty("web").Text} · web-cluster");
    }

    [Fact]
    public async Task NetworkIsSplit_TheOtherNodeIsNotCalledFenced()
    {
        var page = await SignedInAsync();
        var cluster = SampleCluster.AtRest("s2", DateTimeOffset.UtcNow).WithStandby("s1", "s2");

        await ShowAsync(cluster with
        {
            Nodes = [cluster.Nodes[0] with { State = NodeState.Dead, MayStillServe = true, Mode = NodeMode.Active },
                cluster.Nodes[1]],
        });

        await Assertions.Expect(Verdict(page)).ToContainTextAsync(CandidateUnreachable("s1").Text);
        await Assertions.Expect(page.GetByText("Fenced", new() { Exact = true })).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task NodeFailedAndReturned_TheIncidentIsVisibleWithoutScrolling()
    {
        var now = DateTimeOffset.UtcNow;
        var page = await SignedInAsync();
        await Assertions.Expect(page.Locator(".no-incidents")).ToBeVisibleAsync();

        var incident = SampleIncidents.Failover(now.AddMinutes(-4));
        First.Incidents = Second.Incidents = [incident];
        await ShowAsync(SampleCluster.AtRest("s1", now) with { IncidentsVersion = 1 });

        await Assertions.Expect(page.GetByRole(AriaRole.Link, new() { Name = incident.Title })).ToBeInViewportAsync();
    }

    [Fact]
    public async Task NodeOfThePageLosesPower_TheBrowserCountsOnAndLeadsToTheOtherNode()
    {
        await using var other = await Dashboard.StartTwinAsync("127.0.0.2");
        var page = await SignedInAsync();

        Dashboard.Freeze();

        await Assertions.Expect(page.Locator(".live .age")).ToHaveTextAsync(Pattern("^[4-9][.0-9]* s ago$"));
        await Assertions.Expect(page).ToHaveTitleAsync(Pattern("^. Disconnected · "));
        await page.GetByRole(AriaRole.Link, new() { Name = "Open dashboard on 127.0.0.2" }).ClickAsync();
        await Browser.SignInAsync(page, Token);
        await Assertions.Expect(Verdict(page)).ToContainTextAsync("192.168.1.100 is active on s1");
    }

    private async Task<IPage> SignedInAsync()
    {
        var page = await Browser.OpenAsync(Dashboard.Address);
        await Browser.SignInAsync(page, Token);
        return page;
    }

    private static Regex Pattern(string text) => new(text, RegexOptions.None, Regex.InfiniteMatchTimeout);

    private static ILocator Verdict(IPage page) =>
        page.GetByRole(AriaRole.Region, new() { Name = "Cluster health" });
}
