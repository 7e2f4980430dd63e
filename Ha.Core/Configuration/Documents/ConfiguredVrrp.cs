namespace Ha.Core.Configuration.Documents;

/// <summary>The VRRP bridge. It stays in the configuration while it is off, so that a node can go back.</summary>
public sealed record ConfiguredVrrp
{
    public bool? Enabled { get; init; }

    public ImmutableArray<VrrpInstance> Instances { get; init => field = value.IsDefault ? [] : value; } = [];
}

/// <summary>One node's settings of a virtual router.</summary>
public sealed record VrrpInstance
{
    public required string Id { get; init; }

    public required string Node { get; init; }

    public required string Group { get; init; }

    public required string Interface { get; init; }

    public required int RouterId { get; init; }

    public required int Version { get; init; }

    public required int Priority { get; init; }

    public required TimeSpan Interval { get; init; }

    public required ImmutableArray<string> Addresses { get; init; }

    public bool? Preempt { get; init; }

    public TimeSpan? PreemptDelay { get; init; }

    public string? Password { get; init; }

    public string? Source { get; init; }

    public string? UnicastPeer { get; init; }

    public string? MulticastGroup { get; init; }

    public VrrpChecksum? Checksum { get; init; }
}

/// <summary>What the checksum of VRRP version 3 over IPv4 covers besides the message.</summary>
public enum VrrpChecksum
{
    /// <summary>keepalived's default.</summary>
    PseudoHeader,

    /// <summary>Nothing, as in RFC 9568 and version 2.</summary>
    MessageOnly,

    /// <summary>The multicast address even in unicast packets, as up to keepalived 1.3.6.</summary>
    MulticastHeader,
}
