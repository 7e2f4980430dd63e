using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net.Http.Headers;
using System.Net.Http.Json;

namespace Ha.Api.Tests;

/// <summary>
/// How quickly reads are answered at 500 a second. With <c>HA_API=https://… HA_API_TOKEN=ha_…</c> in front of the
/// command a node of a running cluster is asked for half a minute, as docs/internals/benchmarks.md says.
/// </summary>
[Trait(Category.Name, Category.Benchmark)]
public sealed class ReadSpeedTests(ITestOutputHelper output)
{
    private const int Askers = 10;
    private const int EachPerSecond = 50; // what one token may ask

    private static readonly string[] Paths =
        ["/api/v1/cluster", "/api/v1/health", "/api/v1/groups", "/api/v1/events?limit=20"];

    [Fact]
    public async Task Reads_AreAnsweredAtFiveHundredASecond()
    {
        if (Environment.GetEnvironmentVariable("HA_API") is { } address)
        {
            await MeasureAsync(token => NewClient(new Uri(address), token),
                Environment.GetEnvironmentVariable("HA_API_TOKEN") ?? "", TimeSpan.FromSeconds(30));
            return;
        }

        await using var api = await ApiApplication.StartAsync();
        await MeasureAsync(api.NewClient, api.Token, TimeSpan.FromSeconds(1));
    }

    private async Task MeasureAsync(Func<string, HttpClient> newClient, string token, TimeSpan span)
    {
        using var first = newClient(token);
        var times = new ConcurrentBag<(string Path, double Ms)>();
        var users = new List<Person>();
        var run = Guid.NewGuid().ToString("N")[..8];
        while (users.Count < Askers)
        {
            using var made = await first.PostAsync("/api/v1/users",
                CommandTests.Json($$"""{"name":"reader {{run}} {{users.Count}}"}"""));
            made.EnsureSuccessStatusCode();
            users.Add((await made.Content.ReadFromJsonAsync(HaJson.Default.Person))!);
        }

        output.WriteLine($"before: {await LatenessAsync(first)}");
        // Both programs compile what they use much while they run: that is not counted.
        await AskAllAsync(span / 2, []);
        await AskAllAsync(span, times);
        output.WriteLine($"after:  {await LatenessAsync(first)}");
        foreach (var user in users) (await first.DeleteAsync($"/api/v1/users/{user.Id}")).Dispose();

        output.WriteLine($"in {span.TotalSeconds} s: {Report(times)}");
        foreach (var path in times.GroupBy(static one => one.Path).OrderBy(static one => one.Key))
            output.WriteLine($"{path.Key}: {Report(path)}");

        Task AskAllAsync(TimeSpan time, ConcurrentBag<(string, double)> into) => Task.WhenAll(
            users.Select((user, number) => LoadAsync(newClient(user.Token!), number, time, into)));
    }

    private static string Report(IEnumerable<(string Path, double Ms)> times)
    {
        var sorted = times.Select(static one => one.Ms).Order().ToList();
        return $"{sorted.Count} reads, median {sorted[sorted.Count / 2]:0.0} ms, "
            + $"p99 {sorted[sorted.Count * 99 / 100]:0.0} ms, most {sorted[^1]:0.0} ms";
    }

    // Each at its time, whether the last one was answered or not.
    private static async Task LoadAsync(
        HttpClient client, int number, TimeSpan span, ConcurrentBag<(string Path, double Ms)> times)
    {
        using var own = client;
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(1.0 / EachPerSecond));
        var request = new List<Task>();
        await Task.Delay(TimeSpan.FromMilliseconds(number * 1000.0 / EachPerSecond / Askers));
        for (var i = 0; i < span.TotalSeconds * EachPerSecond && await timer.WaitForNextTickAsync(); i++)
            request.Add(ReadAsync(own, Paths[(i + number) % Paths.Length], times));
        await Task.WhenAll(request);
    }

    private static async Task ReadAsync(
        HttpClient client, string path, ConcurrentBag<(string Path, double Ms)> times)
    {
        var began = Stopwatch.GetTimestamp();
        using var response = await client.GetAsync(path);
        await response.Content.ReadAsByteArrayAsync();
        times.Add((path, Stopwatch.GetElapsedTime(began).TotalMilliseconds));
        response.EnsureSuccessStatusCode();
    }

    private static async Task<string> LatenessAsync(HttpClient client) =>
        (await client.GetStringAsync("/metrics")).Split('\n').LastOrDefault(
            line => line.StartsWith("ha_heartbeat_lateness", StringComparison.Ordinal)) ?? "no lateness told";

    private static HttpClient NewClient(Uri address, string token)
    {
        var client = new HttpClient(new SocketsHttpHandler
        {
            SslOptions = { RemoteCertificateValidationCallback = (_, certificate, _, _) => certificate is not null },
            MaxConnectionsPerServer = 4, // a hundred are what one address may have
        }) { BaseAddress = address };
        client.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", token);
        return client;
    }
}
