namespace Ha.Core.Compatibility.Keepalived;

/// <summary>Turns names into ids that are valid everywhere, also as attribute and file names.</summary>
internal sealed class UniqueIds(params IEnumerable<string> taken)
{
    private const int MaxLength = 100;

    private readonly HashSet<string> used = [.. taken];
    private int duplicates = 1;

    public string Next(string name)
    {
        var stem = string.Concat(
            name.Take(MaxLength).Select(static c => char.IsAsciiLetterOrDigit(c) || c is '_' or '.' ? c : '-'));
        var id = stem.Trim('.', '-').Length == 0 ? stem = "unnamed" : stem;
        while (!used.Add(id)) id = $"{stem}-{++duplicates}";
        return id;
    }
}
