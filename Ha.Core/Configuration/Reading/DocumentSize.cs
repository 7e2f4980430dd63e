namespace Ha.Core.Configuration.Reading;

/// <summary>Counts values before parsing, so that an oversized configuration costs one pass and no memory.</summary>
internal static class DocumentSize
{
    /// <summary>Counts members and items at any depth.</summary>
    public const int MaxValues = 100_000;

    /// <returns>False if the configuration is too large, which is reported.</returns>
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
