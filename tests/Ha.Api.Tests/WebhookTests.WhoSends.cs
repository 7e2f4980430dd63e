using System.Net;
using System.Net.Sockets;
using Ha.Api.Alerts.Webhooks;

namespace Ha.Api.Tests;

// One node sends, each event once, and nothing from before: what a change of coordinator does to webhooks.
public sealed partial class WebhookTests
{
    [Fact]
    public async Task OnlyTheCoordinatorSends_AndItsSuccessorSendsWhatReportsItsDeath()
    {
        await using var receiver = await Receiver.StartAsync();
        await using var api =
            await ApiApplication.StartAsync(Local, before: application =>
            application.Agent.Show(Sample.Cluster(node: "s2")));
        await MakeAsync(api, receiver);

        api.Agent.Append(Now(1), Now(2));
        await Until.TrueAsync(async () =>
            (await api.GetAsync("/api/v1/events", HaJson.Default.PageClusterEvent)).Items.Length == 2,
            "both are known");
        Assert.Empty(await DeliveriesAsync(api));

        api.Agent.Append(Now(3, EventSeverity.Critical));
        api.Agent.Show(Sample.Cluster(2, node: "s2") with { View = new ViewSnapshot("2.s2", "s2", ["s2"]) });

        await Until.TrueAsync(() => receiver.Received.Length == 3, "the successor sends the last events");
        Assert.Equal(["s1/5/1", "s1/5/2", "s1/5/3"], receiver.Received.Select(delivery => delivery.Id));
    }

    [Fact]
    public async Task WebhookMadeOnOneNode_BelongsToTheCluster()
    {
        await using var receiver = await Receiver.StartAsync();
        await using var one = await ApiApplication.StartAsync(Local);
        await using var two = await ApiApplication.StartAsync(
            Local, before: application => application.Agent.Show(Sample.Cluster(node: "s2")));
        one.Agent.Peers.Add(two.Agent);
        two.Agent.Peers.Add(one.Agent);

        await MakeAsync(two, receiver);
        await Until.TrueAsync(async () => await WebhooksOfAsync(one) is ["Info"], "s1 has it as well");
        one.Agent.Append(Now(1));
        await Until.TrueAsync(() => receiver.Received.Length == 1, "the coordinator sends, with the same secret");

        var id = (await one.GetAsync(Path, ApiJson.Shared.PageWebhook)).Items.Single().Id;
        using var changed = await one.Client.PutAsync($"{Path}/{id}", CommandTests.Json(
            $$"""{"url":"{{receiver.Url}}","minimumSeverity":"error"}"""));
        Assert.True(changed.IsSuccessStatusCode, await changed.Content.ReadAsStringAsync());
        await Until.TrueAsync(async () => await WebhooksOfAsync(two) is ["Error"], "the change reaches s2");
        using var deleted = await two.Client.DeleteAsync($"{Path}/{id}");
        await Until.TrueAsync(async () => await WebhooksOfAsync(one) is [], "it is deleted on s1");
    }

    [Fact]
    public async Task NodeThatWasAway_GetsTheWebhooksWhenItIsAMember_AndWhatItMissedIsNoAlert()
    {
        await using var receiver = await Receiver.StartAsync();
        await using var one = await ApiApplication.StartAsync(Local);
        await using var two = await ApiApplication.StartAsync(
            Local, before: application => application.Agent.Show(Sample.Cluster(node: "s2")));
        await MakeAsync(one, receiver);

        one.Agent.Peers.Add(two.Agent);
        two.Agent.Peers.Add(one.Agent);
        two.Agent.Show(Sample.Cluster(2, node: "s2") with { View = new ViewSnapshot("2.s2", "s2", ["s1", "s2"]) });
        await Until.TrueAsync(async () => await WebhooksOfAsync(two) is ["Info"], "s2 has it");

        two.Agent.AppendMissed(Now(1));
        two.Agent.Append(Now(2));
        await Until.TrueAsync(() => receiver.Received.Length > 0, "the new event is sent");
        Assert.Equal("s1/5/2", receiver.Received.First().Id);
    }

    [Fact]
    public async Task FirstAddressOfTheReceiverIsDead_TheNextOneIsTriedAfterAMoment()
    {
        using var alive = new TcpListener(IPAddress.Loopback, 0);
        alive.Start();
        var port = ((IPEndPoint)alive.LocalEndpoint).Port;
        // A queue that is full swallows who knocks, as a route into nowhere does.
        using var dead = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        dead.Bind(new IPEndPoint(IPAddress.Parse("127.0.0.77"), port));
        dead.Listen(0);
        using var first = new TcpClient();
        await first.ConnectAsync(IPAddress.Parse("127.0.0.77"), port);
        using var second = new TcpClient();
        _ = second.ConnectAsync(IPAddress.Parse("127.0.0.77"), port);

        using var socket = await HappyEyeballs.ConnectAsync([IPAddress.Parse("127.0.0.77"), IPAddress.Loopback], port,
            TimeSpan.FromMinutes(2), CancellationToken.None);
        Assert.Equal(IPAddress.Loopback, ((IPEndPoint)socket.RemoteEndPoint!).Address);

        var error = await Assert.ThrowsAsync<HttpRequestException>(() => HappyEyeballs.ConnectAsync(
            [IPAddress.Parse("127.0.0.77")], port, TimeSpan.FromMilliseconds(100), CancellationToken.None));
        Assert.Contains(
            $"No connection to 127.0.0.77:{port}: timed out after 0.1 s", error.Message, StringComparison.Ordinal);
    }

    private static async Task<string[]> WebhooksOfAsync(ApiApplication api) =>
        [.. (await api.GetAsync(Path, ApiJson.Shared.PageWebhook)).Items.Select(one => one.MinimumSeverity.ToString())];

    [Fact]
    public async Task NewWebhook_GetsNothingFromBeforeItWasMade()
    {
        await using var receiver = await Receiver.StartAsync();
        await using var api = await ApiApplication.StartAsync(
            Local, before: application => application.Agent.Show(Sample.Cluster(node: "s2")));
        api.Agent.Append(Now(1));
        await Until.TrueAsync(() => OutboxOf(api).ReadMark().Position == 1, "the event is held back");
        await MakeAsync(api, receiver);

        api.Agent.Append(Now(2));
        api.Agent.Show(Sample.Cluster(2, node: "s2") with { View = new ViewSnapshot("2.s2", "s2", ["s2"]) });

        await Until.TrueAsync(() => receiver.Received.Length == 1, "the new event is sent");
        Assert.Equal("s1/5/2", receiver.Received.Single().Id);
    }

    [Fact]
    public async Task NodeThatIsNotTheCoordinator_ForgetsOldEvents()
    {
        await using var receiver = await Receiver.StartAsync();
        await using var api = await ApiApplication.StartAsync([.. Local, "--Webhooks:OverlapSeconds=0"],
            before: application => application.Agent.Show(Sample.Cluster(node: "s2")));
        await MakeAsync(api, receiver);

        api.Agent.Append(Now(1));
        await Until.TrueAsync(() => MarkOf(api) == 1, "the mark moves on");
        api.Agent.Show(Sample.Cluster(2, node: "s2") with { View = new ViewSnapshot("2.s2", "s2", ["s2"]) });
        // Without overlap an event that comes before the news of the new coordinator is an old one.
        await Until.TrueAsync(() => StateOf(api).Snapshot?.View?.Coordinator == "s2", "it coordinates");
        api.Agent.Append(Now(2));

        await Until.TrueAsync(() => receiver.Received.Length == 1, "only the new one is sent");
        Assert.Equal("s1/5/2", receiver.Received.Single().Id);
    }

    [Fact]
    public async Task NewDatabase_DoesNotSendTheLastDayAgain()
    {
        await using var receiver = await Receiver.StartAsync();
        await using var api = await ApiApplication.StartAsync(Local);
        await MakeAsync(api, receiver);

        api.Agent.Append(Now(1) with { At = DateTimeOffset.UtcNow.AddHours(-3) }, Now(2));

        await Until.TrueAsync(() => receiver.Received.Length > 0, "the recent event is sent");
        Assert.Equal("s1/5/2", receiver.Received.Single().Id);
    }

    [Fact]
    public async Task JournalFullOfOldEvents_RaisesNoStorm()
    {
        await using var receiver = await Receiver.StartAsync();
        await using var api = await ApiApplication.StartAsync(Local);
        await MakeAsync(api, receiver);

        api.Agent.Append([.. Enumerable.Range(1, 50)
            .Select(number => Now(number) with { At = DateTimeOffset.UtcNow.AddDays(-2) })]);
        api.Agent.Append(Now(51));

        await Until.TrueAsync(() => receiver.Received.Length > 0, "the recent event is sent");
        Assert.Equal("s1/5/51", receiver.Received.Single().Id);
    }
}
