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

    /// <summary>Whether the current value has no effect.</summary>
    public bool IsIgnored { get; private set; }

    public void Begin(DirectiveValue value)
    {
        lastLine[value.Name] = value.Line;
        IsIgnored = false;
    }

    /// <summary>The last line of a directive; 0: it is not given.</summary>
    public int LineOf(string directive) => lastLine.GetValueOrDefault(directive);

    /// <summary>Marks a directive as invalid, so that it is not also reported as missing.</summary>
    public void Fail(string directive) => failed.Add(directive);

    public bool Failed(params ReadOnlySpan<string> directives)
    {
        foreach (var directive in directives)
            if (failed.Contains(directive)) return true;
        return false;
    }

    public void Error(DirectiveValue value, string problem, string advice)
    {
        IsIgnored = true;
        failed.Add(value.Name);
        findings.Error(value.Line, value.Name, problem, advice);
    }

    /// <summary>Only warns about a meaningless value, because Heartbeat starts despite it.</summary>
    public void Ignore(DirectiveValue value, string problem, string advice)
    {
        IsIgnored = true;
        findings.Warning(value.Line, value.Name, problem, advice);
    }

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

    public int? Number(DirectiveValue value, int min, int max, string what = "value")
    {
        if (Unsigned.TryParse(value.Text, out int number) && number >= min && number <= max) return number;
        Error(value, $"the {what} {Quote(value.Text)} is not an integer from {min} to {max}",
            $"use digits only, in the range {min} to {max}");
        return null;
    }

    public string? OneOf(DirectiveValue value, params ReadOnlySpan<string> choices)
    {
        foreach (var choice in choices)
            if (choice == value.Text) return choice;
        var list = string.Join("` or `", choices.ToArray());
        Error(value, $"{Quote(value.Text)} is not a valid value", $"use `{list}`");
        return null;
    }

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
