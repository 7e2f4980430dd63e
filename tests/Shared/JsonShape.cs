using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Schema;
using System.Text.Json.Serialization.Metadata;

namespace Ha.Tests;

/// <summary>
/// Describes JSON as lines of path and type, or path and enum value. The lines name no C# type and no schema, so only
/// a change that a client can see changes them.
/// </summary>
internal static class JsonShape
{
    /// <summary>What a client may send. A field that is optional has to stay optional.</summary>
    public static IEnumerable<string> OfRequest(JsonNode schema, string path) =>
        Lines(schema, path, isRequest: true, []);

    /// <summary>What a client receives. A field that is always present has to stay so.</summary>
    public static IEnumerable<string> OfResponse(JsonNode schema, string path) =>
        Lines(schema, path, isRequest: false, []);

    /// <summary>What the serializer writes for a type.</summary>
    public static IEnumerable<string> OfType(JsonTypeInfo type, string path) => OfResponse(
        type.GetJsonSchemaAsNode(new JsonSchemaExporterOptions { TransformSchemaNode = WithEnumValues }), path);

    /// <summary>What one document contains, for output that has neither a type nor a schema.</summary>
    public static IEnumerable<string> OfSample(JsonNode? sample, string path) => sample switch
    {
        null => [],
        JsonObject fields =>
            [$"{path} object", .. fields.SelectMany(field => OfSample(field.Value, $"{path}.{field.Key}"))],
        JsonArray items => [$"{path} array", .. items.SelectMany(item => OfSample(item, $"{path}[]"))],
        _ => [$"{path} {sample.GetValueKind() switch
        {
            JsonValueKind.String => "string", JsonValueKind.Number => "number", _ => "boolean",
        }}"],
    };

    private static List<string> Lines(JsonNode? node, string path, bool isRequest, ImmutableHashSet<string> entered)
    {
        if (node is not JsonObject schema) return [];
        List<string> Below(JsonNode? inner, string at) => Lines(inner, at, isRequest, entered);
        List<string> lines =
        [
            .. Many(schema["type"]).Select(static type => $"{type}").Where(static type => type != "null")
                .Select(type => $"{path} {type}"),
            .. Many(schema["enum"]).Select(value => $"{path} = {value}"),
            .. Many(schema["allOf"]).Concat(Many(schema["oneOf"])).Concat(Many(schema["anyOf"]))
                .SelectMany(choice => Below(choice, path)),
            .. Below(schema["items"], $"{path}[]"),
            .. Below(schema["additionalProperties"], $"{path}.*"),
        ];
        if ((string?)schema["$ref"] is { } target && !entered.Contains(target))
            lines.AddRange(Lines(Resolve(schema.Root, target), path, isRequest, entered.Add(target)));

        var required = Many(schema["required"]).Select(static name => $"{name}").ToList();
        foreach (var (name, field) in schema["properties"]?.AsObject() ?? [])
        {
            var inner = Below(field, $"{path}.{name}");
            lines.AddRange(inner.Count > 0 ? inner : [$"{path}.{name}"]);
            if (required.Contains(name) != isRequest)
                lines.Add($"{path}.{name} {(isRequest ? "optional" : "always")}");
        }

        return lines;
    }

    private static IEnumerable<JsonNode> Many(JsonNode? node) =>
        (node as JsonArray ?? (IEnumerable<JsonNode?>)[node]).OfType<JsonNode>();

    private static JsonNode? Resolve(JsonNode root, string pointer) =>
        pointer.Split('/').Skip(1).Aggregate((JsonNode?)root, static (node, name) =>
            node is JsonArray choices ? choices[int.Parse(name)] : node![name]);

    // The exporter cannot see into the product's enum converters.
    private static JsonNode WithEnumValues(JsonSchemaExporterContext context, JsonNode schema)
    {
        var type = Nullable.GetUnderlyingType(context.TypeInfo.Type) ?? context.TypeInfo.Type;
        return !type.IsEnum ? schema : new JsonObject
        {
            ["enum"] = new JsonArray([.. Enum.GetValues(type).Cast<object>()
                .Select(value => JsonSerializer.SerializeToNode(value, context.TypeInfo))]),
        };
    }
}
