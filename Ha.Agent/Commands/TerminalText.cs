using System.Text.RegularExpressions;

namespace Ha.Agent.Commands;

/// <summary>Wraps long lines and colours states on a terminal. Redirected output is unchanged.</summary>
internal static partial class TerminalText
{
    private const int Narrowest = 40;
    private const string Further = "    ";

    /// <summary>Prints a text as wide as the terminal is.</summary>
    public static void Write(string text)
    {
        var fitted = Fit(text, Width());
        Console.Out.Write(HasColours() ? Coloured(fitted) : fitted);
    }

    /// <summary>Colours states green or red. The text alone carries the same information.</summary>
    public static string Coloured(string text) => State().Replace(text,
        static state => $"\e[1;{(state.Groups["good"].Success ? 32 : 31)}m{state.Value}\e[0m");

    // https://no-color.org
    private static bool HasColours() => !Console.IsOutputRedirected
        && string.IsNullOrEmpty(Environment.GetEnvironmentVariable("NO_COLOR"))
        && Environment.GetEnvironmentVariable("TERM") is not (null or "" or "dumb");

    /// <summary>Breaks lines between words; a word that is longer stays whole.</summary>
    /// <param name="width">Columns; null: any number.</param>
    public static string Fit(string text, int? width)
    {
        if (width is not { } max || max < Narrowest) return text;
        var fitted = new StringBuilder(text.Length + 64);
        foreach (var line in text.Split('\n'))
        {
            if (fitted.Length > 0) fitted.Append('\n');
            Break(line, max, fitted);
        }

        return fitted.ToString();
    }

    private static void Break(string line, int width, StringBuilder fitted)
    {
        var indent = line[..(line.Length - line.TrimStart(' ').Length)] + Further;
        while (line.Length > width)
        {
            var at = line.LastIndexOf(' ', width);
            if (at < indent.Length) at = line.IndexOf(' ', Math.Min(indent.Length, line.Length));
            if (at < 0) break;
            fitted.Append(line.AsSpan(0, at).TrimEnd(' ')).Append('\n');
            line = indent + line[at..].TrimStart(' ');
        }

        fitted.Append(line);
    }

    [GeneratedRegex(
        @"\b(?:(?<good>ACTIVE|ONLINE|^OK)|FAILED|CONFLICT|BLOCKED|PARTIAL|STOPPED|STALE|ISOLATED|PARTITIONED"
            + @"|UNREACHABLE|FENCED|ONE-WAY|DOWN|CRITICAL)\b",
        RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex State();

    /// <summary>The columns of the terminal; null if the output is redirected.</summary>
    public static int? Width()
    {
        if (Console.IsOutputRedirected) return null;
        try
        {
            return Console.WindowWidth;
        }
        catch (IOException)
        {
            return null;
        }
    }
}
