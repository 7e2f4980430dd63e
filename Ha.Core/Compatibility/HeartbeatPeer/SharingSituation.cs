namespace Ha.Core.Compatibility.HeartbeatPeer;

/// <summary>What the engine sees while a Heartbeat is its peer.</summary>
internal readonly record struct SharingSituation
{
    /// <summary>The time.</summary>
    public required MonotonicTime Now { get; init; }

    /// <summary>Generation of the peer's present life.</summary>
    public required uint PeerLife { get; init; }

    /// <summary>
    /// Whether its status is <c>active</c>: before that it takes nothing, and hears nothing of resources.
    /// </summary>
    public required bool PeerIsActive { get; init; }

    /// <summary>Sets of which something runs here, or may run.</summary>
    public required HeldSets Running { get; init; }

    /// <summary>Sets of which everything runs here.</summary>
    public required HeldSets Complete { get; init; }

    /// <summary>Whether this node takes and gives groups; not in standby or maintenance.</summary>
    public bool MayTake { get; init; } = true;

    /// <summary>Whether groups return to the node that they name (<c>auto_failback</c>).</summary>
    public bool FailsBack { get; init; }

    /// <summary>Sets with an address for which no host answers.</summary>
    public HeldSets Unserved { get; init; }

    /// <summary>Names of this node's own groups, as in haresources.</summary>
    public ImmutableArray<string> OwnGroups { get; init; } = [];

    /// <summary>Names of the peer's own groups.</summary>
    public ImmutableArray<string> TheirGroups { get; init; } = [];

    /// <summary>Creates it.</summary>
    public SharingSituation()
    {
    }
}

/// <summary>How groups that an operator wanted to move have moved.</summary>
/// <param name="Operation">The operation.</param>
/// <param name="Problem">Why they have not; null: they have.</param>
internal sealed record ExchangeEnd(string Operation, string? Problem);
