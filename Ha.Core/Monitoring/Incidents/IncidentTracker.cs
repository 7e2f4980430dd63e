using Ha.Core.Driver;
using Ha.Core.Monitoring.Health;

namespace Ha.Core.Monitoring.Incidents;

/// <summary>
/// Turns one node's snapshots into outages and incidents. Every node records what it observes; the leader combines the
/// records and writes the incidents, and the others keep copies. The tracker affects no decision of the engine.
/// </summary>
/// <param name="deadping">The silence after which a ping node is down.</param>
public sealed class IncidentTracker(string localNode, TimeSpan deadping)
{
    /// <summary>The subject of the events that report critical incidents.</summary>
    public const string EventSubject = "cluster-health";

    /// <summary>A virtual IP outlasts a stall that is shorter than this or than the deadtime.</summary>
    private static readonly TimeSpan MinStall = TimeSpan.FromSeconds(2);

    /// <summary>A drill ends after this time even if the event of its end is lost.</summary>
    private static readonly TimeSpan MaxDrill = TimeSpan.FromMinutes(5);

    /// <summary>Within this time, a leader has seen every gap that a follower has seen.</summary>
    private static readonly TimeSpan LeaderDelay = TimeSpan.FromSeconds(10);

    /// <summary>All delays of the tracker end within this time after an input. It then does no work.</summary>
    private static readonly TimeSpan Activity = TimeSpan.FromSeconds(25);

    /// <summary>A restarted agent finds failed servers and its other problems again within this time.</summary>
    private static readonly TimeSpan Rediscovery = TimeSpan.FromSeconds(15);

    private readonly TimelineRecorder recorder = new(localNode, new OutageCauses(deadping));
    private readonly Leadership leadership = new(localNode);
    private readonly ActiveProblems problems = new();
    private readonly ClientResets resets = new();
    private readonly IncidentStore store = new();
    private readonly PeerTimelines others = new();
    private List<ActiveProblem> active = [];
    private HashSet<string> critical = [];
    private ClusterSnapshot? latest;
    private DateTimeOffset? observedFrom;
    private DateTimeOffset updatedAt;
    private DateTimeOffset restartedAt;
    private DateTimeOffset activeUntil;
    private bool hasInput;
    private bool isClosing;
    private bool mayHaveDuplicates;

    /// <summary>Increases whenever an incident changes, and when a service is first observed.</summary>
    public long Version => store.Version + (observedFrom is null ? 0 : 1);

    /// <summary>Whether the last update had nothing to do.</summary>
    public bool IsIdle { get; private set; }

    /// <summary>Increases whenever members are added, who then need the whole <see cref="State"/>.</summary>
    public int Joins => leadership.Joins;

    /// <summary>Whether this node writes the incidents.</summary>
    public bool IsLeader => leadership.Leader == localNode;

    /// <summary>Everything that other nodes may need. The local timeline comes first.</summary>
    public IncidentState State =>
        new([recorder.Timeline, .. others.All], store.Incidents, observedFrom, store.EvictedUntil);

    public StoredIncidents Stored => new(localNode, State, [.. recorder.Served],
        HasLeft: latest?.Nodes.Any(static node => node is { IsLocal: true, State: NodeState.Leaving }) == true);

    /// <summary>The start and the incident of each active problem.</summary>
    public ImmutableArray<ProblemStart> ProblemStarts
    {
        get
        {
            var recorded = store.Incidents.SelectMany(static incident => incident.Problems
                .Where(static entry => entry.EndedAt is null).Select(entry =>
                    new ProblemStart(entry.Problem.Id!, entry.StartedAt, incident.Id)
                    {
                        IsPlanned = incident.Kind != IncidentKind.Failure,
                    })).ToLookup(static start => start.Id);
            return [.. active.Select(entry => recorded[entry.Problem.Id!].FirstOrDefault()
                ?? new(entry.Problem.Id!, entry.Since, null) { IsPlanned = entry.Problem.IsPlanned })];
        }
    }

    /// <summary>Continues from the state of the agent's previous run. Call it before anything else.</summary>
    /// <param name="lastAlive">When that run is last known to have observed the cluster.</param>
    /// <param name="hasRebooted">Whether the machine has restarted too.</param>
    public void Restore(StoredIncidents stored, DateTimeOffset lastAlive, bool hasRebooted)
    {
        Receive(stored.Node, stored.State);
        restartedAt = lastAlive;
        if (stored.State.Timelines.FirstOrDefault(timeline => timeline.Node == localNode) is not { } own) return;
        var isOwn = stored.Node == localNode;
        recorder.Restore(own, isOwn ? stored.Served : [], new Interruption(
            isOwn ? Period.Later(own.ObservedUntil, lastAlive) : own.ObservedUntil, hasRebooted || stored.HasLeft));
    }

    /// <summary>Merges the state that another node has sent.</summary>
    public void Receive(string node, IncidentState state)
    {
        hasInput = true;
        foreach (var timeline in state.Timelines.Where(timeline => timeline.Node != localNode))
        {
            if (others.Add(timeline, isFromOwner: timeline.Node == node)) leadership.Add(timeline);
        }

        if (!(observedFrom <= state.ObservedFrom)) observedFrom = state.ObservedFrom ?? observedFrom;
        var before = store.Version;
        store.Merge(state, winsTies: node == leadership.Leader);
        mayHaveDuplicates |= store.Version != before;
    }

    public static bool Uses(EventKind kind) => kind is EventKind.DrillBegan or EventKind.DrillEnded
        or EventKind.LoopStalled or EventKind.TransitionStarted or EventKind.EarlyTakeoverEnded
        or EventKind.ClientsTold or EventKind.ClientsDrained or EventKind.NetworkChanged
        or EventKind.TransitionAborted or EventKind.ConditionAwaited or EventKind.NodeRestarted;

    /// <summary>Takes an event of any node.</summary>
    /// <param name="now">When it arrived.</param>
    public void Observe(ClusterEvent happened, DateTimeOffset now)
    {
        hasInput = true;
        if (happened.Kind == EventKind.NodeRestarted) restartedAt = now;
        if (happened.Kind == EventKind.TransitionStarted)
        {
            recorder.Transition(happened, now);
        }
        else if (happened.Kind is EventKind.ClientsTold or EventKind.ClientsDrained)
        {
            // The failure of a node that drains causes no transition.
            var hasFailed = latest?.Nodes.Any(node => node.Name == happened.Subject && node.State == NodeState.Dead);
            resets.Observe(happened, recorder.IsTransitionPlanned && hasFailed != true, now);
        }
        else if (happened.Fact(Message.CodeKey) == Message.CodeOf(nameof(MoveMessages.MoveUndone)))
        {
            if (latest is not null && happened.Fact("target") is { } target)
                recorder.UndoMove(latest, happened.Fact("groups")?.Split(','), target, now);
        }
        else if (DrillReport.Of(happened) is { } drill)
        {
            recorder.Drill(new(drill.StartedAt, drill.EndedAt + IncidentGrouping.Quiet ?? drill.StartedAt + MaxDrill));
        }
        else if (latest is not null && FindAbsence(happened, latest) is { } absence)
        {
            recorder.Stall(latest, new(now - absence, now));
            leadership.Stall();
        }

        if (latest is null || Lapse.Of(happened, latest, now) is not { } lapse) return;
        recorder.Note(latest, lapse);
        // No snapshot need follow the end of an isolation.
        if (lapse.IsIsolation) Observe(latest, now);
    }

    /// <summary>Takes a snapshot. Call it for each new one, so that short outages are measured.</summary>
    public void Observe(ClusterSnapshot cluster, DateTimeOffset now)
    {
        (latest, hasInput) = (cluster, true);
        if (cluster.View is { } view) Record(cluster, view, now);
    }

    /// <summary>Updates the incidents from what was observed. Call it several times a second.</summary>
    /// <returns>The events to raise.</returns>
    public IReadOnlyList<ShellReported> Update(DateTimeOffset now)
    {
        if (latest is not { View: { } view } cluster) return [];
        // A step of the clock is an input too.
        if (hasInput || recorder.IsDrill(now) || !new Period(updatedAt, updatedAt + Activity).Contains(now))
            (activeUntil, hasInput) = (now + Activity, false);
        updatedAt = now;
        IsIdle = now > activeUntil && !isClosing;
        if (IsIdle)
        {
            recorder.Continue(now, leadership.VouchesFrom);
            return [];
        }

        Record(cluster, view, now);
        recorder.Trim(now);
        if (others.Update(cluster, now)) recorder.Freeze(now);
        active = problems.Update(cluster, recorder.Timeline.Gaps, now);
        if (IsLeader) Revise(cluster, now);
        else if (others.Of(leadership.Leader ?? "")?.Term is { } term)
            recorder.Yield(term with { To = now - LeaderDelay });
        isClosing = store.Incidents.Any(static incident => incident is { EndedAt: not null, IsClosed: false });
        return CriticalChanges();
    }

    // The time until now for which this node cannot vouch that its clients were served.
    private TimeSpan? FindAbsence(ClusterEvent happened, ClusterSnapshot cluster) => happened.Kind switch
    {
        EventKind.EarlyTakeoverEnded when happened.Subject == localNode => Lapse.DurationOf(happened, "silenceMs"),
        EventKind.NetworkChanged when happened.Node == localNode => Lapse.DurationOf(happened, "isolationMs"),
        EventKind.LoopStalled when happened.Node == localNode && Lapse.DurationOf(happened, "stallMs") is { } stall
            && stall >= MinStall
            && cluster.Nodes.Any(node => node.IsLocal && node.DeadtimeMs <= stall.TotalMilliseconds) => stall,
        _ => null,
    };

    private void Record(ClusterSnapshot cluster, ViewSnapshot view, DateTimeOffset now)
    {
        if (recorder.DropFuture(now)) leadership.Stall();
        recorder.Observe(cluster, node => node == localNode || others.Of(node) is not null, now);
        leadership.Observe(cluster, view, now);
        recorder.Continue(now, leadership.VouchesFrom);
        if (observedFrom is null && recorder.Served.Any()) observedFrom = now;
    }

    private void Revise(ClusterSnapshot cluster, DateTimeOffset now)
    {
        List<NodeTimeline> timelines = [recorder.Timeline, .. others.Comparable(cluster)];
        var revision = new IncidentRevision(store.Incidents, cluster, Outages.DrillsOf(timelines), now)
        {
            IsAfterRestart = (now - restartedAt).Duration() < Rediscovery,
        };
        var isSettled = !leadership.IsSettling;
        if (isSettled && mayHaveDuplicates) revision.MergeDuplicates();
        mayHaveDuplicates &= !isSettled;
        var unassigned = revision.Update(active);
        if (isSettled)
        {
            var horizon = Period.Later(store.EvictedUntil, timelines.Max(static timeline => timeline.CompleteFrom));
            // A minority's open gap becomes an outage only once the other nodes could have refuted it.
            var isMinority = Standstill.IsMinority(cluster);
            revision.Apply(Outages.Of(timelines[0], timelines[1..]).FindAll(gap => !isMinority || gap.To is not null),
                Period.IsFuture(horizon, now) ? now - TimelineRecorder.Revisable : horizon);
            foreach (var problem in unassigned) revision.Add(problem);
            foreach (var split in SplitBrains.Of(timelines, cluster)) revision.AddEnded(split);
            foreach (var reset in resets.Recent(now)) revision.AddReset(reset);
        }

        store.Commit(revision.Finish(mayAlert: isSettled));
    }

    // Followers keep the set too, so that a new leader reports the recovery and does not repeat the failure.
    private List<ShellReported> CriticalChanges()
    {
        var before = critical;
        critical = [.. store.Incidents.Where(IncidentSummary.IsCritical).Select(static incident => incident.Id)];
        if (!IsLeader) return [];
        return
        [
            .. store.Incidents.Where(incident =>
                    critical.Contains(incident.Id) != incident.MergedIds.Append(incident.Id).Any(before.Contains))
                .Select(incident => critical.Contains(incident.Id)
                    ? Event(EventKind.CheckFailed, EventSeverity.Critical,
                        IncidentMessages.IncidentCritical(incident.Id, incident.Title, incident.Effect))
                    : Event(EventKind.CheckRecovered, EventSeverity.Info,
                        IncidentMessages.IncidentRecovered(incident.Id, incident.Effect))),
        ];
    }

    private static ShellReported Event(EventKind kind, EventSeverity severity, Message message) =>
        new() { Kind = kind, Severity = severity, Subject = EventSubject, Message = message };
}
