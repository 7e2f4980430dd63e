using System.Text.Encodings.Web;
using System.Text.Json.Nodes;
using Ha.Core.Configuration.Reading;

namespace Ha.Core.Appliance;

/// <summary>Writes an export: fields in the schema's order, and no defaults.</summary>
public static class ApplianceText
{
    private const int MaxNameLength = 200;

    private static readonly JsonSerializerOptions Layout =
        new() { WriteIndented = true, NewLine = "\n", Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>An empty section stays, so that pruning applies to it.</summary>
    public static JsonObject ToTree(ApplianceDocument document)
    {
        var sections = JsonSerializer.SerializeToNode(document, HaJson.Default.ApplianceDocument)!;
        // The configuration stores no default. A value that equals one may override an inherited value.
        return ApplianceShapes.Document.Members.Where(section => sections[section.Name] is not null).ToJsonObject(
            static section => section.Name, section => Trim(sections[section.Name]!, section.Value,
                isStored: section.Name is "configuration" or "services" or "accessLists"));
    }

    public static string Write(JsonObject tree) => tree.ToJsonString(Layout) + "\n";

    /// <summary>Replaces each masked string by a reference to a file in a directory, and returns those files.</summary>
    /// <param name="clear">The same tree without masks.</param>
    public static Dictionary<string, byte[]> ExtractSecrets(JsonObject masked, JsonObject clear, string directory)
    {
        Dictionary<string, byte[]> files = new(StringComparer.OrdinalIgnoreCase);
        Visit(masked, clear, "", "");
        return files;

        void Visit(JsonNode node, JsonNode real, string pointer, string place)
        {
            foreach (var (key, member) in (node as JsonObject ?? []).ToList())
                Visit(member!, real[key]!, Pointer.To(pointer, key), $"{place}.{key}");
            foreach (var (index, item) in (node as JsonArray ?? []).Index().ToList())
                Visit(item!, real[index]!, Pointer.To(pointer, index), $"{place}.{NameOf(item) ?? $"{index}"}");
            if (node is not JsonValue || JsonNode.DeepEquals(node, real)) return;

            if ($"{real}".Length == 0)
            {
                JsonNodes.Replace(node, "");
                return;
            }

            var name = string.Concat(place[1..].Take(MaxNameLength)
                .Select(static c => char.IsAsciiLetterOrDigit(c) || c is '.' or '-' ? c : '_'));
            if (files.ContainsKey(name)) name += $"+{files.Count}";
            files[name] = Encoding.UTF8.GetBytes(ApplianceFile.IsFileContent(pointer) ? $"{real}" : $"{real}\n");
            JsonNodes.Replace(node, new JsonObject { [ValueReference.FileKey] = $"{directory.TrimEnd('/')}/{name}" });
        }
    }

    /// <summary>What identifies an item in its list.</summary>
    internal static string? NameOf(JsonNode? item) =>
        item is JsonObject fields ? (fields["id"] ?? fields["name"] ?? fields["path"])?.ToString() : null;

    private static JsonNode Trim(JsonNode node, Shape shape, bool isStored) => (node, shape) switch
    {
        (JsonArray items, ListShape list) => new JsonArray([.. items.Select(item => Trim(item!, list.Item, isStored))]),
        (JsonObject fields, ObjectShape known) => known.Members
            .Where(member => fields[member.Name] is { } value and not JsonArray { Count: 0 }
                && (isStored || value is not JsonValue || member.Default != $"`{value}`"))
            .ToJsonObject(static member => member.Name, member => Trim(fields[member.Name]!, member.Value, isStored)),
        _ => node.DeepClone(),
    };
}
