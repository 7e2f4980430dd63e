namespace Ha.Core.Compatibility.ProxyManager;

/// <summary>A directive of nginx, with those in its block.</summary>
internal sealed record NginxDirective(string Name, List<string> Arguments, List<NginxDirective> Block)
{
    private const int MaxDepth = 16;

    /// <summary>This one and all that it contains.</summary>
    public IEnumerable<NginxDirective> Flat => Block.SelectMany(static inner => inner.Flat).Prepend(this);

    /// <summary>Null if a quote, a block or a directive does not end.</summary>
    public static List<NginxDirective>? Parse(string text)
    {
        var (blocks, words) = (new Stack<List<NginxDirective>>([[]]), new List<string>());
        for (var at = 0; at < text.Length; at++)
        {
            switch (text[at])
            {
                case ' ' or '\t' or '\r' or '\n':
                    break;
                case '#':
                    at = text.IndexOf('\n', at) is >= 0 and var end ? end : text.Length;
                    break;
                case ';' or '{' when words.Count > 0 && blocks.Count < MaxDepth:
                    blocks.Peek().Add(new(words[0], words[1..], []));
                    if (text[at] == '{') blocks.Push(blocks.Peek()[^1].Block);
                    words.Clear();
                    break;
                case '}' when words.Count == 0 && blocks.Count > 1:
                    blocks.Pop();
                    break;
                case ';' or '{' or '}':
                    return null;
                default:
                    if (ReadWord(text, ref at) is not { } word) return null;
                    words.Add(word);
                    break;
            }
        }

        return words.Count == 0 && blocks.Count == 1 ? blocks.Pop() : null;
    }

    // Leaves the position at the word's last character.
    private static string? ReadWord(string text, ref int at)
    {
        var (start, isQuoted) = (at, text[at] is '"' or '\'');
        for (at += isQuoted ? 1 : 0; at < text.Length; at++)
        {
            if (text[at] == '\\' || text.AsSpan(at).StartsWith("${")) at++;
            else if (isQuoted && text[at] == text[start]) return text[(start + 1)..at];
            else if (!isQuoted && text[at] is ' ' or '\t' or '\r' or '\n' or ';' or '{') return text[start..at--];
        }

        return null;
    }
}
