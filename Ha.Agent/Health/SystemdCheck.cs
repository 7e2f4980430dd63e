using Ha.Agent.Programs;
using Ha.Agent.Systemd;

namespace Ha.Agent.Health;

/// <summary>Whether a systemd unit is active.</summary>
internal sealed class SystemdCheck(SystemdUnit units) : ICheckKind
{
    public CheckFinding Look(CheckAttempt look)
    {
        var result = units.QueryStatus(
            new ProgramCall(OperationKind.Monitor, look.Left, look.Started), look.Parameter(CheckParameters.Unit));
        ProbeNotRunException.ThrowIfWaiting(result.WaitsFor);
        return new CheckFinding(result.Outcome == OperationOutcome.Succeeded, result.Output);
    }
}
