using Ha.Core.Contracts;

namespace Ha.Agent.Linux.Programs;

/// <summary>Why a resource agent or script cannot be run. Findings show the two parts separately.</summary>
/// <param name="Problem">The problem, without a final period.</param>
/// <param name="Advice">The remedy, in lower case and without a final period.</param>
/// <param name="Outcome">The outcome of an operation that needs the agent or script.</param>
internal sealed record Diagnosis(
    string Problem, string Advice, OperationOutcome Outcome = OperationOutcome.NotInstalled)
{
    /// <summary>The problem and the remedy as one sentence.</summary>
    public string Text => Advice.EndsWith('?') ? $"{Problem}: {Advice}" : $"{Problem}: {Advice}.";

    public OperationResult ToResult() => new(Outcome, Text);
}
