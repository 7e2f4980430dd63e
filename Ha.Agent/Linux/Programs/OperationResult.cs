using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.Linux.Programs;

/// <param name="Output">The error or the script's output, at most 2 KiB; may be empty.</param>
/// <param name="WaitsFor">The condition that kept the operation from running, if any.</param>
internal readonly record struct OperationResult(OperationOutcome Outcome, string Output, WaitCondition? WaitsFor = null)
{
    /// <summary>Unless this is <see cref="WaitCondition.None"/>, the outcome says nothing about the resource.</summary>
    public WaitCondition WaitsFor { get; init; } = WaitsFor ?? WaitCondition.None;

    public static OperationResult Succeeded(string output = "") => new(OperationOutcome.Succeeded, output);

    public static OperationResult Failed(string error) => new(OperationOutcome.Failed, error);

    /// <summary>The operation cannot run until a condition is met.</summary>
    /// <param name="error">The error, and the remedy in case the condition does not clear.</param>
    public static OperationResult Waiting(WaitCondition condition, string error) =>
        new(OperationOutcome.Failed, error, condition);
}
