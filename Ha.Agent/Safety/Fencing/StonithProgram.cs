using Ha.Agent.Linux.Programs;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Contracts;
using Ha.Core.Model;
using Ha.Core.Model.Safety;

namespace Ha.Agent.Safety.Fencing;

/// <summary>
/// Runs cluster-glue's <c>stonith</c> for the <c>stonith</c> and <c>stonith_host</c> lines of ha.cf. Parameters come
/// from standard input or the file that the line names. Its status shows whether the device responds, not whether a
/// node has power.
/// </summary>
internal sealed class StonithProgram(DeviceProcess process, string path = StonithProgram.DefaultPath) : IDeviceProgram
{
    public const string DefaultPath = "/usr/sbin/stonith";

    private const int MinSecretLength = 4;

    public FenceAbilities AbilitiesOf(FenceDevice device, TimeSpan limit) => AbilitiesOf(device.Parameters);

    public static FenceAbilities AbilitiesOf(IReadOnlyDictionary<string, string> parameters) =>
        FenceAbilities.OfStonithPlugin(parameters.GetValueOrDefault(StonithDevices.Plugin, ""));

    public DeviceResponse Invoke(FenceDevice device, DeviceVerb verb, string node, TimeSpan limit)
    {
        if (!File.Exists(path))
            return new(FenceOutcome.NotInstalled, $"{path} is missing on this node: install the package cluster-glue");
        var began = Stopwatch.GetTimestamp();
        var plug = device.Plugs[node];
        // Many plugins switch their outlet for any host name, so list the controlled hosts first.
        var listed = Run(device, limit, "-l");
        if (Failure(device, plug, listed) is { } silent) return silent;
        var hosts = listed.Output.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
        if (!hosts.Contains(plug, StringComparer.OrdinalIgnoreCase))
        {
            return new(FenceOutcome.Failed, $"the device does not control {plug}"
                + (hosts.Length == 0 ? ": it lists no hosts" : $", only {string.Join(", ", hosts)}"));
        }

        var left = limit - Stopwatch.GetElapsedTime(began);
        var end = Run(device, left > TimeSpan.Zero ? left : TimeSpan.Zero, verb switch
        {
            DeviceVerb.Status or DeviceVerb.Monitor => ["-S"],
            DeviceVerb.Reset => ["-T", "reset", plug],
            DeviceVerb.Off => ["-T", "off", plug],
            DeviceVerb.On => ["-T", "on", plug],
        });
        return Failure(device, plug, end)
            ?? new(FenceOutcome.Succeeded, Hide(OutputText.OneLine(end.Output), device, plug));
    }

    private DeviceProcessEnd Run(FenceDevice device, TimeSpan limit, params string[] what) => process.Run(path,
        [
            "-t", device.Parameters.GetValueOrDefault(StonithDevices.Plugin, ""),
            "-F", device.Parameters.GetValueOrDefault(StonithDevices.File, "/dev/stdin"), .. what,
        ],
        device.Parameters.GetValueOrDefault(StonithDevices.Values, "") + "\n", limit);

    private static DeviceResponse? Failure(FenceDevice device, string plug, DeviceProcessEnd end)
    {
        if (end is { Failure: null, Code: 0 }) return null;
        var output = Hide(OutputText.OneLine(end.Failure?.Output ?? end.Output), device, plug);
        return new(end.Failure?.Outcome ?? FenceOutcome.Failed, output.Length > 0 ? output
            : $"stonith exited with {end.Code}; see the system log for details, and run "
                + $"'stonith -t {device.Parameters.GetValueOrDefault(StonithDevices.Plugin, "")} -n' to list the "
                + "parameters");
    }

    // Only the plugin knows which value is the password.
    private static string Hide(string text, FenceDevice device, string plug)
    {
        foreach (var value in device.Parameters.GetValueOrDefault(StonithDevices.Values, "").Split(' '))
        {
            if (value.Length >= MinSecretLength && value != plug)
                text = text.Replace(value, SecretParameters.Hidden, StringComparison.Ordinal);
        }

        return text;
    }
}
