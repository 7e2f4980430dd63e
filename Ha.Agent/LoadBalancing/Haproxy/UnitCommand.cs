using System.Text.RegularExpressions;
using Ha.Agent.ManagedFiles.Files;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>How a systemd unit runs HAProxy. Its environment may hold secrets.</summary>
/// <param name="Arguments">Arguments after the program's name, with variables expanded.</param>
/// <param name="Environment">The unit's NAME=value entries, sorted by name.</param>
internal sealed partial record UnitCommand(
    string Program, ImmutableArray<string> Arguments, ImmutableArray<string> Environment)
{
    /// <summary>The configuration files and directories, in the order in which HAProxy reads them.</summary>
    public IEnumerable<string> ConfigPaths => ValuesOf("-f")
        .Concat(Arguments.SkipWhile(static word => word != "--").Skip(1)).Select(static path => path.TrimEnd('/'));

    /// <summary>The path of the master socket; null if there is none in the file system.</summary>
    public string? Socket => ValuesOf("-S").FirstOrDefault(static value => value.StartsWith('/'))?.Split(',')[0];

    /// <summary>Builds the command as systemd does.</summary>
    /// <param name="words">The arguments of <c>ExecStart</c>.</param>
    /// <param name="assignments">The value of <c>Environment</c>, as <c>systemctl show</c> prints it.</param>
    /// <param name="files">The contents of the environment files, which override the assignments.</param>
    public static UnitCommand Expand(
        string program, IEnumerable<string> words, string assignments, IEnumerable<string> files)
    {
        var variables = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var entry in Split(assignments).Concat(files.SelectMany(EntriesOf)))
        {
            if (entry.Split('=', 2) is [{ Length: > 0 } name, var value]) variables[name] = value;
        }

        string ValueOf(Match variable) => variables.GetValueOrDefault(variable.Groups["name"].Value, "");
        IEnumerable<string> ExpandWord(string word) => WholeWord().Match(word) is { Success: true } whole
            ? Split(ValueOf(whole)) : [Braced().Replace(word, ValueOf)];
        return new(program, [.. words.SelectMany(ExpandWord)],
            [.. variables.Select(static pair => $"{pair.Key}={pair.Value}")]);
    }

    /// <summary>The arguments to append so that HAProxy loads the generated services, also later ones.</summary>
    public string[] MissingArguments()
    {
        var generated = GeneratedLayout.Beside(ConfigPaths.First());
        if (ConfigPaths.Contains(generated.Directory) || !Directory.Exists(generated.Directory)) return [];
        return Arguments.Contains("--") ? [generated.Directory] : ["-f", generated.Directory];
    }

    /// <summary>The same with the arguments of a running master, except those that its reloads have added.</summary>
    public UnitCommand AsRunning(IReadOnlyList<string> arguments)
    {
        var own = ImmutableArray.CreateBuilder<string>();
        for (var i = 0; i < arguments.Count; i++)
        {
            if (arguments[i] == "-x") i++;
            else if (arguments[i] is not ("-sf" or "-st")) own.Add(arguments[i]);
            else
            {
                while (i + 1 < arguments.Count && arguments[i + 1].All(char.IsAsciiDigit)) i++;
            }
        }

        return this with { Arguments = own.ToImmutable() };
    }

    public bool Equals(UnitCommand? other) => other is not null && Program == other.Program
        && Arguments.SequenceEqual(other.Arguments) && Environment.SequenceEqual(other.Environment);

    public override int GetHashCode() => HashCode.Combine(Program, Arguments.Length, Environment.Length);

    private IEnumerable<string> ValuesOf(string option) =>
        Arguments.Skip(1).Where((_, before) => Arguments[before] == option);

    private static IEnumerable<string> EntriesOf(string file) =>
        file.Replace("\\\n", "", StringComparison.Ordinal).Split('\n', StringSplitOptions.TrimEntries)
            .Where(static line => line is not ['#' or ';', ..]).Select(static line => line.Split('=', 2))
            .Where(static pair => pair.Length == 2)
            .Select(static pair => $"{pair[0].TrimEnd()}={string.Join(' ', Split(pair[1]))}");

    // Splits at white space, except within quotes or after a backslash.
    private static List<string> Split(string text)
    {
        var words = new List<string>();
        var word = new StringBuilder();
        var quote = '\0';
        for (var i = 0; i <= text.Length; i++)
        {
            if (i == text.Length || (quote == '\0' && char.IsWhiteSpace(text[i])))
            {
                if (word.Length > 0) words.Add(word.ToString());
                word.Clear();
            }
            else if (text[i] == '\\' && quote != '\'' && i + 1 < text.Length) word.Append(text[++i]);
            else if (quote != '\0' && text[i] == quote) quote = '\0';
            else if (quote == '\0' && text[i] is '"' or '\'') quote = text[i];
            else word.Append(text[i]);
        }

        return words;
    }

    [GeneratedRegex(@"^\$(?<name>\w+)$", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex WholeWord();

    [GeneratedRegex(@"\$\{(?<name>\w+)\}", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Braced();
}
