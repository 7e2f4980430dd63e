namespace Ha.Core.Protocol.Packets;

/// <summary>Classifies a message by generation and sequence number (docs/internals/wire-format.md).</summary>
public enum SequenceVerdict
{
    /// <summary>New: the next number, the first from this node, or one after a gap.</summary>
    Accept,

    /// <summary>A missing number that was delayed, reordered or retransmitted.</summary>
    Recovered,

    /// <summary>Received recently, over another medium or as a retransmission. Proves only that a link works.</summary>
    Duplicate,

    /// <summary>From an older generation; never proves liveness.</summary>
    Replay,

    /// <summary>Too old to be an accident, or of a node whose state must first be known from a status.</summary>
    Stale,

    /// <summary>A status of a higher generation: the node has restarted.</summary>
    Restart,

    /// <summary>A newer status, in the same generation, from a node that was declared dead.</summary>
    HealedPartition,

    /// <summary>New, but the gap before it is too large to recover.</summary>
    TooManyLost,
}

public static class SequenceVerdicts
{
    /// <summary>Whether a message with this verdict is handled. All others change no state.</summary>
    public static bool IsAccepted(this SequenceVerdict verdict) => verdict switch
    {
        SequenceVerdict.Accept or SequenceVerdict.Recovered or SequenceVerdict.Restart => true,
        SequenceVerdict.HealedPartition or SequenceVerdict.TooManyLost => true,
        SequenceVerdict.Duplicate or SequenceVerdict.Replay or SequenceVerdict.Stale => false,
    };
}
