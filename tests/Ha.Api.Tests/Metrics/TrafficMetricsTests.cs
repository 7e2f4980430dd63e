using Ha.Api.LoadBalancing.Requests;
using Ha.Api.Monitoring.Metrics;

namespace Ha.Api.Tests.Metrics;

public sealed class TrafficMetricsTests
{
    private readonly ResponseTimes times = new();

    [Fact]
    public void Requests_OfAllPathsAddUp_AndAuthenticationAndOtherBackendsDoNotCount()
    {
        var lines = Scrape("ha.shop", "ha.shop:path.api", "ha.shop:auth", "ha.not.found", "own");

        Assert.Equal(["2", "4", "6", "8", "10", "12"], ValuesOf(lines, "ha_service_requests_total"));
        Assert.Contains("ha_service_requests_total{service=\"shop\",status=\"5xx\"} 10", lines);
        Assert.Equal(3, ValuesOf(lines, "ha_server_state").Count(static value => value == "1"));
        Assert.Contains(
            "ha_server_state{service=\"shop\",backend=\"ha.shop\",server=\"one\",state=\"drain\"} 1", lines);
    }

    [Fact]
    public void ResponseTimes_CountEachSampleWithItsWeight_AndOutlastTheStatistics()
    {
        times.Add("shop", milliseconds: 250, requests: 64);
        times.Take();
        Scrape("ha.shop");
        times.Add("shop", milliseconds: 12_000, requests: 1);
        times.Add("removed", milliseconds: 1, requests: 1);

        var lines = Scrape("ha.shop");

        Assert.Equal("0 0 0 0 0 64 64 64 64 64 64 65",
            string.Join(' ', ValuesOf(lines, "ha_service_response_duration_seconds_bucket")));
        Assert.Equal(["28"], ValuesOf(lines, "ha_service_response_duration_seconds_sum"));
    }

    internal static HaproxyStatus Haproxy(params string[] backends)
    {
        var status = HaproxyTests.Live("haproxy");
        var backend = status.Backends[0];
        var traffic = backend.Traffic with { Responses = [1, 2, 3, 4, 5, 6] };
        return status with { Backends = [.. backends.Select(name => backend with { Name = name, Traffic = traffic })] };
    }

    private static IEnumerable<string> ValuesOf(string[] lines, string metric) =>
        from line in lines where line.StartsWith(metric + "{", StringComparison.Ordinal) select line.Split(' ')[^1];

    private string[] Scrape(params string[] backends)
    {
        var text = new MetricsText();
        TrafficMetrics.Write(text, [Haproxy(backends)], times);
        return text.ToString().Split('\n');
    }
}
