using Ha.Api.Access.Masking;
using Ha.Core.Contracts;
using Ha.Core.Masking;

namespace Ha.Api.Cluster.Configuration;

/// <summary>
/// Replaces secrets in a configuration with <c>***</c>, so that they never leave the node. A mask that a client sends
/// back keeps the stored value.
/// </summary>
internal static class HiddenSecrets
{
    // Otherwise a duplicate member would be detected only when the tree is walked.
    private static readonly JsonDocumentOptions Strict = new() { AllowDuplicateProperties = false };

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
        var names = new SecretMask([], [], ScriptIds.Of(tree), isComplete: true);
        foreach (var text in WithScriptIds(tree)) text.ReplaceWith(names.Name(text.GetValue<string>()));
        return tree;
    }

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
        return guessed.Count == 0 ? null : JsonSerializer.SerializeToUtf8Bytes(tree, ApiJson.Default.JsonNode);
    }

    /// <summary>The JSON pointers of the masks in a client's document, and of the items that hold them.</summary>
    public static HashSet<string> MaskedPointers(ReadOnlySpan<byte> document) =>
        [.. ConfiguredValue.In(Parse(document)).Where(static value => value.IsMask)
            .SelectMany(static value => new[] { value.Pointer, Parent(value.Pointer), Parent(Parent(value.Pointer)) })];

    /// <summary>Whether the document may contain masks to restore.</summary>
    /// <remarks>A JSON writer may escape the asterisk.</remarks>
    public static bool MayHide(ReadOnlySpan<byte> document) =>
        document.IndexOf("***"u8) >= 0 || document.IndexOf(@"\u002a"u8) >= 0 || document.IndexOf(@"\u002A"u8) >= 0;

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

        return JsonSerializer.SerializeToUtf8Bytes(tree, ApiJson.Default.JsonNode);
    }

    private static string Parent(string pointer) => pointer[..Math.Max(0, pointer.LastIndexOf('/'))];

    private static void ResolveIds(JsonNode? tree, JsonNode? known, ImmutableArray<ProblemError>.Builder errors)
    {
        var ids = ScriptIds.Of(known);
        foreach (var text in WithScriptIds(tree))
        {
            var id = ids.Resolve(text.GetValue<string>());
            if (id.Contains(ScriptIds.Marker, StringComparison.Ordinal))
                errors.Add(new("", $"The masked id '{id}' is not in the configuration. Write the real id."));
            text.ReplaceWith(id);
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
