using Ha.Core.Contracts;
using Ha.Core.HeartbeatFiles;
using Ha.Core.Safety;

namespace Ha.Agent.Fencing;

/// <summary>Which program speaks to which device.</summary>
/// <param name="agents">Debian's fence agents.</param>
/// <param name="stonith">cluster-glue's <c>stonith</c>.</param>
internal sealed class DevicePrograms(IDeviceProgram agents, IDeviceProgram stonith)
{
    /// <summary>The program of a device.</summary>
    public IDeviceProgram Of(FenceDevice device) => device.Agent == StonithDevices.Agent ? stonith : agents;

    /// <summary>Checks a device without touching a node: by <c>status</c>, or by <c>monitor</c> without it.</summary>
    /// <param name="device">The device.</param>
    /// <param name="abilities">Its abilities.</param>
    /// <param name="node">A node that it has a plug for.</param>
    /// <param name="limit">How long it may take.</param>
    public DeviceAnswer Check(FenceDevice device, FenceAbilities abilities, string node, TimeSpan limit) =>
        abilities switch
        {
            { Refusal: { } refusal } => new(FenceOutcome.Failed, refusal),
            { HasStatus: true } => Of(device).Ask(device, DeviceVerb.Status, node, limit),
            { HasMonitor: true } => Of(device).Ask(device, DeviceVerb.Monitor, node, limit),
            _ => new(FenceOutcome.Succeeded, ""),
        };
}
