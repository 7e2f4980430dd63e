namespace Ha.Core.Engine.Fencing;

/// <summary>
/// The results of this node's status queries to its fence devices. Changes become events (<see cref="Take"/>), and the
/// node's reports carry <see cref="All"/>.
/// </summary>
internal sealed class FenceDeviceStates
{
    public ImmutableArray<FenceDeviceState> All { get; private set; } = [];

    /// <param name="found">All devices; those that are missing are used no more.</param>
    /// <returns>The devices that are new, or have begun or ceased to respond.</returns>
    public ImmutableArray<FenceDeviceState> Take(ImmutableArray<FenceDeviceState> found)
    {
        var before = All;
        All = found;
        return [.. found.Where(device => before.FirstOrDefault(known => known.Device == device.Device
            && known.Target == device.Target)?.Answers != device.Answers)];
    }

    public static Message Describe(FenceDeviceState state) => state.Answers
        ? FenceMessages.FenceDeviceResponds(state.Device, state.By, state.Target, state.Detail)
        : FenceMessages.FenceDeviceCheckFailed(state.Device, state.By, state.Target, state.Detail);
}
