namespace Ha.Core.Compatibility.Keepalived;

public enum ImportOutcome
{
    Translated,

    /// <summary>The cluster behaves like this without a setting, or the line has no effect in keepalived.</summary>
    Default,

    /// <summary>The line has an effect in keepalived that the cluster will not have.</summary>
    NotSupported,

    /// <summary>The line is unknown or invalid. keepalived skips such a line too.</summary>
    Invalid,
}

public enum ImportWarningKind
{
    Syntax,
    WeightNeverCrosses,
    NotTracked,
    StopsKeepalived,

    /// <summary>keepalived disregards a valid line because of another one.</summary>
    Ineffective,

    /// <summary>The cluster behaves similarly, but not identically.</summary>
    Approximated,
    NodesDiffer,

    /// <summary>With some failed checks, the cluster chooses another owner than keepalived.</summary>
    OwnerDiffers,

    /// <summary>The result is unusable.</summary>
    Error,
}

/// <param name="Keyword">The first token only, because the rest may be a password.</param>
public sealed record ImportLine(string File, int Line, string Keyword, ImportOutcome Outcome, string Message);

/// <param name="Line">0 if it concerns the whole file.</param>
public sealed record ImportWarning(string File, int Line, ImportWarningKind Kind, string Message);

/// <summary>The outcome of each statement of one node's files, and the warnings. The last outcome wins.</summary>
internal sealed class ImportReport
{
    private const int MaxWarnings = 1000;

    private readonly Dictionary<Statement, (ImportOutcome Outcome, string Message)> outcomes = [];
    private readonly List<ImportWarning> warnings = [];

    public ImmutableArray<ImportWarning> Warnings => [.. warnings.Distinct()];

    public NearestName Names { get; } = new();

    public void Set(Statement statement, ImportOutcome outcome, string message) =>
        outcomes[statement] = (outcome, message);

    public bool HasOutcome(Statement statement) => outcomes.ContainsKey(statement);

    public void Warn(string file, int line, ImportWarningKind kind, string message)
    {
        if (warnings.Count < MaxWarnings || (kind == ImportWarningKind.Error && warnings[^1].Kind != kind))
            warnings.Add(new(file, line, kind, OneLine.Of(message)));
    }

    /// <summary>Every statement in file order, so none can be dropped silently.</summary>
    public IEnumerable<ImportLine> Lines(Statement block)
    {
        foreach (var statement in block.Children)
        {
            if (!outcomes.ContainsKey(statement))
            {
                if (outcomes.TryGetValue(block, out var whole) && whole.Outcome != ImportOutcome.Translated)
                    Set(statement, whole.Outcome, $"part of line {block.Line}");
                else RemainingKeywords.Classify(statement, block);
            }

            var (outcome, message) = outcomes[statement];
            yield return new(
                statement.File, statement.Line, FileFindings.Printable(statement.Keyword), outcome,
                OneLine.Of(message));
            foreach (var line in Lines(statement)) yield return line;
        }
    }
}
