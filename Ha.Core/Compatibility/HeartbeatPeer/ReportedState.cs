namespace Ha.Core.Compatibility.HeartbeatPeer;

/// <summary>The state that a Heartbeat peer has reported in its current generation.</summary>
internal sealed class ReportedState
{
    /// <summary>Whether the peer has reported its resources.</summary>
    public bool HasSpoken { get; set; }

    /// <summary>A stable peer acquires no further groups by itself.</summary>
    public bool IsStable { get; set; }

    public bool IsLeaving { get; set; }

    /// <summary>The sequence number of the peer's newest full report; 0 if none.</summary>
    public ulong NewestFull { get; set; }
}
