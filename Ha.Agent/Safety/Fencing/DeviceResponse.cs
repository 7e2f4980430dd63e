using Ha.Core.Contracts;
using Ha.Core.Model.Safety;

namespace Ha.Agent.Safety.Fencing;

/// <summary>An action of a fence device for one node.</summary>
internal enum DeviceVerb
{
    Off,

    On,

    /// <summary>Query the power state; touches no node.</summary>
    Status,

    /// <summary>Restart it with a single request.</summary>
    Reset,

    /// <summary>Check that the device works; touches no node.</summary>
    Monitor,
}

internal enum DevicePower
{
    Unknown,

    On,

    Off,
}

/// <param name="Output">What its program printed, or why there is no answer: one line without secrets.</param>
internal readonly record struct DeviceResponse(
    FenceOutcome Outcome, string Output, DevicePower Power = DevicePower.Unknown)
{
    public bool IsGood => Outcome == FenceOutcome.Succeeded;

    /// <summary>For a fencing that succeeded: how the result differs from the request.</summary>
    public FenceEffect Effect { get; init; }
}

/// <summary>A way to reach fence devices: Debian's fence agents, or cluster-glue's <c>stonith</c>.</summary>
internal interface IDeviceProgram
{
    /// <summary>The actions that a device supports. May run its program, so not for the loop thread.</summary>
    /// <param name="limit">How long the program may take to print its metadata.</param>
    FenceAbilities AbilitiesOf(FenceDevice device, TimeSpan limit);

    /// <summary>Calls a device and blocks until it responds, so not for the loop thread.</summary>
    /// <param name="device">The device, which has a plug for the node.</param>
    /// <param name="limit">After this all that was started for it is killed.</param>
    DeviceResponse Invoke(FenceDevice device, DeviceVerb verb, string node, TimeSpan limit);
}
