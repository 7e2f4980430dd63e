namespace Ha.Core.Model;

/// <param name="Description">A predicate that follows "Health check web on s1".</param>
public sealed record CheckChange(CheckState Before, CheckState After, Message Description)
{
    /// <summary>Whether the verdict has changed, not just the state.</summary>
    public bool IsVerdict => CheckReport.VerdictOf(Before) != CheckReport.VerdictOf(After);
}
