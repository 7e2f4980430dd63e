using System.Diagnostics.CodeAnalysis;

namespace Ha.Agent.Loop;

/// <summary>
/// A queue that any thread adds to, and from which one takes without ever waiting. The framework's concurrent queue
/// spins until an addition that has begun is complete: a real-time thread that has just displaced the adding one would
/// spin until the kernel moves that to another processor, 150 ms on a busy machine.
/// </summary>
internal sealed class Inbox<T>
{
    private Entry? newest;

    // The taker's own.
    private Entry? oldest;

    /// <summary>Any thread: adds one. It is there whole, or not yet.</summary>
    public void Add(T item)
    {
        var entry = new Entry(item);
        Entry? before;
        do entry.Next = before = Volatile.Read(ref newest);
        while (Interlocked.CompareExchange(ref newest, entry, before) != before);
    }

    /// <summary>The one taker: takes the oldest.</summary>
    public bool TryTake([MaybeNullWhen(false)] out T item)
    {
        if (oldest is null)
        {
            for (var entry = Interlocked.Exchange(ref newest, null); entry is not null;)
                (entry.Next, oldest, entry) = (oldest, entry, entry.Next);
        }

        item = default;
        if (oldest is null) return false;
        (item, oldest) = (oldest.Item, oldest.Next);
        return true;
    }

    private sealed class Entry(T item)
    {
        public T Item { get; } = item;

        public Entry? Next { get; set; }
    }
}
