namespace Ha.Core.Protocol.Packets;

/// <summary>Names of the fields of Heartbeat's messages (docs/internals/wire-format.md), as bytes.</summary>
public static class FieldNames
{
    public static ReadOnlySpan<byte> Type => "t"u8;

    public static ReadOnlySpan<byte> Status => "st"u8;

    /// <summary>The deadtime for the receiver to apply to the sender, in hexadecimal milliseconds.</summary>
    public static ReadOnlySpan<byte> Deadtime => "dt"u8;

    /// <summary>Flow-control protocol version.</summary>
    public static ReadOnlySpan<byte> Protocol => "protocol"u8;

    public static ReadOnlySpan<byte> Source => "src"u8;

    public static ReadOnlySpan<byte> SourceUuid => "srcuuid"u8;

    /// <summary>Name of the sole recipient.</summary>
    public static ReadOnlySpan<byte> Destination => "dest"u8;

    public static ReadOnlySpan<byte> DestinationUuid => "destuuid"u8;

    /// <summary>Sequence number, hexadecimal.</summary>
    public static ReadOnlySpan<byte> Sequence => "seq"u8;

    /// <summary>Generation of the sender, hexadecimal.</summary>
    public static ReadOnlySpan<byte> Generation => "hg"u8;

    /// <summary>Clock of the sender: hexadecimal seconds since 1970.</summary>
    public static ReadOnlySpan<byte> Timestamp => "ts"u8;

    public static ReadOnlySpan<byte> Load => "ld"u8;

    /// <summary>Hop limit, decimal.</summary>
    public static ReadOnlySpan<byte> TimeToLive => "ttl"u8;

    /// <summary>Inner signature.</summary>
    public static ReadOnlySpan<byte> Authentication => "auth"u8;

    /// <summary>Highest number received without a gap, hexadecimal.</summary>
    public static ReadOnlySpan<byte> AcknowledgedSequence => "ackseq"u8;

    /// <summary>Start of a range: decimal in NS_rexmit, hexadecimal in NS_nak_rexmit.</summary>
    public static ReadOnlySpan<byte> FirstSequence => "firstseq"u8;

    /// <summary>End of the range, formatted like <see cref="FirstSequence"/>.</summary>
    public static ReadOnlySpan<byte> LastSequence => "lastseq"u8;

    /// <summary>Names of the nodes, each followed by one blank.</summary>
    public static ReadOnlySpan<byte> NodeList => "nodelist"u8;

    /// <summary>Names of deleted nodes, each followed by one blank.</summary>
    public static ReadOnlySpan<byte> DeletedNodeList => "delnodelist"u8;

    /// <summary>Which resource set: none, local, foreign, all.</summary>
    public static ReadOnlySpan<byte> ResourceHold => "rsc_hold"u8;

    /// <summary><c>full</c>: <see cref="ResourceHold"/> is the complete set.</summary>
    public static ReadOnlySpan<byte> ResourceType => "rtype"u8;

    /// <summary>1 when the sender will take nothing more, else 0.</summary>
    public static ReadOnlySpan<byte> IsStable => "isstable"u8;

    /// <summary>A comment, which is significant in resource and ask_resources messages.</summary>
    public static ReadOnlySpan<byte> Info => "info"u8;

    /// <summary>Group key of ip-request and its response.</summary>
    public static ReadOnlySpan<byte> IpAddress => "ipaddr"u8;

    /// <summary>Outcome of ip-request.</summary>
    public static ReadOnlySpan<byte> Ok => "ok"u8;

    /// <summary>Whether the requester may take the group: yes or no.</summary>
    public static ReadOnlySpan<byte> WeOwn => "weown"u8;

    public static ReadOnlySpan<byte> CompressedPayload => "_compressed_payload"u8;
}
