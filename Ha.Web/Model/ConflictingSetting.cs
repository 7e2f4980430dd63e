namespace Ha.Web.Model;

/// <summary>A setting that differs between configurations.</summary>
/// <param name="Path">Its path. List items are named by their id, so that their position does not matter.</param>
/// <param name="Values">Its JSON in each configuration, shortened; null where it is not set.</param>
public sealed record ConflictingSetting(string Path, ImmutableArray<string?> Values)
{
    private const int MaxValueLength = 300;

    /// <summary>Compares configurations. The version is not a setting.</summary>
    public static IEnumerable<ConflictingSetting> Among(IReadOnlyList<JsonElement> documents) =>
        Compare("", [.. documents.Select(static document => (JsonElement?)document)]);

    private static IEnumerable<ConflictingSetting> Compare(string path, List<JsonElement?> values)
    {
        if (path == "/version" || values.TrueForAll(value => AreEqual(value, values[0]))) return [];
        var children = values.ConvertAll(Children);
        if (children.Contains(null)) return [new(path, [.. values.Select(Shorten)])];
        return children.SelectMany(static members => members!.Keys).Distinct().SelectMany(name => Compare(
            $"{path}/{name}",
            children.ConvertAll(members => members!.TryGetValue(name, out var child) ? child : (JsonElement?)null)));
    }

    private static bool AreEqual(JsonElement? left, JsonElement? right) =>
        left is { } first && right is { } second ? JsonElement.DeepEquals(first, second) : (left ?? right) is null;

    // Null for a value that is compared as a whole.
    private static Dictionary<string, JsonElement>? Children(JsonElement? value) => value switch
    {
        { ValueKind: JsonValueKind.Object } members => members.EnumerateObject()
            .DistinctBy(static member => member.Name)
            .ToDictionary(static member => member.Name, static member => member.Value),
        { ValueKind: JsonValueKind.Array } list when list.EnumerateArray().All(static item => Key(item) is not null) =>
            list.EnumerateArray().DistinctBy(Key).ToDictionary(static item => Key(item)!),
        _ => null,
    };

    private static string? Key(JsonElement item) => item.ValueKind == JsonValueKind.Object
        && (item.TryGetProperty("id", out var key) || item.TryGetProperty("name", out key)) ? key.ToString() : null;

    private static string? Shorten(JsonElement? value)
    {
        var text = value is { } json ? JsonLayout.Compact(json) : null;
        return text?.Length > MaxValueLength ? $"{text[..MaxValueLength]}…" : text;
    }
}
