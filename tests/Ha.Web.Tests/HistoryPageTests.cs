using Ha.Core.Catalog;
using Microsoft.Playwright;

namespace Ha.Web.Tests;

/// <summary>What happened, found again: incidents, events, and what operators asked for.</summary>
public sealed class HistoryPageTests(Browser browser, DashboardSite site) : DashboardScenario(browser, site)
{
    private static readonly string Back = SampleCluster.NodeBack.Text;

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task Failover_IsOneLineThatLinksToItsTimeline()
    {
        var incident = SampleIncidents.Failover(DateTimeOffset.UtcNow.AddMinutes(-4));
        (First.Incidents, First.History) = ([incident], SampleCluster.SampleEvents(incident.StartedAt.AddMinutes(4)));
        (Second.Incidents, Second.History) = (First.Incidents, First.History);
        var page = await OpenAsync("/history");
        await Assertions.Expect(page.Locator(".incident-list > li")).ToContainTextAsync("429 ms");
        await page.AssertAccessibleAsync("incidents");
        await page.AssertFitsPhoneAsync();

        await page.GetByRole(AriaRole.Link, new() { Name = incident.Title }).ClickAsync();

        await Assertions.Expect(page.GetByRole(AriaRole.Listitem).Filter(new() { HasText = Back }))
            .ToContainTextAsync("+1 min");
    }

    [Fact]
    public async Task Incidents_ArePagedAndFilteredByStateAndKind()
    {
        var now = DateTimeOffset.UtcNow;
        First.Incidents = Second.Incidents =
        [
            SampleIncidents.Outage(now), SampleIncidents.Drill(now.AddMinutes(-30)),
            .. Enumerable.Range(1, 26).Select(hours => SampleIncidents.Failover(now.AddHours(-hours), $"f{hours}")),
        ];
        var page = await OpenAsync("/history");
        var lines = page.Locator(".incident-list > li");
        await Assertions.Expect(lines).ToHaveCountAsync(25);

        await page.GetByRole(AriaRole.Link, new() { Name = "Older" }).ClickAsync();
        await Assertions.Expect(lines).ToHaveCountAsync(3);

        await page.GetByLabel("State").SelectOptionAsync("resolved");
        await page.GetByLabel("Kind").SelectOptionAsync("drill");
        await page.GetByRole(AriaRole.Button, new() { Name = "Search" }).ClickAsync();
        await Assertions.Expect(lines).ToHaveCountAsync(1);
        Assert.EndsWith("history?state=resolved&type=drill", page.Url, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Search_StandsInTheAddress_AndPagesLeadOn()
    {
        var now = DateTimeOffset.UtcNow;
        First.History = Second.History = [.. Enumerable.Range(1, 150).Reverse().Select(number => SampleCluster.Event(
            number, $"{(number % 2 == 0 ? "disk" : "link")} {number}", at: now.AddMinutes(number - 200)))];
        var page = await OpenAsync("/history?view=events", ColorScheme.Dark);
        await Assertions.Expect(page.GetByText("link 149")).ToBeVisibleAsync();
        await page.AssertAccessibleAsync("events");

        await page.GetByRole(AriaRole.Link, new() { Name = "Older" }).ClickAsync();
        await Assertions.Expect(page.GetByText("link 49")).ToBeVisibleAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Link, new() { Name = "Older" })).ToHaveCountAsync(0);

        await page.GetByLabel("Text").FillAsync("DISK 14");
        await page.GetByLabel("To", new() { Exact = true }).FillAsync("2100-01-01T00:00");
        await page.GetByRole(AriaRole.Button, new() { Name = "Search" }).ClickAsync();
        await Assertions.Expect(page.GetByText("disk 148")).ToBeVisibleAsync();
        await Assertions.Expect(page.Locator(".event-list > li")).ToHaveCountAsync(6);
        // The browser is in Berlin; the address is for everybody.
        Assert.EndsWith(
            "history?view=events&q=DISK%2014&to=2099-12-31T23%3A00%3A00Z", page.Url, StringComparison.Ordinal);
    }

    [Fact]
    public async Task NewEvents_AreCountedWithoutRoutineOnesAndShownOnRequest()
    {
        var page = await OpenAsync("/history?view=events");
        await Assertions.Expect(page.GetByText(Back)).ToBeVisibleAsync();

        var stopped = GroupStateMessages.GroupStopped("web");
        await PublishAsync(SampleCluster.Routine(49) with { At = DateTimeOffset.UtcNow });
        await PublishAsync(SampleCluster.Event(50, stopped, at: DateTimeOffset.UtcNow, kind: EventKind.GroupStopped));

        await page.GetByText("1 new event").ClickAsync();
        await Assertions.Expect(page.GetByText(stopped.Text)).ToBeVisibleAsync();
    }

    [Fact]
    public async Task EventList_HidesRoutineEventsAndFoldsRepeats_UntilTheCheckboxIsSet()
    {
        var now = DateTimeOffset.UtcNow;
        var last = SampleCluster.GroupActive(12, "s1", now.AddSeconds(-20));
        First.History = Second.History =
        [
            last, SampleCluster.Routine(11) with { At = now.AddSeconds(-30) },
            SampleCluster.GroupActive(10, "s1", now.AddSeconds(-40)), .. SampleCluster.SampleEvents(now),
        ];
        var page = await OpenAsync("/history?view=events");
        var entries = page.Locator(".event-list > li");
        var checkbox = page.GetByRole(AriaRole.Checkbox, new() { Name = "Show routine events" });

        await Assertions.Expect(entries).ToHaveCountAsync(First.History.Length - 3);
        await Assertions.Expect(entries.First).ToContainTextAsync("3 times, last at");
        await Assertions.Expect(entries.First.Locator(".event-repeats time"))
            .ToHaveAttributeAsync("datetime", last.At.UtcDateTime.ToString("O"));
        await page.AssertAccessibleAsync("folded events");

        await checkbox.CheckAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Search" }).ClickAsync();
        await Assertions.Expect(entries).ToHaveCountAsync(First.History.Length);
        await Assertions.Expect(checkbox).ToBeCheckedAsync();
        Assert.EndsWith("history?view=events&routine=true", page.Url, StringComparison.Ordinal);

        await page.GetByRole(AriaRole.Link, new() { Name = "Clear filters" }).ClickAsync();
        await Assertions.Expect(entries).ToHaveCountAsync(First.History.Length - 3);
        await page.AssertFitsPhoneAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "3 times" }).ClickAsync();
        await Assertions.Expect(entries).ToHaveCountAsync(3);
    }

    [Fact]
    public async Task OnlyRoutineEvents_TheEmptyListOffersToShowThem()
    {
        var routine = SampleCluster.Routine(1);
        First.History = Second.History = [routine];
        var page = await OpenAsync("/history?view=events");

        await Assertions.Expect(page.GetByText("Only routine events were found.")).ToBeVisibleAsync();
        await page.AssertAccessibleAsync("only routine events");
        await page.GetByRole(AriaRole.Link, new() { Name = "Show them" }).ClickAsync();

        await Assertions.Expect(page.GetByText(routine.Sentence)).ToBeVisibleAsync();
    }

    [Fact]
    public async Task HistoryCannotBeRead_SaysWhyAndTriesAgainWhenAsked()
    {
        First.HistoryFailure = Second.HistoryFailure =
            () => FakeApi.Problem(507, "The database cannot be used now", "The disk is full.");
        var page = await OpenAsync("/history");
        await Assertions.Expect(page.GetByText("The disk is full. (trace 0af7651916cd43dd)")).ToBeVisibleAsync();
        await page.AssertAccessibleAsync("fault");

        First.HistoryFailure = Second.HistoryFailure = null;
        First.History = Second.History = [];
        await page.GetByRole(AriaRole.Button, new() { Name = "Retry" }).ClickAsync();

        await Assertions.Expect(page.GetByText("No incidents recorded.")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task Commands_AreListedWithActorReasonAndSteps()
    {
        await ShowAsync(SampleCluster.AtRest("s1", DateTimeOffset.UtcNow) with
        {
            Operations = [SampleCluster.Operation("op-1", CommandState.Failed, DateTimeOffset.UtcNow)],
        });
        var page = await OpenAsync("/history?view=actions");

        await page.GetByText(SampleCluster.StandbyTitle).ClickAsync();

        await Assertions.Expect(page.GetByText("operator · took 0.1 s · “patching”")).ToBeVisibleAsync();
        await Assertions.Expect(page.GetByText(SampleCluster.StartFailure.Text)).ToBeVisibleAsync();
        await Assertions.Expect(page.GetByText("stop haproxy on s1")).ToBeVisibleAsync();
        await page.AssertAccessibleAsync("actions");
    }
}
