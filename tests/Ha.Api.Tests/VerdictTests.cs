using System.Net;
using Ha.Core.Catalog;

namespace Ha.Api.Tests;

/// <summary>Whoever asks a node over REST whether somebody must get up.</summary>
[Collection(ReadOnlyApi.Name)]
public sealed class VerdictTests(SharedApi shared)
{
    private const string Path = "/api/v1/health";

    [Fact]
    public async Task ServiceActiveAndPeerReady_HealthIsOk()
    {
        var api = shared.Api;

        var verdict = await api.GetAsync(Path, HaJson.Default.ClusterVerdict);

        var service = ClusterHealthMessages.HealthServiceActive("192.168.1.100", ["s1"], isProbed: false);
        Assert.Equal((VerdictLevel.Well, ClusterHealthMessages.HealthOk(service, ["s2"]).Text),
            (verdict.Level, verdict.Sentence));
        Assert.Contains("\"level\":\"well\"", await api.Client.GetStringAsync(Path), StringComparison.Ordinal);
    }

    [Fact]
    public async Task PeerInStandby_ReportsTheRemedyAsTextAndAsAnAction()
    {
        await using var api = await ApiApplication.BorrowAsync();
        var cluster = Sample.Cluster(version: 2);
        api.Agent.Show(cluster with { Nodes = [cluster.Nodes[0], cluster.Nodes[1] with { Mode = NodeMode.Standby }] });

        var verdict = await UntilAsync(api, verdict => verdict.Level == VerdictLevel.Warning);

        var problem = Assert.Single(verdict.Problems);
        Assert.Equal((RemedyMessages.RemedyBringOnline("s2").Text, VerdictAction.SetOnline, "s2"),
            (problem.Remedy, problem.Action, problem.Target));
    }

    [Fact]
    public async Task AgentNeverRan_NothingIsKnown()
    {
        await using var api = await ApiApplication.StartAsync(withAgent: false);

        var problem = await ApiApplication.ProblemAsync(
            await api.Client.GetAsync(Path), HttpStatusCode.ServiceUnavailable, "no-state");

        Assert.True(problem.Retryable);
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task AgentStops_HealthIsUnknownBecauseTheStateIsStale()
    {
        await using var api = await ApiApplication.BorrowAsync();

        await api.StopAgentAsync();

        var verdict = await UntilAsync(api, verdict => verdict.Level == VerdictLevel.Unknown);
        Assert.Contains(verdict.Sentence, Enumerable.Range(0, 600).Select(static seconds =>
            ClusterHealthMessages.HealthStateStale("s1", TimeSpan.FromSeconds(seconds)).Text));
    }

    [Fact]
    public async Task WithoutATokenOrWithAParameterThatNobodyReads_ItIsRefused()
    {
        var api = shared.Api;

        await ApiApplication.ProblemAsync(
            await api.Anonymous.GetAsync(Path), HttpStatusCode.Unauthorized, "unauthorized");
        var problem = await ApiApplication.ProblemAsync(
            await api.Client.GetAsync(Path + "?node=s1"), HttpStatusCode.BadRequest, "malformed-request");
        Assert.Equal("?node", problem.Errors.Single().Pointer);
    }

    [Fact]
    public async Task MaintenanceWithAnEnd_TheAgentReceivesTheTime()
    {
        await using var api = await ApiApplication.BorrowAsync();

        await api.Client.PutAsync("/api/v1/maintenance",
            CommandTests.Json("""{"enabled":true,"until":"2026-12-20T18:00:00+01:00"}"""));

        Assert.Equal(new DateTimeOffset(2026, 12, 20, 17, 0, 0, TimeSpan.Zero), api.Agent.Commands.Single().Until);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Maintenance_BeginsAndEndsOverRest(bool enabled)
    {
        await using var api = await ApiApplication.BorrowAsync();

        using var response = await api.Client.PutAsync("/api/v1/maintenance",
            CommandTests.Json($$"""{"enabled":{{(enabled ? "true" : "false")}},"reason":"new disks"}"""));

        Assert.Equal(HttpStatusCode.Accepted, response.StatusCode);
        var command = api.Agent.Commands.Single();
        Assert.Equal((CommandKind.Maintenance, enabled, "new disks", "operator"),
            (command.Kind, command.Enabled!.Value, command.Reason, command.Actor));
    }

    [Theory]
    [InlineData("{}", "")]
    [InlineData("""{"enabled":"on"}""", "/enabled")]
    [InlineData("""{"enabled":true,"until":"noon"}""", "/until")]
    [InlineData("""{"enabled":true,"reason":"a\u0007"}""", "/reason")]
    public async Task MalformedMaintenance_NeverReachesTheAgent(string body, string pointer)
    {
        await using var api = await ApiApplication.BorrowAsync();

        var problem = await ApiApplication.ProblemAsync(await api.Client.PutAsync("/api/v1/maintenance",
            CommandTests.Json(body)), HttpStatusCode.BadRequest, "malformed-request");

        Assert.Equal(pointer, problem.Errors.Single().Pointer);
        Assert.Empty(api.Agent.Commands);
    }

    private static async Task<ClusterVerdict> UntilAsync(ApiApplication api, Func<ClusterVerdict, bool> condition)
    {
        ClusterVerdict verdict = null!;
        await Until.TrueAsync(async () => condition(
            verdict = await api.GetAsync(Path, HaJson.Default.ClusterVerdict)), "the verdict is as expected");
        return verdict;
    }
}
