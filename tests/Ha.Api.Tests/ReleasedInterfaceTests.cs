using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Ha.Api.Cluster.Live;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Rest.Problems;
using Ha.Api.Tests.LoadBalancer;
using Ha.Tests;
using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Ha.Api.Tests;

/// <summary>Everything that ha-api offered in a release is still there.</summary>
[Collection(ReadOnlyApi.Name)]
public sealed partial class ReleasedInterfaceTests(SharedApi shared)
{
    [Fact]
    public async Task Rest_KeepsItsRoutesParametersFieldsAndEnumValues()
    {
        var document = JsonNode.Parse(await shared.Api.OpenApiAsync())!;

        ReleasedInterface.AssertKept("rest", document["paths"]!.AsObject().SelectMany(path => path.Value!.AsObject()
            .SelectMany(method => OfOperation($"{method.Key.ToUpperInvariant()} {path.Key}", method.Value!))));
    }

    [Fact]
    public void Problems_KeepTheirCodesAndStatuses() => ReleasedInterface.AssertKept(
        "problems", ProblemType.All.Select(static problem => $"{problem.Code} {problem.Status}"));

    [Fact]
    public void Hub_KeepsItsMethodsAndTheirFields()
    {
        var json = shared.Api.Parts.GetRequiredService<IOptions<JsonHubProtocolOptions>>().Value
            .PayloadSerializerOptions;

        ReleasedInterface.AssertKept("hub", typeof(IClusterClient).GetMethods().SelectMany(method =>
            method.GetParameters().SelectMany(argument => JsonShape.OfType(
                json.GetTypeInfo(argument.ParameterType),
                $"{ApiOptions.HubPath} {method.Name} ${argument.Position}"))));
    }

    [Fact]
    public void Webhooks_KeepTheirFields() =>
        ReleasedInterface.AssertKept("webhooks", JsonShape.OfType(ApiJson.Shared.WebhookMessage, "$"));

    [Fact]
    public async Task Metrics_KeepTheirNamesTypesLabelsAndStates()
    {
        var text = await ScrapeEveryKindOfSeriesAsync();

        ReleasedInterface.AssertKept("metrics", text.Split('\n').SelectMany(OfMetric));
    }

    [Fact]
    public void CommandLine_KeepsItsCommandsAndFlags()
    {
        string[][] lines =
        [
            ["--help"], ["-h"], ["--urls", "URL"], ["--runtime-dir", "DIR"], ["--state-dir", "DIR"],
            ["--token-file", "FILE"], ["--Section:Key=VALUE"], ["token", "--new"],
            ["token", "--new", "--state-dir", "DIR"], ["token", "--new", "--scope", "fencing"],
        ];

        ReleasedInterface.AssertKept("ha-api", lines.Where(static line => CommandLine.Parse(line).Verb != Verb.Wrong)
            .Select(static line => $"ha-api {string.Join(' ', line)}"));
    }

    internal static async Task<string> ScrapeEveryKindOfSeriesAsync()
    {
        await using var api = await ApiApplication.StartAsync();
        api.Agent.OnLoadBalancer = SampleLoadBalancer.RespondAsync;
        api.Agent.Haproxies = [Metrics.TrafficMetricsTests.Haproxy("ha.shop")];
        api.Agent.Show(WithEveryKindOfSeries(Sample.Cluster(version: 2)));
        var text = "";
        await Until.TrueAsync(async () => (text = await api.Client.GetStringAsync("/metrics"))
            .Contains("ha_check_state{", StringComparison.Ordinal)
            && text.Contains("ha_certificate_state{", StringComparison.Ordinal)
            && text.Contains("ha_incidents_open{", StringComparison.Ordinal)
            && text.Contains("ha_heartbeat_lateness", StringComparison.Ordinal), "the new snapshot and a sign of life");
        return text;
    }

    private static List<string> OfOperation(string route, JsonNode operation)
    {
        List<string> lines = [route, $"{route} operationId {operation["operationId"]}"];
        foreach (var parameter in operation["parameters"]?.AsArray() ?? [])
        {
            var name = $"{route} {parameter!["in"]} {parameter["name"]}";
            lines.AddRange([name, .. JsonShape.OfRequest(parameter["schema"]!, name)]);
            if ((bool?)parameter["required"] != true) lines.Add($"{name} optional");
        }

        lines.AddRange(Bodies(operation["requestBody"]).SelectMany(body => JsonShape.OfRequest(body, $"{route} $")));
        foreach (var (status, response) in operation["responses"]!.AsObject())
        {
            // All errors have the same body, so it is listed once.
            var name = status[0] == '2' ? $"{route} {status}" : "error";
            lines.Add(name);
            lines.AddRange((response!["headers"]?.AsObject() ?? []).Select(header => $"{name} header {header.Key}"));
            lines.AddRange(Bodies(response).SelectMany(body => JsonShape.OfResponse(body, $"{name} $")));
        }

        return lines;
    }

    private static IEnumerable<JsonNode> Bodies(JsonNode? message) =>
        (message?["content"]?.AsObject() ?? []).Select(static type => type.Value!["schema"]).OfType<JsonNode>();

    private static IEnumerable<string> OfMetric(string line) =>
        line.StartsWith("# TYPE ", StringComparison.Ordinal) ? [line["# TYPE ".Length..]]
        : line.StartsWith('#') ? []
        : Label().Matches(line).Select(label => $"{line.Split('{')[0]} label "
            + (label.Groups["name"].Value is "state" or "level" ? label.Value : label.Groups["name"].Value));

    private static ClusterSnapshot WithEveryKindOfSeries(ClusterSnapshot cluster) => cluster with
    {
        Checks =
        [
            new CheckSnapshot
            {
                Id = "web", Type = "exec", Target = "/check", Nodes = [new("s1", CheckState.Healthy, "", null)],
            },
        ],
        Services = [new("shop", "haproxy", [new("192.168.1.100", 80, "vip")], 1)],
        PingNodes = [new("192.168.1.2", [new("s1", default, null)])],
        Fencing = new FencingSnapshot([], [new("s1", "ipmi", "s2", true, "", Sample.Noon)], []),
    };

    [GeneratedRegex("""(?<name>\w+)="[^"]*"(?=[,}])""", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Label();
}
