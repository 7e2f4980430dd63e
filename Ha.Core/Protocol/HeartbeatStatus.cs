namespace Ha.Core.Protocol;

/// <summary>A node's status word (<c>st</c>, docs/wire-format.md).</summary>
internal enum HeartbeatStatus
{
    /// <summary>Nothing heard.</summary>
    Unknown = 0,

    /// <summary>Starting: finding out what runs on it.</summary>
    Init = 1,

    /// <summary>Ready to join.</summary>
    Up = 2,

    /// <summary>Joined.</summary>
    Active = 3,

    /// <summary>Gone.</summary>
    Dead = 4,
}
