using System.Globalization;
using Ha.Api.Monitoring.Metrics;
using static Ha.Api.Tests.Incidents.SampleIncidents;

namespace Ha.Api.Tests.Metrics;

public sealed class OutageHistogramTests
{
    private static readonly DateTimeOffset Start = Sample.Noon;
    private readonly OutageHistogram histogram = new(Start);
    private string[] lines = [];

    [Fact]
    public void Outage_CountsOnceItHasSettled_AlthoughItsIncidentIsOpen()
    {
        var failover = Failure("a", Start, 0.429) with { EndedAt = null, IsClosed = false };

        Assert.Equal(0, Scrape(5, failover));
        Assert.Equal(1, Scrape(11, failover));
        Assert.Equal((0, 1, 1), (Value("bucket", le: "0.25"), Value("bucket", le: "0.5"), Value("bucket", le: "+Inf")));
        Assert.Equal(0.429, Value("sum"), precision: 6);
    }

    [Fact]
    public void OngoingOutage_DoesNotCount() => Assert.Equal(0, Scrape(100, Failure("a", Start, null)));

    [Fact]
    public void OutageThatEndedBeforeTheStart_DoesNotCount() =>
        Assert.Equal(1, Scrape(100, Failure("a", Start.AddSeconds(-50), 5), Failure("b", Start.AddSeconds(-5), 10)));

    [Fact]
    public void RevisedOrMergedOutage_DoesNotCountAgain_ButOneThatIsLearnedLateCounts()
    {
        Assert.Equal(1, Scrape(100, Failure("a", Start.AddSeconds(50), 5)));

        Assert.Equal(2, Scrape(200, Failure("b", Start.AddSeconds(48), 20), Failure("late", Start, 1)));
    }

    [Fact]
    public void PlannedOutage_HasItsOwnSeries_WithoutTheTimeOfAFailure()
    {
        Assert.Equal(1, Scrape(100, Switchover("move", Start, 3), Failure("a", Start.AddSeconds(2), 5)));

        Assert.Equal((5, 2, 1), (Value("sum"), Value("sum", planned: "true"), Value("count", planned: "true")));
    }

    [Fact]
    public void MoreOutagesThanAreRemembered_CountOnce()
    {
        Incident[] many = [.. Enumerable.Range(0, 400).Select(static i => Failure($"f{i}", Start.AddSeconds(i), 0.5))];

        Assert.Equal((400, 400), (Scrape(500, many), Scrape(600, many)));
    }

    private double Scrape(int second, params Incident[] incidents)
    {
        var text = new MetricsText();
        histogram.Write(text, [Address], incidents, Start.AddSeconds(second));
        lines = text.ToString().Split('\n');
        return Value("count");
    }

    private double Value(string suffix, string planned = "false", string? le = null)
    {
        var series = $"ha_outage_duration_seconds_{suffix}{{address=\"{Address}\",planned=\"{planned}\""
            + (le is null ? "} " : $",le=\"{le}\"}} ");
        return double.Parse(lines.Single(line => line.StartsWith(series, StringComparison.Ordinal))[series.Length..],
            CultureInfo.InvariantCulture);
    }
}
