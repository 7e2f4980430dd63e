using Ha.Agent.Linux.Programs;
using Ha.Core.Contracts;
using Ha.Core.Masking;
using Ha.Core.Model.Safety;

namespace Ha.Agent.Safety.Fencing;

/// <summary>
/// Runs Debian's fence agents (FenceAgentAPI): <c>key=value</c> lines on standard input, the result in the exit code.
/// </summary>
internal sealed class FenceAgentProgram(FenceAgents agents, DeviceProcess process) : IDeviceProgram
{
    /// <summary>Exit code of <c>status</c> for a node without power.</summary>
    private const int IsOff = 2;

    /// <summary>The parameter names that agents use for the target.</summary>
    private static readonly string[] PlugNames = ["plug", "port"];

    public FenceAbilities AbilitiesOf(FenceDevice device, TimeSpan limit) =>
        agents.AbilitiesOf(device.Agent, device.Parameters, limit);

    public DeviceResponse Invoke(FenceDevice device, DeviceVerb verb, string node, TimeSpan limit)
    {
        if (agents.Locate(device.Agent, out var problem) is not { } path)
            return new(FenceOutcome.NotInstalled, problem);
        if (Lines(device, verb, node) is not { } input)
            return new(FenceOutcome.Failed, "a device parameter contains a line break; remove it");
        var end = process.Run(path, [], input, limit);
        string Mask(string text) => OutputText.OneLine(ProgramOutput.Mask(text, device.Parameters, []));
        if (end.Failure is { } failure) return failure with { Output = Mask(failure.Output) };
        var output = Mask(end.Output);
        var power = verb != DeviceVerb.Status ? DevicePower.Unknown
            : end.Code == 0 ? DevicePower.On : end.Code == IsOff ? DevicePower.Off : DevicePower.Unknown;
        return end.Code == 0 || power == DevicePower.Off
            ? new(FenceOutcome.Succeeded, output, power)
            : new(FenceOutcome.Failed, output.Length > 0 ? output
                : $"{device.Agent} {Action(verb)} exited with {end.Code}");
    }

    private static string Action(DeviceVerb verb) => verb switch
    {
        DeviceVerb.Off => "off",
        DeviceVerb.On => "on",
        DeviceVerb.Status => "status",
        DeviceVerb.Reset => "reboot",
        DeviceVerb.Monitor => "monitor",
    };

    // A newline in a value would inject a parameter, such as another action.
    private string? Lines(FenceDevice device, DeviceVerb verb, string node)
    {
        var known = agents.Recall(device.Agent);
        var text = new StringBuilder();
        text.Append("action=").Append(Action(verb)).Append('\n');
        foreach (var name in PlugNames)
        {
            if (known is not null && known.Find(name) is null) continue;
            text.Append(name).Append('=').Append(device.Plugs[node]).Append('\n');
            // The newer name is enough for an agent that declares it.
            if (known is not null) break;
        }

        if (known?.Find("nodename") is not null) text.Append("nodename=").Append(node).Append('\n');
        foreach (var (name, value) in device.Parameters)
        {
            if (value.AsSpan().IndexOfAny('\n', '\r', '\0') >= 0) return null;
            text.Append(name).Append('=').Append(value).Append('\n');
        }

        return text.ToString();
    }
}
