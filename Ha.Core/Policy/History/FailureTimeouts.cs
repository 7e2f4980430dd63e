using Ha.Core.Policy.Working;

namespace Ha.Core.Policy.History;

/// <summary>Counts failures, and forgets those older than the resource's failure-timeout.</summary>
internal static class FailureTimeouts
{
    /// <summary>Failures of a resource on a node that still count.</summary>
    public static int Count(
        WorkingCluster cluster, Instance resource, NodeView node, OperationRecord? failed = null)
    {
        var total = 0;
        DateTimeOffset? last = null;
        foreach (var failure in Of(cluster, resource, node))
        {
            total = Score.Add(total, Math.Max(failure.Count, 0));
            if (failure.Last > last || last is null) last = failure.Last;
        }

        if (total == 0 || resource.Settings.FailureTimeoutMs == 0) return total;
        // A blocking failure needs an operator and never expires.
        if (Blocks(cluster, resource, node, failed)) resource.Settings.KeepFailures();
        return last is { } moment && resource.Settings.FailureTimeoutMs > 0
            && cluster.Model.Now > moment.AddMilliseconds(resource.Settings.FailureTimeoutMs) ? 0 : total;
    }

    /// <summary>Whether an operation has expired and its fail count is about to be cleared.</summary>
    public static bool AreCleared(WorkingCluster cluster, Instance resource, NodeView node, OperationRecord record) =>
        Expired(cluster, resource, node, record) && Of(cluster, resource, node).Any(count => count.Count > 0);

    public static bool Expired(WorkingCluster cluster, Instance resource, NodeView node, OperationRecord record) =>
        record.Status != ExecutionStatus.NotInstalled && resource.Settings.FailureTimeoutMs > 0
        // A probe that determined the state is not a failure, whatever the state.
        && record is not { Name: "monitor", IntervalMs: 0, ExitCode: 0 or 7 or 8 }
        && record.LastChange is { } moment
        && cluster.Model.Now >= moment.AddMilliseconds(resource.Settings.FailureTimeoutMs)
        && Count(cluster, resource, node, record) == 0;

    // Whether an operation failed for which on-fail says block; when one is given, only that one counts.
    private static bool Blocks(WorkingCluster cluster, Instance resource, NodeView node, OperationRecord? only)
    {
        foreach (var operation in resource.Model.Operations)
        {
            if (!operation.Settings.Any(set => set.Values.Contains(KeyValuePair.Create("on-fail", "block")))) continue;
            if (only is not null ? IsFailureOf(operation, only) : cluster.Model.History.Any(history =>
                history.NodeId == node.Model.Id && Matches(resource, history.Resource)
                && history.Operations.Any(record => IsFailureOf(operation, record)))) return true;
        }

        return false;
    }

    private static bool IsFailureOf(OperationModel operation, OperationRecord record) =>
        operation.Name == record.Name && operation.IntervalMs == record.IntervalMs
        && (record.IsLastFailure || record.ExitCode != record.ExpectedExitCode);

    public static IEnumerable<FailCount> Of(WorkingCluster cluster, Instance resource, NodeView node)
    {
        if (cluster.Model.FailCounts.IsEmpty) return [];
        cluster.FailCountsByName ??= cluster.Model.FailCounts
            .ToLookup(static count => HistoryReader.PlainName(count.Resource), StringComparer.Ordinal);
        return cluster.FailCountsByName[HistoryReader.PlainName(resource.Id)]
            .Where(count => count.NodeId == node.Model.Id && Matches(resource, count.Resource));
    }

    private static bool Matches(Instance resource, string name) =>
        name == resource.Id || name == resource.ReportedName
        || (resource.OfClone is { Clone.Unique: false } && HistoryReader.PlainName(name) == resource.ReportedName);
}
