namespace Ha.Core.Protocol.Packets;

/// <summary>
/// Diagnoses a serial line that delivers no heartbeats from the data that it does deliver. Silence alone is a fault
/// only while the peer is reachable over another link, because a failed peer is silent too.
/// </summary>
/// <remarks>Call <see cref="Reset"/> for each message; it clears the fault.</remarks>
/// <param name="baud">Used only in messages.</param>
/// <param name="timeout">The longest tolerated time without a heartbeat.</param>
public sealed class LineFault(int baud, TimeSpan timeout)
{
    // Fewer bytes may be just a burst of noise.
    private const int Evidence = 16;

    private bool begun;
    private MonotonicTime receivedAt;

    /// <summary>The fault and its remedy; null if no fault is known.</summary>
    public Message? Problem { get; private set; }

    public string? Text => Problem?.Text;

    /// <summary>Call when a message arrives or the line is opened.</summary>
    public void Reset(MonotonicTime now)
    {
        begun = true;
        receivedAt = now;
        Problem = null;
    }

    /// <param name="isReachableElsewhere">Whether the peer is reachable over another medium.</param>
    /// <param name="isEcho">Whether messages of this node came back.</param>
    /// <param name="isStuck">Whether output is blocked.</param>
    public void Diagnose(MonotonicTime now, bool isReachableElsewhere, LineReader reader, bool isEcho, bool isStuck)
    {
        if (!begun) Reset(now);
        if (Problem is not null || now - receivedAt <= timeout) return;
        if (isEcho) Problem = LinkMessages.SerialLineEchoes();
        else if (reader.Strange >= Evidence && reader.Unreadable * 4 > reader.Strange)
            Problem = LinkMessages.SerialLineGarbled(baud);
        else if (reader.Strange >= Evidence)
            Problem = reader.HasPrompt ? LinkMessages.SerialLineHasLoginConsole() : LinkMessages.SerialLineInUse();
        else if (isReachableElsewhere)
            Problem = isStuck ? LinkMessages.SerialLineBlocked() : LinkMessages.SerialLineIdle();
    }
}
