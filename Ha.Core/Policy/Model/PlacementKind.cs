namespace Ha.Core.Policy.Model;

/// <summary>The rule that has decided the placement of a resource.</summary>
public enum PlacementKind
{
    /// <summary>At least one reason favors the chosen node.</summary>
    HighestScore,

    /// <summary>All other nodes are excluded.</summary>
    OnlyEligibleNode,

    /// <summary>No reason favors the chosen node over the other eligible ones.</summary>
    Tie,

    NoEligibleNode,

    /// <summary>A failure blocks the resource until a cleanup.</summary>
    Blocked,

    /// <summary>The resource or the cluster is in maintenance mode.</summary>
    InMaintenance,

    NodeInMaintenance,

    NoFenceDevice,

    /// <summary>The resource is not managed.</summary>
    Unmanaged,

    /// <summary>The resource is no longer configured.</summary>
    Orphaned,

    /// <summary>The clone has enough other instances.</summary>
    SurplusInstance,

    StoppedOnFailure,

    /// <summary>The target role is stopped.</summary>
    Disabled,

    /// <summary>The option stop-all-resources is set.</summary>
    AllDisabled,

    /// <summary>An instance of an interleaved clone lacks its counterpart.</summary>
    NoPartnerInstance,
}
