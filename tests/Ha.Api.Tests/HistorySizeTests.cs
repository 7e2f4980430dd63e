using System.Data.Common;
using System.Net;
using Ha.Api.Cluster.History;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Ha.Api.Tests;

/// <summary>
/// However many events there are, a page costs what it shows, and so does removing the oldest: both go along an index
/// from its end, and neither reads nor sorts the rest.
/// </summary>
[Collection(ReadOnlyApi.Name)]
public sealed class HistorySizeTests(SharedApi shared)
{
    [Theory]
    [InlineData(null, null, null)]
    [InlineData("nodeDead", null, null)]
    [InlineData("nodeDead", "error", "web")]
    [InlineData(null, "error", null)]
    [InlineData(null, null, "web")]
    public void Pages_AreReadAlongAnIndex(string? kind, string? severity, string? subject)
    {
        foreach (var cursor in new[] { null, "00000000-50000000-1700000000000000" })
        {
            foreach (var order in new[] { "newest", "oldest" })
            {
                var (query, errors) = EventQuery.Parse(new EventQueryText
                {
                    Kind = Word(kind), Severity = Word(severity), Subject = Word(subject),
                    From = "2026-01-01T00:00:00Z", Order = order, Cursor = cursor,
                });
                Assert.Empty(errors);

                var plan = Plan(history => query!.Apply(history.Events.AsNoTracking()).Take(101));

                Assert.StartsWith("SEARCH e USING INDEX IX_Events_", Assert.Single(plan), StringComparison.Ordinal);
            }
        }
    }

    [Fact]
    public void NewEvents_AreLookedUpAlongAnIndex_HoweverManyNodesReportThem()
    {
        var plan = Plan(static history =>
            HistoryProjection.Present(history, [.. Enumerable.Range(1, 160).Select(static node => $"s{node}/1/1")]));

        Assert.Contains("SEARCH e USING COVERING INDEX IX_Events_EventId (EventId=?)", plan);
    }

    [Fact]
    public void TheOldest_AreFoundAlongAnIndex()
    {
        var (tooOld, surplus) = (Plan(HistoryProjection.TooOld, 1), Plan(HistoryProjection.Surplus, 1));

        Assert.Equal(["SEARCH Events USING COVERING INDEX IX_Events_AtMicroseconds (AtMicroseconds<?)"], tooOld);
        Assert.Equal("SEARCH Events USING INTEGER PRIMARY KEY (rowid<?)", surplus[0]);
        Assert.DoesNotContain(surplus, static step => step.StartsWith("SCAN", StringComparison.Ordinal));
    }

    [Fact]
    public async Task SearchThatTakesTooLong_EndsWithAdvice()
    {
        await using var api = await ApiApplication.StartAsync();
        api.Agent.Append([.. Enumerable.Range(1, 1000).Select(number => Sample.Event(number))]);
        await Until.TrueAsync(async () =>
            (await api.GetAsync("/api/v1/events?limit=1", HaJson.Default.PageClusterEvent))
                .Items is [{ Id: "s1/5/1000" }],
            "all events are there");
        var options = api.Parts.GetRequiredService<ApiOptions>();

        options.SearchSeconds = 0;
        using var refused = await api.Client.GetAsync("/api/v1/events?q=nowhere");
        options.SearchSeconds = 600;
        using var found = await api.Client.GetAsync("/api/v1/events?q=nowhere");

        var problem = await ApiApplication.ProblemAsync(refused, HttpStatusCode.BadRequest, "malformed-request");
        Assert.Contains("Narrow it with from, to", Assert.Single(problem.Errors).Detail, StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.OK, found.StatusCode);
    }

    private static string[]? Word(string? word) => word is null ? null : [word];

    private List<string> Plan(string sql, int parameters) =>
        shared.Api.Parts.GetRequiredService<SqliteFile<HistoryContext>>().Run(history => history
            .Rows($"EXPLAIN QUERY PLAN {sql}", new object[parameters])
            .Select(static step => step.GetString(3)).ToList());

    private List<string> Plan(Func<HistoryContext, IQueryable> query) =>
        shared.Api.Parts.GetRequiredService<SqliteFile<HistoryContext>>().Use(history =>
        {
            history.Database.OpenConnection();
            using DbCommand command = query(history).CreateDbCommand();
            command.CommandText = "EXPLAIN QUERY PLAN " + command.CommandText;
            using var steps = command.ExecuteReader();
            var found = new List<string>();
            while (steps.Read()) found.Add(steps.GetString(3));
            return found;
        });
}
