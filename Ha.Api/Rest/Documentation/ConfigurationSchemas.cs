using Ha.Core.Appliance;
using Ha.Core.Configuration.Reading;
using Microsoft.OpenApi;
using Swashbuckle.AspNetCore.SwaggerGen;
using Document = Microsoft.OpenApi.OpenApiDocument;

namespace Ha.Api.Rest.Documentation;

/// <summary>
/// Puts the configuration parser's own schema into the OpenAPI document, because the C# records do not describe the
/// syntax of durations and scores.
/// </summary>
internal sealed class ConfigurationSchemas : IDocumentFilter
{
    private const string Definitions = "#/$defs/";

    private const string ApplianceExample =
        """{"services":[{"id":"shop","listen":["192.168.1.100:8081"],"servers":[{"address":"192.168.1.2:80"}]}]}""";

    public static OpenApiSchema Reference<T>() => new() { AllOf = [new OpenApiSchemaReference(typeof(T).Name)] };

    public void Apply(Document swaggerDoc, DocumentFilterContext context)
    {
        Add(swaggerDoc, "Configuration", ConfigurationSchema.Write());
        Add(swaggerDoc, "Appliance", ApplianceSchema.Write()).Examples = [JsonNode.Parse(ApplianceExample)!];
    }

    private static OpenApiSchema Add(Document document, string prefix, byte[] text)
    {
        var schema = JsonNode.Parse(text)!.AsObject();
        var schemas = (document.Components ??= new OpenApiComponents()).Schemas ??=
            new Dictionary<string, IOpenApiSchema>(StringComparer.Ordinal);
        var root = schemas[$"{prefix}Document"] = Read(schema, Refer);
        foreach (var (name, definition) in schema["$defs"]!.AsObject())
            schemas[NameOf(name)] = Read(definition!.AsObject(), Refer);
        return (OpenApiSchema)root;

        string NameOf(string definition) => $"{prefix}{char.ToUpperInvariant(definition[0])}{definition[1..]}";

        IOpenApiSchema Refer(string definition, string? description) =>
            new OpenApiSchemaReference(NameOf(definition), document) { Description = description };
    }

    private static IOpenApiSchema Read(JsonObject schema, Func<string, string?, IOpenApiSchema> refer)
    {
        if (schema["$ref"]?.GetValue<string>() is { } reference)
            return refer(reference[Definitions.Length..], schema["description"]?.GetValue<string>());

        var read = new OpenApiSchema
        {
            Description = schema["description"]?.GetValue<string>(),
            Type = schema["type"]?.GetValue<string>() switch
            {
                "object" => JsonSchemaType.Object,
                "array" => JsonSchemaType.Array,
                "string" => JsonSchemaType.String,
                "integer" => JsonSchemaType.Integer,
                "boolean" => JsonSchemaType.Boolean,
                _ => null,
            },
            // Any part of a value may be masked.
            Pattern = schema["pattern"] is { } pattern ? $@"{pattern}|\*\*\*" : null,
            MaxLength = schema["maxLength"]?.GetValue<int>(),
            Minimum = schema["minimum"]?.ToJsonString(),
            Maximum = schema["maximum"]?.ToJsonString(),
            MinItems = schema["minItems"]?.GetValue<int>(),
            MaxItems = schema["maxItems"]?.GetValue<int>(),
            MinProperties = schema["minProperties"]?.GetValue<int>(),
            MaxProperties = schema["maxProperties"]?.GetValue<int>(),
        };
        if (schema["items"] is JsonObject items) read.Items = Read(items, refer);
        if (schema["enum"] is JsonArray words) read.Enum = [.. words.Select(word => word!.DeepClone())];
        if (schema["anyOf"] is JsonArray choices)
            read.AnyOf = [.. choices.Select(choice => Read(choice!.AsObject(), refer))];
        if (schema["required"] is JsonArray required)
            read.Required = required.Select(name => name!.GetValue<string>()).ToHashSet(StringComparer.Ordinal);
        if (schema["additionalProperties"] is JsonObject more) read.AdditionalProperties = Read(more, refer);
        else if (schema["additionalProperties"] is not null) read.AdditionalPropertiesAllowed = false;
        if (schema["properties"] is JsonObject properties)
        {
            read.Properties = properties.ToDictionary(
                member => member.Key, member => Read(member.Value!.AsObject(), refer), StringComparer.Ordinal);
        }
        return read;
    }
}
