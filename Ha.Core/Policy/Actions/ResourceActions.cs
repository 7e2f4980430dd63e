using Ha.Core.Policy.Working;

namespace Ha.Core.Policy.Actions;

/// <summary>Creates the required and optional actions that move a resource to its assigned node.</summary>
internal sealed class ResourceActions(ActionSet actions, RecurringMonitors monitors)
{
    private readonly WorkingCluster cluster = actions.Cluster;

    public void Add(Instance resource)
    {
        switch (resource.Kind)
        {
            case ResourceKind.Primitive:
                AddPrimitive(resource);
                break;
            case ResourceKind.Group:
                foreach (var member in resource.Members) Add(member);
                foreach (var kind in (ReadOnlySpan<ActionKind>)[ActionKind.Start, ActionKind.Stop])
                {
                    actions.AddPoint(kind, resource, end: false, optional: true, runnable: true);
                    actions.AddPoint(kind, resource, end: true, optional: true, runnable: true);
                }

                break;
            case ResourceKind.Clone:
                foreach (var copy in resource.Members) Add(copy);
                AddClonePoints(resource);
                break;
        }
    }

    /// <summary>Adds actions known from the history first, because unordered steps are listed in reverse.</summary>
    public void AddKnown(Instance resource)
    {
        foreach (var (node, record) in resource.Reports.Monitors)
            actions.Add(ActionKind.Monitor, resource, node, optional: true, record.IntervalMs);
        foreach (var node in resource.Failures.RestartOn)
            actions.Add(ActionKind.Stop, resource, node, optional: false).Runnable &= resource.Managed;
    }

    private void AddClonePoints(Instance clone)
    {
        bool Does(ActionKind kind) => clone.Primitives.Any(instance => instance.Actions.Exists(action =>
            action.Kind == kind && !action.Optional && (action.Runnable || action.Implied)));

        var (starting, stopping) = (Does(ActionKind.Start), Does(ActionKind.Stop));
        actions.AddPoint(ActionKind.Start, clone, end: false, !starting, runnable: true);
        actions.AddPoint(ActionKind.Start, clone, end: true, !starting, runnable: starting || clone.IsActive);
        actions.AddPoint(ActionKind.Stop, clone, end: false, !stopping, runnable: true);
        actions.AddPoint(ActionKind.Stop, clone, end: true, !stopping, runnable: true);
    }

    private void AddPrimitive(Instance resource)
    {
        if (resource.NextRole == Role.Unknown)
            resource.NextRole = resource.Target is null ? Role.Stopped : Role.Started;
        var runs = resource.RunningOn.Count > 0;
        var stays = resource.NextRole == Role.Started && resource.Target is not null;
        var several = RunsOnSeveral(resource);
        // The instance on the assigned node keeps running but counts as restarted, so its dependents restart.
        var expected = several && stays && resource.Settings.MultipleActive == MultipleActive.StopUnexpected
            && (cluster.Options.Pacemaker.TakesUnexpectedStartForDone || resource.RunningOn.Contains(resource.Target!))
                ? resource.Target : null;
        if (resource.Reports.StartPending && resource.Target is { } begun)
        {
            var start = actions.Add(ActionKind.Start, resource, begun, optional: true);
            start.Shown = true;
            start.UnderWay = !cluster.Options.Pacemaker.TakesBegunStartForDone;
        }

        if (runs)
        {
            var stop = MustStop(resource, several);
            Stop(resource, expected, optional: !stop);
            if (stays && !resource.Blocked) Start(resource, expected, optional: !stop);
            if (resource.NextRole != Role.Started) Stop(resource, expected: null, optional: false);
        }
        else if (stays)
        {
            Start(resource, expected: null, optional: false);
        }

        if (resource is { Orphan: true, Managed: true, Parent: null }) Forget(resource);
        monitors.Add(resource);
    }

    private bool RunsOnSeveral(Instance resource)
    {
        if (!resource.RunsOnSeveral) return false;
        var nodes = string.Join(", ", resource.RunningOn.Select(node => node.Name));
        cluster.Remarks.Add($"{resource.Id} is active on several nodes: {nodes}");
        return true;
    }

    private static bool MustStop(Instance resource, bool several)
    {
        var moves = resource is { NextRole: Role.Started, Target: { } target } && resource.Current != target;
        if (moves || MustStopToBePlain(resource)) return true;
        if (several && resource.Settings.MultipleActive is MultipleActive.StopStart or MultipleActive.StopUnexpected)
            return true;
        return resource.Failures.Unanswered ? resource.Failures.NeedsStop : resource.Blocked;
    }

    // A promoted or demoted resource that is not promotable restarts as a plain resource.
    private static bool MustStopToBePlain(Instance resource) =>
        resource.Role > Role.Started && resource.OfClone is not { Clone.Promotable: true };

    private void Stop(Instance resource, NodeView? expected, bool optional)
    {
        foreach (var node in resource.RunningOn)
        {
            if (node == expected) continue;
            var stop = actions.Add(ActionKind.Stop, resource, node, optional);
            if (!resource.Managed) stop.Runnable = false;
        }
    }

    private void Start(Instance resource, NodeView? expected, bool optional)
    {
        var start = actions.Add(ActionKind.Start, resource, resource.Target!, optional: true);
        // Only a runnable start becomes required. That includes unmanaged resources, so that their successors wait or
        // restart.
        if (!optional && start.Runnable) start.Optional = false;
        if (start.Node == expected) start.Implied = true;
    }

    private void Forget(Instance resource)
    {
        if (resource.Failures.Unanswered) return;
        foreach (var node in cluster.Nodes)
        {
            if (!resource.Reports.From[node.Index] || !node.IsTidied) continue;
            var delete = actions.Add(ActionKind.Delete, resource, node, optional: false);
            foreach (var stop in resource.Actions.Where(action => action.Kind == ActionKind.Stop))
                ActionSet.Order(stop, delete, OrderEffect.Order);
        }
    }
}
