using System.Text.Encodings.Web;

namespace Ha.Web.Model;

/// <summary>Formats JSON for display. The page escapes the result, so the JSON writer does not.</summary>
public static class JsonLayout
{
    private static readonly JsonSerializerOptions OneLine =
        new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private static readonly JsonSerializerOptions ManyLines = new(OneLine) { WriteIndented = true };

    public static string Compact(JsonElement json) => JsonSerializer.Serialize(json, OneLine);

    public static string Indented(JsonElement json) => JsonSerializer.Serialize(json, ManyLines);
}
