namespace Ha.Core.Model;

/// <summary>A change of a check's state.</summary>
/// <param name="Before">State before.</param>
/// <param name="After">State after.</param>
/// <param name="Description">A predicate that follows "Health check web on s1".</param>
public sealed record CheckChange(CheckState Before, CheckState After, Message Description)
{
    /// <summary>Whether what it counts as has changed.</summary>
    public bool IsVerdict => CheckReport.VerdictOf(Before) != CheckReport.VerdictOf(After);
}
