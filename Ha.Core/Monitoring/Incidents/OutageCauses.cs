using Ha.Core.Monitoring.Health;
using Ha.Core.Scheduling;
using static Ha.Core.Catalog.FailoverCandidateMessages;
using static Ha.Core.Catalog.IncidentMessages;

namespace Ha.Core.Monitoring.Incidents;

/// <summary>Why a group is not served, and from when.</summary>
/// <param name="From">The last time at which the group is known to have been served.</param>
internal sealed record OutageCause(string Text, DateTimeOffset From, OutageEvidence Evidence)
{
    public bool IsPlanned { get; init; }

    /// <summary>The text with the output of a tool; null if there is none.</summary>
    public string? Detail { get; init; }

    /// <summary>Whether the local node was not running, so that it does not know when the outage began.</summary>
    public bool IsUpperBound { get; init; }

    /// <summary>The virtual IPs that are unavailable; null for all of the group.</summary>
    public List<string>? Addresses { get; init; }

    public static OutageCause Of(VerdictProblem? problem, DateTimeOffset from, OutageEvidence evidence) =>
        new(problem?.Brief() ?? "", from, evidence) { Detail = problem?.Title is null ? null : problem.Sentence };
}

/// <summary>The evidence for an outage's cause. A failure replaces the others when it becomes known.</summary>
internal enum OutageEvidence
{
    Stop,

    /// <summary>A probe fails.</summary>
    Probe,

    /// <summary>A node, resource, backend or health check has failed.</summary>
    Failure,

    /// <summary>A fault of the node explains other failures.</summary>
    Host,

    /// <summary>The local node was isolated, stalled or not running, so another node may have served.</summary>
    Absence,
}

/// <summary>Finds the causes of outages. An outage is planned only if something shows that it is.</summary>
/// <param name="deadping">The silence after which a ping node is down.</param>
internal sealed class OutageCauses(TimeSpan deadping)
{
    /// <summary>A follower learns of a transition at most this long before or after its first effect.</summary>
    public static readonly TimeSpan TransitionDelay = TimeSpan.FromSeconds(1);

    /// <summary>Probes and pings are intermittent, so other evidence within this time is more precise.</summary>
    public static readonly TimeSpan Precision = TimeSpan.FromMilliseconds(1500);

    private DateTimeOffset transitionAt;
    private string transitionText = "";
    private bool isFailover;

    /// <summary>Whether an operator or a failback caused the last transition; null if that is not known.</summary>
    public bool? IsTransitionPlanned { get; private set; }

    public void RecordTransition(ClusterEvent started, DateTimeOffset now)
    {
        (transitionAt, transitionText) = (now, started.Sentence.TrimEnd('.'));
        var isKnown = Enum.TryParse<CauseKind>(started.Fact("cause"), ignoreCase: true, out var kind);
        if (kind == CauseKind.Replanned) return;
        isFailover = isKnown && MoveClassifier.KindOf(new(kind, "", Message.None)) == MoveKind.Failover;
        IsTransitionPlanned = !isKnown ? null : kind == CauseKind.HeartbeatPeer
            || MoveClassifier.KindOf(new(kind, "", Message.None)) is MoveKind.Switchover or MoveKind.Failback;
    }

    /// <param name="holder">The node that served last; null if it is unknown.</param>
    public OutageCause Of(
        ClusterSnapshot cluster, GroupSnapshot group, ServiceCondition condition, string? holder, DateTimeOffset now)
    {
        var cause = Isolation(cluster, now)
            ?? (condition.Node is null && (!cluster.Maintenance || condition.Fault is null)
                ? Stopped(cluster, group, holder, now) : null)
            ?? OutageCause.Of(condition.Fault, condition.LastSuccess ?? now, condition.IsSymptom ? OutageEvidence.Probe
                : condition.IsOfHost ? OutageEvidence.Host : OutageEvidence.Failure);
        var from = condition.LastSuccess < cause.From - Precision ? condition.LastSuccess.Value : cause.From;
        return cause with
        {
            From = Period.Earlier(from, now), IsPlanned = cause.IsPlanned || Deliberate.IsStopped(cluster, group),
            Addresses = condition.Unavailable,
        };
    }

    /// <summary>The cause of a move that no snapshot has shown in progress; null unless it was a failover.</summary>
    public OutageCause? OfFailover(ClusterSnapshot cluster, GroupSnapshot group, string? holder, DateTimeOffset now) =>
        Unreachable(cluster, holder, now) ?? (isFailover && now - transitionAt <= TransitionDelay
            ? Shortened(new(transitionText, transitionAt, OutageEvidence.Failure), cluster, group, holder) : null);

    // A transition's text explains the whole placement, which is too long for a title.
    private static OutageCause Shortened(
        OutageCause move, ClusterSnapshot cluster, GroupSnapshot group, string? holder) =>
        !move.IsPlanned && cluster.Checks.FirstOrDefault(check => check.Group == group.Id
            && check.Nodes.Any(on => on.Node == holder && on.State == CheckState.Unhealthy)) is { } failed
            ? move with { Text = CandidateCheckFailing(holder!, failed.Id).Text, Detail = move.Text } : move;

    private static OutageCause? Unreachable(ClusterSnapshot cluster, string? holder, DateTimeOffset now) =>
        cluster.Nodes.FirstOrDefault(node => node.Name == holder) switch
        {
            { State: NodeState.Dead or NodeState.HalfConnected } node => new(OutageNodeUnreachable(node.Name).Text,
                node.HostRespondedAt ?? node.LastHeardAt ?? now, OutageEvidence.Failure),
            { SilentSince: { } since } node =>
                new(EarlyTakeoverMessages.OutageNodeSilent(node.Name).Text, since, OutageEvidence.Failure),
            _ => null,
        };

    private OutageCause? Isolation(ClusterSnapshot cluster, DateTimeOffset now)
    {
        if (ClientProblems.Isolation(cluster) is not { } isolated) return null;
        var heartbeat = cluster.Nodes.Max(static node => node.LastHeardAt);
        var ping = cluster.GatewayLoss?.LastReplyAt ?? cluster.PingNodes.SelectMany(static ping => ping.Nodes)
            .Where(on => on.Node == cluster.Node).Max(on => on.Since - deadping);
        var lastContact = ping > heartbeat + Precision ? ping : heartbeat ?? ping;
        return new(isolated.Sentence, lastContact ?? now, OutageEvidence.Absence);
    }

    private OutageCause Stopped(ClusterSnapshot cluster, GroupSnapshot group, string? holder, DateTimeOffset now)
    {
        if (Unreachable(cluster, holder, now) is { } unreachable) return unreachable;
        var node = cluster.Nodes.FirstOrDefault(node => node.Name == holder);
        if (node is not null && Failure(cluster, group, node.Name, now) is { } failure) return failure;
        // The events of older coordinators do not name the cause.
        var isOrdered = (cluster.Transition is not null || now - transitionAt <= TransitionDelay)
            && (IsTransitionPlanned ?? cluster.Operations.Any(static command => command.State == CommandState.Running));
        var text = cluster.Transition?.Why.TrimEnd('.')
            ?? OutageGroupStopped(ServiceName.Of(group), group.Reason).Text;
        var stop = new OutageCause(text, now, OutageEvidence.Stop)
        {
            IsPlanned = (isOrdered || node is { State: NodeState.Leaving or NodeState.Left })
                && group.State is not (GroupState.Failed or GroupState.Blocked),
        };
        return Shortened(stop, cluster, group, holder);
    }

    private static OutageCause? Failure(ClusterSnapshot cluster, GroupSnapshot group, string node, DateTimeOffset now)
    {
        foreach (var resource in Redundancy.WithClones(cluster, group).SelectMany(static part => part.Resources))
        {
            var there = resource.Nodes.FirstOrDefault(there => there.Node == node);
            if (there?.WaitsFor is { } missing)
                return new(CandidateWaiting(node, missing).Text, now, OutageEvidence.Failure);
            if (there?.State != ResourceState.Failed) continue;
            var output = FailoverCandidates.OneLine(there.Detail);
            return new(CandidateResourceFailed(node, resource.Id, detail: "").Text, now, OutageEvidence.Failure)
            {
                Detail = output.Length == 0 ? null : CandidateResourceFailed(node, resource.Id, output).Text,
            };
        }

        return null;
    }
}
