using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Ha.Api.Tests.LoadBalancer;

namespace Ha.Api.Tests;

[Collection(ReadOnlyApi.Name)]
public sealed class OpenApiTests(SharedApi shared)
{
    private static readonly string[] Verbs = ["get", "put", "post", "delete", "head", "patch", "options"];

    [Fact]
    public async Task Document_KeepsTheRules()
    {
        var api = shared.Api;
        using var document = await DocumentAsync(api);
        var root = document.RootElement;
        var broken = new List<string>();
        var ids = new HashSet<string>();

        Assert.StartsWith("3.1", root.GetProperty("openapi").GetString(), StringComparison.Ordinal);
        foreach (var (path, verb, operation) in Operations(root))
        {
            var name = $"{verb} {path}";
            if (!operation.TryGetProperty("operationId", out var id) || !ids.Add(id.GetString()!))
                broken.Add($"{name}: operationId");
            foreach (var text in new[] { "summary", "description" })
            {
                if (!operation.TryGetProperty(text, out var value) || value.GetString() is not { Length: > 7 })
                    broken.Add($"{name}: {text}");
            }
            if (!operation.TryGetProperty("tags", out _)) broken.Add($"{name}: tags");
            CheckResponses(operation, path == "/metrics" || path.StartsWith("/api/", StringComparison.Ordinal),
                name, broken);
            foreach (var parameter in Parameters(operation))
            {
                if (!parameter.TryGetProperty("description", out _))
                    broken.Add($"{name}: parameter {parameter.GetProperty("name")} says nothing");
            }
        }
        foreach (var schema in root.GetProperty("components").GetProperty("schemas").EnumerateObject())
            CheckTyped(schema.Value, schema.Name, broken);

        Assert.DoesNotContain("Ha.Core", root.ToString(), StringComparison.Ordinal);
        Assert.True(broken.Count == 0, string.Join('\n', broken));
        Assert.True(ids.Count > 25, $"only {ids.Count} operations");
    }

    [Fact]
    public async Task Document_KeepsWhatLintersRecommend()
    {
        using var document = await DocumentAsync(shared.Api);
        var root = document.RootElement;

        Assert.NotEmpty(root.GetProperty("servers").EnumerateArray());
        Assert.True(root.GetProperty("info").TryGetProperty("license", out _));
        var described = root.GetProperty("tags").EnumerateArray()
            .Where(tag => tag.TryGetProperty("description", out _)).Select(tag => tag.GetProperty("name").GetString());
        var used = Operations(root).SelectMany(one => one.Operation.GetProperty("tags").EnumerateArray())
            .Select(tag => tag.GetString()).Distinct();
        Assert.Equal(used.Order(), described.Order());
        var text = root.ToString();
        Assert.All(root.GetProperty("components").GetProperty("schemas").EnumerateObject(), schema =>
            Assert.Contains($"\"#/components/schemas/{schema.Name}\"", text, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Enumerations_AreTheWordsOfTheJson()
    {
        var api = shared.Api;
        using var document = await DocumentAsync(api);

        var schemas = document.RootElement.GetProperty("components").GetProperty("schemas");
        Assert.Equal(["unknown", "joining", "online", "left", "dead", "leaving", "halfConnected"],
            Values(schemas.GetProperty("NodeState")));
        var kinds = Parameters(document.RootElement.GetProperty("paths").GetProperty("/api/v1/events")
            .GetProperty("get"))
            .Single(parameter => parameter.GetProperty("name").GetString() == "kind");
        Assert.Contains("groupActive", Values(kinds.GetProperty("schema").GetProperty("items")));
    }

    [Fact]
    public async Task SnapshotSchema_RequiresWhatIsNeverNull()
    {
        var api = shared.Api;
        using var document = await DocumentAsync(api);

        var snapshot = document.RootElement.GetProperty("components").GetProperty("schemas")
            .GetProperty("ClusterSnapshot");
        var required = snapshot.GetProperty("required").EnumerateArray().Select(name => name.GetString()).ToArray();
        Assert.Contains("nodes", required);
        Assert.Contains("version", required);
        Assert.DoesNotContain("view", required);
        Assert.DoesNotContain("transition", required);
    }

    [Fact]
    public async Task Configuration_IsWhatItsSchemaSays_AndNothingNamesOurTypes()
    {
        var api = shared.Api;
        using var document = await DocumentAsync(api);
        var schemas = document.RootElement.GetProperty("components").GetProperty("schemas");

        var duration = schemas.GetProperty("ConfigurationOperation").GetProperty("properties").GetProperty("interval");
        Assert.Equal("string", duration.GetProperty("type").GetString());
        Assert.True(duration.TryGetProperty("pattern", out _));
        Assert.Contains("resources", schemas.GetProperty("ConfigurationDocument").GetProperty("properties").ToString(),
            StringComparison.Ordinal);
        Assert.DoesNotContain(schemas.EnumerateObject(), schema =>
            schema.Name.Contains("ReadOnlyMemory", StringComparison.Ordinal) || schema.Name == "TimeSpan"
            || schema.Name.StartsWith("Configured", StringComparison.Ordinal));
    }

    [Fact]
    public async Task EveryProblem_HasAnExampleOfItsOwnStatus()
    {
        using var document = await DocumentAsync(shared.Api);

        foreach (var (path, verb, operation) in Operations(document.RootElement))
        {
            foreach (var response in operation.GetProperty("responses").EnumerateObject())
            {
                if (response.Name[0] != '4') continue;
                var examples = response.Value.GetProperty("content").GetProperty("application/problem+json")
                    .GetProperty("examples");
                Assert.All(examples.EnumerateObject(), example => Assert.Equal($"{verb} {path} {response.Name}",
                    $"{verb} {path} {example.Value.GetProperty("value").GetProperty("status")}"));
            }
        }
    }

    [Fact]
    public async Task EveryOperation_CanBeSentAsDocumented()
    {
        await using var api = await ApiApplication.StartAsync();
        CanaryCluster.Plant(api.Agent, "/dev/null");
        api.Agent.OnLoadBalancer = SampleLoadBalancer.RespondAsync;
        var root = JsonNode.Parse(await api.OpenApiAsync())!;
        var operations = root["paths"]!.AsObject().SelectMany(static path => path.Value!.AsObject(),
            static (path, verb) => (Path: path.Key, Verb: verb.Key, Operation: verb.Value!));

        await Assert.AllAsync(operations, async one =>
        {
            var parameters = (one.Operation["parameters"]?.AsArray() ?? [])
                .Where(static parameter => (bool?)parameter!["required"] == true)
                .ToLookup(static parameter => $"{parameter!["in"]}", static parameter => $"{parameter!["name"]}");
            var path = parameters["path"].Aggregate(one.Path, static (text, name) => text.Replace($"{{{name}}}", "s1"));
            using var request = new HttpRequestMessage(new(one.Verb.ToUpperInvariant()),
                $"{path}?{string.Join('&', parameters["query"].Select(static name => $"{name}=1"))}");
            foreach (var name in parameters["header"]) request.Headers.Add(name, "\"1.0\"");
            if (one.Operation["requestBody"]?["content"]!.AsObject().First() is { } body)
                request.Content = new StringContent("{}", null, body.Key);

            using var response = await api.Client.SendAsync(request);

            Assert.DoesNotContain('{', path);
            Assert.False(one.Verb is "get" or "head" && request.Content is not null, "a browser sends no such body");
            Assert.DoesNotContain((int)response.StatusCode, (int[])[405, 415, 428, 500]);
        });
        Assert.All(root["components"]!["schemas"]!.AsObject(), static schema =>
            Assert.Empty((schema.Value!["examples"]?.AsArray() ?? [])
                .SelectMany(example => DocumentedExchanges.Violations(schema.Value, example!.DeepClone()))));
    }

    [Fact]
    public async Task SwaggerUi_IsServedFromHereAlone()
    {
        var api = shared.Api;

        var page = await api.Anonymous.GetStringAsync("/swagger/index.html");

        Assert.DoesNotContain("http://", page, StringComparison.Ordinal);
        Assert.DoesNotContain("https://", page, StringComparison.Ordinal);
        using var script = await api.Anonymous.GetAsync("/swagger/swagger-ui-bundle.js");
        Assert.Equal(HttpStatusCode.OK, script.StatusCode);
    }

    private static async Task<JsonDocument> DocumentAsync(ApiApplication api) =>
        JsonDocument.Parse(await api.OpenApiAsync());

    private static IEnumerable<(string Path, string Verb, JsonElement Operation)> Operations(JsonElement root) =>
        from path in root.GetProperty("paths").EnumerateObject()
        from operation in path.Value.EnumerateObject()
        where Verbs.Contains(operation.Name)
        select (path.Name, operation.Name, operation.Value);

    private static List<JsonElement> Parameters(JsonElement operation) =>
        operation.TryGetProperty("parameters", out var parameters) ? [.. parameters.EnumerateArray()] : [];

    private static string[] Values(JsonElement schema) =>
        [.. schema.GetProperty("enum").EnumerateArray().Select(word => word.GetString()!)];

    private static void CheckResponses(JsonElement operation, bool needsToken, string name, List<string> broken)
    {
        var responses = operation.GetProperty("responses");
        if (!responses.EnumerateObject().Any(response => response.Name[0] == '2')) broken.Add($"{name}: no success");
        foreach (var response in responses.EnumerateObject().Where(response => response.Name[0] is '4' or '5'))
        {
            if (!response.Value.TryGetProperty("content", out var content)
                || !content.TryGetProperty("application/problem+json", out var body)
                || body.GetProperty("schema").GetProperty("$ref").GetString() != "#/components/schemas/Problem")
                broken.Add($"{name}: {response.Name} is no problem");
            var description = response.Value.GetProperty("description").GetString()!;
            if (!description.Contains("/problems/", StringComparison.Ordinal))
                broken.Add($"{name}: {response.Name} names no type");
        }
        if (!responses.TryGetProperty("429", out _)) broken.Add($"{name}: 429");
        if (needsToken != responses.TryGetProperty("401", out _)) broken.Add($"{name}: 401");
        if (!operation.TryGetProperty("security", out var security) || needsToken != security.GetArrayLength() > 0)
            broken.Add($"{name}: security");
    }

    private static void CheckTyped(JsonElement schema, string path, List<string> broken)
    {
        string[] telling = ["$ref", "enum", "oneOf", "allOf", "anyOf", "properties", "items"];
        var isTyped = telling.Any(word => schema.TryGetProperty(word, out _))
            || (schema.TryGetProperty("additionalProperties", out var more) && more.ValueKind == JsonValueKind.Object)
            || (schema.TryGetProperty("type", out var type) && type.ToString() is not ("object" or "array"));
        if (!isTyped) broken.Add($"{path}: untyped {schema}");
        if (schema.TryGetProperty("properties", out var properties))
        {
            foreach (var property in properties.EnumerateObject())
                CheckTyped(property.Value, $"{path}.{property.Name}", broken);
        }
        if (schema.TryGetProperty("items", out var items)) CheckTyped(items, path + "[]", broken);
    }
}
