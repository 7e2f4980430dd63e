namespace Ha.Web.Model;

/// <summary>Reads and writes the members of nested JSON objects by pointer, such as <c>/options/failback</c>.</summary>
public static class JsonPointers
{
    public static JsonNode? At(this JsonNode? node, string pointer) =>
        Split(pointer).Aggregate(node, static (parent, name) => (parent as JsonObject)?[name]);

    /// <summary>A string, number or boolean as text; null if there is none.</summary>
    public static string? TextAt(this JsonNode? node, string pointer) => (node.At(pointer) as JsonValue)?.ToString();

    public static List<string> TextsAt(this JsonNode? node, string pointer) =>
        [.. (node.At(pointer) as JsonArray ?? []).Select(static item => $"{item}")];

    public static List<JsonObject> ItemsAt(this JsonNode? node, string pointer) =>
        [.. (node.At(pointer) as JsonArray ?? []).OfType<JsonObject>()];

    public static List<string> NamesAt(this JsonNode? node, string pointer) =>
        [.. (node.At(pointer) as JsonObject ?? []).Select(static member => member.Key)];

    /// <summary>Sets a member. Null removes it, together with the objects that become empty.</summary>
    public static void Set(this JsonObject owner, string pointer, JsonNode? value) => Set(owner, Split(pointer), value);

    /// <summary>Sets a list of strings, or removes it if it is empty.</summary>
    public static void SetTexts(this JsonObject owner, string pointer, IReadOnlyCollection<string> texts) => owner.Set(
        pointer, texts.Count == 0 ? null : new JsonArray([.. texts.Select(static text => JsonValue.Create(text))]));

    public static void AddItem(this JsonObject owner, string pointer, JsonObject item)
    {
        if (owner.At(pointer) is JsonArray items) items.Add((JsonNode)item);
        else owner.Set(pointer, new JsonArray(item));
    }

    /// <summary>Removes the matching items of a list, and the list if it becomes empty. Returns those items.</summary>
    public static List<JsonObject> RemoveItems(this JsonObject owner, string pointer, Predicate<JsonObject> matches)
    {
        var removed = owner.ItemsAt(pointer).FindAll(matches);
        foreach (var item in removed) item.Parent!.AsArray().Remove(item);
        if (owner.At(pointer) is JsonArray { Count: 0 }) owner.Set(pointer, null);
        return removed;
    }

    private static string[] Split(string pointer) => pointer.Split('/')[1..];

    private static void Set(JsonObject owner, string[] path, JsonNode? value)
    {
        if (path.Length > 1)
        {
            var child = owner[path[0]] as JsonObject ?? [];
            Set(child, path[1..], value);
            value = child.Count == 0 ? null : child;
        }

        if (value is null) owner.Remove(path[0]);
        else if (value.Parent != owner) owner[path[0]] = value;
    }
}
