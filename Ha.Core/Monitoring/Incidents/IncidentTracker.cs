using Ha.Core.Driver;
using Ha.Core.Monitoring.Observations;

namespace Ha.Core.Monitoring.Incidents;

/// <summary>
/// Turns one node's observations into incidents. Every node appends what it sees to its log and sends that to the
/// others. One of them writes the incidents, and the others keep copies. The tracker affects no decision of the engine.
/// </summary>
public sealed class IncidentTracker
{
    /// <summary>The subject of the events that report critical incidents.</summary>
    public const string EventSubject = "cluster-health";

    /// <summary>After a longer time between two updates, this node knows nothing about that time.</summary>
    public static readonly TimeSpan Stall = TimeSpan.FromSeconds(2);

    /// <summary>A drill ends after this time even if the event of its end is lost.</summary>
    private static readonly TimeSpan MaxDrill = TimeSpan.FromMinutes(5);

    /// <summary>All delays of the tracker end within this time after an input. It then does no work.</summary>
    private static readonly TimeSpan Activity = TimeSpan.FromSeconds(25);

    /// <summary>A restarted agent finds failed servers and its other problems again within this time.</summary>
    private static readonly TimeSpan Rediscovery = TimeSpan.FromSeconds(15);

    private readonly string localNode;
    private readonly ObservationLog log;
    private readonly AnsweredClients clients;
    private readonly AddressRecorder addresses;
    private readonly ServiceRecorder services;
    private readonly GroupCauses causes;
    private readonly IncidentWriter writer;
    private readonly ActiveProblems problems = new();
    private readonly ClientResets resets = new();
    private readonly IncidentStore store = new();
    private readonly Queue<Reading> readings = new();
    private List<ActiveProblem> active = [];
    private HashSet<string> critical = [];
    private ClusterSnapshot? latest;
    private DateTimeOffset? observedFrom;
    private DateTimeOffset? aliveAt;
    private DateTimeOffset restartedAt;
    private DateTimeOffset activeUntil;
    private bool hasInput;
    private bool isClosing;
    private bool clocksDiffered;

    public IncidentTracker(string localNode)
    {
        (this.localNode, log, writer) = (localNode, new(localNode), new(localNode));
        (clients, services, causes) = (new(log), new(log), new(log));
        addresses = new(log, clients);
    }

    /// <summary>Increases whenever an incident changes, and when a service is first observed.</summary>
    public long Version => store.Version + (observedFrom is null ? 0 : 1);

    /// <summary>Whether the last update had nothing to do.</summary>
    public bool IsIdle { get; private set; }

    /// <summary>Increases whenever the members need the whole of <see cref="Own"/>.</summary>
    public int Joins => writer.Joins;

    public bool IsWriter => writer.Name == localNode;

    /// <summary>The incidents, and this node's observations.</summary>
    public IncidentState Own => new(store.Incidents, observedFrom, store.EvictedUntil) { Tracks = [.. log.Own] };

    public StoredIncidents Stored => new(localNode, Own with { Tracks = [.. log.All] });

    /// <summary>The virtual IPs that this node sees served by a node that is no member.</summary>
    public ImmutableArray<ServedAddress> ServedElsewhere { get; private set; } = [];

    /// <summary>The outages of groups that last. It stays the same instance while they do not change.</summary>
    public ImmutableArray<ServiceOutage> LastingOutages { get; private set; } = [];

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

    public static bool Uses(EventKind kind) => kind is EventKind.DrillBegan or EventKind.DrillEnded
        or EventKind.TransitionStarted or EventKind.ClientsTold or EventKind.ClientsDrained
        or EventKind.NetworkChanged or EventKind.NodeRestarted;

    /// <summary>Continues from the state of the agent's previous run. Call it before anything else.</summary>
    /// <param name="lastAlive">When that run is last known to have observed the cluster.</param>
    /// <param name="hasRebooted">Whether the machine has restarted too.</param>
    public void Restore(StoredIncidents stored, DateTimeOffset lastAlive, bool hasRebooted, DateTimeOffset now)
    {
        Receive(stored.Node, stored.State with { Tracks = [] });
        restartedAt = now;
        if (stored.Node != localNode || Period.IsFuture(lastAlive, now)) return;
        log.Restore(stored.State.Tracks, lastAlive, kind => kind is RunKind.Ordered or RunKind.Maintenance
            || (!hasRebooted && kind is RunKind.Running or RunKind.Broken));
        if (!hasRebooted) log.NoteAbsence(new(Period.Earlier(lastAlive, now), now));
    }

    /// <summary>Merges the state that another node has sent.</summary>
    public void Receive(string node, IncidentState state)
    {
        var before = store.Version;
        foreach (var track in state.Tracks.Where(track => track.Observer == node))
        {
            hasInput |= log.Merge(track);
            writer.NoteObserver(track);
        }

        if (!(observedFrom <= state.ObservedFrom)) observedFrom = state.ObservedFrom ?? observedFrom;
        // Messages can cross a partition in one direction, and this side would end the problems of the other.
        if (latest?.View?.Members.Contains(node) != false) store.Merge(state, winsTies: node == writer.Name);
        hasInput |= store.Version != before;
    }

    /// <summary>The clock has been set, so the times of this node's observations mean nothing.</summary>
    public void NoteClockStep()
    {
        log.Clear();
        writer.NoteStall();
        (aliveAt, activeUntil, hasInput) = (null, default, true);
    }

    /// <summary>Takes a result of the prober. The next update records it.</summary>
    public void Observe(Reading reading)
    {
        readings.Enqueue(reading);
        hasInput |= reading.AnsweredAt is null;
    }

    /// <summary>Takes an event of any node.</summary>
    /// <param name="now">When it arrived.</param>
    public void Observe(ClusterEvent happened, DateTimeOffset now)
    {
        hasInput = true;
        if (happened.Kind == EventKind.NodeRestarted)
        {
            restartedAt = now;
        }
        else if (happened.Kind == EventKind.TransitionStarted)
        {
            causes.NoteTransition(happened, now);
        }
        else if (happened.Kind is EventKind.ClientsTold or EventKind.ClientsDrained)
        {
            // A returning node gets the events that it has missed.
            if (now - happened.At > Flapping.Quiet) return;
            // The failure of a node that drains causes no transition.
            var hasFailed = latest?.Nodes.Any(node => node.Name == happened.Subject && node.State == NodeState.Dead);
            resets.Observe(happened, causes.IsTransitionPlanned && hasFailed != true, now);
        }
        else if (DrillReport.Of(happened) is { } drill)
        {
            log.Put(Subjects.Work, new(RunKind.Drill, On: null, drill.StartedAt - GroupCauses.Delay,
                drill.EndedAt + Flapping.Quiet ?? drill.StartedAt + MaxDrill));
        }
        else if (latest is not null && happened.Node == localNode)
        {
            // The engine measures its isolation with the prober's search for neighbours.
            if (Past("isolationMs") is { } isolation) addresses.NoteIsolation(latest, isolation);
            if (Past("absenceMs") is { } absence) addresses.NoteAnnouncement(latest, absence);
        }

        Period? Past(string fact) => long.TryParse(happened.Fact(fact), CultureInfo.InvariantCulture, out var length)
            ? new(now.AddMilliseconds(-length), now) : null;
    }

    /// <summary>Takes a snapshot. Call it for each new one, so that short outages are measured.</summary>
    public void Observe(ClusterSnapshot cluster, DateTimeOffset now)
    {
        (latest, hasInput) = (cluster, true);
        NoteAlive(now);
        if (cluster.View is { } view) Record(cluster, view, now);
        else addresses.ObserveAlone(cluster, now);
    }

    /// <summary>Updates the incidents from what was observed. Call it several times a second.</summary>
    /// <returns>The events to raise.</returns>
    public IReadOnlyList<ShellReported> Update(DateTimeOffset now)
    {
        NoteAlive(now);
        var mayRefute = hasInput || readings.Count > 0;
        while (latest is not null && readings.TryDequeue(out var reading)) addresses.Observe(latest, reading);
        hasInput |= mayRefute && clients.Refute(localNode);
        if (latest is not { View: { } view } cluster)
        {
            LastingOutages = [];
            return [];
        }

        if (hasInput) (activeUntil, hasInput) = (now + Activity, false);
        IsIdle = now > activeUntil && !isClosing;
        log.NoteContacts(cluster, now);
        if (IsIdle) return [];

        Record(cluster, view, now);
        log.Trim(cluster, now);
        ServedElsewhere = [.. addresses.ServedElsewhere(cluster)];
        active = problems.Update(
            cluster, group => log.OpenRun(Subjects.Causes(group), RunKind.Ordered) is not null, now);
        // A peer's observations cannot be compared while its clock differs.
        var skewed = cluster.Nodes.Where(static node => node.ClockOffsetSeconds is not null)
            .Select(static node => node.Name).ToList();
        if (clocksDiffered && skewed is []) log.Freeze(now);
        clocksDiffered = skewed is not [];
        var outages = new Outages(cluster, log.All.Where(track => !skewed.Contains(track.Observer)), now);
        ImmutableArray<ServiceOutage> lasting = AddressRecorder.IsCutOff(cluster) ? [] : [.. outages.Lasting()];
        if (!IncidentStore.AreEqual(lasting, LastingOutages)) LastingOutages = lasting;
        if (IsWriter) Revise(cluster, outages, now);
        isClosing = store.Incidents.Any(incident => !incident.IsClosed
            && (incident.EndedAt is not null || incident.Kind == IncidentKind.Drill));
        return CriticalChanges();
    }

    private static ShellReported Event(EventKind kind, EventSeverity severity, Message message) =>
        new() { Kind = kind, Severity = severity, Subject = EventSubject, Message = message };

    private void NoteAlive(DateTimeOffset now)
    {
        if (aliveAt is { } last && now - last > Stall)
        {
            log.NoteStall(new(last, now));
            writer.NoteStall();
            hasInput = true;
        }
        else if (latest is not null && now - aliveAt > Stall / 2)
        {
            addresses.NoteShortStall(latest, new(aliveAt!.Value, now));
        }

        aliveAt = Period.Later(aliveAt ?? now, now);
    }

    private void Record(ClusterSnapshot cluster, ViewSnapshot view, DateTimeOffset now)
    {
        log.Set(Subjects.Work, RunKind.Maintenance,
            cluster.Maintenance ? new(RunKind.Maintenance, On: null, now) : null, now);
        addresses.Observe(cluster, causes, now);
        services.Observe(cluster, now);
        writer.Observe(cluster, view, now);
        observedFrom ??= log.Own.Any(static track => track.Periods(RunKind.Running).Any()) ? now : null;
    }

    private void Revise(ClusterSnapshot cluster, Outages outages, DateTimeOffset now)
    {
        var revision = new IncidentRevision(store.Incidents, cluster, outages.Drills, now)
        {
            IsAfterRestart = (now - restartedAt).Duration() < Rediscovery,
        };
        if (!writer.IsSettling) revision.RemoveDuplicates();
        var unassigned = revision.Update(active);
        if (!writer.IsSettling)
        {
            var horizon = Period.IsFuture(store.EvictedUntil, now) ? default : store.EvictedUntil;
            revision.Apply(outages.BySubject(clocksDiffered ? Period.Later(horizon, now - Activity) : horizon),
                mayLast: !ActiveProblems.KnowsOnlyItself(cluster));
            foreach (var problem in unassigned) revision.Add(problem);
            foreach (var split in SplitBrains.Of(outages, cluster, now)) revision.AddSplit(split);
            foreach (var reset in resets.Due(now)) revision.AddReset(reset);
        }

        store.Commit(revision.Finish(mayAlert: !writer.IsSettling));
    }

    // The other nodes keep the set too, so that a new writer reports the recovery and does not repeat the failure.
    private List<ShellReported> CriticalChanges()
    {
        var before = critical;
        critical = [.. store.Incidents.Where(IncidentSummary.IsCritical).Select(static incident => incident.Id)];
        if (!IsWriter) return [];
        return
        [
            .. store.Incidents.Where(incident =>
                    critical.Contains(incident.Id) != incident.MergedIds.Append(incident.Id).Any(before.Contains))
                .Select(incident => critical.Contains(incident.Id)
                    ? Event(EventKind.CheckFailed, EventSeverity.Critical,
                        IncidentMessages.IncidentCritical(incident.Id, incident.Title, incident.Effect))
                    : Event(EventKind.CheckRecovered, EventSeverity.Info,
                        IncidentMessages.IncidentRecovered(incident.Id, incident.Effect, critical.Count))),
        ];
    }
}
