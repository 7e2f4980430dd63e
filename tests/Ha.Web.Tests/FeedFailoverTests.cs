using Ha.Web.Client;
using Ha.Web.Security;
using Microsoft.Extensions.Logging.Abstractions;

namespace Ha.Web.Tests;

/// <summary>The feed against two real APIs: TLS, hub, REST, and one of them dying.</summary>
public sealed class FeedFailoverTests : IAsyncLifetime
{
    private readonly string folder = Directory.CreateTempSubdirectory("ha-web-failover-").FullName;
    private FakeApi first = default!;
    private FakeApi second = default!;
    private ImmutableArray<ApiEndpoint> apis;

    public async ValueTask InitializeAsync()
    {
        first = await FakeApi.StartAsync(SampleCluster.AtRest("s1"));
        second = await FakeApi.StartAsync(SampleCluster.AtRest("s2"));
        apis = [.. Endpoints(first.Address, second.Address)];
    }

    [Fact]
    public async Task ApiKilled_TheFeedGoesOnViaTheOtherAtOnceWithoutDoubledEvents()
    {
        first.History = [SampleCluster.Event(2, "two"), SampleCluster.Event(1, "one")];
        await using var feed = NewFeed(FakeApi.DefaultToken);
        await Waiting.ForAsync(() =>
            feed.View is { State: FeedState.Live, Events.Length: 2, Alive: not null }, "live via s1");
        second.History = [SampleCluster.Event(3, "three"), SampleCluster.Event(2, "two"),
            SampleCluster.Event(1, "one")];
        second.AliveSigns = true;

        await first.DisposeAsync();

        await Waiting.ForAsync(() => feed.View is { State: FeedState.Live, Snapshot.Node: "s2" }, "live via s2");
        // Left because its connection broke, not after a time of silence.
        Assert.NotEqual(ApiFaultKind.Silent, feed.View.Apis[0].Fault!.Kind);
        await Waiting.ForAsync(() => feed.View.Events is { Length: 3 }, "the events of s2");
        Assert.Equal(["three", "two", "one"], feed.View.Events!.Value.Select(one => one.Sentence));
    }

    [Fact]
    public async Task AgentBehindTheApiHangs_TheFeedGoesOnViaTheOther()
    {
        await using var feed = NewFeed(FakeApi.DefaultToken);
        await Waiting.ForAsync(() => feed.View is { State: FeedState.Live, Snapshot.Node: "s1" }, "live via s1");

        (first.AliveSigns, second.AliveSigns) = (false, true);

        await Waiting.ForAsync(() => feed.View is { State: FeedState.Live, Snapshot.Node: "s2" }, "live via s2");
        Assert.Equal(ApiFaultKind.Silent, feed.View.Apis[0].Fault!.Kind);
    }

    [Fact]
    public async Task AgentBehindTheApiStops_TheFeedGoesOnViaTheOther()
    {
        await using var feed = NewFeed(FakeApi.DefaultToken);
        await Waiting.ForAsync(() => feed.View is { State: FeedState.Live, Snapshot.Node: "s1" }, "live via s1");

        (first.AgentRuns, second.AliveSigns) = (false, true);

        await Waiting.ForAsync(() => feed.View is { State: FeedState.Live, Snapshot.Node: "s2" }, "live via s2");
        Assert.Equal(ApiFaultKind.NotReady, feed.View.Apis[0].Fault!.Kind);
    }

    [Fact]
    public async Task EventsLeftOutByTheHub_AreReadFromTheHistory()
    {
        await using var feed = NewFeed(FakeApi.DefaultToken);
        await Waiting.ForAsync(() => feed.View.Events is { IsEmpty: true }, "empty history");
        first.History = [SampleCluster.Event(1, "one")];

        await first.ResyncAsync();

        await Waiting.ForAsync(() => feed.View.Events is { Length: 1 }, "the missing event");
    }

    [Fact]
    public async Task PushedEvent_ShowsUpOnceThoughHistoryHasItToo()
    {
        await using var feed = NewFeed(FakeApi.DefaultToken);
        await Waiting.ForAsync(() => feed.View.Events is not null, "history");

        await first.PushAsync(SampleCluster.Event(1, "one"));
        await first.PushAsync(SampleCluster.Event(1, "one"));
        await first.PushAsync(SampleCluster.Event(2, "two"));

        await Waiting.ForAsync(() => feed.View.Events is { Length: 2 }, "two events");
    }

    [Fact]
    public async Task HistoryThatFails_IsReadLater_WhileTheRestGoesOn()
    {
        var failed = new TaskCompletionSource();
        first.HistoryFailure = () =>
        {
            failed.TrySetResult();
            return FakeApi.Problem(503, "The database cannot be used now", "The disk is full.");
        };
        first.History = [SampleCluster.Event(1, "one")];
        await using var feed = NewFeed(FakeApi.DefaultToken);

        await Waiting.ForAsync(
            () => failed.Task.IsCompleted && feed.View is { State: FeedState.Live, Events: null }, "the fault");
        first.HistoryFailure = null;

        await Waiting.ForAsync(() => feed.View.Events is { Length: 1 }, "the history");
    }

    [Fact]
    public async Task WrongToken_IsReportedAsSuch()
    {
        await using var feed = NewFeed("wrong");

        await Waiting.ForAsync(() => feed.View.TokenRefused, "token refused");
    }

    [Fact]
    public async Task ChangedCertificate_IsRefusedByTheFeed()
    {
        await using (var feed = NewFeed(FakeApi.DefaultToken))
        {
            await Waiting.ForAsync(() => feed.View.State == FeedState.Live, "live via s1");
        }

        first.ShowAnotherCertificate();
        ImmutableArray<ApiEndpoint> only = [Endpoints(first.Address).Single()];
        await using var newer = new ClusterFeed(
            only, new ApiSession(FakeApi.DefaultToken).FollowAsync, TimeProvider.System,
            NullLogger<ClusterFeed>.Instance);

        await Waiting.ForAsync(() => newer.View.Apis[0].Fault?.Kind == ApiFaultKind.CertificateRefused, "a refusal");
        Assert.Contains("changed", newer.View.Apis[0].Fault!.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Command_GoesToTheNextApiWhenOneCannotBeReachedAndKeepsItsKey()
    {
        var operation = SampleCluster.Operation("op-1", CommandState.Running, SampleCluster.Then);
        second.OnCommand = _ => FakeApi.Accepted(operation);
        await first.DisposeAsync();

        var outcome = await new ApiSession(FakeApi.DefaultToken).CommandAsync(
            apis, ClusterCommand.SetMode("s1", NodeMode.Standby, "patching"), "key-1", CancellationToken.None);

        Assert.Equal("op-1", Assert.IsType<CommandOutcome.Accepted>(outcome).Operation.Id);
        var received = Assert.Single(second.Commands);
        Assert.Equal(("mode s1", "key-1"), (received.What, received.Key));
        Assert.Equal("standby", received.Body.GetProperty("mode").GetString());
    }

    [Fact]
    public async Task CommandThatIsSoAlready_NeedsNoFollowing()
    {
        first.OnCommand = _ => Microsoft.AspNetCore.Http.Results.Json(SampleCluster.AtRest("s1").Nodes[0]);

        var outcome = await new ApiSession(FakeApi.DefaultToken).CommandAsync(
            apis, ClusterCommand.SetMode("s1", NodeMode.Active, ""), "key-1", CancellationToken.None);

        Assert.IsType<CommandOutcome.Done>(outcome);
        Assert.Empty(second.Commands);
    }

    [Fact]
    public async Task RefusedCommand_IsNotTriedElsewhereAndReportsTheReason()
    {
        first.OnCommand = _ => FakeApi.Problem(409, "The node is in standby", "Set it active first.");

        var outcome = await new ApiSession(FakeApi.DefaultToken).CommandAsync(
            apis, ClusterCommand.TakeOver("s2", ""), "key-1", CancellationToken.None);

        var fault = Assert.IsType<CommandOutcome.Refused>(outcome).Fault;
        Assert.Equal("The node is in standby: Set it active first.", fault.Message);
        Assert.Empty(second.Commands);
    }

    [Fact]
    public async Task SignIn_IsDecidedByTheClusterAndCounted()
    {
        using var gate = new SignInGate(apis);

        Assert.Null(await gate.CheckAsync(FakeApi.DefaultToken, "10.0.0.1", CancellationToken.None));
        var refusal = await gate.CheckAsync("wrong", "10.0.0.1", CancellationToken.None);
        Assert.Equal("Invalid token.", refusal!.Title);
        Assert.NotNull(await gate.CheckAsync("line\nbreak", "10.0.0.1", CancellationToken.None));
        for (var tries = 1; tries < SignInGate.TriesPerMinute; tries++)
        {
            await gate.CheckAsync("wrong", "10.0.0.1", CancellationToken.None);
        }

        var tooMany = await gate.CheckAsync("wrong", "10.0.0.1", CancellationToken.None);
        Assert.StartsWith("More than 10 failed attempts", tooMany!.Title, StringComparison.Ordinal);
        Assert.Null(await gate.CheckAsync(FakeApi.DefaultToken, "10.0.0.1", CancellationToken.None));
    }

    [Fact]
    public async Task SignIn_WorksWhileOneNodeIsDownAndNamesEveryReasonWhenAllAre()
    {
        using var gate = new SignInGate(apis);
        await first.DisposeAsync();
        Assert.Null(await gate.CheckAsync(FakeApi.DefaultToken, "10.0.0.1", CancellationToken.None));

        await second.DisposeAsync();

        var refusal = await gate.CheckAsync(FakeApi.DefaultToken, "10.0.0.1", CancellationToken.None);
        Assert.Equal("Cannot connect to any node's API.", refusal!.Title);
        Assert.Equal(2, refusal.Details.Length);
        Assert.All(refusal.Details, detail => Assert.Contains("connection refused", detail, StringComparison.Ordinal));
    }

    public async ValueTask DisposeAsync()
    {
        await first.DisposeAsync();
        await second.DisposeAsync();
        foreach (var api in apis)
        {
            api.Dispose();
        }

        Directory.Delete(folder, recursive: true);
    }

    private ClusterFeed NewFeed(string token)
    {
        second.AliveSigns = false; // so that a feed which leaves a slow s1 returns to it
        return new(apis, new ApiSession(token).FollowAsync, TimeProvider.System, NullLogger<ClusterFeed>.Instance);
    }

    private IEnumerable<ApiEndpoint> Endpoints(params Uri[] addresses)
    {
        var pins = CertificatePins.Load(folder, []);
        return addresses.Select(address => new ApiEndpoint(address, pins));
    }
}
