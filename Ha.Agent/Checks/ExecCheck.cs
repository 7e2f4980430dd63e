using Ha.Agent.Linux.Programs;
using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.Checks;

/// <summary>Whether a program exits with 0; what it prints is the evidence.</summary>
internal sealed class ExecCheck(ScriptEnvironment environment, ProgramRun programs) : ICheckKind
{
    public CheckFinding Probe(CheckAttempt attempt)
    {
        var end = ConfiguredCommand.Of(attempt.Check)
            .Run(programs, Call(attempt), [.. environment.Variables, $"HA_CHECK={attempt.Check.Id}"], "check");
        if (end.Failure is { } failure)
        {
            ProbeNotRunException.ThrowIfWaiting(failure.WaitsFor);
            return CheckFinding.Bad(failure.Output);
        }

        return end is { Code: 0, Output.Length: > 0 } ? new(true, end.Output)
            : new(end.Code == 0, CheckResultMessages.ExecCheckExited(end.Code, end.Output).Text);
    }

    /// <summary>
    /// Calls it as a probe, so that it is checked each time and a program that cannot run fails the check.
    /// </summary>
    internal static ProgramCall Call(CheckAttempt attempt) =>
        new(OperationKind.Probe, attempt.Check.Timeout, attempt.Started);
}
