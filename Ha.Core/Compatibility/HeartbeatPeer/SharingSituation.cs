namespace Ha.Core.Compatibility.HeartbeatPeer;

/// <summary>The engine's state, as input to the negotiation with a Heartbeat peer.</summary>
internal readonly record struct SharingSituation
{
    public required MonotonicTime Now { get; init; }

    /// <summary>The peer's current generation.</summary>
    public required uint PeerGeneration { get; init; }

    /// <summary>Until its status is <c>active</c>, the peer acquires nothing and ignores resource messages.</summary>
    public required bool PeerIsActive { get; init; }

    /// <summary>Sets with a resource that is or may be running here.</summary>
    public required HeldSets Running { get; init; }

    /// <summary>Sets whose resources all run here.</summary>
    public required HeldSets Complete { get; init; }

    /// <summary>Whether this node takes and gives groups; not in standby or maintenance.</summary>
    public bool MayTake { get; init; } = true;

    /// <summary>Whether groups return to the node that they name (<c>auto_failback</c>).</summary>
    public bool FailsBack { get; init; }

    /// <summary>Sets with a virtual IP for which no host responds.</summary>
    public HeldSets Unserved { get; init; }

    /// <summary>Names of this node's own groups, as in haresources.</summary>
    public ImmutableArray<string> OwnGroups { get; init; } = [];

    public ImmutableArray<string> TheirGroups { get; init; } = [];

    public SharingSituation()
    {
    }
}

/// <summary>The result of a handover that an operator requested.</summary>
/// <param name="Problem">Null on success.</param>
internal sealed record HandoverResult(string Operation, string? Problem);
