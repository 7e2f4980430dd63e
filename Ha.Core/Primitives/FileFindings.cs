namespace Ha.Core.Primitives;

/// <summary>The findings of one file while it is parsed: bounded in number, each short and printable.</summary>
internal sealed class FileFindings(string file, ICollection<ConfigurationFinding> findings)
{
    /// <summary>A file with more findings than this is not a configuration file: the rest is not listed.</summary>
    internal const int Limit = 500;

    private const int MaxQuoteLength = 60;
    private readonly Dictionary<int, string> strangeBlanks = [];
    private int count;

    public int Errors { get; private set; }

    public bool HasErrors => Errors > 0;

    /// <summary>Whether further findings are dropped, so that parsing can stop.</summary>
    public bool IsFull => count > Limit;

    /// <summary>Appended to the advice of errors.</summary>
    public string Hint { get; set; } = "";

    public void Error(int line, string directive, string problem, string advice)
    {
        Errors++;
        if (!strangeBlanks.TryGetValue(line, out var blank))
        {
            Add(FindingSeverity.Error, line, directive, problem, advice + Hint);
        }
        else if (blank.Length > 0)
        {
            Add(FindingSeverity.Error, line, "", $"the line contains {blank}, which is not a valid separator",
                "retype the whitespace in this line as plain spaces");
            strangeBlanks[line] = "";
        }
    }

    /// <summary>
    /// Detects characters that only resemble a space. Errors in such a line are reported once, with this cause.
    /// </summary>
    /// <returns>Whether there is any.</returns>
    public bool DetectLookalikeSpaces(int line, string content)
    {
        if (ConfigurationLines.FindLookalikeSpace(content) is not { } blank) return false;
        strangeBlanks.TryAdd(line, blank);
        return true;
    }

    public void Warning(int line, string directive, string problem, string advice) =>
        Add(FindingSeverity.Warning, line, directive, problem, advice);

    /// <summary>Adds a warning about a temporary condition.</summary>
    public void Passing(int line, string directive, string problem, string advice) =>
        Add(FindingSeverity.Warning, line, directive, problem, advice, isPassing: true);

    /// <summary>Text from the file in brackets, shortened and made printable.</summary>
    public static string Quote(string text) => $"[{Printable(text)}]";

    /// <summary>Text from the file, shortened, with unprintable characters replaced.</summary>
    public static string Printable(string text)
    {
        var end = text.Length <= MaxQuoteLength ? text.Length
            : MaxQuoteLength - (char.IsHighSurrogate(text[MaxQuoteLength - 1]) ? 1 : 0);
        var shown = ByteText.Readable(text[..end]);
        return string.Concat(shown.EnumerateRunes().Select(rune => IsHidden(rune) ? "?" : rune.ToString()))
            + (end < text.Length ? "..." : "");
    }

    private static bool IsHidden(Rune rune) =>
        Rune.IsControl(rune) || Rune.GetUnicodeCategory(rune) == UnicodeCategory.Format;

    private void Add(
        FindingSeverity severity, int line, string directive, string problem, string advice, bool isPassing = false)
    {
        count++;
        if (count > Limit + 1) return;
        findings.Add(count <= Limit
            ? new ConfigurationFinding(severity, file, line, Printable(directive), problem, advice)
            {
                IsPassing = isPassing,
            }
            : new ConfigurationFinding(FindingSeverity.Error, file, line, "",
                $"only the first {Limit} findings are listed",
                "check that this is the right file, then fix them and validate again"));
    }
}
