namespace Ha.Core.Model;

/// <summary>Recognizes secret parameters by name and masks their values.</summary>
public static class SecretParameters
{
    public const string Hidden = "***";

    /// <summary>Shorter values match only as whole words, or they would mask much unrelated text.</summary>
    private const int MinPartLength = 4;

    private static readonly string[] Markers = ["pass", "secret", "token", "key"];

    public static bool IsSecret(string name) =>
        Markers.Any(word => name.Contains(word, StringComparison.OrdinalIgnoreCase));

    /// <summary>Whether a value is a mask, or a URL with a masked part.</summary>
    public static bool IsMask(string value) => value == Hidden || value.EndsWith($"?{Hidden}", StringComparison.Ordinal)
        || (value.Contains("://", StringComparison.Ordinal) && value.Contains($"/{Hidden}", StringComparison.Ordinal));

    /// <summary>Masks the values of secret parameters in a text, such as a script's output.</summary>
    public static string Hide(string text, ImmutableSortedDictionary<string, string> parameters)
    {
        if (text.Length == 0) return text;
        // Longest first: one secret may be a prefix of another.
        foreach (var value in parameters.Where(static pair => IsSecret(pair.Key)).Select(static pair => pair.Value)
            .OrderByDescending(static value => value.Length).ThenBy(static value => value, StringComparer.Ordinal))
        {
            if (value.Length >= MinPartLength) text = text.Replace(value, Hidden, StringComparison.Ordinal);
            else if (value.Length > 0) text = HideWord(text, value);
        }

        return text;
    }

    private static string HideWord(string text, string word)
    {
        for (var at = 0; (at = text.IndexOf(word, at, StringComparison.Ordinal)) >= 0;)
        {
            var end = at + word.Length;
            var whole = (at == 0 || !char.IsLetterOrDigit(text[at - 1]))
                && (end == text.Length || !char.IsLetterOrDigit(text[end]));
            if (whole) text = string.Concat(text.AsSpan(0, at), Hidden, text.AsSpan(end));
            at += whole ? Hidden.Length : 1;
        }

        return text;
    }
}
