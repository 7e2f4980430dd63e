using System.Text.RegularExpressions;
using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Resources.Agents;

/// <summary>
/// Determines from a script's source whether it implements <c>status</c>. Many scripts written for Heartbeat do not,
/// and some act regardless of their argument.
/// </summary>
internal static partial class ScriptText
{
    private const int MaxBytes = 256 * 1024;
    private const int DeepestInclude = 2;

    /// <summary>The regex timeout per line, in milliseconds.</summary>
    private const int WaitTimeout = 1000;

    private static readonly string[] Talkers =
        ["echo", "printf", "print", "logger", "log", "ha_log", "ha_debug", "test", "[", "[[", "case", "if", "elif",
         "while", "until", "exit", "return", "shift", "set", "local", "export", "for"];

    /// <summary>
    /// Whether the script or an included file has a <c>status</c> branch, or forwards the action to another program.
    /// True for binaries.
    /// </summary>
    public static bool ImplementsStatus(string path)
    {
        try
        {
            return Read(path) is not { } text || ImplementsStatus(text, depth: 0);
        }
        catch (RegexMatchTimeoutException)
        {
            return true; // the status calls will decide
        }
    }

    private static bool ImplementsStatus(string text, int depth)
    {
        var isShell = text.Split('\n', 2)[0].Contains("sh", StringComparison.Ordinal) || depth > 0;
        var carriers = new HashSet<string>(StringComparer.Ordinal) { "1", "2", "3", "4", "@", "*" };
        foreach (var raw in text.Split('\n'))
        {
            var line = Comment().Replace(raw, "");
            if (!isShell)
            {
                if (Word().IsMatch(line)) return true;
                continue;
            }

            if (Branch().IsMatch(Speech().Replace(line, "")) || Comparison().IsMatch(line)) return true;
            if (depth < DeepestInclude && Include().Match(line) is { Success: true } include
                && Read(include.Groups["file"].Value) is { } included
                && ImplementsStatus(included, depth + 1)) return true;
            foreach (Match one in Assignment().Matches(line)) carriers.Add(one.Groups["name"].Value);
            if (depth == 0 && ForwardsAction(line, carriers)) return true;
        }

        return false;
    }

    // `/etc/init.d/httpd $1`, `exec real "$@"`, `op=$1; ra_execocf $op`
    private static bool ForwardsAction(string line, HashSet<string> carriers) =>
        Statement().Split(line).Any(statement =>
        statement.Trim().Split([' ', '\t'], 2) is [{ Length: > 0 } command, var arguments]
        && !Talkers.Contains(command) && !command.Contains('=', StringComparison.Ordinal) && command[0] != '$'
        && !command.EndsWith(')') && Use().Matches(arguments).Any(use => carriers.Contains(use.Groups["name"].Value)));

    private static string? Read(string path)
    {
        try
        {
            if (FileKind.Of(path) != FileKind.Regular || new FileInfo(path).Length > MaxBytes) return null;
            var text = File.ReadAllText(path);
            return text.Contains('\0', StringComparison.Ordinal) ? null : text;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    [GeneratedRegex(@"(^|\s)#.*$", RegexOptions.ExplicitCapture, WaitTimeout)]
    private static partial Regex Comment();

    [GeneratedRegex(@"\bstatus\b", RegexOptions.ExplicitCapture, WaitTimeout)]
    private static partial Regex Word();

    // A usage message is not a branch.
    [GeneratedRegex(@"\b(echo|printf|print|[Uu]sage|USAGE)\b.*$", RegexOptions.ExplicitCapture, WaitTimeout)]
    private static partial Regex Speech();

    [GeneratedRegex(@"(^|[\s|(:;""'*])(status\*?|stat\*)[""']?\s*(\||\))", RegexOptions.ExplicitCapture, WaitTimeout)]
    private static partial Regex Branch();

    [GeneratedRegex(@"(=|==|=~|\beq)\s*[""']?x?status\b", RegexOptions.ExplicitCapture, WaitTimeout)]
    private static partial Regex Comparison();

    [GeneratedRegex(@"^\s*(\.|source)\s+[""']?(?<file>/[^\s;""'$]+)", RegexOptions.ExplicitCapture, WaitTimeout)]
    private static partial Regex Include();

    [GeneratedRegex(@"\b(?<name>[A-Za-z_]\w*)=[""']?\$\{?[1-9@*]", RegexOptions.ExplicitCapture, WaitTimeout)]
    private static partial Regex Assignment();

    [GeneratedRegex(@";|&&|\|\||\||\bthen\b|\bdo\b|\belse\b|\)", RegexOptions.ExplicitCapture, WaitTimeout)]
    private static partial Regex Statement();

    [GeneratedRegex(@"\$\{?(?<name>\w+|@|\*)", RegexOptions.ExplicitCapture, WaitTimeout)]
    private static partial Regex Use();
}
