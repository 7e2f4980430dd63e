using Ha.Api.Cluster.Operations;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;

namespace Ha.Api.Cluster.Status;

/// <summary>Cluster health and maintenance mode.</summary>
internal static class VerdictEndpoints
{
    public static void MapVerdict(this RouteGroupBuilder api)
    {
        api.MapGet("/health", Verdict).WithName("getHealth").WithTags("Cluster")
            .WithSummary("Get cluster health")
            .WithDescription(
                "Returns the overall status with active problems and their remedies, as in 'ha-agent status' and the " +
                "dashboard. 'level' is 'well' (all services run, and another node could take over), 'warning' " +
                "(services run, but the next failure would cause an outage, or an operator must act), 'down' " +
                "(clients are affected) or 'unknown' (query another node). The HTTP status is 200 at every level. A " +
                "problem keeps its 'id' while it lasts and is removed when it ends. 'since' is its start, and " +
                "'incident' is the id for /api/v1/incidents/{id}; both can be missing for a new problem. 'isPlanned' " +
                "marks planned work, which needs no alert. 'node' and 'group' name what is affected.")
            .WithProblems(ProblemType.NoState);
        api.MapPut("/maintenance", SetMaintenance).WithName("setMaintenance").WithTags("Cluster")
            .WithSummary("Enable or disable maintenance mode")
            .WithDescription(
                "Maintenance mode suspends starts, stops, monitoring and failover in the whole cluster, so resource " +
                "states may be stale. Returns 202 with an operation to poll.")
            .WithMetadata(TakesIdempotencyKey.Yes)
            .WithProblems(CommandSender.Problems).WithProblems(ProblemType.KeyReused);
    }

    private static Results<Ok<ClusterVerdict>, ProblemResult> Verdict(AgentClient agent, TimeProvider clock) =>
        Of(agent.State, clock) is { } verdict ? TypedResults.Ok(verdict) : StateReading.NoState;

    /// <summary>Cluster health; null without a snapshot.</summary>
    public static ClusterVerdict? Of(AgentState state, TimeProvider clock)
    {
        if (state.Snapshot is not { } snapshot || state.Age(clock) is not { } age) return null;
        // Snapshots are sent only on change; keepalives confirm that the last one is still valid.
        var now = clock.GetUtcNow();
        return VerdictRules.Of(snapshot with { TakenAt = now - age }, now);
    }

    private static async Task<Results<AcceptedOperation, ProblemResult>> SetMaintenance(
        MaintenanceChange change, CommandSender commands, HttpContext context)
    {
        if (Text.CheckReason(change.Reason, "/reason") is { } error) return ProblemResult.Malformed(error);
        var command = CommandSender.Command(context, CommandKind.Maintenance, change.Reason) with
        {
            Enabled = change.Enabled, Until = change.Until,
        };
        var fingerprint = $"maintenance {change.Enabled} {change.Until:O} {change.Reason}";
        return await commands.SendAsync(context, command, fingerprint);
    }
}
