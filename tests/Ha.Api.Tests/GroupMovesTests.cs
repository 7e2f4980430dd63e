using System.Net;

namespace Ha.Api.Tests;

/// <summary>How long a group was away when it moved.</summary>
[Collection(ReadOnlyApi.Name)]
public sealed class GroupMovesTests(SharedApi shared)
{
    private static readonly string Path = $"/api/v1/groups/{Uri.EscapeDataString(Sample.Group)}/moves";

    [Fact]
    public async Task LastMoves_AreMeasuredFromTheFirstOrderUntilTheGroupRan()
    {
        await using var api = await ApiApplication.StartAsync();
        Assert.Empty(await LoadAsync(api));

        api.Agent.Append(
            Sample.Event(1, EventKind.TransitionStarted, subject: "cluster") with { TransitionId = "3.s1/1" },
            Sample.Event(3, EventKind.GroupActive, subject: Sample.Group) with { TransitionId = "3.s1/1" },
            // The cluster was restarted, and counts its plans anew.
            Sample.Event(10, EventKind.TransitionStarted, subject: "cluster") with { TransitionId = "3.s1/1" },
            Sample.Event(11, EventKind.GroupActive, subject: "other") with { TransitionId = "3.s1/1" },
            Sample.Event(11, EventKind.GroupActive, node: "s2", subject: Sample.Group) with { TransitionId = "9.s2/1" },
            Sample.Event(15, EventKind.GroupActive, subject: Sample.Group) with { TransitionId = "3.s1/1" });
        await Until.TrueAsync(async () => (await LoadAsync(api)).Length == 2, "both moves are in the history");

        var moves = await LoadAsync(api);

        Assert.Equal([5000L, 2000L], moves.Select(one => one.DurationMs));
        Assert.Equal(Sample.Noon.AddSeconds(15), moves[0].At);
    }

    [Fact]
    public async Task GroupThatIsNotThere_IsAProblem()
    {
        var api = shared.Api;

        await ApiApplication.ProblemAsync(
            await api.Client.GetAsync("/api/v1/groups/other/moves"), HttpStatusCode.NotFound, "unknown-group");
    }

    private static async Task<ImmutableArray<GroupMove>> LoadAsync(ApiApplication api) =>
        (await api.GetAsync(Path, ApiJson.Shared.PageGroupMove)).Items;
}
