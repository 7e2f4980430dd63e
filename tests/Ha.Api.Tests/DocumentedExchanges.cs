using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Nodes;
using Json.Schema;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.OpenApi;
using Swashbuckle.AspNetCore.Swagger;

namespace Ha.Api.Tests;

/// <summary>
/// Fails any test whose response contradicts the OpenAPI document, or whose accepted request has a header that the
/// document lacks.
/// </summary>
internal sealed class DocumentedExchanges(Func<IServiceProvider> parts, HttpMessageHandler inner)
    : DelegatingHandler(inner)
{
    /// <summary>The items of a list come from the same code, and validating thousands would only take time.</summary>
    private const int MaxItems = 20;

    private static readonly string[] Headers = ["If-Match", "If-None-Match", "Idempotency-Key"];
    private static readonly ConcurrentDictionary<(JsonNode Schema, string Body), bool> Validated = [];
    private static readonly Dictionary<string, JsonSchema> Schemas = [];
    private static readonly Lock Gate = new();
    private static JsonNode? document;

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var operation = Find(request);
        var response = await base.SendAsync(request, cancellationToken);
        if (operation is null) return response;

        var status = (int)response.StatusCode;
        var name = $"{operation["operationId"]} {status}";
        var described = operation["responses"]![status is 408 or 414 ? "default" : $"{status}"];
        Assert.True(described is not null, $"OpenAPI: {name} is not documented");
        if (request.Method != HttpMethod.Head) await ValidateAsync(name, described, response.Content);
        if (!response.IsSuccessStatusCode) return response;

        var parameters = (operation["parameters"]?.AsArray() ?? []).Select(static one => $"{one!["name"]}");
        var unknown = Headers.Where(request.Headers.Contains).Except(parameters).ToList();
        Assert.True(unknown.Count == 0 || request.Method == HttpMethod.Get, $"OpenAPI: {name} lacks a header");
        return response;
    }

    /// <summary>Why a value does not match a schema of the document; empty if it does.</summary>
    public static List<string> Violations(JsonNode schema, JsonNode? value)
    {
        lock (Gate)
        {
            var key = schema.ToJsonString();
            if (!Schemas.TryGetValue(key, out var compiled)) Schemas[key] = compiled = Compile(schema);
            var element = JsonSerializer.SerializeToElement(value);
            return compiled.Evaluate(element).IsValid ? [] :
            [
                .. (compiled.Evaluate(element, new() { OutputFormat = OutputFormat.List }).Details ?? []).SelectMany(
                    static detail => detail.Errors?.Values.AsEnumerable() ?? [],
                    static (detail, error) => $"{detail.InstanceLocation}: {error}").DefaultIfEmpty("invalid"),
            ];
        }
    }

    private static async Task ValidateAsync(string name, JsonNode described, HttpContent content)
    {
        if (content.Headers.ContentType?.MediaType is not { } type) return;

        var media = described["content"]?[type];
        Assert.True(media is not null, $"OpenAPI: {name} is not documented as {type}");
        if (!type.EndsWith("json", StringComparison.Ordinal)) return;

        var exchange = (Schema: media["schema"]!, Body: await content.ReadAsStringAsync());
        if (Validated.ContainsKey(exchange)) return;

        var errors = Violations(exchange.Schema, Shorten(JsonNode.Parse(exchange.Body)));
        Assert.True(errors.Count == 0, $"OpenAPI: {name}: {string.Join("; ", errors.Take(5))}");
        Validated[exchange] = true;
    }

    private static JsonNode? Shorten(JsonNode? value)
    {
        if (value is JsonArray { Count: > MaxItems } list) list.RemoveRange(MaxItems, list.Count - MaxItems);
        foreach (var item in value as JsonArray ?? []) Shorten(item);
        foreach (var (_, member) in value as JsonObject ?? []) Shorten(member);
        return value;
    }

    // A schema of its own, with the definitions that it uses.
    private static JsonSchema Compile(JsonNode schema)
    {
        const string Prefix = "#/components/schemas/";
        JsonObject definitions = [];
        Add(schema);
        var whole = new JsonObject { ["allOf"] = new JsonArray(schema.DeepClone()), ["$defs"] = definitions };
        return JsonSchema.FromText(whole.ToJsonString().Replace(Prefix, "#/$defs/", StringComparison.Ordinal));

        void Add(JsonNode user)
        {
            foreach (var name in user.ToJsonString().Split(Prefix).Skip(1).Select(static rest => rest.Split('"')[0]))
            {
                if (!definitions.ContainsKey(name))
                    Add(definitions[name] = schema.Root["components"]!["schemas"]![name]!.DeepClone());
            }
        }
    }

    private JsonNode? Find(HttpRequestMessage request)
    {
        var segments = request.RequestUri!.AbsolutePath.Split('/');
        lock (Gate)
        {
            document ??= Generate();
            return document["paths"]!.AsObject()
                .Where(path => path.Key.Split('/') is var pattern && pattern.Length == segments.Length
                    && pattern.Zip(segments).All(static pair => pair.First == pair.Second || pair.First is ['{', ..]))
                .OrderBy(static path => path.Key.Count('{'))
                .Select(path => path.Value![request.Method.Method.ToLowerInvariant()]).FirstOrDefault();
        }
    }

    // Not by a request, which the tests of limits would count.
    private JsonNode Generate()
    {
        using var text = new StringWriter();
        parts().GetRequiredService<ISwaggerProvider>().GetSwagger("v1").SerializeAsV31(new OpenApiJsonWriter(text));
        return JsonNode.Parse(text.ToString())!;
    }
}
