using System.Diagnostics.CodeAnalysis;

namespace Ha.Agent.Node.Loop;

/// <summary>
/// A multi-producer queue whose single consumer never waits. <c>ConcurrentQueue</c> spins until a started enqueue
/// completes, so a real-time thread that preempted the producer would spin until the kernel migrates it: 150 ms on a
/// busy machine.
/// </summary>
internal sealed class Inbox<T>
{
    private Entry? newest;

    // Used only by the consumer.
    private Entry? oldest;

    /// <summary>Atomic; for any thread.</summary>
    public void Add(T item)
    {
        var entry = new Entry(item);
        Entry? before;
        do entry.Next = before = Volatile.Read(ref newest);
        while (Interlocked.CompareExchange(ref newest, entry, before) != before);
    }

    /// <summary>For the single consumer only.</summary>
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
