using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;

namespace Ha.Core.Primitives;

public static class JsonConversions
{
    /// <summary>For input that is skipped if it is damaged, or in the format of another version.</summary>
    public static T? ParseOrDefault<T>(this JsonTypeInfo<T> type, ReadOnlySpan<byte> json)
    {
        try
        {
            return JsonSerializer.Deserialize(json, type);
        }
        catch (JsonException)
        {
            return default;
        }
    }

    public static T? ParseOrDefault<T>(this JsonTypeInfo<T> type, string json) =>
        type.ParseOrDefault(Encoding.UTF8.GetBytes(json));

    public static JsonArray ToJsonArray(this IEnumerable<string> items) => items.ToJsonArray(static item => item);

    public static JsonArray ToJsonArray<T>(this IEnumerable<T> items, Func<T, JsonNode?> value) =>
        new(items.Select(value).ToArray());

    public static JsonObject ToJsonObject<T>(this IEnumerable<T> items, Func<T, string> key, Func<T, JsonNode?> value)
    {
        var members = new JsonObject();
        foreach (var item in items) members[key(item)] = value(item);
        return members;
    }
}
