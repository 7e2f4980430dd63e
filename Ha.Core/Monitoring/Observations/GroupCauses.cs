using Ha.Core.Monitoring.Health;
using Ha.Core.Scheduling;
using static Ha.Core.Catalog.FailoverCandidateMessages;
using static Ha.Core.Catalog.IncidentMessages;

namespace Ha.Core.Monitoring.Observations;

/// <summary>Appends to the log what explains the interruptions of groups. None of it dates an outage.</summary>
internal sealed class GroupCauses(ObservationLog log)
{
    /// <summary>An explanation becomes known at most this long before or after its effect.</summary>
    public static readonly TimeSpan Delay = TimeSpan.FromSeconds(1);

    private readonly Dictionary<string, long> generations = [];
    private DateTimeOffset transitionAt;
    private DateTimeOffset startedAt;
    private string transitionText = "";
    private RunKind transitionKind = RunKind.Remark;

    /// <summary>Whether an operator or a failback caused the last transition.</summary>
    public bool IsTransitionPlanned { get; private set; }

    public void NoteTransition(ClusterEvent started, DateTimeOffset now)
    {
        // A returning node gets the events that it has missed.
        if (Period.IsFuture(now, started.At) || (started.At < startedAt && !Period.IsFuture(startedAt, now))) return;
        (startedAt, transitionAt, transitionText) = (started.At, now, started.Sentence.TrimEnd('.'));
        if (!Enum.TryParse<CauseKind>(started.Fact("cause"), ignoreCase: true, out var cause)
            || cause == CauseKind.Replanned) return;
        transitionKind = cause == CauseKind.HeartbeatPeer ? RunKind.Ordered
            : MoveClassifier.KindOf(new(cause, "", Message.None)) switch
            {
                MoveKind.Failover => RunKind.Failover,
                MoveKind.Switchover or MoveKind.Failback => RunKind.Ordered,
                MoveKind.None => RunKind.Remark,
            };
        IsTransitionPlanned = transitionKind == RunKind.Ordered;
    }

    public void Observe(ClusterSnapshot cluster, GroupSnapshot group, Handover handover, DateTimeOffset now)
    {
        var subject = Subjects.Causes(group.Id);
        // The next transition can be seen before its event.
        if (!IsInTransition(cluster, now)) transitionKind = RunKind.Remark;
        var fault = handover.IsInterrupted ? FaultOf(cluster, group, handover, now) : null;
        var stop = handover.IsInterrupted ? StopOf(cluster, group, handover, now) : null;
        // The text is always the same, so that the run lasts through a reboot.
        if (handover.IsInterrupted && Deliberate.IsStopped(cluster, group))
            (fault, stop) = (null, Of(RunKind.Ordered, OutageOnPurpose(ServiceName.Of(group)).Text, now));
        foreach (var kind in (RunKind[])[RunKind.Fault, RunKind.Ordered, RunKind.Failover, RunKind.Remark])
        {
            var run = kind == RunKind.Fault ? fault : kind == stop?.Kind ? stop : null;
            log.Set(subject, kind, run, now);
            // No snapshot need follow a move that has ended.
            if (handover is { Holder: not null, Fault: null }) log.Set(subject, kind, next: null, now);
        }

        if (cluster.Nodes.FirstOrDefault(node => node.Name == handover.Holder) is { } holder)
            generations[holder.Name] = holder.Generation;
    }

    private static Run Of(RunKind kind, string cause, DateTimeOffset now, string? detail = null) =>
        new(kind, On: null, now) { Cause = cause, Detail = detail };

    private static Run? ResourceFault(ClusterSnapshot cluster, GroupSnapshot group, string node, DateTimeOffset now)
    {
        foreach (var resource in Redundancy.WithClones(cluster, group).SelectMany(static part => part.Resources))
        {
            var there = resource.Nodes.FirstOrDefault(there => there.Node == node);
            if (there?.WaitsFor is { } missing) return Of(RunKind.Fault, CandidateWaiting(node, missing).Text, now);
            if (there?.State != ResourceState.Failed) continue;
            var output = FailoverCandidates.OneLine(there.Detail);
            return Of(RunKind.Fault, CandidateResourceFailed(node, resource.Id, detail: "").Text, now,
                output.Length == 0 ? null : CandidateResourceFailed(node, resource.Id, output).Text);
        }

        return null;
    }

    private bool IsInTransition(ClusterSnapshot cluster, DateTimeOffset now) =>
        cluster.Transition is not null || now - transitionAt <= Delay;

    private string? CurrentTransition(ClusterSnapshot cluster, DateTimeOffset now) =>
        cluster.Transition?.Why.TrimEnd('.') ?? (IsInTransition(cluster, now) ? transitionText : null);

    private Run? FaultOf(ClusterSnapshot cluster, GroupSnapshot group, Handover handover, DateTimeOffset now)
    {
        if (handover.Fault is { } problem && !problem.Is(nameof(ClusterHealthMessages.HealthServiceProbeFailed)))
            return Of(RunKind.Fault, problem.Brief(), now, problem.Title is null ? null : problem.Sentence);
        if (AddressRecorder.IsCutOff(cluster) && handover.Last != cluster.Node) return null;
        if (ClientProblems.Isolation(cluster) is { } isolation) return Of(RunKind.Fault, isolation.Sentence, now);
        return cluster.Nodes.FirstOrDefault(node => node.Name == handover.Last) switch
        {
            null => null,
            { State: NodeState.Dead or NodeState.HalfConnected } node =>
                Of(RunKind.Fault, OutageNodeUnreachable(node.Name).Text, now),
            { SilentSince: not null } node =>
                Of(RunKind.Fault, EarlyTakeoverMessages.OutageNodeSilent(node.Name).Text, now),
            // The recovery from a reboot within the deadtime looks like a failback.
            var node when handover.HasEnded && node.Generation > generations.GetValueOrDefault(node.Name, long.MaxValue)
                => Of(RunKind.Fault, OutageNodeRestarted(node.Name).Text, now),
            var node => ResourceFault(cluster, group, node.Name, now)
                ?? (cluster.Checks.FirstOrDefault(check => check.Group == group.Id
                    && check.Nodes.Any(on => on.Node == node.Name && on.State == CheckState.Unhealthy)) is { } failed
                    ? Of(RunKind.Fault, CandidateCheckFailing(node.Name, failed.Id).Text, now,
                        CurrentTransition(cluster, now)) : null),
        };
    }

    // Work is planned only while the command that explains it is in progress.
    private Run StopOf(ClusterSnapshot cluster, GroupSnapshot group, Handover handover, DateTimeOffset now)
    {
        if (handover is { Fault: { } symptom, HasEnded: false }) return Of(RunKind.Remark, symptom.Brief(), now);
        var state = cluster.Nodes.FirstOrDefault(node => node.Name == handover.Last)?.State;
        var kind = group.State is GroupState.Failed or GroupState.Blocked ? RunKind.Remark
            : state == NodeState.Leaving || (state == NodeState.Left && handover.HasEnded) ? RunKind.Ordered
            : IsInTransition(cluster, now) ? transitionKind : RunKind.Remark;
        return Of(kind,
            CurrentTransition(cluster, now) ?? OutageGroupStopped(ServiceName.Of(group), group.Reason).Text, now);
    }
}
