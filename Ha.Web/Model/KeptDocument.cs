using Ha.Core.Configuration.Reading;
using Ha.Core.Masking;

namespace Ha.Web.Model;

/// <summary>
/// Keeps the text of the configuration editor without the values that the API masks. Such a value becomes its
/// fingerprint if it is unchanged, and otherwise a mask.
/// </summary>
/// <param name="loaded">The configuration as the cluster has it.</param>
/// <param name="loadedTag">Its ETag.</param>
public sealed class KeptDocument(JsonObject loaded, string loadedTag, Fingerprints fingerprints)
{
    private const string Marker = $"{SafeValues.Mask}:";

    private static readonly JsonNode Schema = JsonNode.Parse(ConfigurationSchema.Write())!;

    private static readonly JsonDocumentOptions Strict = new() { AllowDuplicateProperties = false };

    /// <summary>The ETag of the version that the text is based on.</summary>
    public string Tag { get; private set; } = loadedTag;

    /// <summary>Null if the text is no JSON object, because its secrets cannot be found then.</summary>
    public KeptText? Keep(string text)
    {
        if (Parse(text) is not { } document) return null;
        var known = LoadedSecrets();
        foreach (var secret in Secrets(document))
        {
            var fingerprint = fingerprints.Of(secret.ToJsonString());
            secret.ReplaceWith(Marker + (known.ContainsKey(fingerprint) ? fingerprint : ""));
        }

        // A masked value is short, so the user need not be asked to copy it before a reload.
        return new($"{Tag}\n{document.ToJsonString()}", []);
    }

    /// <summary>Null if the stored text is damaged.</summary>
    public KeptText? Restore(string stored)
    {
        if (stored.Split('\n', 2) is not [var tag, var text] || Parse(text) is not { } document
            || !System.Net.Http.Headers.EntityTagHeaderValue.TryParse($"\"{tag}\"", out _)) return null;
        var known = LoadedSecrets();
        List<string> masked = [];
        foreach (var value in ConfiguredValue.Strings(document).ToList())
        {
            if (value.GetValue<string>().Split(Marker) is not ["", var fingerprint]) continue;
            if (!known.ContainsKey(fingerprint)) masked.Add(value.GetPath().TrimStart('$', '.'));
            value.ReplaceWith(known.GetValueOrDefault(fingerprint)?.DeepClone() ?? SafeValues.Mask);
        }

        Tag = tag;
        return new(JsonLayout.Indented(JsonSerializer.SerializeToElement(document)), [.. masked]);
    }

    private static JsonObject? Parse(string text)
    {
        try
        {
            var json = ConfigurationReader.ToUtf8(System.Text.Encoding.UTF8.GetBytes(text));
            // Writing reads every string, and so finds invalid escapes.
            return JsonNode.Parse(json, null, Strict) is JsonObject document
                && document.ToJsonString() is not null ? document : null;
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException or ArgumentException)
        {
            return null;
        }
    }

    private static List<JsonValue> Secrets(JsonObject document) =>
    [
        .. ConfiguredValue.In(document).Where(static value => value.IsMask || value.Masked != value.Value)
            .Select(static value => value.Node).Union(Misplaced(document, Schema, isFreeForm: false)),
    ];

    // A typing error must not move a secret out of reach of the masking rules.
    private static IEnumerable<JsonValue> Misplaced(JsonNode? node, JsonNode? schema, bool isFreeForm)
    {
        if (schema?["$ref"] is { } reference) schema = Schema["$defs"]![$"{reference}".Split('/')[^1]];
        return node switch
        {
            JsonObject members => members.SelectMany(member => Misplaced(member.Value,
                schema?["properties"]?[member.Key] ?? schema?["additionalProperties"] as JsonObject,
                isFreeForm || ConfiguredValue.Containers.Contains(member.Key))),
            JsonArray items => items.SelectMany(item => Misplaced(item, schema?["items"], isFreeForm)),
            JsonValue value when schema is null || (isFreeForm && value.GetValueKind() != JsonValueKind.String) =>
                [value],
            _ => [],
        };
    }

    private Dictionary<string, JsonValue> LoadedSecrets() => Secrets(loaded)
        .DistinctBy(static value => value.ToJsonString()).ToDictionary(value => fingerprints.Of(value.ToJsonString()));
}
