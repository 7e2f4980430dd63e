using System.Diagnostics;
using System.Numerics;
using Ha.Api.Monitoring.Statistics;
using Microsoft.Extensions.DependencyInjection;

namespace Ha.Api.Tests.Statistics;

/// <summary>Measures the figures in docs/internals/statistics-storage.md.</summary>
[Collection(AloneInTheProcess.Name)]
[Trait(Category.Name, Category.Benchmark)]
public sealed class StatisticsBenchmarkTests(ITestOutputHelper output)
{
    [Fact]
    public async Task ThirtyDaysOf5000BusyServers_FitIn500Megabytes()
    {
        await using var api = await ApiApplication.StartAsync();
        var heap = GC.GetTotalMemory(forceFullCollection: true);
        var sampler = new Sampler();
        sampler.Next(Counters(0), Sample.Cluster());
        var active = sampler.Next(Counters(10), Sample.Cluster());
        output.WriteLine($"sampler: {(GC.GetTotalMemory(forceFullCollection: true) - heap) / 1e6:0.0} MB retained");
        var store = api.Parts.GetRequiredService<FrameStore>();
        Fill(store, "s1", active);
        Fill(store, "s2", sampler.Next(new([], []), Sample.Cluster()));

        var size = Directory.GetFiles(api.StateFile(""), "statistics.db*")
            .Sum(static file => new FileInfo(file).Length);
        List<double> times = [];
        for (var i = 0; i < 51; i++)
        {
            var watch = Stopwatch.StartNew();
            var report = await api.GetAsync(
                $"/api/v1/statistics?range=30d&subject=service:service-{i * 9}", HaJson.Default.StatisticsReport);
            times.Add(watch.Elapsed.TotalMilliseconds);
            Assert.DoesNotContain(null, report.ValuesOf(StatisticsMetric.Requests).SkipLast(1));
        }

        var warm = times.Skip(1).Order().ToList();
        output.WriteLine($"database: {size / 1e6:0} MB");
        output.WriteLine($"30 days: first {times[0]:0} ms, then median {warm[25]:0} ms, slowest {warm[^1]:0} ms");
        Assert.InRange(size, 1, 500_000_000);
    }

    private static NodeCounters Counters(int second)
    {
        ProxyCounters Proxy(string name, long rate)
        {
            var n = rate * second;
            return new(name, true, rate, 45, [n, n / 100, n * 600, n * 20_000, 0, n * 9 / 10, n / 20, n / 25, n / 100]);
        }

        var services = Enumerable.Range(0, 500);
        return new(
        [
            new("haproxy", Sample.Noon.AddSeconds(second), 1, 1000 + second,
                [.. services.Select(i => Proxy($"ha.192.168.1.100:{8000 + i}", 200))],
                [
                    .. services.Select(i => new BackendCounters(Proxy($"ha.service-{i}", 200), true,
                        [.. Enumerable.Range(10, 10).Select(host => Proxy($"10.0.{i % 250}.{host}:8080", 20))])),
                ]),
        ], []);
    }

    // Frames are encoded independently, so repeating one gives the same size as varying them.
    private void Fill(FrameStore store, string origin, AmountTable sample)
    {
        var now = DateTimeOffset.UtcNow.ToUnixTimeSeconds();
        foreach (var tier in Tier.All)
        {
            var (table, samples) = (new AmountTable(), tier.Step / Tier.Finest.Step);
            foreach (var (subject, amounts) in sample)
            {
                for (var i = 0; i < samples; i++) table.Of(subject).Add(amounts);
            }

            var blocks = Blocks.Encode(table);
            output.WriteLine($"{origin}, frame of {tier.Step} s: {blocks.Sum(static block => block.Length)} bytes");
            for (var time = tier.Oldest(now); time < tier.Floor(now); time += tier.Step)
                store.Write(new(origin, tier.Step, time, (BigInteger.One << samples) - 1), blocks);
        }
    }
}
