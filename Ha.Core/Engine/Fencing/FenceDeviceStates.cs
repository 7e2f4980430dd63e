namespace Ha.Core.Engine.Fencing;

/// <summary>
/// The results of this node's status queries to its fence devices. Changes become events (<see cref="Take"/>), and the
/// node's reports carry <see cref="All"/>.
/// </summary>
internal sealed class FenceDeviceStates
{
    /// <summary>The last round.</summary>
    public ImmutableArray<FenceDeviceState> All { get; private set; } = [];

    /// <summary>Takes a round.</summary>
    /// <param name="found">All devices; those that are missing are used no more.</param>
    /// <returns>What is worth telling: devices that answer no more, or again, or for the first time.</returns>
    public ImmutableArray<FenceDeviceState> Take(ImmutableArray<FenceDeviceState> found)
    {
        var before = All;
        All = found;
        return [.. found.Where(one => before.FirstOrDefault(known => known.Device == one.Device
            && known.Target == one.Target)?.Answers != one.Answers)];
    }

    /// <summary>The message of a state, for events and <c>status</c>.</summary>
    public static Message Describe(FenceDeviceState state) => state.Answers
        ? FenceMessages.FenceDeviceResponds(state.Device, state.By, state.Target, state.Detail)
        : FenceMessages.FenceDeviceCheckFailed(state.Device, state.By, state.Target, state.Detail);
}
