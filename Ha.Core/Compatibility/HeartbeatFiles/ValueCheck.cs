using System.Globalization;
using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Compatibility.HeartbeatFiles;

/// <summary>
/// Checks single values of ha.cf, and knows which directives have been given and which have failed. All parts of <see
/// cref="HaCfDraft"/> share it.
/// </summary>
internal sealed class ValueCheck(FileFindings findings)
{
    // Directives with an error: a check that needs their value would only report the same error again.
    private readonly HashSet<string> failed = new(StringComparer.Ordinal);
    private readonly HashSet<string> warned = new(StringComparer.Ordinal);
    private readonly Dictionary<string, int> lastLine = new(StringComparer.Ordinal);

    /// <summary>Whether the value that is being taken has no effect.</summary>
    public bool IsIgnored { get; private set; }

    /// <summary>A value is being taken.</summary>
    public void Begin(DirectiveValue value)
    {
        lastLine[value.Name] = value.Line;
        IsIgnored = false;
    }

    /// <summary>The last line of a directive; 0: it is not given.</summary>
    public int LineOf(string directive) => lastLine.GetValueOrDefault(directive);

    /// <summary>A line of this directive cannot be read: it is not missing.</summary>
    public void Fail(string directive) => failed.Add(directive);

    /// <summary>Whether one of these directives has an error.</summary>
    public bool Failed(params ReadOnlySpan<string> directives)
    {
        foreach (var directive in directives)
            if (failed.Contains(directive)) return true;
        return false;
    }

    /// <summary>Reports a value that cannot be used.</summary>
    public void Error(DirectiveValue value, string problem, string advice)
    {
        IsIgnored = true;
        failed.Add(value.Name);
        findings.Error(value.Line, value.Name, problem, advice);
    }

    /// <summary>Warns of a value without meaning, with which Heartbeat starts all the same.</summary>
    public void Ignore(DirectiveValue value, string problem, string advice)
    {
        IsIgnored = true;
        findings.Warning(value.Line, value.Name, problem, advice);
    }

    /// <summary>A time above 0; null when it is none.</summary>
    public TimeSpan? PositiveTime(DirectiveValue value)
    {
        var time = HeartbeatTime.Parse(value.Text, out var problem, out var advice);
        if (time is null)
        {
            Error(value, problem, advice);
            return null;
        }

        if (time > TimeSpan.Zero) return time;
        Error(value, $"{Quote(value.Text)} is not a positive duration",
            "use a value greater than 0, such as `2` (seconds) or `500ms`");
        return null;
    }

    /// <summary>On or off; null when it is neither.</summary>
    public bool? Boolean(DirectiveValue value)
    {
        switch (value.Text.ToLowerInvariant())
        {
            case "true" or "on" or "yes" or "y" or "1":
                return true;
            case "false" or "off" or "no" or "n" or "0":
                return false;
            default:
                Error(value, $"{Quote(value.Text)} is not a boolean value",
                    $"use `{value.Name} on` or `{value.Name} off`");
                return null;
        }
    }

    /// <summary>A whole number within limits; null when it is none.</summary>
    public int? Number(DirectiveValue value, int least, int most, string what = "value")
    {
        if (int.TryParse(value.Text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            && number >= least && number <= most) return number;
        Error(value, $"the {what} {Quote(value.Text)} is not an integer from {least} to {most}",
            $"use digits only, in the range {least} to {most}");
        return null;
    }

    /// <summary>One of the words that are allowed; null when it is another.</summary>
    public string? OneOf(DirectiveValue value, params ReadOnlySpan<string> choices)
    {
        foreach (var choice in choices)
            if (choice == value.Text) return choice;
        var list = string.Join("` or `", choices.ToArray());
        Error(value, $"{Quote(value.Text)} is not a valid value", $"use `{list}`");
        return null;
    }

    /// <summary>A path from the root; null when it is none.</summary>
    public string? AbsolutePath(DirectiveValue value)
    {
        if (value.Text.StartsWith('/')) return value.Text;
        Error(value, $"{Quote(value.Text)} is not an absolute path",
            "use a path that starts with `/`");
        return null;
    }

    /// <summary>Warns of a directive once, however often the problem occurs.</summary>
    public void WarnOnce(int line, string directive, string problem, string advice)
    {
        if (warned.Add($"{directive} {problem}")) findings.Warning(line, directive, problem, advice);
    }
}
