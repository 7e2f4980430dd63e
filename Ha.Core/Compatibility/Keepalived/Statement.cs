namespace Ha.Core.Compatibility.Keepalived;

/// <summary>A line of keepalived.conf with its block. Reading a setting records its outcome in the report.</summary>
internal sealed class Statement(string file, int line, ImmutableArray<string> tokens, ImportReport report)
{
    private readonly HashSet<string> queried = new(StringComparer.Ordinal);

    public string File => file;

    public int Line => line;

    public ImmutableArray<string> Tokens => tokens;

    public string Keyword => tokens[0];

    public string? Value => tokens.ElementAtOrDefault(1);

    public List<Statement> Children { get; } = [];

    public bool IsOn => Value is null or "on" or "true" or "yes";

    /// <summary>A keyword that is valid in this block and resembles the given one.</summary>
    public string? Suggest(string keyword, IEnumerable<string> others) =>
        report.Names.Find(keyword, queried.Order(StringComparer.Ordinal).Concat(others));

    public List<Statement> All(params string[] keywords)
    {
        queried.AddRange(keywords);
        return Children.FindAll(child => keywords.Contains(child.Keyword));
    }

    /// <summary>The lines of all list blocks with this keyword.</summary>
    public List<Statement> Items(string keyword, string target)
    {
        var lines = All(keyword).SelectMany(list => list.Translated(target).Children).ToLookup(static item =>
            item.Keyword is "notify" or "notify_master" or "notify_backup" or "notify_fault" or "notify_stop"
            || item.Children.Count > 0);
        foreach (var misplaced in lines[true]) misplaced.Invalid($"it is inside {keyword}; close that list above it");
        return [.. lines[false]];
    }

    /// <summary>The last line with this keyword, which is the one that counts.</summary>
    public Statement? Take(string keyword, string target, string? synonym = null)
    {
        var all = All(keyword, synonym ?? keyword);
        foreach (var earlier in all.SkipLast(1)) earlier.Default($"line {all[^1].Line} overrides it");
        return all.LastOrDefault()?.Translated(target);
    }

    public string? After(string keyword) => tokens.SkipWhile(token => token != keyword).ElementAtOrDefault(1);

    public string? Text() => Valid(Value is { Length: > 0 } ? Value : null, "a value");

    public string? Address(int index = 1) =>
        Valid(IpText.Canonical(tokens.ElementAtOrDefault(index)?.Split('/')[0] ?? ""), "an IP address");

    public string? Choice(params string[] choices) => Valid(
        Array.Find(choices, choice => choice.Equals(Value, StringComparison.OrdinalIgnoreCase)),
        $"one of {string.Join(", ", choices)}");

    public int? Number(int min, int max) =>
        Valid(ParseNumber(Value) is { } number && number >= min && number <= max ? number : (int?)null,
            $"a number from {min} to {max}");

    public TimeSpan? Seconds(double min, double max) => Valid(
        double.TryParse(Value, CultureInfo.InvariantCulture, out var seconds) && seconds >= min && seconds <= max
            ? TimeSpan.FromMilliseconds(Math.Round(seconds * 1000)) : (TimeSpan?)null, $"seconds from {min} to {max}");

    public static int? ParseNumber(string? text) =>
        int.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : null;

    public Statement Translated(string target)
    {
        report.Set(this, ImportOutcome.Translated, target);
        return this;
    }

    public void Default(string reason) => report.Set(this, ImportOutcome.Default, reason);

    public void NotSupported(string alternative) => report.Set(this, ImportOutcome.NotSupported, alternative);

    public void Invalid(string problem)
    {
        report.Set(this, ImportOutcome.Invalid, problem);
        Warn(ImportWarningKind.Syntax, $"{FileFindings.Printable(Keyword)} is skipped: {problem}");
    }

    public void Warn(ImportWarningKind kind, string message) => report.Warn(file, line, kind, message);

    private T Valid<T>(T value, string expected)
    {
        if (value is null) Invalid($"it needs {expected}");
        return value;
    }
}
