namespace Ha.Agent.Control;

/// <summary>
/// What clients of other nodes' control sockets have said, for the subscribers here: the newest few, each with a
/// number.
/// </summary>
internal sealed class PeerMessages
{
    private const int Kept = 64;
    private readonly Lock gate = new();
    private readonly Queue<PeerMessage> messages = new();
    private long last;

    /// <summary>Number of the newest one.</summary>
    public long Last
    {
        get
        {
            lock (gate) return last;
        }
    }

    /// <summary>Loop: one has come in. The oldest is forgotten when there are too many.</summary>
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
