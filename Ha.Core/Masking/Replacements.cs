namespace Ha.Core.Masking;

/// <summary>Replaces many strings in a text in one pass. At each position the longest match wins.</summary>
public sealed class Replacements
{
    private const int MaxNodes = 500_000;
    private const int MaxLength = 512;

    /// <summary>Shorter strings match as whole words only.</summary>
    private const int MinPart = 6;

    private readonly Dictionary<(int Node, char Letter), int> edges = [];
    private readonly Dictionary<int, (string Replacement, bool WholeWord)> ends = [];

    /// <summary>Whether strings were left out because there are too many.</summary>
    public bool IsIncomplete { get; private set; }

    /// <summary>Adds a string; a later replacement for the same string wins.</summary>
    public void Add(string text, string replacement)
    {
        if (text.Length == 0) return;
        if (edges.Count >= MaxNodes)
        {
            IsIncomplete = true;
            return;
        }

        var node = 0;
        foreach (var letter in text.AsSpan(0, Math.Min(text.Length, MaxLength)))
        {
            if (!edges.TryGetValue((node, letter), out var next)) edges.Add((node, letter), next = edges.Count + 1);
            node = next;
        }

        ends[node] = (replacement, text.Length < MinPart || text == replacement || text.All(char.IsAsciiLetterLower));
    }

    public string Apply(string text)
    {
        StringBuilder? result = null;
        var copied = 0;
        for (var at = 0; at < text.Length;)
        {
            if (Match(text, at) is not var (end, replacement))
            {
                at++;
                continue;
            }

            (result ??= new()).Append(text, copied, at - copied).Append(replacement);
            at = copied = end;
        }

        return result?.Append(text, copied, text.Length - copied).ToString() ?? text;
    }

    private (int End, string Replacement)? Match(string text, int start)
    {
        (int End, string Replacement)? longest = null;
        var (node, at) = (0, start);
        while (at < text.Length && edges.TryGetValue((node, text[at]), out node))
        {
            at++;
            if (ends.TryGetValue(node, out var end)
                && (!end.WholeWord || (IsBoundary(text, start) && IsBoundary(text, at))))
                longest = (at, end.Replacement);
        }

        return longest;
    }

    private static bool IsBoundary(string text, int at) =>
        at == 0 || at == text.Length || !char.IsLetterOrDigit(text[at - 1]) || !char.IsLetterOrDigit(text[at]);
}
