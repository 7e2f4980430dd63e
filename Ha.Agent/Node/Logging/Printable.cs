namespace Ha.Agent.Node.Logging;

/// <summary>Makes text from users and other programs safe for terminals and logs.</summary>
internal static class Printable
{
    /// <summary>The start of a text, with a space for each line break, control character and direction mark.</summary>
    public static string Line(string text, int maxCharacters = int.MaxValue) => string.Concat(
        text.EnumerateRunes().Take(maxCharacters).Select(static rune => IsHidden(rune) ? " " : rune.ToString()));

    private static bool IsHidden(Rune rune) => Rune.GetUnicodeCategory(rune) is UnicodeCategory.Control
        or UnicodeCategory.Format or UnicodeCategory.LineSeparator or UnicodeCategory.ParagraphSeparator;
}
