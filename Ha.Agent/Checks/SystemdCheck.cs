using Ha.Agent.Linux.Programs;
using Ha.Agent.Linux.Systemd;
using Ha.Core.Contracts;
using Ha.Core.Model;

namespace Ha.Agent.Checks;

/// <summary>Whether a systemd unit is active.</summary>
internal sealed class SystemdCheck(SystemdUnit units) : ICheckKind
{
    public CheckFinding Probe(CheckAttempt attempt)
    {
        var result = units.QueryStatus(
            new ProgramCall(OperationKind.Monitor, attempt.Left, attempt.Started),
            attempt.Parameter(CheckParameters.Unit));
        ProbeNotRunException.ThrowIfWaiting(result.WaitsFor);
        return new CheckFinding(result.Outcome == OperationOutcome.Succeeded, result.Output);
    }
}
