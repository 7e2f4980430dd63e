namespace Ha.Core.Driver;

/// <summary>
/// The driver has asked the fence devices that this node would use whether they answer. Given after each round of them;
/// the same again does nothing.
/// </summary>
/// <param name="devices">What it found, all of them.</param>
public sealed class FenceDevicesSeen(ImmutableArray<FenceDeviceState> devices) : ClusterInput
{
    /// <summary>What it found.</summary>
    public ImmutableArray<FenceDeviceState> Devices { get; } = devices;

    /// <summary>Names of the configured fence agents that cut a node off and leave it running.</summary>
    public ImmutableArray<string> IsolatingAgents { get; init; } = [];
}
