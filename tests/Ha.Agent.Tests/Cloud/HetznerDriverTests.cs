using System.Text.Json.Nodes;
using Ha.Agent.Addresses.Providers;
using Ha.Agent.Tests.Hosts;
using Ha.Lab.Clusters;
using Ha.Lab.Routed;
using Ha.Tests;

namespace Ha.Agent.Tests.Cloud;

public sealed class HetznerDriverTests : IDisposable
{
    private readonly FakeHetzner api =
        new("127.0.0.1", LoopbackPort.Free()) { ActionTime = TimeSpan.FromMilliseconds(300) };

    [Fact]
    public async Task Assignment_ReturnsWhenTheActionHasEnded_DespiteALockAndTheRateLimit()
    {
        Assert.Equal((0, ""), await RunAsync("read"));
        (api.Throttled, api.ActionTime) = (1, TimeSpan.FromSeconds(1.5));
        api.Assign(FakeHetzner.S2);

        Assert.Equal(0, (await RunAsync("assign")).Code);

        Assert.Equal(FakeHetzner.S1, api.Holder);
        Assert.Equal((0, "4711"), await RunAsync("read"));
        Assert.Equal(0, (await RunAsync("assign")).Code);
        Assert.Equal(1, api.Assignments);
    }

    [Fact]
    public async Task AssignedAddress_IsUnassignedFirstIfTheProviderDemandsIt()
    {
        api.RefusesReassignment = true;
        await RunAsync("assign", "instance=4712");

        Assert.Equal((0, FakeHetzner.S1), ((await RunAsync("assign")).Code, api.Holder));
    }

    [Fact]
    public async Task FailedAction_FailsTheAssignment()
    {
        api.FailsActions = true;

        Assert.Equal(1, (await RunAsync("assign")).Code);
    }

    [Fact]
    public async Task BlockedAddress_FailsTheVerification_ButStillFollowsItsOwner()
    {
        api.IsBlocked = true;

        Assert.Equal(1, (await RunAsync("read", "verify=true")).Code);
        Assert.Equal(0, (await RunAsync("assign")).Code);
    }

    [Theory]
    [InlineData("", 0)]
    [InlineData("token=" + FakeHetzner.ReadOnlyToken, 1)]
    [InlineData("token=wrong", 1)]
    [InlineData("instance=9", 1)]
    [InlineData("address=203.0.113.11", 1)]
    public async Task Verification_FindsWhatWouldFailAnAssignment_AndMovesNothing(string setting, int code)
    {
        Assert.Equal(code, (await RunAsync("read", $"verify=true\n{setting}")).Code);
        Assert.Equal(0, api.Assignments);
    }

    [Fact]
    public async Task Ipv6Address_IsFoundInItsNetwork()
    {
        using var six = new FakeHetzner("127.0.0.1", LoopbackPort.Free(), "2001:db8:ffff::/64");

        await RunAsync("assign", $"endpoint={six.Url}\naddress={RoutedPair.Address6}");

        Assert.Equal(FakeHetzner.S1, six.Holder);
    }

    [Fact]
    [Trait(Category.Name, Category.Extended)]
    public async Task RequestsAndTheFakesResponses_MatchHetznersOpenApiDocument()
    {
        var paths = JsonNode.Parse(await File.ReadAllTextAsync(
            Path.Combine(Programs.RepositoryRoot, "artifacts/hetzner.cloud.json")))!["paths"]!;
        await AssignedAddress_IsUnassignedFirstIfTheProviderDemandsIt();
        await RunAsync("read", "verify=true");

        var operations = api.Exchanges.Where(static exchange => exchange.Status < 300).Select(exchange =>
        {
            var path = string.Join('/',
                exchange.Path.Split('/').Select(static part => int.TryParse(part, out _) ? "{id}" : part));
            var operation = paths[path]![exchange.Method.ToLowerInvariant()]!;
            if (exchange.Request is not null) AssertMatches(exchange.Request, SchemaOf(operation["requestBody"]), true);
            AssertMatches(exchange.Response, SchemaOf(operation["responses"]![$"{exchange.Status}"]), false);
            return operation;
        });

        Assert.Equal(6, operations.Distinct().Count());
    }

    public void Dispose() => api.Dispose();

    private static JsonNode SchemaOf(JsonNode? body) => body!["content"]!["application/json"]!["schema"]!;

    // The fake sends only the fields that the driver reads.
    private static void AssertMatches(JsonNode? value, JsonNode schema, bool isComplete)
    {
        var type = $"{schema["type"]}";
        Assert.True(value switch
        {
            null => (bool?)schema["nullable"] == true,
            JsonObject => type == "object",
            JsonArray => type == "array",
            JsonValue flag when flag.TryGetValue(out bool _) => type == "boolean",
            _ when value.GetValueKind() == System.Text.Json.JsonValueKind.Number => type is "integer" or "number",
            _ => type == "string" && schema["enum"]?.AsArray().Any(one => JsonNode.DeepEquals(one, value)) != false,
        }, $"{value?.GetPath()} does not match {schema.GetPath()}");
        foreach (var item in value as JsonArray ?? []) AssertMatches(item, schema["items"]!, isComplete);
        foreach (var (name, member) in value as JsonObject ?? [])
            AssertMatches(member, schema["properties"]![name]!, isComplete);
        foreach (var name in isComplete ? schema["required"] as JsonArray ?? [] : []) Assert.NotNull(value![$"{name}"]);
    }

    private async Task<(int Code, string Output)> RunAsync(string action, string settings = "")
    {
        await using var output = new StringWriter();
        var code = await ProviderProgram.RunAsync(action, ProviderProgram.ParseSettings(
            $"driver=hetzner\nendpoint={api.Url}\naddress={RoutedPair.Address}\ntoken={FakeHetzner.Token}\n"
            + $"instance=4711\n{settings}"), output, output);
        return (code, output.ToString().Trim());
    }
}
