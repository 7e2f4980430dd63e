using Ha.Core.Contracts;

namespace Ha.Agent.Commands;

/// <summary>Shows the risks for which the agent has rejected a change, and asks for their confirmation.</summary>
internal static class RiskPrompt
{
    /// <summary>Null if the user declines, or there is no terminal.</summary>
    public static Confirmation? Ask(RiskReview review, TextWriter errors) =>
        Ask(review, errors, Console.IsInputRedirected || Console.IsErrorRedirected ? null : Console.In);

    public static Confirmation? Ask(RiskReview review, TextWriter errors, TextReader? terminal)
    {
        errors.Write(Describe(review.Risks));
        if (terminal is null) return null;
        errors.Write("Apply this change? [y/N] ");
        errors.Flush();
        return terminal.ReadLine()?.Trim().ToLowerInvariant() is "y" or "yes" ? new(review.BaseVersion) : null;
    }

    public static string Describe(IEnumerable<ChangeRisk>? risks) => string.Concat(RiskText.Condense(risks ?? [])
        .Select(static risk => $"{(risk.NeedsConfirmation ? "risk" : "note")}: {risk.Text}\n"));
}
