using System.Text.Json.Nodes;

namespace Ha.Core.Configuration.Versions;

/// <summary>
/// Combines two configurations that derive from one. The unit is an object: an item of a section, such as a service or
/// a constraint, one option, or a section without items.
/// </summary>
public sealed class ConfigurationMerge
{
    private const string Options = "options";

    private readonly List<string> preferredChanges = [], otherChanges = [], conflicts = [];

    /// <param name="preferred">Its objects win where both have changed one differently.</param>
    public ConfigurationMerge(ConfigurationDocument basis, ConfigurationDocument preferred, ConfigurationDocument other)
    {
        var merged = MergeFields(Parse(basis), Parse(preferred), Parse(other), prefix: "");
        Document = ConfigurationText.Read(Encoding.UTF8.GetBytes(merged.ToJsonString()));
    }

    /// <summary>The result, which has no version and may be invalid.</summary>
    public ConfigurationDocument Document { get; }

    /// <summary>The objects that only the preferred configuration has changed, such as <c>services/shop</c>.</summary>
    public IReadOnlyList<string> PreferredChanges => preferredChanges;

    public IReadOnlyList<string> OtherChanges => otherChanges;

    public IReadOnlyList<string> Conflicts => conflicts;

    private static JsonObject Parse(ConfigurationDocument document) =>
        JsonNode.Parse(ConfigurationText.Write(document with { Version = default }))!.AsObject();

    // Validation has made the ids of a section unique.
    private static JsonObject ByKey(JsonNode? section) => new((section?.AsArray() ?? []).Select(static item =>
        KeyValuePair.Create<string, JsonNode?>((string)(item!["id"] ?? item["name"])!, item.DeepClone())));

    private static List<string> Keys(JsonObject fields) => [.. fields.Select(static field => field.Key)];

    // The order of resources and services matters. A side that has changed it provides it.
    private static IEnumerable<string> Order(List<string> basis, List<string> preferred, List<string> other) =>
        preferred.Intersect(basis).SequenceEqual(basis.Intersect(preferred))
        && !other.Intersect(basis).SequenceEqual(basis.Intersect(other))
            ? other.Union(preferred) : preferred.Union(other);

    private JsonObject MergeFields(JsonObject basis, JsonObject preferred, JsonObject other, string prefix)
    {
        JsonObject merged = [];
        foreach (var key in Order(Keys(basis), Keys(preferred), Keys(other)))
        {
            var (old, own, theirs) = (basis[key], preferred[key], other[key]);
            var value = prefix.Length > 0 ? Choose(old, own, theirs, prefix + key)
                : (own ?? theirs) is JsonArray ? MergeItems(old, own, theirs, key)
                : key == Options ? MergeFields(Fields(old), Fields(own), Fields(theirs), $"{key}/")
                : Choose(old, own, theirs, key);
            if (value is not null) merged[key] = value;
        }

        return merged;

        static JsonObject Fields(JsonNode? section) => section?.AsObject() ?? [];
    }

    private JsonArray MergeItems(JsonNode? basis, JsonNode? preferred, JsonNode? other, string section) =>
        new([.. MergeFields(ByKey(basis), ByKey(preferred), ByKey(other), $"{section}/")
            .Select(static item => item.Value!.DeepClone())]);

    private JsonNode? Choose(JsonNode? basis, JsonNode? preferred, JsonNode? other, string name)
    {
        if (JsonNode.DeepEquals(preferred, other)) return preferred?.DeepClone();
        var takesOther = JsonNode.DeepEquals(preferred, basis);
        (takesOther ? otherChanges : JsonNode.DeepEquals(other, basis) ? preferredChanges : conflicts).Add(name);
        return (takesOther ? other : preferred)?.DeepClone();
    }
}
