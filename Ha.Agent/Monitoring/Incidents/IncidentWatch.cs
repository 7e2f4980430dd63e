using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Loop;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Monitoring.Incidents;
using Ha.Core.Monitoring.Observations;
using Ha.Core.Primitives;

namespace Ha.Agent.Monitoring.Incidents;

/// <summary>
/// Runs the <see cref="IncidentTracker"/> on a thread of its own. The loop only queues snapshots, events and messages,
/// and does not wake this thread, so that tracking never competes with a failover.
/// </summary>
internal sealed class IncidentWatch : IDisposable
{
    private const int MaxQueued = 256;
    private const int MaxCharactersPerRound = 32 * 1024;
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    private readonly IncidentTracker tracker;
    private readonly IncidentOutbox outbox = new();
    private readonly Publication publication;
    private readonly IncidentFile file;
    private readonly Func<Reading?> readings;
    private readonly Func<ClusterInput, bool> post;
    private readonly DefectGuard guard;
    private readonly ConcurrentQueue<object> inputs = new();
    private readonly Queue<IncidentState> unsent = new();
    private readonly ManualResetEvent closed = new(initialState: false);
    private readonly Thread thread;
    private volatile Published published = new(new([], null), [], [], [], Version: 1);
    private ClusterSnapshot? observed;
    private (DateTimeOffset Wall, long Timestamp) roundAt = (DateTimeOffset.UtcNow, Stopwatch.GetTimestamp());
    private int sendingDebt;

    /// <param name="file">The stored incidents. The watch disposes of it.</param>
    /// <param name="readings">Takes the next result of the prober.</param>
    /// <param name="post">Hands events and messages to the engine.</param>
    public IncidentWatch(IncidentTracker tracker, IncidentFile file, Func<Reading?> readings, Publication publication,
        Func<ClusterInput, bool> post, Action<string> warn)
    {
        (this.tracker, this.file, this.publication, this.post) = (tracker, file, publication, post);
        this.readings = readings;
        guard = new DefectGuard("Incident tracking failed, so incidents and alerts may be incomplete", warn);
        if (file.Read() is var (stored, lastAlive))
            guard.Run(() => tracker.Restore(stored, lastAlive, file.HasRebooted, DateTimeOffset.UtcNow));
        thread = BackgroundThread.Start("incidents", Work);
    }

    public RecentIncidents Recent => published.Recent;

    /// <summary>Loop: adds the problems' start times and the timeline's present state to a snapshot.</summary>
    public ClusterSnapshot Complete(ClusterSnapshot snapshot)
    {
        var current = published;
        return snapshot with
        {
            ProblemStarts = current.Starts, ServedElsewhere = current.Served, Outages = current.Outages,
            IncidentsVersion = current.Version,
        };
    }

    /// <summary>Loop: takes a published snapshot.</summary>
    public void Observe(ClusterSnapshot snapshot) => Enqueue(snapshot);

    /// <summary>Loop: takes an event of any node.</summary>
    public void Observe(ClusterEvent happened)
    {
        if (IncidentTracker.Uses(happened.Kind)) Enqueue(new Arrival(happened, DateTimeOffset.UtcNow));
    }

    /// <summary>Loop: takes a message of another node's tracker.</summary>
    public void Receive(SideMessageReceived message) => Enqueue(message);

    public void Dispose()
    {
        closed.Set();
        if (thread.Join(4 * Interval)) closed.Dispose();
        file.Dispose();
    }

    // Snapshots get only half of the queue, because the latest one is read anyway.
    private void Enqueue(object input)
    {
        if (inputs.Count < (input is ClusterSnapshot ? MaxQueued / 2 : MaxQueued)) inputs.Enqueue(input);
    }

    private void Work()
    {
        Action round = Round;
        for (var isLast = false; !isLast;)
        {
            isLast = closed.WaitOne(LoopClocks.UntilPoll(Interval));
            guard.Run(round);
        }
    }

    private void Round()
    {
        var latest = publication.Current?.Snapshot;
        while (inputs.TryDequeue(out var input)) Take(input);
        if (latest is not null && !(latest.TakenAt <= observed?.TakenAt)) Take(latest);
        while (readings() is { } reading) tracker.Observe(reading);
        var now = DateTimeOffset.UtcNow;
        if ((now - roundAt.Wall - Stopwatch.GetElapsedTime(roundAt.Timestamp)).Duration() > IncidentTracker.Stall)
            tracker.NoteClockStep();
        roundAt = (now, Stopwatch.GetTimestamp());
        foreach (var report in tracker.Update(now)) post(report);
        var messages = unsent.Count == 0 ? outbox.Take(tracker, now) : [];
        foreach (var message in messages) unsent.Enqueue(message);
        var hasChanged = !tracker.IsIdle && Publish();
        if (observed?.View is not null && (hasChanged || messages.Count > 0 || closed.WaitOne(0)))
            file.Write(tracker.Stored);
        Send();
    }

    private void Take(object input)
    {
        switch (input)
        {
            case ClusterSnapshot snapshot:
                tracker.Observe(observed = snapshot, snapshot.TakenAt);
                break;
            case Arrival(var happened, var at):
                tracker.Observe(happened, at);
                break;
            case SideMessageReceived message when Parse(message.Text) is { } state:
                tracker.Receive(message.Peer, state);
                break;
        }
    }

    private static IncidentState? Parse(string text) => IncidentJson.Default.IncidentState.ParseOrDefault(text);

    private bool Publish()
    {
        var (before, starts) = (published, tracker.ProblemStarts);
        if (tracker.Version == before.Version && starts.SequenceEqual(before.Starts)
            && tracker.ServedElsewhere.SequenceEqual(before.Served) && tracker.LastingOutages == before.Outages)
            return false;
        var state = tracker.Own;
        published = new(new([.. state.Incidents.Reverse()], state.ObservedFrom), starts, tracker.ServedElsewhere,
            tracker.LastingOutages, tracker.Version);
        publication.Renew();
        return true;
    }

    // Paced, because these messages share the links with heartbeats.
    private void Send()
    {
        sendingDebt = Math.Max(0, sendingDebt - MaxCharactersPerRound);
        while (sendingDebt < MaxCharactersPerRound && unsent.TryPeek(out var next))
        {
            var text = JsonSerializer.Serialize(next, IncidentJson.Default.IncidentState);
            var message = new SendSideMessage(peer: null, PeerTopics.Observations, text);
            if (!message.IsTooLong && !post(message)) return;
            sendingDebt += text.Length;
            unsent.Dequeue();
        }
    }

    private sealed record Arrival(ClusterEvent Event, DateTimeOffset At);

    private sealed record Published(RecentIncidents Recent, ImmutableArray<ProblemStart> Starts,
        ImmutableArray<ServedAddress> Served, ImmutableArray<ServiceOutage> Outages, long Version);
}
