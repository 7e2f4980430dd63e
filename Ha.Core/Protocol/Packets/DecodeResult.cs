namespace Ha.Core.Protocol.Packets;

/// <summary>A datagram with any result but <see cref="Ok"/> is dropped and does not prove liveness.</summary>
public enum DecodeResult
{
    /// <summary>Authentic and well formed.</summary>
    Ok,

    /// <summary>Longer than any UDP datagram can be.</summary>
    TooLarge,

    Empty,

    /// <summary>Does not begin like a message of either form.</summary>
    NotAMessage,

    /// <summary>Has a start marker, but is invalid or compressed.</summary>
    Malformed,

    /// <summary>Signed with a key id that authkeys does not have.</summary>
    UnknownKey,

    /// <summary>Signed with a known key that is weaker than the active one.</summary>
    WeakKey,

    /// <summary>The signature is not that of the named key.</summary>
    Unauthentic,
}
