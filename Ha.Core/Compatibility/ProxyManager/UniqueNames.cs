namespace Ha.Core.Compatibility.ProxyManager;

/// <summary>Makes the ids of one kind of object from host names and titles.</summary>
internal sealed class UniqueNames
{
    private const int MaxStem = 42;

    private readonly HashSet<string> taken = [];

    public string Take(string text, string fallback)
    {
        var letters = string.Concat(text.Replace("*", "wildcard", StringComparison.Ordinal).ToLowerInvariant()
            .Select(static letter => char.IsAsciiLetterOrDigit(letter) ? letter : ' '));
        var words = letters.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var stem = string.Concat(string.Join('-', words.DefaultIfEmpty(fallback)).Take(MaxStem));
        var name = stem;
        for (var number = 2; !taken.Add(name); number++) name = $"{stem}-{number}";
        return name;
    }
}
