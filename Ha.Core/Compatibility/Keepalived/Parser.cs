namespace Ha.Core.Compatibility.Keepalived;

/// <summary>Builds the tree of blocks. Like keepalived, it continues after unbalanced braces.</summary>
internal sealed class Parser(ImportReport report)
{
    private const int MaxDepth = 16;

    private static readonly string[] TopLevel =
    [
        "global_defs", "vrrp_instance", "vrrp_script", "vrrp_sync_group", "vrrp_track_process", "virtual_server",
        "virtual_server_group",
    ];

    private readonly List<Statement> open = [];

    /// <summary>Splits a line that is not blank. Double quotes keep spaces and braces in one token.</summary>
    public static ImmutableArray<string> Tokenize(string line)
    {
        var tokens = ImmutableArray.CreateBuilder<string>();
        for (var i = 0; i < line.Length;)
        {
            var start = i++;
            if (char.IsWhiteSpace(line[start])) continue;
            if (line[start] is '"' or '\'' && ClosingQuote(line, start) is { } end)
            {
                tokens.Add(line[i..end].Replace("\\\"", "\"", StringComparison.Ordinal));
                i = end + 1;
                continue;
            }

            while (line[start] is not ('{' or '}') && i < line.Length && !char.IsWhiteSpace(line[i])
                && line[i] is not ('{' or '}' or '"')) i++;
            tokens.Add(line[start..i]);
        }

        return tokens.ToImmutable();
    }

    public Statement Parse(KeepalivedFile file, string configId, KeepalivedHost host)
    {
        open.Add(new(file.Path, 0, ["the top level"], report));
        foreach (var line in new Preprocessor(configId, host, report).Read(file))
        {
            // The preprocessor has handled it, and it must not look like an item of a list.
            if (report.HasOutcome(line)) open[0].Children.Add(line);
            else Split(line);
        }

        CloseAll();
        return open[0];
    }

    private static int? ClosingQuote(string line, int start)
    {
        for (var i = start + 1; i < line.Length; i += line[i] == '\\' ? 2 : 1)
        {
            if (line[i] == line[start]) return i;
        }

        return null;
    }

    private void Split(Statement line)
    {
        var start = 0;
        for (var i = 0; i <= line.Tokens.Length; i++)
        {
            var token = line.Tokens.ElementAtOrDefault(i);
            if (token is not (null or "{" or "}")) continue;
            if (i > start + 1 && TopLevel.Contains(line.Tokens[start])) CloseAll();
            if (i > start) open[^1].Children.Add(new(line.File, line.Line, line.Tokens[start..i], report));
            start = i + 1;
            if (token == "{" && open.Count < MaxDepth && open[^1].Children is [.., var header]) open.Add(header);
            else if (token == "}" && open.Count > 1) open.RemoveAt(open.Count - 1);
            else if (token is not null) line.Warn(ImportWarningKind.Syntax, $"the unexpected {token} is skipped");
        }
    }

    private void CloseAll()
    {
        foreach (var block in open.Skip(1))
        {
            block.Warn(ImportWarningKind.Syntax,
                $"{FileFindings.Printable(block.Keyword)} is not closed, so keepalived may skip the blocks after it");
        }

        open.RemoveRange(1, open.Count - 1);
    }
}
