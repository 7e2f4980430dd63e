namespace Ha.Core.Primitives;

/// <summary>An error or warning in a configuration file, with its location and remedy.</summary>
/// <param name="Severity">Errors keep the daemon from starting.</param>
/// <param name="Line">Line, from 1; 0 when it concerns the file as a whole.</param>
/// <param name="Directive">The directive or word it is about; empty when it concerns the file as a whole.</param>
/// <param name="Problem">Has no final period.</param>
/// <param name="Advice">Has no final period.</param>
public sealed record ConfigurationFinding(
    FindingSeverity Severity, string File, int Line, string Directive, string Problem, string Advice)
{
    /// <summary>Whether the condition is temporary: it is reported at startup, and later changes are events.</summary>
    public bool IsPassing { get; init; }

    /// <summary><c>FILE:LINE: directive: problem; advice</c>.</summary>
    public override string ToString()
    {
        var place = Line > 0 ? $"{File}:{Line}" : File;
        var about = Directive.Length > 0 ? $" {Directive}:" : "";
        return $"{place}:{about} {Problem}; {Advice}";
    }
}

public enum FindingSeverity
{
    /// <summary>The daemon starts; the operator should know.</summary>
    Warning = 0,

    /// <summary>The daemon refuses to start (exit code 6).</summary>
    Error = 1,
}
