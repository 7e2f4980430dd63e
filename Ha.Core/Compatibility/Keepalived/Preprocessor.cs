namespace Ha.Core.Compatibility.Keepalived;

/// <summary>
/// Removes comments and expands includes, conditional lines, parameters, <c>~SEQ</c> and <c>~LST</c>, as
/// keepalived.conf(5) describes them. Each can multiply the text, so all share one budget.
/// </summary>
/// <param name="configId">The name that <c>@NAME</c> is compared with.</param>
internal sealed class Preprocessor(string configId, KeepalivedHost host, ImportReport report)
{
    private const int MaxDepth = 32;
    private const int CostOfLine = 64;

    private readonly Dictionary<string, string> parameters = new(StringComparer.Ordinal)
    {
        ["_INSTANCE"] = configId, ["_HASH"] = "#", ["_BANG"] = "!",
    };

    private readonly List<Statement> lines = [];
    private long budget = 2L * KeepalivedFile.MaxLength;

    /// <summary>One statement for each line, in which braces are still tokens.</summary>
    public List<Statement> Read(KeepalivedFile file)
    {
        ReadFile(file, depth: 0);
        if (budget < 0)
        {
            report.Warn(file.Path, 0, ImportWarningKind.Error,
                "the configuration is too large, or an include or a parameter refers to itself");
        }

        return lines;
    }

    private static string WithoutComment(string line)
    {
        var isQuoted = false;
        for (var i = 0; i < line.Length; i++)
        {
            if (line[i] == '\\' && isQuoted) i++;
            else if (line[i] == '"') isQuoted = !isQuoted;
            else if (line[i] is '#' or '!' && !isQuoted) return line[..i].Trim();
        }

        return line.Trim();
    }

    private static bool IsNamePart(char c) => char.IsAsciiLetterOrDigit(c) || c == '_';

    private static IEnumerable<string> Sequence(string[] arguments, string format)
    {
        var numbers = Array.ConvertAll(arguments, static text => text is ['0', 'x', .. var digits]
            && int.TryParse(digits, NumberStyles.HexNumber, CultureInfo.InvariantCulture, out var number)
                ? number : Statement.ParseNumber(text));
        if (numbers.Length is < 1 or > 3 || numbers.Contains(null)) yield break;
        long end = numbers[^1]!.Value;
        long start = numbers.Length > 1 ? numbers[0]!.Value : Math.Sign(end);
        var step = numbers.Length > 2 ? numbers[1]!.Value : end < start ? -1 : 1;
        for (var value = start; step > 0 ? value <= end : value >= end; value += step)
            yield return value.ToString(format, CultureInfo.InvariantCulture);
    }

    private void ReadFile(KeepalivedFile file, int depth)
    {
        var texts = file.Text.Replace("\r\n", "\n", StringComparison.Ordinal).Split('\n', '\r');
        budget -= file.Text.Length;
        for (var i = 0; i < texts.Length && budget >= 0; i++)
        {
            parameters["_PWD"] = file.Path.LastIndexOf('/') is >= 0 and var slash ? file.Path[..slash] : ".";
            var (number, text) = (i + 1, new StringBuilder(WithoutComment(texts[i])));
            while (text is ['$' or '@', .., '\\'] && i + 1 < texts.Length)
                text.Remove(text.Length - 1, 1).Append('\n').Append(WithoutComment(texts[++i]));
            Expand(text.ToString(), new(file.Path, number, depth));
        }
    }

    private void Expand(string text, Origin at)
    {
        budget = at.Depth > MaxDepth ? -1 : budget - text.Length - CostOfLine;
        text = text.Trim();
        if (budget < 0 || text.Length == 0) return;
        var deeper = at with { Depth = at.Depth + 1 };
        var first = text.Split([' ', '\t', '\n'], 2)[0];
        if (first is ['@', .. var condition])
        {
            if (condition.StartsWith('^') != condition.TrimStart('^')
                .Equals(configId, StringComparison.OrdinalIgnoreCase))
                Expand(text[first.Length..], deeper);
            else Add(at, [first]).Default($"the line does not apply to node {configId}");
        }
        else if (text.Split('=', 2) is [['$', .. { Length: > 0 } name], var value] && name.All(IsNamePart))
        {
            parameters[name] = value;
            Add(at, ["$" + name]).Translated("replaced where it is used");
        }
        else if (text.Split('(', 2) is [("~SEQ" or "~SEQx" or "~LST") and var kind, var rest]
            && rest.Split(')', 2) is [var arguments, var body]) Repeat(kind, Substitute(arguments), body, deeper);
        else if (Substitute(text) is var replaced && replaced != text)
            foreach (var line in replaced.Split('\n')) Expand(line, deeper);
        else if (Add(at, Parser.Tokenize(text)) is { Keyword: "include" or "includer" or "includem" or "includew"
            or "includeb" or "includea" } include) Include(include, text, deeper.Depth);
    }

    private void Repeat(string kind, string arguments, string body, Origin at)
    {
        // ~LST({a, b}, {1, 2}, {3, 4}) sets several parameters in each round.
        var isTuple = arguments.TrimStart().StartsWith('{');
        var items = (isTuple ? arguments.Split('{')[1..] : arguments.Split(','))
            .Select(static item => item.Split('}')[0].Split(',', StringSplitOptions.TrimEntries)).ToList();
        var rounds = kind == "~LST" ? items.Skip(1)
            : Sequence([.. items.Skip(1).Select(static item => item[0])], kind == "~SEQx" ? "x" : "d")
                .Select(static value => new[] { value });
        if (!rounds.Any()) Add(at, [kind]).Invalid("it produces no line");
        foreach (var values in rounds.TakeWhile(_ => budget >= 0))
        {
            budget -= items[0].Length;
            foreach (var (index, name) in items[0].Index()) parameters[name] = values.ElementAtOrDefault(index) ?? "";
            Expand(body, at);
        }
    }

    private string Substitute(string text)
    {
        var parts = text.Split('$');
        var result = new StringBuilder(parts[0]);
        foreach (var part in parts.Skip(1).TakeWhile(_ => result.Length <= budget))
        {
            var braces = part.StartsWith('{') ? 1 : 0;
            var name = string.Concat(part.Skip(braces).TakeWhile(IsNamePart));
            var rest = part[(braces + name.Length)..];
            if ((braces == 1 ? rest is ['}', ..] : rest is "" or [' ' or '\t', ..])
                && parameters.TryGetValue(name, out var value)) result.Append(value).Append(rest[braces..]);
            else result.Append('$').Append(part);
        }

        return result.ToString();
    }

    private void Include(Statement include, string text, int depth)
    {
        if (include.Text() is null) return;
        // Braces are part of the pattern here.
        var pattern = text.Trim()[include.Keyword.Length..].Trim(' ', '\t', '"', '\'');
        var count = 0;
        foreach (var file in host.Find(pattern is ['/', ..] ? pattern : $"{parameters["_PWD"]}/{pattern}")
            .TakeWhile(_ => budget >= 0))
        {
            count++;
            ReadFile(file, depth);
        }

        if (count > 0) include.Translated(count == 1 ? "1 file" : $"{count} files");
        else include.Invalid($"no readable file matches {pattern}; import on the node, or copy the files here");
    }

    private Statement Add(Origin at, ImmutableArray<string> tokens)
    {
        lines.Add(new(at.File, at.Line, tokens, report));
        return lines[^1];
    }

    private readonly record struct Origin(string File, int Line, int Depth);
}
