namespace Ha.Core.Contracts;

/// <summary>How split-brain protection restricts the members of a view.</summary>
public sealed record AuthoritySnapshot
{
    /// <summary>Why the members may not start resources.</summary>
    public AuthorityObstacle Obstacle { get; init; }

    /// <summary>Whether the members may not serve, and the nodes that they do not reach may be serving.</summary>
    public bool IsMinority { get; init; }

    /// <summary>Whether the members serve without quorum or the arbiter, because of <c>start-alone</c>.</summary>
    public bool IsOverridden { get; init; }

    /// <summary>The members without which the others would have neither quorum nor the arbiter's grant.</summary>
    public ImmutableArray<string> Indispensable { get; init => field = value.IsDefault ? [] : value; } = [];
}

/// <summary>Why the members of a view may not start resources.</summary>
public enum AuthorityObstacle
{
    /// <summary>They may.</summary>
    None = 0,

    /// <summary>The node has not seen all others since boot.</summary>
    WaitsForAll = 1,

    /// <summary>The members have no majority of the votes.</summary>
    NoQuorum = 2,

    /// <summary>The node has neither its peer nor a grant of the arbiter.</summary>
    NoGrant = 3,

    /// <summary>The unreachable peer holds the arbiter's grant.</summary>
    PeerHoldsGrant = 4,

    /// <summary>The node has ceded the grant at its shutdown, and has not rejoined its peer yet.</summary>
    GrantCeded = 5,

    /// <summary>An unreachable node cannot be fenced.</summary>
    FencingFailed = 6,

    /// <summary>The standby of an unprotected pair reaches neither its peer nor any other host.</summary>
    NoNetwork = 7,

    /// <summary>A peer's heartbeats are lost, but it still serves a virtual IP.</summary>
    PeerHoldsAddress = 8,
}
