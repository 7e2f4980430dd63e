namespace Ha.Core.Compatibility.HeartbeatPeer;

/// <summary>The state that a Heartbeat peer has reported in its current generation.</summary>
internal sealed class ReportedState
{
    /// <summary>It has said what it holds.</summary>
    public bool HasSpoken { get; set; }

    /// <summary>It is at rest: it takes nothing more by itself.</summary>
    public bool IsStable { get; set; }

    /// <summary>It is being stopped.</summary>
    public bool IsLeaving { get; set; }

    /// <summary>Sequence number of its newest full statement; 0 when there is none.</summary>
    public ulong NewestFull { get; set; }
}
