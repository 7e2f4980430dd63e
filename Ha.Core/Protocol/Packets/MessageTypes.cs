namespace Ha.Core.Protocol.Packets;

/// <summary>Values of the field <c>t</c> (docs/internals/wire-format.md), as bytes.</summary>
public static class MessageTypes
{
    public static ReadOnlySpan<byte> Status => "status"u8;

    public static ReadOnlySpan<byte> Acknowledgement => "NS_ackmsg"u8;

    public static ReadOnlySpan<byte> RetransmitRequest => "NS_rexmit"u8;

    /// <summary>The requested messages cannot be retransmitted.</summary>
    public static ReadOnlySpan<byte> RetransmitRefusal => "NS_nak_rexmit"u8;

    /// <summary>Replaces the heartbeat of a machine that lacks its node's address. HaAppliance only.</summary>
    public static ReadOnlySpan<byte> WithoutAddress => "NS_ha_noaddr"u8;

    /// <summary>A request or a vote of the lease by majority. HaAppliance only.</summary>
    public static ReadOnlySpan<byte> Lease => "NS_ha_lease"u8;

    /// <summary>Echo of a ping node.</summary>
    public static ReadOnlySpan<byte> PingStatus => "NS_st"u8;

    public static ReadOnlySpan<byte> NodeListRequest => "reqnodes"u8;

    public static ReadOnlySpan<byte> NodeListAnswer => "repnodes"u8;

    /// <summary>A starting node requests its peer's resource state.</summary>
    public static ReadOnlySpan<byte> Starting => "starting"u8;

    /// <summary>Reports the resources that the sender owns.</summary>
    public static ReadOnlySpan<byte> Resource => "resource"u8;

    /// <summary>Standby and takeover exchange.</summary>
    public static ReadOnlySpan<byte> AskResources => "ask_resources"u8;

    /// <summary>The sender has released all resources and is leaving.</summary>
    public static ReadOnlySpan<byte> ShutdownDone => "shutdone"u8;

    /// <summary>Requests the release of a group (legacy).</summary>
    public static ReadOnlySpan<byte> IpRequest => "ip-request"u8;

    public static ReadOnlySpan<byte> IpRequestAnswer => "ip-request-resp"u8;

    /// <summary>Requests that the peer go standby.</summary>
    public static ReadOnlySpan<byte> Takeover => "hb_takeover"u8;

    public static bool IsUnsequenced(ReadOnlySpan<byte> type) => type.StartsWith("NS_"u8);
}
