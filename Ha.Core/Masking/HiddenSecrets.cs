using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;

namespace Ha.Core.Masking;

/// <summary>
/// Replaces secrets in a configuration with <c>***</c>, so that they never leave the node. A mask that a client sends
/// back keeps the stored value.
/// </summary>
public static class HiddenSecrets
{
    // Otherwise a duplicate member would be detected only when the tree is walked.
    private static readonly JsonDocumentOptions Strict = new() { AllowDuplicateProperties = false };

    private static readonly JsonSerializerOptions Compact =
        new(ConfigurationText.TypeInfo.Options) { WriteIndented = false };

    /// <summary>A document without the values of secret parameters.</summary>
    public static JsonNode Hide(ReadOnlySpan<byte> document)
    {
        var tree = JsonNode.Parse(document)!;
        foreach (var value in ConfiguredValue.In(tree).Where(static value => value.IsSecret))
            value.Set(SafeValues.Mask);
        return tree;
    }

    /// <summary>A document with only the values that are known to be safe.</summary>
    public static JsonNode HideAll(ReadOnlySpan<byte> document)
    {
        var tree = JsonNode.Parse(document)!;
        foreach (var value in ConfiguredValue.In(tree)) value.Set(value.Masked);
        var ids = ScriptIds.Of(tree);
        foreach (var text in WithScriptIds(tree)) JsonNodes.Replace(text, ids.Mask(text.GetValue<string>()));
        return tree;
    }

    /// <summary>A cluster's state whose configuration has only the values that are known to be safe.</summary>
    public static ClusterSituation HideAll(ClusterSituation situation)
    {
        var document = Encoding.UTF8.GetBytes(situation.Configuration.GetRawText());
        var tree = JsonSerializer.SerializeToNode(situation, HaJson.Default.ClusterSituation)!;
        tree["state"] = WithAliases(tree["state"], ScriptIds.Of(JsonNode.Parse(document)));
        tree["configuration"] = HideAll(document);
        return tree.Deserialize(HaJson.Default.ClusterSituation)!;
    }

    /// <summary>Services or access lists, also within another object, with only the values that are known to be safe.
    /// </summary>
    /// <param name="mask">What replaces a value, if not <c>***</c>.</param>
    public static T HideAll<T>(T services, JsonTypeInfo<T> type, Func<string, string>? mask = null)
    {
        var tree = JsonSerializer.SerializeToNode(services, type);
        var hidden = ConfiguredValue.In(tree).FindAll(static value => value.Masked != value.Value);
        foreach (var value in hidden)
            value.Set(mask is null ? value.Masked : value.Masked[..^SafeValues.Mask.Length] + mask(value.Value));
        return hidden.Count == 0 ? services : tree.Deserialize(type)!;
    }

    /// <summary>One side of a difference between two configurations, with only the values that are known to be safe.
    /// </summary>
    public static string HideAll(string pointer, string json, ScriptIds ids)
    {
        var path = pointer.Split('/').SkipWhile(static name => !ConfiguredValue.Containers.Contains(name)).ToList();
        JsonNode? value;
        try
        {
            value = JsonNode.Parse(json);
        }
        catch (JsonException)
        {
            // The value was shortened, or describes an order: it stays up to the first free-form member or query.
            var end = path.Count > 0 ? 0 : ConfiguredValue.Containers
                .Select(name => json.IndexOf($"\"{name}\"", StringComparison.Ordinal))
                .Append(json.IndexOf('?', StringComparison.Ordinal)).Where(static at => at >= 0)
                .DefaultIfEmpty(-1).Min();
            return ids.Mask(end < 0 ? json : json[..end] + SafeValues.Mask);
        }

        var name = pointer.Split('/')[^1];
        var holder = new JsonObject { [name] = value };
        foreach (var configured in ConfiguredValue.In(path.Count > 1 ? new JsonObject { [path[0]] = holder } : holder))
            configured.Set(configured.Masked);
        foreach (var text in ConfiguredValue.Strings(holder).ToList())
            JsonNodes.Replace(text, ids.Mask(text.GetValue<string>()));
        var masked = holder[name];
        return JsonNode.DeepEquals(masked, JsonNode.Parse(json)) ? json : masked!.ToJsonString(Compact);
    }

    /// <summary>A document in the layout of <see cref="ConfigurationText"/>.</summary>
    public static byte[] Write(JsonNode document) =>
        Encoding.UTF8.GetBytes(document.ToJsonString(ConfigurationText.TypeInfo.Options));

    /// <summary>Masks the values of a known document for which a client's document has clear text.</summary>
    /// <returns>Null when the client's document has no such text.</returns>
    public static byte[]? HideWritten(ReadOnlySpan<byte> known, ReadOnlySpan<byte> document)
    {
        var tree = JsonNode.Parse(known)!;
        var sent = Parse(document);
        ResolveIds(sent, tree, ImmutableArray.CreateBuilder<ProblemError>());
        var written = ConfiguredValue.In(sent).Where(static value => !value.IsMask)
            .Select(static value => value.Place).ToHashSet();
        var guessed = ConfiguredValue.In(tree)
            .FindAll(value => value.Masked != value.Value && written.Contains(value.Place));
        foreach (var value in guessed) value.Set(SafeValues.Mask);
        return guessed.Count == 0 ? null : Encoding.UTF8.GetBytes(tree.ToJsonString(Compact));
    }

    /// <summary>The JSON pointers of the masks in a client's document, and of the items that hold them.</summary>
    public static HashSet<string> MaskedPointers(ReadOnlySpan<byte> document) =>
        [.. ConfiguredValue.In(Parse(document)).Where(static value => value.IsMask)
            .SelectMany(static value => new[] { value.Pointer, Parent(value.Pointer), Parent(Parent(value.Pointer)) })];

    /// <summary>Whether the document may contain masks to restore.</summary>
    /// <remarks>A JSON writer may escape the asterisk.</remarks>
    public static bool MayHide(ReadOnlySpan<byte> document) =>
        document.IndexOf("***"u8) >= 0 || document.IndexOf(@"\u002a"u8) >= 0 || document.IndexOf(@"\u002A"u8) >= 0;

    /// <summary>Whether a client's document has a masked value or id.</summary>
    public static bool HasMasks(ReadOnlySpan<byte> document) => MayHide(document) && Parse(document) is { } tree
        && (ConfiguredValue.In(tree).Exists(static value => value.IsMask) || WithScriptIds(tree)
            .Exists(static text => text.ToString().Contains(ScriptIds.Marker, StringComparison.Ordinal)));

    /// <summary>Replaces masks with the secrets of a known document.</summary>
    /// <param name="document">The client's document. Invalid JSON is left for the agent to reject.</param>
    /// <param name="known">The document that it was made from.</param>
    /// <param name="errors">Receives each mask that has no known secret.</param>
    public static ReadOnlyMemory<byte> Restore(ReadOnlyMemory<byte> document, ReadOnlySpan<byte> known,
        ImmutableArray<ProblemError>.Builder errors)
    {
        if (Parse(document.Span) is not { } tree) return document;
        var present = JsonNode.Parse(known);
        ResolveIds(tree, present, errors);
        var values = ConfiguredValue.In(present).DistinctBy(static value => value.Place)
            .ToDictionary(static value => value.Place);
        foreach (var mask in ConfiguredValue.In(tree).Where(static value => value.IsMask))
        {
            if (values.TryGetValue(mask.Place, out var real)
                && (mask.Value == SafeValues.Mask || mask.Value == real.Masked || mask.Value == real.Value))
                mask.Set(real.Value);
            else errors.Add(new(
                mask.Pointer, "*** keeps a stored secret, but none is stored for this field. Enter the real value."));
        }

        return Encoding.UTF8.GetBytes(tree.ToJsonString(Compact));
    }

    private static JsonNode? WithAliases(JsonNode? node, ScriptIds ids) => node switch
    {
        JsonObject members => new JsonObject(members.Select(member =>
            KeyValuePair.Create(ids.WithAliases(member.Key), WithAliases(member.Value, ids)))),
        JsonArray items => new JsonArray([.. items.Select(item => WithAliases(item, ids))]),
        _ => node?.GetValueKind() == JsonValueKind.String ? ids.Mask(node.GetValue<string>()) : node?.DeepClone(),
    };

    private static string Parent(string pointer) => pointer[..Math.Max(0, pointer.LastIndexOf('/'))];

    private static void ResolveIds(JsonNode? tree, JsonNode? known, ImmutableArray<ProblemError>.Builder errors)
    {
        var ids = ScriptIds.Of(known);
        foreach (var text in WithScriptIds(tree))
        {
            var id = ids.Resolve(text.GetValue<string>());
            if (id.Contains(ScriptIds.Marker, StringComparison.Ordinal))
                errors.Add(new("", $"The masked id '{id}' is not in the configuration. Write the real id."));
            JsonNodes.Replace(text, id);
        }
    }

    // Services name no scripts, but the CSS of a maintenance page can look like one.
    private static List<JsonValue> WithScriptIds(JsonNode? tree) => tree is not JsonObject sections ? [] :
        [.. sections.Where(static section => section.Key != "services")
            .SelectMany(static section => ConfiguredValue.Strings(section.Value))
            .Where(static text => text.ToString().Contains("::", StringComparison.Ordinal))];

    private static JsonNode? Parse(ReadOnlySpan<byte> document)
    {
        try
        {
            var tree = JsonNode.Parse(document, null, Strict);
            // Invalid UTF-8 is detected only when a string is read.
            foreach (var text in ConfiguredValue.Strings(tree)) _ = text.GetValue<string>();
            return tree;
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            return null;
        }
    }
}
