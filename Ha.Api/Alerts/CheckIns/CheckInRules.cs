using Ha.Api.Alerts.Webhooks;
using Ha.Api.Cluster.Status;
using Ha.Api.Infrastructure.Agent;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.CheckIns;

/// <summary>Decides which node calls the dead man's switch, and whether the cluster is healthy enough for it.</summary>
internal static class CheckInRules
{
    /// <summary>The coordinator, unless its ha-api is not running and another node's is.</summary>
    public static string? CallerOf(ClusterSnapshot? cluster) =>
        cluster is null ? null : SenderElection.Default(cluster);

    /// <summary>
    /// Why the calls must stop; null if the cluster is healthy. The monitor treats silence as an outage, so warnings
    /// and planned work do not stop them: the cluster still serves, and reports those itself.
    /// </summary>
    public static string? PauseReason(AgentState agent, TimeProvider clock)
    {
        if (!agent.IsFresh(clock) || agent.Snapshot?.View is null)
            return "This node has no current cluster state. Check that ha-agent runs and has joined the cluster.";
        return VerdictEndpoints.Of(agent, clock)?.Problems.FirstOrDefault(StopsCalls) is { } problem
            ? $"{problem.Sentence}." : null;
    }

    internal static bool StopsCalls(VerdictProblem problem) =>
        problem is { Level: VerdictLevel.Down or VerdictLevel.Unknown, IsPlanned: false };
}
