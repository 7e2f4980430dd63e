namespace Ha.Core.Driver;

/// <summary>The status of all fence devices that this node would use, after each polling round. Idempotent.</summary>
public sealed class FenceDevicesSeen(ImmutableArray<FenceDeviceState> devices) : FencingInput
{
    public ImmutableArray<FenceDeviceState> Devices { get; } = devices;

    /// <summary>The configured fence agents that isolate a node and leave it running.</summary>
    public ImmutableArray<string> IsolatingAgents { get; init; } = [];
}
