using System.Net;

namespace Ha.Api.Tests;

public sealed class JitterTests
{
    private const string Path = "/api/v1/jitter";

    private static readonly DelayHistogram Once = new()
    {
        Buckets = [new(6, 1)], LongestMs = 5.2, LongestAt = Sample.Noon, Outages = 0,
    };

    private static readonly JitterReport Measured = new()
    {
        Node = "s1", At = Sample.Noon, MeasuredSeconds = 60, KeepaliveMs = 5, DeadtimeMs = 20, SafeDeadtimeMs = 11,
        AdvisedDeadtimeMs = 22, Gaps = [new("s2", null, Once)], Pauses = Once with { Buckets = [] },
    };

    [Fact]
    public async Task WhatTheAgentHasMeasured_IsTheAnswer()
    {
        await using var api = await ApiApplication.BorrowAsync();
        api.Agent.Jitter = Measured;

        var report = await api.GetAsync(Path, HaJson.Default.JitterReport);

        Assert.Equal((11, 22, null, null),
            (report.SafeDeadtimeMs, report.AdvisedDeadtimeMs, report.FalseFailoversPerYear, report.Warning));
        var gaps = Assert.Single(report.Gaps);
        Assert.Equal(("s2", null, 5.2), (gaps.Node, gaps.Medium, gaps.Histogram.LongestMs));
        Assert.Equal(new DelayBucket(6, 1), Assert.Single(gaps.Histogram.Buckets));
    }

    [Fact]
    public async Task WithoutAnAnswer_OrWithAWrongQuestion_ItSaysWhy()
    {
        await using var api = await ApiApplication.BorrowAsync();

        await ApiApplication.ProblemAsync(await api.Client.GetAsync(Path), HttpStatusCode.BadGateway, "agent-refused");
        await ApiApplication.ProblemAsync(
            await api.Client.GetAsync(Path + "?node=s2"), HttpStatusCode.BadRequest, "malformed-request");
        await ApiApplication.ProblemAsync(
            await api.Anonymous.GetAsync(Path), HttpStatusCode.Unauthorized, "unauthorized");
        await api.Agent.DisposeAsync();
        await ApiApplication.ProblemAsync(
            await api.Client.GetAsync(Path), HttpStatusCode.ServiceUnavailable, "agent-not-running");
    }
}
