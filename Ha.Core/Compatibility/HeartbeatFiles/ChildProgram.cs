namespace Ha.Core.Compatibility.HeartbeatFiles;

/// <summary><c>respawn USER PROGRAM ARGUMENTS</c> or <c>failfast …</c>: a program that runs as long as the node is a
/// member.</summary>
/// <param name="User">The user that it runs as.</param>
/// <param name="Path">Its path.</param>
/// <param name="Arguments">Its arguments; no shell looks at them.</param>
/// <param name="IsFailfast">Whether this machine must not go on when it dies.</param>
public sealed record ChildProgram(string User, string Path, ImmutableArray<string> Arguments, bool IsFailfast)
{
    /// <summary>Longest list of them.</summary>
    public const int MaxCount = 32;

    /// <summary>The words of a command line, with quotes and backslashes as a shell reads them, and nothing else of
    /// one.</summary>
    public static ImmutableArray<string> Words(string line)
    {
        var words = ImmutableArray.CreateBuilder<string>();
        var word = new System.Text.StringBuilder();
        var (isWord, quote) = (false, '\0');
        for (var at = 0; at < line.Length; at++)
        {
            var one = line[at];
            if (quote == '\0' && one is ' ' or '\t' or '\r' or '\f')
            {
                if (isWord) words.Add(word.ToString());
                word.Clear();
                isWord = false;
                continue;
            }

            isWord = true;
            if (one == quote) quote = '\0';
            else if (quote == '\0' && one is '"' or '\'') quote = one;
            else if (one == '\\' && quote != '\'' && at + 1 < line.Length) word.Append(line[++at]);
            else word.Append(one);
        }

        if (isWord) words.Add(word.ToString());
        return words.ToImmutable();
    }
}
