using Ha.Agent.Linux.Interop;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Contracts;
using Ha.Core.Model.Safety;

namespace Ha.Agent.Safety.Fencing;

/// <summary>Selects the program for a device: a fence agent, or cluster-glue's <c>stonith</c>.</summary>
internal sealed class DevicePrograms(IDeviceProgram agents, IDeviceProgram stonith)
{
    public IDeviceProgram Of(FenceDevice device) => device.Agent == StonithDevices.Agent ? stonith : agents;

    /// <summary>Checks a device without touching a node: by <c>status</c>, or by <c>monitor</c> without it.</summary>
    /// <param name="node">A node that it has a plug for.</param>
    public DeviceResponse Check(FenceDevice device, FenceAbilities abilities, string node, TimeSpan limit) =>
        abilities switch
        {
            { Refusal: { } refusal } => new(FenceOutcome.Failed, refusal),
            { HasStatus: true } => Of(device).Invoke(device, DeviceVerb.Status, node, limit),
            { HasMonitor: true } => Of(device).Invoke(device, DeviceVerb.Monitor, node, limit),
            _ => new(FenceOutcome.Succeeded, ""),
        };

    /// <summary>Runs <see cref="Check"/> and describes the result for operators, without secrets.</summary>
    /// <param name="node">A node that it has a plug for.</param>
    /// <param name="limit">The time limit of the metadata, and that of the query.</param>
    public (bool Responds, string Detail) Query(FenceDevice device, string node, TimeSpan limit)
    {
        try
        {
            var abilities = Of(device).AbilitiesOf(device, limit);
            var response = Check(device, abilities, node, device.Timeout < limit ? device.Timeout : limit);
            return (response.IsGood, !response.IsGood ? response.Output : response.Power switch
            {
                DevicePower.On => "on",
                DevicePower.Off => "off",
                DevicePower.Unknown => abilities.HasMonitor ? "controlled by this device"
                    : "not checked: the agent supports neither status nor monitor",
            });
        }
        catch (Exception error) when (IsLocalFailure(error))
        {
            return (false, error.Message);
        }
    }

    /// <summary>Whether this node could not run a program, so that nothing is known about the device.</summary>
    public static bool IsLocalFailure(Exception error) =>
        Shortage.Of(error) is not null || error is IOException or UnauthorizedAccessException;
}
