namespace Ha.Core.Configuration.Documents;

/// <summary>The BGP sessions over which the virtual IPs on the loopback interface are announced.</summary>
public sealed record ConfiguredBgp
{
    public required long LocalAs { get; init; }

    public required ImmutableArray<BgpNeighbor> Neighbors { get; init => field = value.IsDefault ? [] : value; }

    public bool? Bfd { get; init; }

    public TimeSpan? BfdInterval { get; init; }

    public TimeSpan? HoldTime { get; init; }
}

public sealed record BgpNeighbor
{
    public required string Address { get; init; }

    public required long As { get; init; }

    /// <summary>The nodes that have a session with it; empty for all.</summary>
    public ImmutableArray<string> Nodes { get; init => field = value.IsDefault ? [] : value; } = [];

    public int? Multihop { get; init; }

    public string? Password { get; init; }
}
