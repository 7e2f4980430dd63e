namespace Ha.Core.Primitives;

/// <summary>A command on one line. Quotes and backslashes work as in a shell; nothing is expanded.</summary>
public static class CommandSyntax
{
    /// <summary>The executable and its arguments; empty if the line is blank or a quote is not closed.</summary>
    public static ImmutableArray<string> Split(string line) => Split(line, out _);

    /// <param name="needsShell">Whether the line has an unquoted operator, which only a shell would interpret.</param>
    public static ImmutableArray<string> Split(string line, out bool needsShell)
    {
        var tokens = ImmutableArray.CreateBuilder<string>();
        StringBuilder? token = null;
        char? quote = null;
        needsShell = false;
        for (var i = 0; i < line.Length; i++)
        {
            var c = line[i];
            if (quote is null && c is ' ' or '\t')
            {
                if (token is not null) tokens.Add(token.ToString());
                token = null;
                continue;
            }

            needsShell |= quote is null && (c is '|' or ';' or '<' or '>' or '`' or '(' || (c == '&' && token is null));
            token ??= new();
            if (c == quote) quote = null;
            else if (quote is null && c is '"' or '\'') quote = c;
            else token.Append(IsEscape(line.AsSpan(i), quote) ? line[++i] : c);
        }

        if (token is not null) tokens.Add(token.ToString());
        return quote is null ? tokens.ToImmutable() : [];
    }

    /// <summary>The first token; empty if there is none.</summary>
    public static string ExecutableOf(string line) => Split(line).FirstOrDefault("");

    public static string Join(params IEnumerable<string> tokens) => string.Join(' ', tokens.Select(static token =>
        token.Length > 0 && token.All(static c => char.IsAsciiLetterOrDigit(c) || "/._-+=:,@%".Contains(c))
            ? token : $"'{token.Replace("'", @"'\''", StringComparison.Ordinal)}'"));

    private static bool IsEscape(ReadOnlySpan<char> rest, char? quote) =>
        rest is ['\\', var next, ..] && (quote is null || (quote == '"' && next is '"' or '\\'));
}
