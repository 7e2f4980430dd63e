using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Serialization;
using Ha.Agent.State;

namespace Ha.Agent.Journal;

/// <summary>
/// Fetches what happened while this node was away or cut off, so that every node's journal tells the same story: in
/// each new view the other members are told which events are known here, and answer with those that are not, a page at
/// a time. On a thread of its own, for journals are read from disk.
/// </summary>
/// <param name="journal">This node's journal.</param>
/// <param name="localNode">Name of this node.</param>
/// <param name="others">The other members of the present view.</param>
/// <param name="post">Hands an input to the engine.</param>
internal sealed class MissedEvents(
    EventJournal journal, string localNode, Func<IEnumerable<string>> others, Func<ClusterInput, bool> post)
    : IDisposable
{
    /// <summary>What these messages are about.</summary>
    public const string Topic = "missedEvents";

    /// <summary>How far back journals are compared.</summary>
    private const int Window = 3000;

    private const int Page = 100;
    private const int MaxPages = Window / Page;
    private const int MaxWaiting = 64;

    // What was said just before the view was agreed on is still on its way then.
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    // After so long without a question or an answer none follows any more.
    private static readonly TimeSpan Over = TimeSpan.FromSeconds(5);

    // Each page is compared with all of them: they are read from the disk once, not while groups move for each page.
    private readonly List<JournalEntry> newest = [];
    private readonly ConcurrentQueue<SideMessageReceived> heard = new();
    private readonly AutoResetEvent work = new(initialState: false);
    private readonly ConcurrentDictionary<string, bool> fetched = new(StringComparer.Ordinal);
    private readonly Dictionary<string, int> pages = new(StringComparer.Ordinal);
    private Thread? thread;
    private volatile bool wanted;
    private volatile bool closed;

    /// <summary>Begins to work.</summary>
    public void Start()
    {
        thread = new Thread(Work) { IsBackground = true, Name = "missed events" };
        thread.Start();
    }

    /// <summary>Loop: an event came in the usual way; false when it was fetched a moment before.</summary>
    public bool IsNew(ClusterEvent happened)
    {
        if (happened.Node == localNode && happened.Kind == EventKind.ViewInstalled)
        {
            wanted = true;
            work.Set();
        }

        return !fetched.ContainsKey(happened.Id);
    }

    /// <summary>Loop: another node asks, or answers.</summary>
    public void Hear(SideMessageReceived told)
    {
        if (heard.Count >= MaxWaiting) return;
        heard.Enqueue(told);
        work.Set();
    }

    /// <inheritdoc/>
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
                    foreach (var other in others()) Ask(other);
                }

                while (!closed && heard.TryDequeue(out var told)) Take(told);
            }
            catch (StateException)
            {
                // A disk that cannot be read is told of by the journal itself; the next view asks again.
            }
        }
    }

    private void Take(SideMessageReceived told)
    {
        MissedEventsMessage? message;
        try
        {
            message = JsonSerializer.Deserialize(told.Text, MissedEventsJson.Default.MissedEventsMessage);
        }
        catch (JsonException)
        {
            // Of a version that this one does not know.
            return;
        }

        if (message?.Known is { } known) Answer(told.Peer, known, message.Since);
        else if (message?.Events is { IsDefault: false } events) Keep(told.Peer, events);
    }

    private void Ask(string peer)
    {
        var (known, since) = Look();
        Say(peer, new MissedEventsMessage { Known = known.Describe(), Since = since });
    }

    private void Answer(string peer, IReadOnlyDictionary<string, string> known, DateTimeOffset? since)
    {
        ImmutableArray<ClusterEvent> missing = [.. Newest().Select(static entry => entry.Event)
            .Where(one => one.Node != peer && (since is null || one.At >= since) && !KnownEvents.Has(known, one))
            .Take(Page)];
        if (!missing.IsEmpty) Say(peer, new MissedEventsMessage { Events = missing });
    }

    private void Keep(string peer, ImmutableArray<ClusterEvent> events)
    {
        var (known, _) = Look();
        var kept = 0;
        foreach (var one in events)
        {
            if (one.Node == localNode || !known.Add(one)) continue;
            fetched[one.Id] = true;
            journal.Append(one, wasMissed: true);
            kept++;
        }

        var asked = pages.GetValueOrDefault(peer) + 1;
        pages[peer] = asked;
        if (kept > 0 && asked < MaxPages) Ask(peer);
    }

    // What is older than the oldest that was looked at may be there or not: it is not asked for.
    private (KnownEvents Known, DateTimeOffset? Since) Look()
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

    private void Say(string peer, MissedEventsMessage message) => post(new SendSideMessage(peer, Topic,
        JsonSerializer.Serialize(message, MissedEventsJson.Default.MissedEventsMessage)));
}

/// <summary>A question (what is known) or an answer (what was missing).</summary>
internal sealed record MissedEventsMessage
{
    /// <summary>Question: the events that the asker has, by node and life (<see cref="KnownEvents"/>).</summary>
    public Dictionary<string, string>? Known { get; init; }

    /// <summary>Question: nothing older is asked for; null: everything.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>Answer: events that the asker does not have, oldest first.</summary>
    public ImmutableArray<ClusterEvent>? Events { get; init; }
}

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(MissedEventsMessage))]
internal sealed partial class MissedEventsJson : JsonSerializerContext;
