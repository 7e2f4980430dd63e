using System.Diagnostics;
using System.Net;
using System.Net.WebSockets;
using System.Text.Json;
using Ha.Api.Cluster.Live;
using Ha.Api.Infrastructure.Hosting;

namespace Ha.Api.Tests;

public sealed class HubTests
{
    [Fact]
    public async Task Client_GetsTheSnapshotThenChangesAndEventsInOrder()
    {
        await using var api = await ApiApplication.StartAsync();
        await using var hub = await HubClient.ConnectAsync(api);

        Assert.Equal("s1", (await hub.SnapshotAsync()).Groups[0].ActiveOn.Single());
        api.Agent.Show(Sample.Cluster(2, active: "s2"));
        Assert.Equal("s2", (await hub.SnapshotAsync()).Groups[0].ActiveOn.Single());
        api.Agent.Append([.. Enumerable.Range(1, 50).Select(number => Sample.Event(number))]);
        for (var number = 1; number <= 50; number++) Assert.Equal(number, (await hub.EventAsync()).Position);
    }

    [Fact]
    public async Task ManyChangesAtOnce_AreCoalescedAndTheLastOneArrives()
    {
        await using var api = await ApiApplication.StartAsync();
        await using var hub = await HubClient.ConnectAsync(api);
        await hub.SnapshotAsync();
        var watch = Stopwatch.StartNew();

        for (var version = 2; version <= 500; version++) api.Agent.Show(Sample.Cluster(version));

        var received = 0;
        while ((await hub.SnapshotAsync()).Version < 500) received++;
        Assert.InRange(received, 0, watch.Elapsed.TotalMilliseconds / 100 + 1);
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task SignsOfLife_ReportWhenTheAgentDiesAndComesBack()
    {
        await using var api = await ApiApplication.StartAsync();
        await using var hub = await HubClient.ConnectAsync(api);
        Assert.True((await SignAsync(hub)).AgentConnected);

        await api.StopAgentAsync();
        LiveSign sign;
        do sign = await SignAsync(hub); while (sign.AgentConnected);
        var later = await SignAsync(hub);
        Assert.True(later.StateAgeMs > sign.StateAgeMs);

        api.StartAgent(Sample.Cluster(generation: 6));
        do sign = await SignAsync(hub); while (!sign.AgentConnected);
    }

    [Fact]
    public async Task EventsWhileTheAgentWasAway_ArriveAfterwardsWithoutAGap()
    {
        await using var api = await ApiApplication.StartAsync();
        await using var hub = await HubClient.ConnectAsync(api);
        await hub.SnapshotAsync();
        api.Agent.Append(Sample.Event(1));
        Assert.Equal(1, (await hub.EventAsync()).Position);

        var journal = api.Agent.Journal;
        await api.StopAgentAsync();
        api.StartAgent(journal: journal.Add(new JournalEntry(2, Sample.Event(2))));

        Assert.Equal(2, (await hub.EventAsync()).Position);
    }

    [Fact]
    public async Task JournalThatRestarted_AsksClientsToReadAgain()
    {
        await using var api = await ApiApplication.StartAsync();
        await using var hub = await HubClient.ConnectAsync(api);
        await hub.SnapshotAsync();
        api.Agent.Append(Sample.Event(1), Sample.Event(2));
        await hub.EventAsync();

        await api.StopAgentAsync();
        api.StartAgent(journal: [new JournalEntry(1, Sample.Event(7))]);

        Assert.Contains("/api/v1/events", (await hub.NextAsync("Resync")).GetString(), StringComparison.Ordinal);
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task ClientThatDoesNotRead_HoldsUpNobody()
    {
        await using var api = await ApiApplication.StartAsync();
        await using var asleep = await HubClient.ConnectAsync(api, read: false);
        await using var hub = await HubClient.ConnectAsync(api);
        await hub.SnapshotAsync();
        var text = new string('x', 2000);

        for (var number = 1; number <= 4000; number++)
        {
            api.Agent.Append(Sample.Event(number, text: text));
            if (number % 500 == 0) while ((await hub.EventAsync()).Position < number) { }
        }
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task ClientAfterTheLast_IsNotified_AndGetsInWhenAnotherLeaves()
    {
        await using var api = await ApiApplication.StartAsync();
        var following = new List<HubClient>();
        while (following.Count < LiveClients.MaxClients) following.Add(await HubClient.ConnectAsync(api));

        using var request = new HttpRequestMessage(HttpMethod.Get, ApiOptions.HubPath);
        foreach (var (name, value) in new[]
        {
            ("Connection", "Upgrade"), ("Upgrade", "websocket"), ("Sec-WebSocket-Version", "13"),
            ("Sec-WebSocket-Key", "AAAAAAAAAAAAAAAAAAAAAA=="),
        }) request.Headers.TryAddWithoutValidation(name, value);
        using var refused = await api.Client.SendAsync(request);

        var problem = await ApiApplication.ProblemAsync(refused, HttpStatusCode.TooManyRequests, "too-many-requests");
        Assert.Contains("limit of 200 SignalR clients. Connect to another node", problem.Detail,
            StringComparison.Ordinal);
        Assert.NotNull(refused.Headers.RetryAfter);
        await following[0].DisposeAsync();
        await Until.TrueAsync(async () =>
        {
            try
            {
                await using var next = await HubClient.ConnectAsync(api);
                return (await next.SnapshotAsync()).Version > 0;
            }
            catch (WebSocketException)
            {
                return false; // the place is not free yet
            }
        }, "the place is free again");
        foreach (var one in following.Skip(1)) await one.DisposeAsync();
    }

    [Fact]
    public async Task Token_IsTakenFromHeaderOrQueryAndNeverLogged()
    {
        await using var api =
            await ApiApplication.StartAsync(["--Logging:LogLevel:Default=Debug", "--Logging:LogLevel:Microsoft=Debug"]);
        await using (var hub = await HubClient.ConnectAsync(api, tokenInQuery: true)) await hub.SnapshotAsync();

        await Assert.ThrowsAsync<WebSocketException>(() => HubClient.ConnectAsync(api, token: "ha_wrong"));
        await Assert.ThrowsAsync<WebSocketException>(() =>
            HubClient.ConnectAsync(api, tokenInQuery: true, token: "ha_wrong"));
        Assert.DoesNotContain(api.Logged, line => line.Contains(api.Token, StringComparison.Ordinal));
        using var elsewhere = await api.Anonymous.GetAsync($"/api/v1/cluster?access_token={api.Token}");
        await ApiApplication.ProblemAsync(elsewhere, System.Net.HttpStatusCode.Unauthorized, "unauthorized");
    }

    private static async Task<LiveSign> SignAsync(HubClient hub) =>
        (await hub.NextAsync("Alive")).Deserialize(HaJson.Default.LiveSign)!;
}
