using System.Text.Json.Nodes;
using Ha.Core.Configuration.Reading;

namespace Ha.Core.Appliance;

/// <summary>The JSON Schema of an appliance document, in which any string may be a mask or a reference.</summary>
public static class ApplianceSchema
{
    private const string Secret = """
        {
          "description": "A mask that keeps the stored value, or a reference to a file or an environment variable.",
          "anyOf": [
            { "enum": ["***"] },
            {
              "type": "object", "additionalProperties": false, "minProperties": 1, "maxProperties": 1,
              "properties": {
                "$file": { "description": "Path, relative to this document.", "type": "string" },
                "$env": { "description": "Name of an environment variable.", "type": "string" }
              }
            }
          ]
        }
        """;

    /// <summary>Writes the schema as UTF-8; always the same text.</summary>
    public static byte[] Write() => ConfigurationSchema.Write(ApplianceShapes.Document, "appliance", "HaAppliance",
        static schema =>
        {
            AllowSecrets(schema);
            schema["$defs"]!["secret"] = JsonNode.Parse(Secret);
        });

    private static void AllowSecrets(JsonObject schema)
    {
        foreach (var (keyword, value) in schema)
        {
            if (value is JsonObject inner && keyword != "propertyNames") AllowSecrets(inner);
        }

        if (schema["type"] is not JsonValue type || $"{type}" != "string") return;

        var (text, description) = (schema.DeepClone().AsObject(), schema["description"]);
        text.Remove("description");
        schema.Clear();
        if (description is not null) schema["description"] = description;
        schema["anyOf"] = new JsonArray(text, new JsonObject { ["$ref"] = "#/$defs/secret" });
    }
}
