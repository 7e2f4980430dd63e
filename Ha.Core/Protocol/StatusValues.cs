namespace Ha.Core.Protocol;

/// <summary>The values of Heartbeat's status field, <c>st</c>.</summary>
internal static class StatusValues
{
    public static ReadOnlySpan<byte> Of(HeartbeatStatus status) => status switch
    {
        HeartbeatStatus.Init or HeartbeatStatus.Unknown => "init"u8,
        HeartbeatStatus.Up => "up"u8,
        HeartbeatStatus.Active => "active"u8,
        HeartbeatStatus.Dead => "dead"u8,
    };

    /// <summary>An unknown value means that the node is starting.</summary>
    public static HeartbeatStatus Read(ReadOnlySpan<byte> word) =>
        word.SequenceEqual("active"u8) ? HeartbeatStatus.Active
        : word.SequenceEqual("up"u8) ? HeartbeatStatus.Up
        : word.SequenceEqual("dead"u8) ? HeartbeatStatus.Dead
        : HeartbeatStatus.Init;
}
