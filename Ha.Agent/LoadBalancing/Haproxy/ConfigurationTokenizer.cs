namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// Splits configuration lines into tokens as HAProxy does (sections 2.2 and 2.3 of its manual): quotes, backslashes,
/// comments, and environment variables within double quotes.
/// </summary>
internal sealed class ConfigurationTokenizer(IEnumerable<string> environment)
{
    private readonly Dictionary<string, string> variables = environment.Select(static one => one.Split('=', 2))
        .Where(static pair => pair.Length == 2).DistinctBy(static pair => pair[0], StringComparer.Ordinal)
        .ToDictionary(static pair => pair[0], static pair => pair[1], StringComparer.Ordinal);

    public List<string> Cut(string line)
    {
        var words = new List<string>();
        var word = new StringBuilder();
        var (quote, begun) = ('\0', false);
        for (var i = 0; i < line.Length; i++)
        {
            var letter = line[i];
            if (quote == '\0' && letter == '#') break;
            if (quote == '\0' && char.IsWhiteSpace(letter))
            {
                if (begun) words.Add(word.ToString());
                word.Clear();
                begun = false;
                continue;
            }

            begun = true;
            if (letter == '\\' && quote != '\'' && i + 1 < line.Length) Escaped(line, ref i, word);
            else if (letter == quote) quote = '\0';
            else if (quote == '\0' && letter is '"' or '\'') quote = letter;
            else if (letter == '$' && quote == '"') Variable(line, ref i, word);
            else word.Append(letter);
        }

        if (begun) words.Add(word.ToString());
        return words;
    }

    /// <summary>Applies a directive that changes environment variables.</summary>
    /// <returns>False for any other directive.</returns>
    public bool Change(List<string> words)
    {
        switch (words)
        {
            case ["setenv", var name, var value, ..]:
                variables[name] = value;
                return true;
            case ["presetenv", var name, var value, ..]:
                variables.TryAdd(name, value);
                return true;
            case ["unsetenv", ..]:
                foreach (var name in words.Skip(1)) variables.Remove(name);
                return true;
            case ["resetenv", ..]:
                foreach (var name in variables.Keys.Except(words.Skip(1)).ToList()) variables.Remove(name);
                return true;
            default:
                return false;
        }
    }

    // Leaves i on the last letter that belongs to it.
    private static void Escaped(string line, ref int i, StringBuilder word)
    {
        var letter = line[++i];
        if (letter == 'x' && i + 2 < line.Length && byte.TryParse(
            line.AsSpan(i + 1, 2), NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var code))
        {
            word.Append((char)code);
            i += 2;
            return;
        }

        // Before any other letter a backslash is a backslash.
        if (letter is not (' ' or '\t' or '#' or '\\' or '\'' or '"' or '$')) word.Append('\\');
        word.Append(letter);
    }

    // $NAME, ${NAME} or ${NAME-default}.
    private void Variable(string line, ref int i, StringBuilder word)
    {
        var isBraced = i + 1 < line.Length && line[i + 1] == '{';
        var begin = i + (isBraced ? 2 : 1);
        var end = begin;
        while (end < line.Length && (char.IsAsciiLetterOrDigit(line[end]) || line[end] == '_')) end++;
        var value = variables.GetValueOrDefault(line[begin..end]);
        if (isBraced && line.IndexOf('}', end) is > 0 and var brace)
        {
            if (value is null && line[end] == '-') value = line[(end + 1)..brace];
            end = brace + 1;
        }

        word.Append(value);
        i = end - 1;
    }
}
