
namespace Ha.Core.Protocol;

/// <summary>The words of a node's status in Heartbeat's packets (field <c>st</c>).</summary>
internal static class StatusValues
{
    /// <summary>The word for a status.</summary>
    public static ReadOnlySpan<byte> Of(HeartbeatStatus status) => status switch
    {
        HeartbeatStatus.Init or HeartbeatStatus.Unknown => "init"u8,
        HeartbeatStatus.Up => "up"u8,
        HeartbeatStatus.Active => "active"u8,
        HeartbeatStatus.Dead => "dead"u8,
    };

    /// <summary>What a word means; who says something else is starting.</summary>
    public static HeartbeatStatus Read(ReadOnlySpan<byte> word) =>
        word.SequenceEqual("active"u8) ? HeartbeatStatus.Active
        : word.SequenceEqual("up"u8) ? HeartbeatStatus.Up
        : word.SequenceEqual("dead"u8) ? HeartbeatStatus.Dead
        : HeartbeatStatus.Init;
}
