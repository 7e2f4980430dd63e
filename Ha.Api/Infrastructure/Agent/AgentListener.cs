using Ha.Core.Contracts;

namespace Ha.Api.Infrastructure.Agent;

/// <summary>
/// One reader's mailbox for the agent's pushes. A slow reader blocks nothing: states overwrite each other, and events
/// beyond the capacity are dropped and flagged as lost.
/// </summary>
internal sealed class AgentListener(AgentClient agent, int eventCapacity, string[] topics) : IDisposable
{
    private readonly Lock gate = new();
    private const int MaxMessages = 64;
    private readonly Queue<JournalEntry> entries = new();
    private readonly Queue<PeerMessage> messages = new();
    private readonly SemaphoreSlim signal = new(0, 1);
    private bool lostEntries;
    private bool closed;

    /// <summary>Returns when something is in the mailbox, or after <paramref name="limit"/>.</summary>
    public Task WaitAsync(TimeSpan limit, CancellationToken cancel) => signal.WaitAsync(limit, cancel);

    /// <summary>Empties the mailbox.</summary>
    public AgentUpdates Take()
    {
        lock (gate)
        {
            var updates = new AgentUpdates(lostEntries, [.. entries], [.. messages]);
            entries.Clear();
            messages.Clear();
            lostEntries = false;
            return updates;
        }
    }

    /// <summary>Ends the current wait, or else the next one.</summary>
    public void Interrupt()
    {
        lock (gate) Wake();
    }

    internal void PostEntry(JournalEntry entry)
    {
        if (eventCapacity == 0) return;
        lock (gate)
        {
            if (entries.Count < eventCapacity) entries.Enqueue(entry);
            else lostEntries = true;
            Wake();
        }
    }

    // A slow reader loses the oldest messages; their senders repeat them.
    internal void PostMessage(PeerMessage message)
    {
        if (!topics.Contains(message.Topic)) return;
        lock (gate)
        {
            messages.Enqueue(message);
            if (messages.Count > MaxMessages) messages.Dequeue();
            Wake();
        }
    }

    internal void PostGap()
    {
        lock (gate)
        {
            lostEntries = true;
            Wake();
        }
    }

    // Called with the gate held, so that two posters cannot both see an empty signal.
    private void Wake()
    {
        if (!closed && signal.CurrentCount == 0) signal.Release();
    }

    public void Dispose()
    {
        agent.Remove(this);
        lock (gate)
        {
            closed = true; // a concurrent post may still see this mailbox
            signal.Dispose();
        }
    }
}

/// <param name="LostEntries">Events are missing after the last ones: read them from the history.</param>
/// <param name="Entries">Events in journal order.</param>
/// <param name="Messages">Messages of its topics from other nodes.</param>
internal readonly record struct AgentUpdates(
    bool LostEntries, ImmutableArray<JournalEntry> Entries, ImmutableArray<PeerMessage> Messages);
