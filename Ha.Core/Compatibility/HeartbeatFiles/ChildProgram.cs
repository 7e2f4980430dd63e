namespace Ha.Core.Compatibility.HeartbeatFiles;

/// <summary>
/// <c>respawn USER PROGRAM ARGUMENTS</c> or <c>failfast …</c>: a process that runs while the node is a member.
/// </summary>
/// <param name="Arguments">Passed without a shell.</param>
/// <param name="IsFailfast">Whether the node is reset when the process dies.</param>
public sealed record ChildProgram(string User, string Path, ImmutableArray<string> Arguments, bool IsFailfast)
{
    public const int MaxCount = 32;

    /// <summary>Splits a command line. Quotes and backslashes are the only shell syntax supported.</summary>
    public static ImmutableArray<string> SplitCommandLine(string line)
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
