using Ha.Web.Client;
using Ha.Web.Model;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.WebUtilities;

namespace Ha.Web.Tests;

/// <summary>Hiding, folding and paging of the event list.</summary>
public sealed class EventPageTests
{
    private static readonly HistoryQuery Default = new() { View = HistoryView.Events };

    private readonly List<ClusterEvent> history = [];
    private Action<int>? beforeRequest;
    private int requests;
    private int failingRequest;

    [Fact]
    public async Task ByDefault_HidesRoutineEventsAndFoldsTheRepeatsAroundThem()
    {
        Add(1, Distinct);
        Add(1, Repeat);
        Add(2, SampleCluster.Routine);
        Add(2, Repeat);

        var page = await ReadAsync(Default);

        Assert.Equal([("s1/7/2", 3, history[^1].At), ("s1/7/1", 1, history[0].At)],
            page.Entries.Select(static entry => (entry.First.Event.Id, entry.Count, entry.LastAt)));
        Assert.Equal((2, null), (page.Hidden, page.Next));
    }

    [Fact]
    public async Task ShowRoutine_ListsEveryEventWithOneRequestForEachPage()
    {
        Add(75, Repeat);
        Add(75, SampleCluster.Routine);

        var pages = await ReadAllAsync(Default with { ShowRoutine = true });

        Assert.Equal([100, 50], pages.Select(static page => page.Entries.Length));
        Assert.Equal(2, requests);
    }

    [Theory]
    [InlineData("q=transition")]
    [InlineData("kind=transitionCompleted")]
    public async Task SearchOrKindFilter_FindsRoutineEvents(string filter)
    {
        Add(1, SampleCluster.Routine);
        Add(1, Distinct);

        var page = await ReadAsync(HistoryQuery.Parse($"http://localhost/history?view=events&{filter}"));

        Assert.Equal(history[0], Assert.Single(page.Entries).First.Event);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(4)]
    [InlineData(7)]
    public async Task Pages_AreFullAndListEachEventOnce(int routineBetween)
    {
        for (var count = 0; count < 250; count++)
        {
            Add(routineBetween, SampleCluster.Routine);
            Add(1, Distinct);
        }

        var pages = await ReadAllAsync(Default);

        Assert.Equal([100, 100, 50], pages.Select(static page => page.Entries.Length));
        Assert.Equal(history.Where(one => !Default.Hides(one)).Reverse(),
            pages.SelectMany(static page => page.Entries).Select(static entry => entry.First.Event));
    }

    [Fact]
    public async Task SeriesAtTheEndOfAPage_IsNotSplit()
    {
        Add(1, Distinct);
        Add(700, Repeat);
        Add(99, Distinct);

        var pages = await ReadAllAsync(Default);

        Assert.Equal([100, 1], pages.Select(static page => page.Entries.Length));
        Assert.Equal(700, pages[0].Entries[^1].Count);
    }

    [Fact]
    public async Task OnlyRoutineEventsRemain_OffersNoNextPage()
    {
        Add(600, SampleCluster.Routine);
        Add(100, Distinct);

        Assert.Null((await ReadAsync(Default)).Next);
    }

    [Fact]
    public async Task FloodOfRoutineEvents_LimitsTheRequestsAndContinuesOnTheNextPage()
    {
        Add(1, Distinct);
        Add(5000, SampleCluster.Routine);

        var page = await ReadAsync(Default);

        Assert.Equal((0, 5000, EventPage.MaxBatches), (page.Entries.Length, page.Hidden, requests));
        Assert.Single((await ReadAsync(page.Next!)).Entries);
    }

    [Fact]
    public async Task LaterRequestFails_ReportsTheFaultAndNoPartialPage()
    {
        Add(600, Repeat);
        failingRequest = 2;

        var response = await EventPage.ReadAsync(Default, RespondAsync);

        Assert.Null(response.Value);
        Assert.Equal(ApiFaultKind.NotReady, response.Fault?.Kind);
    }

    [Fact]
    public async Task EventArrivesBetweenRequests_ThePageEndsWhereTheApiSays()
    {
        Add(150, Distinct);
        beforeRequest = number => Add(number == 2 ? 1 : 0, Distinct);

        var pages = await ReadAllAsync(Default);

        Assert.Equal(Enumerable.Reverse(history),
            pages.SelectMany(static page => page.Entries).Select(static entry => entry.First.Event));
    }

    private static ClusterEvent Distinct(int number) => SampleCluster.GroupActive(number, "s1", group: $"g{number}");

    private static ClusterEvent Repeat(int number) => SampleCluster.GroupActive(number, "s1");

    private void Add(int count, Func<int, ClusterEvent> create) =>
        history.AddRange(Enumerable.Range(history.Count + 1, count).Select(create));

    private async Task<EventPage> ReadAsync(HistoryQuery query) =>
        (await EventPage.ReadAsync(query, RespondAsync)).Value!;

    private async Task<List<EventPage>> ReadAllAsync(HistoryQuery query)
    {
        List<EventPage> pages = [await ReadAsync(query)];
        while (pages[^1].Next is { } next)
        {
            pages.Add(await ReadAsync(next));
        }

        return pages;
    }

    private Task<ApiResponse<Page<ClusterEvent>>> RespondAsync(string path)
    {
        requests++;
        beforeRequest?.Invoke(requests);
        var query = new QueryCollection(QueryHelpers.ParseQuery(path.Split('?')[1]));
        return Task.FromResult<ApiResponse<Page<ClusterEvent>>>(requests == failingRequest
            ? new("s1:8443", null, new ApiFault(ApiFaultKind.NotReady, "Storage unavailable", "", "0af7"))
            : new("s1:8443", FakeApi.EventsOf([.. Enumerable.Reverse(history)], query), null));
    }
}
