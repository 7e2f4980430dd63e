namespace Ha.Core.Driver;

/// <summary>Whether a node without peers reaches the network of its clients.</summary>
public enum Uplink
{
    Unknown = 0,
    Works = 1,
    Lost = 2,
}

/// <summary>The result of pinging the default gateway has changed.</summary>
public sealed class GatewayChanged(Uplink state) : FencingInput
{
    public Uplink State { get; } = state;
}

/// <summary>
/// Stores whether this node has ceded the arbiter's grant (<see cref="EngineOptions.HasCededGrant"/>). The driver
/// writes in order, and replies to a cession with <see cref="CessionStored"/> once it would survive a power loss.
/// </summary>
public sealed class StoreCession(bool hasCeded) : ClusterEffect
{
    public bool HasCeded { get; } = hasCeded;
}

public sealed class CessionStored : FencingInput;
