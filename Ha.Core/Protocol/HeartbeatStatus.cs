namespace Ha.Core.Protocol;

/// <summary>A node's status (<c>st</c>, docs/internals/wire-format.md).</summary>
internal enum HeartbeatStatus
{
    /// <summary>No status received.</summary>
    Unknown = 0,

    /// <summary>Starting, and probing its resources.</summary>
    Init = 1,

    /// <summary>Ready to join.</summary>
    Up = 2,

    /// <summary>Joined.</summary>
    Active = 3,

    Dead = 4,
}
