namespace Ha.Core.Monitoring.Observations;

/// <summary>Owns the tracks of all nodes. Each node writes only its own, so the logs merge by union.</summary>
internal sealed class ObservationLog(string localNode)
{
    /// <summary>The track of a service is dropped this long after its last run, because there can be thousands.
    /// </summary>
    public static readonly TimeSpan ServiceRetention = TimeSpan.FromHours(1);

    private const int MaxRuns = 48;

    private readonly Dictionary<(string Observer, string Subject), Track> tracks = [];
    private readonly Dictionary<(string Subject, RunKind Kind), DateTimeOffset> unconfirmed = [];
    private readonly Dictionary<(string Observer, long Generation), DateTimeOffset> contacts = [];
    private long generation;

    /// <summary>The local node's tracks. One that has not changed stays the same instance.</summary>
    public IEnumerable<Track> Own => tracks.Values.Where(track => track.Observer == localNode);

    public IEnumerable<Track> Others => tracks.Values.Where(track => track.Observer != localNode);

    /// <summary>All tracks. Each lasts until the last contact with its observer, who would have reported a change.
    /// </summary>
    public IEnumerable<Track> All => tracks.Values.Select(track => track with
    {
        Until = Period.Later(track.Until, contacts.GetValueOrDefault((track.Observer, track.Generation))),
    });

    public Track? Find(string subject) => tracks.GetValueOrDefault((localNode, subject));

    public Run? OpenRun(string subject, RunKind kind) =>
        Find(subject)?.Runs.LastOrDefault(run => run.Kind == kind && run.To is null);

    /// <summary>Begins the track of a subject that is observed from now on.</summary>
    public void Begin(string subject, DateTimeOffset now) =>
        tracks.TryAdd((localNode, subject), new(localNode, generation, subject, now, now, []));

    /// <summary>Makes a run the open one of its kind, unless an equal one is open already.</summary>
    /// <param name="next">Null if no run of this kind lasts.</param>
    /// <param name="endedAt">When the former run ended.</param>
    public void Set(string subject, RunKind kind, Run? next, DateTimeOffset endedAt)
    {
        if (unconfirmed.Remove((subject, kind), out var since)) endedAt = Period.Earlier(endedAt, since);
        var open = OpenRun(subject, kind);
        if ((open is null, open?.On, open?.Cause) == (next is null, next?.On, next?.Cause)) return;
        if (open is not null) Put(subject, open with { To = Period.Later(open.From, endedAt) });
        if (next is not null) Put(subject, next);
    }

    /// <summary>Adds a run, or replaces the one with the same kind, node and start.</summary>
    public void Put(string subject, Run run)
    {
        var track = Find(subject) ?? new(localNode, generation, subject, default, default, []);
        var runs = track.Runs.RemoveAll(known => (known.Kind, known.On, known.From) == (run.Kind, run.On, run.From));
        // The last time at which the subject ran stays, because it dates an outage that still lasts.
        var kept = runs.LastOrDefault(static known => known.Kind == RunKind.Running);
        if (runs.Length >= MaxRuns
            && runs.Where(known => known.To is not null && known != kept).MinBy(static known => known.To) is { } oldest)
        {
            runs = runs.Remove(oldest);
            track = track with { CompleteFrom = Period.Later(track.CompleteFrom, oldest.To!.Value) };
        }

        tracks[(localNode, subject)] = track with { Runs = runs.Add(run) };
    }

    /// <summary>The open run cannot be confirmed. If it turns out to have ended, it ended at this time.</summary>
    public void Doubt(string subject, RunKind kind, DateTimeOffset since) => unconfirmed.TryAdd((subject, kind), since);

    /// <summary>The agent has not run in a period, so it knows nothing of what ran meanwhile.</summary>
    public void NoteStall(Period stall)
    {
        NoteAbsence(stall);
        foreach (var track in Own.ToList()) Set(track.Subject, RunKind.Running, next: null, stall.From);
    }

    /// <summary>The host has run without its agent, and may have gone on serving what it held.</summary>
    public void NoteAbsence(Period absence)
    {
        foreach (var track in Own.Where(track => OpenRun(track.Subject, RunKind.Running)?.On == localNode).ToList())
            Put(track.Subject, new(RunKind.Stalled, localNode, absence.From, absence.To));
    }

    /// <summary>Continues the log of a run of the agent that has observed nothing since a time.</summary>
    /// <param name="mayHaveLasted">The kinds whose runs continue if the next observation agrees with them.</param>
    public void Restore(IEnumerable<Track> stored, DateTimeOffset since, Predicate<RunKind> mayHaveLasted)
    {
        foreach (var track in stored) Merge(track);
        foreach (var track in Own.ToList())
        {
            foreach (var run in track.Runs.Where(static run => run.To is null))
            {
                // A success outweighs all else, so it ends where it was stored, and not at the last sign of life.
                if (mayHaveLasted(run.Kind) && (run.Kind != RunKind.Running || run.On == localNode))
                    Doubt(track.Subject, run.Kind, since);
                else if (run.Kind is RunKind.Served or RunKind.Claimed)
                    Set(track.Subject, run.Kind, next: null, track.Until);
                else Set(track.Subject, run.Kind, next: null, since);
            }
        }
    }

    /// <summary>Evidence about the past is lost, so the outages that are recorded until this time are final.</summary>
    public void Freeze(DateTimeOffset until)
    {
        foreach (var track in Own.Where(track => track.CompleteFrom < until).ToList())
            tracks[(localNode, track.Subject)] = track with { CompleteFrom = until };
    }

    public void Clear()
    {
        foreach (var track in Own.ToList()) tracks.Remove((localNode, track.Subject));
        unconfirmed.Clear();
    }

    /// <summary>Takes a track from its observer, or from the disk.</summary>
    /// <returns>Whether it has news.</returns>
    public bool Merge(Track track)
    {
        var known = tracks.GetValueOrDefault((track.Observer, track.Subject));
        tracks[(track.Observer, track.Subject)] = track;
        return known?.Generation != track.Generation || !known.Runs.SequenceEqual(track.Runs);
    }

    /// <summary>Notes until when each observer has been in contact.</summary>
    public void NoteContacts(ClusterSnapshot cluster, DateTimeOffset now)
    {
        generation = cluster.Generation;
        contacts[(localNode, generation)] = now;
        foreach (var node in cluster.Nodes)
        {
            if (node.IsLocal) continue;
            contacts[(node.Name, node.Generation)] =
                node is { State: NodeState.Online or NodeState.Leaving, SilentSince: null, HostRespondedAt: null }
                    ? now : node.SilentSince ?? node.LastHeardAt ?? default;
        }
    }

    /// <summary>Drops the tracks of what no longer exists.</summary>
    public void Trim(ClusterSnapshot cluster, DateTimeOffset now)
    {
        var groups = Subjects.Groups(cluster);
        HashSet<string> subjects =
        [
            Subjects.Work, .. groups.Select(static group => Subjects.Causes(group.Id)),
            .. groups.SelectMany(Subjects.Of).Select(static target => target.Subject),
        ];
        foreach (var (key, track) in tracks.ToList())
        {
            var isRemoved = !cluster.Nodes.Any(node => node.Name == track.Observer);
            if (isRemoved) Freeze(now);
            if (isRemoved || (Subjects.IsService(track.Subject)
                ? track.Runs.All(run => now - run.To > ServiceRetention) : !subjects.Contains(track.Subject)))
                tracks.Remove(key);
            else if (track.Observer == localNode && track.Generation != generation)
                tracks[key] = tracks[key] with { Generation = generation };
        }

        var observers = tracks.Values.Select(static track => (track.Observer, track.Generation)).ToHashSet();
        foreach (var former in contacts.Keys.Where(observer => !observers.Contains(observer)).ToList())
            contacts.Remove(former);
    }
}
