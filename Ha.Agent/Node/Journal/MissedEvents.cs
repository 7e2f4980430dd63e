using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.State;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.Node.Journal;

/// <summary>
/// Fetches the events that this node missed while down or partitioned, so that all journals agree. In each new view it
/// sends its known events to the members, which return the rest in pages. Runs on its own thread, because it reads from
/// disk.
/// </summary>
/// <param name="others">The other members of the present view.</param>
internal sealed class MissedEvents(
    EventJournal journal, string localNode, Func<IEnumerable<string>> others, Func<ClusterInput, bool> post)
    : IDisposable
{
    /// <summary>How far back journals are compared.</summary>
    private const int Window = 3000;

    private const int Page = 100;
    private const int MaxPages = Window / Page;
    private const int MaxWaiting = 64;

    // Lets events sent just before the view change arrive first.
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    // An exchange is over after this much silence.
    private static readonly TimeSpan Over = TimeSpan.FromSeconds(5);

    // Cached, so that the disk is not read for each page while groups move.
    private readonly List<JournalEntry> newest = [];
    private readonly ConcurrentQueue<SideMessageReceived> received = new();
    private readonly AutoResetEvent work = new(initialState: false);
    private readonly ConcurrentDictionary<string, bool> fetched = new(StringComparer.Ordinal);
    private readonly Dictionary<string, int> pages = new(StringComparer.Ordinal);
    private Thread? thread;
    private volatile bool wanted;
    private volatile bool closed;

    public void Start() => thread = BackgroundThread.Start("missed events", Work);

    /// <summary>Called by the loop for a live event; false if it has just been fetched.</summary>
    public bool IsNew(ClusterEvent happened)
    {
        if (happened.Node == localNode && happened.Kind == EventKind.ViewInstalled)
        {
            wanted = true;
            work.Set();
        }

        return !fetched.ContainsKey(happened.Id);
    }

    /// <summary>Called by the loop with a peer's request or response.</summary>
    public void Receive(SideMessageReceived incoming)
    {
        if (received.Count >= MaxWaiting) return;
        received.Enqueue(incoming);
        work.Set();
    }

    public void Dispose()
    {
        closed = true;
        work.Set();
        thread?.Join(TimeSpan.FromSeconds(1));
    }

    private void Work()
    {
        while (!closed)
        {
            if (!work.WaitOne(newest.Count > 0 ? Over : Timeout.InfiniteTimeSpan)) newest.Clear();
            try
            {
                if (wanted && !closed)
                {
                    Thread.Sleep(Pause);
                    wanted = false;
                    fetched.Clear();
                    pages.Clear();
                    foreach (var other in others()) Request(other);
                }

                while (!closed && received.TryDequeue(out var incoming)) Take(incoming);
            }
            catch (StateException)
            {
                // The journal reports disk errors itself, and the next view retries.
            }
        }
    }

    private void Take(SideMessageReceived received)
    {
        var message = MissedEventsJson.Default.MissedEventsMessage.ParseOrDefault(received.Text);
        if (message?.Known is { } known) Respond(received.Peer, known, message.Since);
        else if (message?.Events is { IsDefault: false } events) Keep(received.Peer, events);
    }

    private void Request(string peer)
    {
        var (known, since) = ReadKnown();
        Send(peer, new MissedEventsMessage { Known = known.Describe(), Since = since });
    }

    private void Respond(string peer, IReadOnlyDictionary<string, string> known, DateTimeOffset? since)
    {
        ImmutableArray<ClusterEvent> missing = [.. Newest().Select(static entry => entry.Event)
            .Where(logged => logged.Node != peer && (since is null || logged.At >= since))
            .Where(logged => !KnownEvents.Has(known, logged)).Take(Page)];
        if (!missing.IsEmpty) Send(peer, new MissedEventsMessage { Events = missing });
    }

    private void Keep(string peer, ImmutableArray<ClusterEvent> events)
    {
        var (known, _) = ReadKnown();
        var kept = 0;
        foreach (var one in events)
        {
            if (one.Node == localNode || !known.Add(one)) continue;
            fetched[one.Id] = true;
            journal.Append(one, wasMissed: true);
            kept++;
        }

        var requested = pages.GetValueOrDefault(peer) + 1;
        pages[peer] = requested;
        if (kept > 0 && requested < MaxPages) Request(peer);
    }

    // Events older than the compared window may be present already, so they are not requested.
    private (KnownEvents Known, DateTimeOffset? Since) ReadKnown()
    {
        var known = new KnownEvents();
        foreach (var entry in Newest()) known.Add(entry.Event);
        return (known, newest.Count < Window ? null : newest.Find(static entry => !entry.WasMissed)?.Event.At);
    }

    private List<JournalEntry> Newest()
    {
        var before = Math.Max(0, journal.LastPosition - Window);
        newest.RemoveAll(entry => entry.Position <= before);
        while (journal.Read(newest.Count > 0 ? newest[^1].Position : before, Window) is { IsEmpty: false } page)
            newest.AddRange(page);
        return newest;
    }

    private void Send(string peer, MissedEventsMessage message) => post(new SendSideMessage(peer,
        PeerTopics.MissedEvents, JsonSerializer.Serialize(message, MissedEventsJson.Default.MissedEventsMessage)));
}

/// <summary>A request with the known events, or a response with the missing ones.</summary>
internal sealed record MissedEventsMessage
{
    /// <summary>Request: the sender's events by node and generation (<see cref="KnownEvents"/>).</summary>
    public Dictionary<string, string>? Known { get; init; }

    /// <summary>Request: excludes older events.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>Response: the missing events, oldest first.</summary>
    public ImmutableArray<ClusterEvent>? Events { get; init; }
}

[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(MissedEventsMessage))]
internal sealed partial class MissedEventsJson : JsonSerializerContext;
