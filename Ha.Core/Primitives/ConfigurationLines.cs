namespace Ha.Core.Primitives;

/// <summary>Line rules that ha.cf, authkeys and haresources have in common.</summary>
internal static class ConfigurationLines
{
    /// <summary>
    /// The lines of a file without their ends, as <see cref="ByteText"/> reads them;
    /// a byte order mark is not part of the first one.
    /// </summary>
    /// <param name="content">The file, one character per byte.</param>
    public static IEnumerable<string> Split(string content)
    {
        var text = ByteText.OfBytes(content);
        var start = text.StartsWith('\uFEFF') ? 1 : 0;
        // A file without a line feed has classic Mac OS line endings, or only one line.
        var lineEnd = text.Contains('\n', StringComparison.Ordinal) ? '\n' : '\r';
        while (start < text.Length)
        {
            var end = text.IndexOf(lineEnd, start);
            if (end < 0) end = text.Length;
            yield return text[start..end];
            start = end + 1;
        }
    }

    /// <summary>The line up to <c>#</c>: there is no quoting, so a comment begins inside values as well.</summary>
    public static string WithoutComment(string line)
    {
        var hash = line.IndexOf('#', StringComparison.Ordinal);
        return hash < 0 ? line : line[..hash];
    }

    /// <summary>
    /// The first invisible or space-like character that is not a separator, as pasted from a web page.
    /// </summary>
    public static string? FindLookalikeSpace(string text)
    {
        foreach (var c in text)
        {
            if (!IsLookalikeSpace(c)) continue;
            var name = c switch
            {
                '\u00A0' or NoBreakByte => "a no-break space",
                '\u3000' => "an ideographic space",
                _ when char.IsWhiteSpace(c) => "a typographic space",
                _ => "an invisible character",
            };
            return c == NoBreakByte ? $"{name} (byte A0)"
                : string.Create(CultureInfo.InvariantCulture, $"{name} (U+{(int)c:X4})");
        }

        return null;
    }

    /// <summary>Replaces invisible and space-like characters with spaces.</summary>
    public static string NormalizeSpaces(string text) =>
        string.Concat(text.Select(c => IsLookalikeSpace(c) ? ' ' : c));

    // The no-break space of Latin-1 and its relatives, as ByteText keeps it.
    private const char NoBreakByte = '\uF7A0';

    private static bool IsLookalikeSpace(char c) => c > '\u007F' && (c == NoBreakByte || char.IsWhiteSpace(c)
        || char.GetUnicodeCategory(c) == UnicodeCategory.Format);
}
