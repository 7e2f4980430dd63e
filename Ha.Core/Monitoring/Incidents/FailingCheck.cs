using Ha.Core.Monitoring.Health;

namespace Ha.Core.Monitoring.Incidents;

/// <summary>A health check that fails on the holder of a group. If the group then leaves, its clients have been failing
/// from the first failed probe on.</summary>
/// <param name="Since">When the first probe was seen to fail.</param>
/// <param name="UnhealthyAt">When the check was first seen unhealthy; null until then.</param>
internal sealed record FailingCheck(VerdictProblem Problem, DateTimeOffset Since, DateTimeOffset? UnhealthyAt)
{
    /// <summary>A later outage has another cause, because the check has not moved the group.</summary>
    private static readonly TimeSpan MaxReaction = TimeSpan.FromSeconds(10);

    /// <summary>The check that fails according to a snapshot; null if none does, or probes refute it.</summary>
    /// <param name="holder">The node that served last.</param>
    public static FailingCheck? Follow(FailingCheck? known, ClusterSnapshot cluster, GroupSnapshot group,
        ServiceCondition condition, string? holder, DateTimeOffset now)
    {
        var isResponding = condition.Probes.Exists(probe =>
            probe is { Problem: null, Protocol: not "tcp" } && probe.On == holder);
        foreach (var check in cluster.Checks.Where(check => ClientProblems.Controls(check, group)))
        {
            if (check.Nodes.FirstOrDefault(on => on.Node == holder)
                is not { State: CheckState.Failing or CheckState.Unhealthy } on
                || (isResponding && check.Group is null)) continue;
            var problem = ClientProblems.Check(group, check, on);
            var before = (known?.Problem.Id, known?.Problem.Node) == (problem.Id, holder) ? known : null;
            return new(problem, before?.Since ?? now,
                on.State == CheckState.Unhealthy ? before?.UnhealthyAt ?? now : null);
        }

        return null;
    }

    /// <summary>The cause of an outage that this check has caused; null for another outage.</summary>
    public OutageCause? Explain(OutageCause cause, DateTimeOffset now) =>
        now - UnhealthyAt <= MaxReaction && cause is { IsPlanned: false, Evidence: <= OutageEvidence.Failure }
            ? OutageCause.Of(Problem, Period.Earlier(Since, cause.From), OutageEvidence.Failure) : null;
}
