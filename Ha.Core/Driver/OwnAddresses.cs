namespace Ha.Core.Driver;

/// <summary>
/// A peer's heartbeats arrive at this local address. The driver stores it, so that a copy of this node's disk knows
/// what it lacks (<see cref="EngineOptions.MissingAddresses"/>).
/// </summary>
public sealed class RememberOwnAddress(int medium, string address) : ClusterEffect
{
    public int Medium { get; } = medium;

    public string Address { get; } = address;
}

/// <summary>The host now has one of <see cref="EngineOptions.MissingAddresses"/>.</summary>
public sealed class OwnAddressFound : ClusterInput;
