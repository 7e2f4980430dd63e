namespace Ha.Core.Primitives;

/// <summary>
/// Sanitizes user input to one line for terminals, logs, hooks and browsers. Line breaks would forge entries, escapes
/// would color or erase them, and direction marks would reverse adjacent text.
/// </summary>
public static class OneLine
{
    public static OperatorCommand Of(OperatorCommand command) =>
        command with { Actor = Of(command.Actor), Reason = Of(command.Reason) };

    /// <summary>Replaces control characters and line breaks with spaces, and removes direction marks.</summary>
    public static string Of(string text)
    {
        if (!text.EnumerateRunes().Any(static rune => rune.Value == Rune.ReplacementChar.Value || IsBreak(rune)
            || IsDirectionMark(rune))) return text;
        return string.Concat(text.EnumerateRunes().Where(static rune => !IsDirectionMark(rune))
            .Select(static rune => IsBreak(rune) ? " " : rune.ToString())).Trim();
    }

    private static bool IsBreak(Rune rune) => Rune.IsControl(rune) || rune.Value is 0x2028 or 0x2029;

    private static bool IsDirectionMark(Rune rune) =>
        rune.Value is 0x061C or 0x200E or 0x200F or (>= 0x202A and <= 0x202E) or (>= 0x2066 and <= 0x2069) or 0xFEFF;
}
