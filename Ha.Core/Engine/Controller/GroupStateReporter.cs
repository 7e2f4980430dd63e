using Ha.Core.Engine.Transport;
using Ha.Core.Scheduling;

namespace Ha.Core.Engine.Controller;

/// <summary>
/// Emits the events of groups that are blocked, have no node, are being retried, or run although a health check fails.
/// </summary>
internal sealed class GroupStateReporter(EngineOptions options, EngineStep step, EventLog events,
    RunningConfiguration running, KnownCluster cluster)
{
    private ImmutableArray<HealthBan> overruled = [];
    private readonly Dictionary<string, (bool Blocked, Message Reason)> reportedProblems = [];
    private MonotonicTime nextTry = MonotonicTime.Never;

    public GroupRetries Retries { get; } = new();

    /// <summary>Reports the groups that run despite a failed check, because no other node can run them.</summary>
    public ImmutableArray<GroupPlacement> ReportOverruled(ImmutableArray<GroupPlacement> placements,
        ImmutableArray<HealthBan> bans, ImmutableArray<HealthBan> waiting)
    {
        var reported = ImmutableArray.CreateBuilder<HealthBan>();
        foreach (var group in bans.Select(ban => ban.Group).Distinct())
        {
            if (placements.FirstOrDefault(other => other.Group == group) is not { Node: { } node } placement) continue;
            // No event while it is unknown whether another node is healthier.
            if (bans.FirstOrDefault(ban => ban.Group == group && ban.Node == node)
                is not { Cause: HealthBanCause.Unhealthy } ban
                || waiting.Any(other => other.Group == group && other.Cause == HealthBanCause.Failing)) continue;
            var reason = PlacementMessages.PlacementCheckOverruled(placement.Reason, ban.Check);
            placements = placements.Replace(placement, placement with { Reason = reason.Text });
            reported.Add(ban);
            if (overruled.Any(other => other.Group == group && other.Node == node && other.Check == ban.Check))
                continue;
            events.Emit(EventKind.CheckOverruled, EventSeverity.Critical, group,
                GroupStateMessages.GroupCheckOverruled(group, node, ban.Check));
        }

        overruled = reported.ToImmutable();
        return placements;
    }

    public GroupPlacement WithNextTry(GroupPlacement placement, ImmutableArray<ScheduledRetry> all)
    {
        if (all.IsEmpty || all.Where(retry => retry.Group == placement.Group).MinBy(retry => retry.WaitMs)
            is not { } next)
            return placement;
        return placement with
        {
            NextTryOn = next.Node,
            NextTryAt = next.WaitMs == 0 ? null : step.Now.Wall + TimeSpan.FromMilliseconds(next.WaitMs),
        };
    }

    /// <summary>Wakes the coordinator when a try is due.</summary>
    public void PlanNextTry(ImmutableArray<ScheduledRetry> all)
    {
        if (step.At >= nextTry && all.FirstOrDefault(retry => retry.WaitMs == 0) is { } due)
            step.NoteCause(TransitionMessages.TransitionRetryDueCause(due.Group, due.Node));
        nextTry = MonotonicTime.Never;
        foreach (var one in all)
        {
            if (one.WaitMs > 0)
                nextTry = MonotonicTime.Min(nextTry, step.At + TimeSpan.FromMilliseconds(one.WaitMs));
        }

        step.RequestPlanBy(MonotonicTime.Min(nextTry, Retries.NextAfter(step.At)));
    }

    /// <summary>Emits an event if the placement of a group has a new problem, or a retry has succeeded.</summary>
    public void Report(GroupPlacement placement, Message reason, ClusterState state)
    {
        var group = placement.Group;
        if (placement.NextTryOn is { } node)
        {
            var isClone = running.Active.GroupNamed(group)!.IsClone;
            // During a switchover the group serves on its old node until the other node's retry has succeeded.
            if (!isClone && options.Nodes.Any(name => name != node && cluster.IsComplete(group, name))) return;
            if (!Retries.Begin(group)) return;
            if (isClone)
                events.Warn(EventKind.GroupTriedAgain, group, GroupStateMessages.GroupInstanceRetrying(group, node));
            else
                events.Emit(EventKind.GroupTriedAgain, EventSeverity.Critical, group,
                    GroupStateMessages.GroupRetrying(group, node, reason));
            return;
        }

        if (Retries.Contains(group) && placement.Node is not null)
        {
            if (Retries.End(group, RunsWhereItBelongs(placement), step.At))
                events.Emit(EventKind.GroupActive, EventSeverity.Info, group,
                    GroupStateMessages.GroupActiveAfterRetry(group, placement.Nodes));
            return;
        }

        Retries.Forget(group);
        ReportProblem(placement, reason, state);
    }

    public void ReportGroups(TransitionEngine ended, ImmutableArray<GroupPlacement> placements)
    {
        foreach (var placement in placements.Select(cluster.Vrrp.Place))
        {
            // A group that is being retried is reported once it stays up.
            if (Retries.Contains(placement.Group) || !ended.Graph.Actions.Any(action =>
                action.Group == placement.Group && PlanSummary.Changes(action))) continue;
            // A newer configuration may have removed the group.
            if (running.Active.Groups.FirstOrDefault(other => other.Id == placement.Group) is not { } group) continue;
            var missing = Missing(group, placement);
            if (placement.Node is not null && missing.Length > 0)
            {
                events.Emit(EventKind.GroupFailed, EventSeverity.Critical, placement.Group,
                    GroupStateMessages.GroupPartlyActive(placement.Group, placement.Node, missing), ended.Id);
            }
            else if (placement.Node is not null)
            {
                events.Emit(EventKind.GroupActive, EventSeverity.Info, placement.Group,
                    GroupStateMessages.GroupActive(placement.Group, placement.Nodes), ended.Id);
            }
            else
            {
                events.Emit(EventKind.GroupStopped, EventSeverity.Warning, placement.Group,
                    GroupStateMessages.GroupStopped(placement.Group), ended.Id);
            }
        }
    }

    private bool RunsWhereItBelongs(GroupPlacement placement) =>
        running.Active.Groups.First(group => group.Id == placement.Group).Resources
            .All(resource => placement.Nodes.All(node =>
                cluster.ReportOf(options.Nodes.IndexOf(node), resource.Id) is { State: ResourceState.Started }));

    private void ReportProblem(GroupPlacement placement, Message reason, ClusterState state)
    {
        var group = placement.Group;
        if (placement is { Blocked: false, Node: not null })
        {
            reportedProblems.Remove(group);
            return;
        }

        if (reportedProblems.TryGetValue(group, out var known) && known == (placement.Blocked, reason)) return;
        reportedProblems[group] = (placement.Blocked, reason);
        if (placement.Blocked)
            events.Emit(EventKind.GroupBlocked, EventSeverity.Critical, group,
                GroupStateMessages.GroupBlockedByFailure(group, reason));
        else
            events.Emit(EventKind.GroupFailed, EventSeverity.Critical, group,
                GroupStateMessages.GroupUnplaced(group, reason, Unreachable(state)));
    }

    private static string[] Unreachable(ClusterState state) => [.. state.Nodes
        .Where(static node => node.Presence is NodePresence.Lost or NodePresence.NeverSeen)
        .Select(static node => node.Name)];

    // The resources that should run on the group's node and do not. Clones are not checked.
    private string[] Missing(ResourceGroup group, GroupPlacement placement)
    {
        if (group.IsClone || placement.Node is not { } node) return [];
        return [.. group.Resources.Select(static resource => resource.Id)
            .Where(id => cluster.ReportOf(node, id) is not { State: ResourceState.Started })];
    }
}
