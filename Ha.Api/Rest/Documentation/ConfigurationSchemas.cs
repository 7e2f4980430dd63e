using Ha.Core.Configuration.Documents;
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

    public static OpenApiSchema Reference() =>
        new() { AllOf = [new OpenApiSchemaReference(nameof(ConfigurationDocument))] };

    public void Apply(Document swaggerDoc, DocumentFilterContext context)
    {
        var schema = JsonNode.Parse(ConfigurationSchema.Write())!.AsObject();
        var schemas = (swaggerDoc.Components ??= new OpenApiComponents()).Schemas ??=
            new Dictionary<string, IOpenApiSchema>(StringComparer.Ordinal);
        schemas[nameof(ConfigurationDocument)] = Read(schema, swaggerDoc);
        foreach (var (name, definition) in schema["$defs"]!.AsObject())
            schemas[NameOf(name)] = Read(definition!.AsObject(), swaggerDoc);
    }

    private static string NameOf(string definition) =>
        $"Configuration{char.ToUpperInvariant(definition[0])}{definition[1..]}";

    private static IOpenApiSchema Read(JsonObject schema, Document document)
    {
        if (schema["$ref"]?.GetValue<string>() is { } reference)
        {
            return new OpenApiSchemaReference(NameOf(reference[Definitions.Length..]), document)
            {
                Description = schema["description"]?.GetValue<string>(),
            };
        }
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
            Pattern = schema["pattern"]?.GetValue<string>(),
            MaxLength = schema["maxLength"]?.GetValue<int>(),
            Minimum = schema["minimum"]?.ToJsonString(),
            Maximum = schema["maximum"]?.ToJsonString(),
            MinItems = schema["minItems"]?.GetValue<int>(),
            MaxItems = schema["maxItems"]?.GetValue<int>(),
            MinProperties = schema["minProperties"]?.GetValue<int>(),
            MaxProperties = schema["maxProperties"]?.GetValue<int>(),
        };
        if (schema["items"] is JsonObject items) read.Items = Read(items, document);
        if (schema["enum"] is JsonArray words) read.Enum = [.. words.Select(word => word!.DeepClone())];
        if (schema["anyOf"] is JsonArray choices)
            read.AnyOf = [.. choices.Select(choice => Read(choice!.AsObject(), document))];
        if (schema["required"] is JsonArray required)
            read.Required = required.Select(name => name!.GetValue<string>()).ToHashSet(StringComparer.Ordinal);
        if (schema["additionalProperties"] is JsonObject more) read.AdditionalProperties = Read(more, document);
        else if (schema["additionalProperties"] is not null) read.AdditionalPropertiesAllowed = false;
        if (schema["properties"] is JsonObject properties)
        {
            read.Properties = properties.ToDictionary(
                member => member.Key, member => Read(member.Value!.AsObject(), document), StringComparer.Ordinal);
        }
        return read;
    }
}
