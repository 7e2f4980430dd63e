using System.Diagnostics;
using System.Globalization;
using Ha.Api.Cluster.History;
using Ha.Api.Infrastructure.Storage;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Ha.Api.Tests;

/// <summary>
/// How long the first page of a long history takes. <c>HA_HISTORY_EVENTS=10000000</c> in front of the command makes it
/// as long as docs/internals/benchmarks.md says.
/// </summary>
[Trait(Category.Name, Category.Benchmark)]
public sealed class HistorySpeedTests(ITestOutputHelper output)
{
    private const int Runs = 31;

    private static readonly int Events = int.Parse(
        Environment.GetEnvironmentVariable("HA_HISTORY_EVENTS") ?? "10000", CultureInfo.InvariantCulture);

    [Fact]
    public async Task FirstPages_AreThereWhateverIsBehindThem()
    {
        await using var api = await ApiApplication.StartAsync(["--Api:HistoryEvents=100000000"]);
        api.Parts.GetRequiredService<SqliteFile<HistoryContext>>().Use(Fill);

        foreach (var (name, query) in new[]
        {
            ("events", "limit=100"), ("incidents", "severity=error&severity=critical&limit=200"),
            ("events of a node", "node=s2&limit=100"), ("a search for a word", "q=number%205&limit=100"),
        })
        {
            var times = new List<double>();
            for (var run = 0; run < Runs; run++)
            {
                var began = Stopwatch.GetTimestamp();
                var page = await api.GetAsync($"/api/v1/events?{query}", HaJson.Default.PageClusterEvent);
                times.Add(Stopwatch.GetElapsedTime(began).TotalMilliseconds);
                Assert.NotEmpty(page.Items);
            }

            output.WriteLine($"{name}, {Events:N0} kept: median {times.Order().ElementAt(Runs / 2):0.0} ms, "
                + $"most {times.Max():0.0} ms");
        }
    }

    // An event each three seconds until now, one of a thousand an error. Indexes are made afterwards: that is quicker.
    private static void Fill(HistoryContext history)
    {
        history.Database.SetCommandTimeout(TimeSpan.FromHours(1));
        var indexes = history.Database.SqlQueryRaw<string>(
            "SELECT sql AS Value FROM sqlite_master WHERE type = 'index' AND tbl_name = 'Events' AND sql IS NOT NULL")
            .ToList();
        using var all = history.Database.BeginTransaction();
        foreach (var drop in indexes.Select(static index => string.Concat("DROP INDEX ", index.Split('"')[1])))
            history.Database.ExecuteSqlRaw(drop);
        history.Database.ExecuteSql(
            $"""
            INSERT INTO Events (EventId, Node, AtMicroseconds, MonotonicMicroseconds, Kind, Severity, Subject, Sentence)
            WITH RECURSIVE numbers(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < {Events})
            SELECT 's' || (1 + n % 2) || '/1/' || n, 's' || (1 + n % 2),
                (unixepoch() - ({Events} - n) * 3) * 1000000, n * 3000000, 120, CASE n % 1000 WHEN 0 THEN 2 ELSE 0 END,
                'haproxy', 'Event number ' || n || ' of a long life.'
            FROM numbers
            """);
        foreach (var index in indexes) history.Database.ExecuteSqlRaw(index);
        all.Commit();
    }
}
