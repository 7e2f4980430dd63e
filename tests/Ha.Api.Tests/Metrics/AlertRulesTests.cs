using System.Diagnostics;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Ha.Api.Tests.Metrics;

/// <summary>The packaged alert rules and Grafana dashboard, evaluated by Prometheus itself.</summary>
public sealed partial class AlertRulesTests
{
    private static readonly string Repository = GeneratedPage.FindRepository();
    private static readonly string Cases = $"{Repository}/tests/Ha.Api.Tests/Metrics/prometheus-alerts.test.yml";
    private static readonly string Rules = File.ReadAllText($"{Repository}/packaging/monitoring/prometheus-alerts.yml");

    private static readonly string[] Queries =
    [
        .. JsonNode.Parse(File.ReadAllText($"{Repository}/packaging/monitoring/grafana-board.json"))!["panels"]!
            .AsArray().SelectMany(static panel => panel!["targets"]!.AsArray())
            .Select(static target => (string)target!["expr"]!),
    ];

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public Task Rules_FireOnlyForTheAffectedCluster() => PromtoolAsync("", "test", "rules", Cases);

    [Fact]
    public void EveryAlert_IsExpectedByACase()
    {
        var cases = File.ReadAllText(Cases);
        var alerts = Alert().Matches(Rules);

        Assert.NotEmpty(alerts);
        Assert.All(alerts, alert => Assert.Contains($"alertname=\"{alert.Value}\"", cases, StringComparison.Ordinal));
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task Scrape_PassesPromtool_AndHasEveryMetricOfTheRulesAndTheDashboard()
    {
        var text = await ReleasedInterfaceTests.ScrapeEveryKindOfSeriesAsync();

        await PromtoolAsync(text, "check", "metrics");
        Assert.All(Queries.Append(Rules).SelectMany(static source => Selector().Matches(source)),
            selector => Assert.Contains($"# TYPE {selector.Groups["name"]} ", text, StringComparison.Ordinal));
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public Task DashboardQueries_AreValid_AndSelectOneCluster()
    {
        Assert.All(Queries.SelectMany(static query => Selector().Matches(query)), static selector =>
            Assert.StartsWith("{job=\"$job\",cluster=\"$cluster\"", selector.Groups["labels"].Value,
                StringComparison.Ordinal));

        var rules = Queries.Select(static (query, index) =>
            $"  - {{ record: query{index}, "
            + $"expr: '{query.Replace("$__range", "6h").Replace("$__rate_interval", "1m")}' }}\n");
        return PromtoolAsync(
            $"groups:\n- name: board\n  rules:\n{string.Concat(rules)}", "check", "rules", "/dev/stdin");
    }

    private static async Task PromtoolAsync(string input, params string[] arguments)
    {
        using var limit = new CancellationTokenSource(TimeSpan.FromMinutes(5));
        using var promtool = Process.Start(new ProcessStartInfo("promtool", arguments)
        {
            UseShellExecute = false,
            RedirectStandardInput = true, RedirectStandardOutput = true, RedirectStandardError = true,
        })!;
        await using var kill = limit.Token.Register(promtool.Kill);
        var output = Task.WhenAll(
            promtool.StandardOutput.ReadToEndAsync(limit.Token), promtool.StandardError.ReadToEndAsync(limit.Token));
        await promtool.StandardInput.WriteAsync(input.AsMemory(), limit.Token);
        promtool.StandardInput.Close();
        await promtool.WaitForExitAsync(limit.Token);

        Assert.True(promtool.ExitCode == 0, string.Concat(await output));
    }

    [GeneratedRegex(@"(?<=- alert: )\w+", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Alert();

    [GeneratedRegex(@"(?<![\w:])(?<name>ha_\w+?)(_sum|_count|_bucket)?\b(?<labels>\{[^}]*\})?",
        RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Selector();
}
