using System.Net;
using System.Net.Http.Json;

namespace Ha.Api.Tests;

/// <summary>Trying a takeover over REST.</summary>
public sealed class DrillTests
{
    private const string Path = "/api/v1/drills";

    private static readonly DrillReport Begun = new()
    {
        Id = "s2-1", Kind = DrillKind.Move, Group = "web", Address = "192.168.1.100:80", On = "s1", From = "s2",
        Actor = "", StartedAt = Sample.Noon,
    };

    [Fact]
    public async Task DrillBegins_ItsAddressReturnsTheReportWhenItIsOver()
    {
        await using var api = await ApiApplication.BorrowAsync();
        DrillRequest? requested = null;
        api.Agent.OnDrill = request =>
        {
            requested = request;
            return Begun;
        };

        using var response = await api.Client.PostAsync(
            Path, CommandTests.Json("""{"kind":"move","group":"web","reason":"each month"}"""));

        Assert.Equal(HttpStatusCode.Created, response.StatusCode);
        Assert.Equal($"{Path}/s2-1", response.Headers.Location?.ToString());
        var begun = (await response.Content.ReadFromJsonAsync(HaJson.Default.DrillReport))!;
        Assert.Equal(("operator", null), (begun.Actor, begun.EndedAt));
        Assert.Equal((DrillKind.Move, "web", "each month"), (requested!.Kind, requested.Group, requested.Reason));

        var over = begun with { Tried = 900, Failed = 1, LongestMs = 7.2, ServedBy = "s1" };
        api.Agent.Append(Event(1, EventKind.DrillBegan, begun), Event(2, EventKind.DrillEnded, over));
        await Until.TrueAsync(async () => (await api.GetAsync(Path, HaJson.Default.PageDrillReport)).Items
            is [{ EndedAt: not null }], "the end of the drill is in the list");
        var found = await api.GetAsync($"{Path}/s2-1", HaJson.Default.DrillReport);
        Assert.Equal(over with { EndedAt = found.EndedAt }, found);
    }

    [Fact]
    public async Task DrillThatMayNotBegin_OrIsUnknown_IsExplained()
    {
        await using var api = await ApiApplication.BorrowAsync();

        var refused = await ApiApplication.ProblemAsync(
            await api.Client.PostAsync(Path, CommandTests.Json("""{"kind":"cut"}""")), HttpStatusCode.Conflict,
            "no-other-node");
        Assert.Equal("no other node could take over web", refused.Detail);
        var wrong = await ApiApplication.ProblemAsync(
            await api.Client.PostAsync(Path, CommandTests.Json("""{"kind":"move","port":0}""")),
            HttpStatusCode.BadRequest, "malformed-request");
        Assert.Equal("/port", Assert.Single(wrong.Errors).Pointer);
        await ApiApplication.ProblemAsync(await api.Client.GetAsync(Path + "/x"), HttpStatusCode.NotFound, "not-found");
        await ApiApplication.ProblemAsync(
            await api.Client.GetAsync(Path + "?limit=0"), HttpStatusCode.BadRequest, "malformed-request");
    }

    private static ClusterEvent Event(int number, EventKind kind, DrillReport report) => new()
    {
        Id = $"s2/1/{number}", Node = "s2", At = Sample.Noon.AddSeconds(number), MonotonicMicroseconds = number,
        Kind = kind, Severity = EventSeverity.Info, Subject = "web", Sentence = "drill", Data = report.ToData(),
    };
}
