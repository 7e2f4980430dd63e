using Ha.Core.Contracts;

namespace Ha.Agent.Node.Control;

/// <summary>The latest messages from other nodes' control clients, numbered for local subscribers.</summary>
internal sealed class PeerMessages
{
    private const int Kept = 64;
    private readonly Lock gate = new();
    private readonly Queue<PeerMessage> messages = new();
    private long last;

    public long Last
    {
        get
        {
            lock (gate) return last;
        }
    }

    /// <summary>Drops the oldest message when full.</summary>
    public void Add(PeerMessage message)
    {
        lock (gate)
        {
            messages.Enqueue(message);
            if (messages.Count > Kept) messages.Dequeue();
            last++;
        }
    }

    /// <summary>Those after a number, oldest first, and the number of the last.</summary>
    public (ImmutableArray<PeerMessage> Messages, long Last) After(long number)
    {
        lock (gate)
        {
            return last == number ? ([], last)
                : ([.. messages.TakeLast((int)Math.Min(messages.Count, last - number))], last);
        }
    }
}
