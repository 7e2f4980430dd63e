using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Api.Monitoring.Metrics;

/// <summary>
/// The counters that events increase. Each series is written from the start, because Prometheus does not see the first
/// increase of a series that appears with the value 1.
/// </summary>
internal sealed class EventCounters
{
    public const int MaxPeers = 256;
    private const string UnknownOperation = "unknown";

    private static readonly string[] Operations = ["probe", "start", "stop", "announce", "monitor", UnknownOperation];
    private static readonly string[] FencingResults = ["succeeded", "failed", "canceled", "manual"];

    private readonly Lock gate = new();
    private readonly MoveTracker tracker = new();
    private readonly Dictionary<MoveKind, long> moves = [];
    private readonly Dictionary<string, long> fencing = new(StringComparer.Ordinal);
    private readonly Dictionary<string, long> failedOperations = new(StringComparer.Ordinal);
    private readonly Dictionary<string, long> lostPackets = new(StringComparer.Ordinal);
    private readonly Dictionary<string, long> timeouts = new(StringComparer.Ordinal);
    private long failedCommands;

    /// <summary>Whether events of this kind can affect a counter.</summary>
    public static bool Uses(EventKind kind) => kind
        is EventKind.TransitionStarted or EventKind.TransitionCompleted or EventKind.TransitionAborted
        or EventKind.NodeFenced or EventKind.FencingFailed or EventKind.Fencing or EventKind.FencingNeedsAttention
        or EventKind.OperationFailed or EventKind.CommandFailed or EventKind.PacketsLost or EventKind.NodeDead;

    /// <summary>Counts an event. The caller passes each event once.</summary>
    public void Add(ClusterEvent happened, string localNode)
    {
        var kind = happened.Kind;
        lock (gate)
        {
            if (kind == EventKind.TransitionStarted) Increase(moves, tracker.Start(happened));
            else if (kind is EventKind.TransitionCompleted or EventKind.TransitionAborted) tracker.End(happened);
            else if (kind == EventKind.OperationFailed) Increase(failedOperations, OperationOf(happened));
            else if (kind == EventKind.CommandFailed) failedCommands++;
            else if (FencingResultOf(happened) is { } result) Increase(fencing, result);
            else if (happened.Node == localNode) AddHeartbeatLoss(happened);
        }
    }

    /// <summary>Writes all counters, those about heartbeats for the given peers.</summary>
    public void Write(MetricsText text, IReadOnlyList<string> peers)
    {
        lock (gate)
        {
            text.Counter("ha_failovers_total", "Moves started because of a failure.")
                .Value(moves.GetValueOrDefault(MoveKind.Failover));
            text.Counter("ha_switchovers_total", "Moves started by a command, a shutdown or a configuration change.")
                .Value(moves.GetValueOrDefault(MoveKind.Switchover));
            text.Counter("ha_failbacks_total", "Moves started because a node, resource or health check recovered.")
                .Value(moves.GetValueOrDefault(MoveKind.Failback));
            Write(text.Counter("ha_fencing_total",
                    "Fencing outcomes. Each attempt that fails on all devices counts; manual means confirm-off."),
                fencing, "result", FencingResults);
            Write(text.Counter("ha_resource_operation_failures_total",
                    "Failed resource operations. After 8 consecutive failures of a group, only some are counted."),
                failedOperations, "operation", Operations);
            text.Counter("ha_command_failures_total", "Operator commands that were accepted and then failed.")
                .Value(failedCommands);
            Write(text.Counter("ha_heartbeat_packets_lost_total",
                    "Packets from the peer that this node missed on all links. A lower bound during sustained loss."),
                lostPackets, "node", peers);
            Write(text.Counter("ha_heartbeat_timeouts_total", "Times that this node declared the peer dead."),
                timeouts, "node", peers);
        }
    }

    private static void Write(
        MetricsText family, Dictionary<string, long> counts, string label, IReadOnlyList<string> values)
    {
        foreach (var value in values) family.Value(counts.GetValueOrDefault(value), (label, value));
    }

    private void AddHeartbeatLoss(ClusterEvent happened)
    {
        if (happened.Kind is not (EventKind.NodeDead or EventKind.PacketsLost)) return;
        var (counts, amount) = happened.Kind == EventKind.NodeDead ? (timeouts, 1) : (lostPackets, PacketsOf(happened));
        if (counts.Count < MaxPeers || counts.ContainsKey(happened.Subject)) Increase(counts, happened.Subject, amount);
    }

    // The agent reports one loss in ten seconds. Each loss that it suppressed was at least one packet.
    private static long PacketsOf(ClusterEvent lost) =>
        Math.Max(1, NumberOf(lost, "count")) + NumberOf(lost, "repeats");

    private static long NumberOf(ClusterEvent happened, string fact) => Unsigned.Parse<int>(happened.Fact(fact)) ?? 0;

    private static string OperationOf(ClusterEvent failed) =>
        Array.Find(Operations, operation => operation == failed.Fact("operation")) ?? UnknownOperation;

    // The kind fencingFailed also covers status checks and single devices, so only the code identifies an outcome.
    private static string? FencingResultOf(ClusterEvent happened) =>
        happened.Kind == EventKind.NodeFenced ? "succeeded"
        : happened.Is(nameof(FenceMessages.FenceAttemptFailed)) ? "failed"
        : happened.Is(nameof(FenceMessages.FenceCanceled)) ? "canceled"
        : happened.Is(nameof(FenceMessages.FenceConfirmedManually)) ? "manual"
        : null;

    private static void Increase<TKey>(Dictionary<TKey, long> counts, TKey key, long amount = 1) where TKey : notnull =>
        counts[key] = counts.GetValueOrDefault(key) + amount;
}
