namespace Ha.Core.Protocol.Packets;

/// <summary>
/// Diagnoses a serial line that delivers no heartbeats from the data that it does deliver. Silence alone is a fault
/// only while the peer is reachable over another link, because a failed peer is silent too.
/// </summary>
/// <remarks>Call <see cref="Heard"/> for each message; it clears the fault.</remarks>
/// <param name="baud">The line's speed, for the operator.</param>
/// <param name="timeout">How long no heartbeat may come in.</param>
public sealed class LineFault(int baud, TimeSpan timeout)
{
    // Less may be a burst on the wire.
    private const int Evidence = 16;

    private bool begun;
    private MonotonicTime heard;

    /// <summary>The fault and its remedy; null if no fault is known.</summary>
    public Message? Problem { get; private set; }

    /// <summary>The text of <see cref="Problem"/>.</summary>
    public string? Text => Problem?.Text;

    /// <summary>A message came in, or the line was opened.</summary>
    public void Heard(MonotonicTime now)
    {
        begun = true;
        heard = now;
        Problem = null;
    }

    /// <summary>Checks the line for a fault.</summary>
    /// <param name="now">The time.</param>
    /// <param name="isHeardElsewhere">Whether the node at the other end is heard over another medium.</param>
    /// <param name="reader">What came in.</param>
    /// <param name="isEcho">Whether messages of this node came back.</param>
    /// <param name="isStuck">Whether nothing can leave.</param>
    public void Judge(MonotonicTime now, bool isHeardElsewhere, LineReader reader, bool isEcho, bool isStuck)
    {
        if (!begun) Heard(now);
        if (Problem is not null || now - heard <= timeout) return;
        if (isEcho)
        {
            Problem = LinkMessages.SerialLineEchoes();
        }
        else if (reader.Strange >= Evidence && reader.Unreadable * 4 > reader.Strange)
        {
            Problem = LinkMessages.SerialLineGarbled(baud);
        }
        else if (reader.Strange >= Evidence)
        {
            Problem = reader.HasPrompt ? LinkMessages.SerialLineHasLoginConsole() : LinkMessages.SerialLineInUse();
        }
        else if (isHeardElsewhere)
        {
            Problem = isStuck ? LinkMessages.SerialLineBlocked() : LinkMessages.SerialLineIdle();
        }
    }
}
