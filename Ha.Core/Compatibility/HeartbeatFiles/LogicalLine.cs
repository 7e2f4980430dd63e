namespace Ha.Core.Compatibility.HeartbeatFiles;

/// <summary>A word of haresources and the line that it begins in.</summary>
internal readonly record struct Word(int Line, string Text);

/// <summary>Lines of haresources joined by backslashes, without a separator, as in Heartbeat.</summary>
internal sealed class LogicalLine
{
    private readonly StringBuilder text = new();
    private readonly List<(int Start, int Line)> parts = [];

    /// <summary>Its words; at least one.</summary>
    public List<Word> Tokens { get; private set; } = [];

    public int LastLine => parts[^1].Line;

    /// <summary>Skips lines without words.</summary>
    public static IEnumerable<LogicalLine> ReadAll(string text, FileFindings findings)
    {
        var pending = new LogicalLine();
        var number = 0;
        foreach (var line in ConfigurationLines.Split(text))
        {
            number++;
            var content = ConfigurationLines.WithoutComment(line).TrimEnd('\r');
            if (findings.DetectLookalikeSpaces(number, content)
                && string.IsNullOrWhiteSpace(ConfigurationLines.NormalizeSpaces(content))) content = "";
            var trimmed = content.TrimEnd(' ', '\t');
            var continued = trimmed.EndsWith('\\');
            if (continued && trimmed.Length < content.Length)
            {
                // Continue the line anyway, so that the next one is not reported as a separate line.
                findings.Error(number, "\\", "whitespace after the backslash breaks the line continuation",
                    "remove everything after the backslash");
            }

            pending.Append(number, continued ? trimmed[..^1] : content);
            if (continued) continue;
            if (pending.Split()) yield return pending;
            pending = new LogicalLine();
        }

        if (pending.Split()) yield return pending;
    }

    private void Append(int line, string part)
    {
        parts.Add((text.Length, line));
        text.Append(part);
    }

    private bool Split()
    {
        var whole = text.ToString();
        var part = 0;
        for (var start = 0; start < whole.Length;)
        {
            if (IsSeparator(whole[start]))
            {
                start++;
                continue;
            }

            var end = start;
            while (end < whole.Length && !IsSeparator(whole[end])) end++;
            while (part + 1 < parts.Count && parts[part + 1].Start <= start) part++;
            Tokens.Add(new(parts[part].Line, whole[start..end]));
            start = end;
        }

        return Tokens.Count > 0;
    }

    private static bool IsSeparator(char c) => c is ' ' or '\t' or '\r' or '\f';
}
