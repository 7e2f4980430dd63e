using Ha.Core.Policy.Working;

namespace Ha.Core.Policy.Actions;

/// <summary>Restarts or reloads resources that run with an outdated agent or parameters.</summary>
internal sealed class ChangedParameters(ActionSet actions)
{
    private readonly WorkingCluster cluster = actions.Cluster;

    public void AddAll()
    {
        foreach (var resource in cluster.Primitives.ToList())
        {
            if (resource.Orphan) continue;
            foreach (var (node, record) in resource.Reports.SinceStart)
            {
                if (node.IsTidied) Check(resource, node, record);
            }

            if (cluster.Options.Pacemaker.ForgetsFormerAgents) Replace(resource);
        }
    }

    // History from a different agent does not apply, so the resource is stopped and its history cleared.
    private void Replace(Instance resource)
    {
        foreach (var node in resource.Reports.OtherAgentOn)
        {
            if (!node.IsTidied) continue;
            if (resource.RunningOn.Contains(node) && ActionSet.Last(resource, ActionKind.Stop, node) is { } old)
                Require(resource, old);
            if (resource.Failures.Unanswered) continue;
            var delete = actions.Add(ActionKind.Delete, resource, node, optional: false);
            foreach (var action in resource.Actions.ToList())
            {
                if (action.Kind == ActionKind.Stop) ActionSet.Order(action, delete, OrderEffect.Order);
                else if (action.Kind == ActionKind.Start) ActionSet.Order(delete, action, OrderEffect.Order);
                else if (action.Kind == ActionKind.Probe && action.Node == node) delete.Optional = true;
            }
        }
    }

    private static void Require(Instance resource, PlannedAction stop)
    {
        if (resource.Managed) stop.Optional = false;
    }

    private void Check(Instance resource, NodeView node, OperationRecord record)
    {
        if (record.Name is not ("start" or "monitor" or "promote")) return;
        // Monitors are suspended in maintenance mode, so none is rescheduled.
        if (record.IntervalMs > 0 && (resource.Settings.InMaintenance || node.Maintenance)) return;
        var configured = record.IntervalMs == 0
            || resource.Model.Operations.Any(
                operation => operation.Name == record.Name && operation.IntervalMs == record.IntervalMs);
        if (!configured) return;
        if (resource.Reports.Expired.Contains((node, record)))
        {
            if (cluster.Options.Pacemaker.BeginsExpiredMonitorsAgain && resource.Target is not null)
                RescheduleMonitor(
                    resource, resource.Reports.Monitors.Find(one => Is(one.Record, record)).Node ?? node, record);
            else if (resource.Target == node && !resource.Blocked)
                RescheduleMonitor(resource, node, record);
            return;
        }

        if (resource.Model.Digest is { } digest)
        {
            if (record.Digest != digest) Restart(resource, node);
            return;
        }

        var parameters = ParameterDigests.Parameters(cluster, resource, node, record.Name, record.IntervalMs);
        var restart = record.RestartDigest is null ? null : ParameterDigests.Of(Restarting(parameters, record));
        if (restart is not null && restart != record.RestartDigest) Restart(resource, node);
        else if (record.Digest is null)
            Adapt(resource, node, record, restart is not null);
        else if (record.Digest != ParameterDigests.Of(parameters) && !DiffersInSecretsOnly(parameters, record))
            // A reload would not pass operation-specific parameters.
            Adapt(resource, node, record, restart is not null
                && !(record.IntervalMs == 0 && ParameterDigests.HasOwn(cluster, resource, node, record.Name)));
    }

    // Secrets are masked in configurations that users share.
    private static bool DiffersInSecretsOnly(SortedDictionary<string, string> parameters, OperationRecord record)
    {
        if (record.PublicDigest is null) return false;
        var secrets = record.SecretParameters.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return record.PublicDigest == ParameterDigests.Of(new SortedDictionary<string, string>(
            parameters.Where(pair => !secrets.Contains(pair.Key) && pair.Key != "CRM_meta_timeout"
                && !pair.Key.StartsWith("pcmk_", StringComparison.Ordinal)).ToDictionary(), StringComparer.Ordinal));
    }

    private void Adapt(Instance resource, NodeView node, OperationRecord record, bool reloadable)
    {
        // A resource cannot reload before it has started.
        if (record.IntervalMs == 0 && (!reloadable || resource.Reports.StartPending))
        {
            Restart(resource, node);
            return;
        }

        if (resource.Target != node) return;
        if (record.IntervalMs > 0)
        {
            if (!resource.Blocked) RescheduleMonitor(resource, node, record);
            return;
        }

        node.HasOtherFenceDevice |= resource.IsFenceDevice;
        if (!resource.Managed || resource.Failures.Unanswered) return;
        var reload = actions.Add(ActionKind.Reload, resource, node, optional: false);
        foreach (var other in resource.Actions)
        {
            if (other.Kind == ActionKind.Stop)
                ActionSet.Order(reload, other, OrderEffect.Order | OrderEffect.CancelsFirst);
            else if (other.Kind == ActionKind.Monitor && other.Node == node && !Ends(resource, node, other.IntervalMs))
                ActionSet.Order(reload, other, OrderEffect.RequiresThen | OrderEffect.NeedsFirst);
        }
    }

    private static bool Is(OperationRecord one, OperationRecord other) =>
        one.Name == other.Name && one.IntervalMs == other.IntervalMs;

    private static bool Ends(Instance resource, NodeView node, long intervalMs) =>
        ActionSet.Last(resource, ActionKind.Cancel, node, intervalMs) is not null;

    // Rescheduling a monitor implicitly cancels the old one.
    private static void RescheduleMonitor(Instance resource, NodeView node, OperationRecord record)
    {
        if (!node.Unclean && !Ends(resource, node, record.IntervalMs)
            && ActionSet.Last(resource, ActionKind.Monitor, node, record.IntervalMs) is { } monitor)
            monitor.Optional = false;
    }

    private void Restart(Instance resource, NodeView node)
    {
        node.HasOtherFenceDevice |= resource.IsFenceDevice;
        if (cluster.Options is { HaveQuorum: false, NoQuorumPolicy: NoQuorumPolicy.Freeze }
            && cluster.Options.Pacemaker.StopsFrozenWhenChanged && resource.Settings.Requires != Requirement.Nothing)
        {
            foreach (var action in resource.Actions)
            {
                if (action.Kind == ActionKind.Start
                    || (action.Kind == ActionKind.Monitor && action.Node == resource.Target && !resource.Managed))
                    action.Runnable = false;
            }
        }

        if (cluster.Options.Pacemaker.StopsWhatFollowsTheBlocked && resource.Blocked)
            actions.Impossible(ActionKind.Start, resource).Optional = false;
        if (ActionSet.Last(resource, ActionKind.Stop, node) is { } stop) Require(resource, stop);
    }

    private static SortedDictionary<string, string> Restarting(
        SortedDictionary<string, string> parameters, OperationRecord record)
    {
        var names = record.RestartParameters.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return new SortedDictionary<string, string>(
            parameters.Where(pair => names.Contains(pair.Key)).ToDictionary(), StringComparer.Ordinal);
    }
}
