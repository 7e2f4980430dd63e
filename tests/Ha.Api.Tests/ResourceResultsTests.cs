using System.Net;

namespace Ha.Api.Tests;

[Collection(ReadOnlyApi.Name)]
public sealed class ResourceResultsTests(SharedApi shared)
{
    private static readonly ResourceResult Result = new()
    {
        Number = 7, Operation = OperationKind.Start, IntervalMs = 0, At = Sample.Noon, DurationMs = 12.4,
        Outcome = OperationOutcome.Failed, ExitCode = 1, Reason = "it exited with 1", Output = "no port",
    };

    [Fact]
    public async Task ResultsOfAResource_AreThoseThatTheAgentReports()
    {
        await using var api = await ApiApplication.BorrowAsync();
        const string id = "192.168.1.100/24/eth0:0";
        api.Agent.Results = [new(id, "s1", [Result])];

        var page = await api.GetAsync(
            $"/api/v1/resources/{Uri.EscapeDataString(id)}/results", HaJson.Default.PageResourceResult);

        Assert.Equal(Result, Assert.Single(page.Items));
    }

    [Fact]
    public async Task AResourceThatNothingWasDoneTo_HasNone_AnUnknownOneIsNotFound()
    {
        var api = shared.Api;
        var known = Sample.Cluster().Groups[0].Resources[0].Id;

        var page = await api.GetAsync(
            $"/api/v1/resources/{Uri.EscapeDataString(known)}/results", HaJson.Default.PageResourceResult);
        Assert.Empty(page.Items);
        await ApiApplication.ProblemAsync(await api.Client.GetAsync("/api/v1/resources/other/results"),
            HttpStatusCode.NotFound, "unknown-resource");
        await ApiApplication.ProblemAsync(await api.Client.GetAsync("/api/v1/resources/a%20b/results"),
            HttpStatusCode.BadRequest, "malformed-request");
        await ApiApplication.ProblemAsync(await api.Client.GetAsync("/api/v1/resources/other/results?limit=1"),
            HttpStatusCode.BadRequest, "malformed-request");
    }
}
