using System.Text.Json;

namespace Ha.Core.Configuration.Reading;

/// <summary>
/// How much a document holds, counted before anything is made of it: what is too much costs one pass over its bytes and
/// no memory.
/// </summary>
internal static class DocumentSize
{
    /// <summary>Most values in a document: members and items, however deep.</summary>
    public const int MaxValues = 100_000;

    /// <summary>Reports a document that holds too much.</summary>
    /// <returns>Whether it may be read.</returns>
    /// <exception cref="JsonException">It is not JSON.</exception>
    public static bool Check(ReadOnlySpan<byte> text, DocumentFindings findings)
    {
        var reader = new Utf8JsonReader(text, new JsonReaderOptions { MaxDepth = ConfigurationReader.MaxDepth });
        var values = 0;
        while (reader.Read())
        {
            if (reader.TokenType is JsonTokenType.PropertyName or JsonTokenType.EndObject or JsonTokenType.EndArray)
                continue;
            if (++values <= MaxValues) continue;
            findings.Error("", $"the number of JSON values exceeds the limit of {MaxValues}",
                $"remove unneeded fields ({DocumentShapes.MaxResources} resources with 40 values each fit)");
            return false;
        }

        return true;
    }
}
