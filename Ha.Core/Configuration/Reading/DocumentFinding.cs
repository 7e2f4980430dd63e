namespace Ha.Core.Configuration.Reading;

/// <summary>An error or warning about a cluster configuration.</summary>
/// <param name="Severity">An error rejects the whole configuration.</param>
/// <param name="Pointer">JSON pointer (RFC 6901) of the place; empty for the document as a whole.</param>
/// <param name="Problem">Has no final period.</param>
/// <param name="Advice">Has no final period.</param>
public sealed record DocumentFinding(FindingSeverity Severity, string Pointer, string Problem, string Advice)
{
    /// <summary>The finding with a pointer relative to a value; null if it is outside that value.</summary>
    public DocumentFinding? Within(string parent) => $"{Pointer}/".StartsWith($"{parent}/", StringComparison.Ordinal)
        ? this with { Pointer = Pointer[parent.Length..] } : null;

    /// <summary><c>POINTER: problem; advice</c>.</summary>
    public override string ToString() =>
        $"{(Pointer.Length == 0 ? "configuration" : Pointer)}: {Problem}; {Advice}";
}

/// <summary>Findings of one document: bounded in number, each short and printable.</summary>
internal sealed class DocumentFindings
{
    public const int Limit = 1000;

    private const int MaxPointerLength = 300;
    private readonly List<DocumentFinding> all = [];
    private readonly NearestName nearest = new();
    private bool more;

    public bool HasErrors { get; private set; }

    /// <summary>Whether the limit is reached, so that further checks can be skipped.</summary>
    public bool IsFull => more;

    /// <summary>The known name that was most likely meant; null when none is near.</summary>
    public string? Nearest(string name, IEnumerable<string> known) => more ? null : nearest.Find(name, known);

    public bool Has(string pointer) => all.Exists(finding => finding.Pointer == pointer);

    public void Error(string pointer, string problem, string advice)
    {
        HasErrors = true;
        Add(new(FindingSeverity.Error, Shorten(pointer), problem, advice));
    }

    /// <summary>Reports a missing value, unless it was present and has already been reported as invalid.</summary>
    public void Missing(string pointer, string problem, string advice)
    {
        var within = pointer + "/";
        if (!all.Exists(finding => finding.Pointer.StartsWith(within, StringComparison.Ordinal)))
            Error(pointer, problem, advice);
    }

    public void Warning(string pointer, string problem, string advice) =>
        Add(new(FindingSeverity.Warning, Shorten(pointer), problem, advice));

    public ImmutableArray<DocumentFinding> ToImmutable() => [.. all];

    private void Add(DocumentFinding finding)
    {
        if (all.Count < Limit)
        {
            all.Add(finding);
            return;
        }

        if (more) return;
        more = true;
        HasErrors = true;
        all.Add(new(FindingSeverity.Error, "", $"only the first {Limit} findings are listed",
            "fix them and validate again"));
    }

    private static string Shorten(string pointer)
    {
        var shown = pointer.Length > MaxPointerLength ? pointer[..MaxPointerLength] + "..." : pointer;
        return string.Concat(shown.Select(c => char.IsControl(c) || char.IsSurrogate(c) ? '?' : c));
    }
}

/// <summary>JSON pointers.</summary>
internal static class Pointer
{
    public static string To(string parent, string member) => $"{parent}/{Escape(member)}";

    public static string To(string parent, int index) => $"{parent}/{index}";

    private static string Escape(string member) => member
        .Replace("~", "~0", StringComparison.Ordinal).Replace("/", "~1", StringComparison.Ordinal);
}
