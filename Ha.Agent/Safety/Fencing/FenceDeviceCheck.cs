using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Model;
using Ha.Core.Model.Safety;
using Ha.Core.Primitives;

namespace Ha.Agent.Safety.Fencing;

/// <summary>
/// Validates fence devices against their agents' metadata, so that an unknown or missing parameter is found at
/// configuration time and not when a node must be fenced.
/// </summary>
/// <param name="watchdogDefect">Why other nodes cannot count on this node's watchdog; null when they can.</param>
internal sealed class FenceDeviceCheck(FenceAgents agents, string? watchdogDefect = null)
{
    /// <summary>The cluster supplies the action and the target on each call.</summary>
    public static readonly ImmutableArray<string> OwnParameters = ["action", "plug", "port", "nodename"];

    public ImmutableArray<DocumentFinding> Check(ConfigurationDocument document, ConfigurationDocument? before)
    {
        if (document.Fencing is not { } fencing) return [];
        var findings = ImmutableArray.CreateBuilder<DocumentFinding>();
        for (var i = 0; i < fencing.Devices.Length; i++)
        {
            var device = fencing.Devices[i];
            if (device.Agent == StonithDevices.Agent || IsKnown(device, before)) continue;
            var at = $"/fencing/devices/{i}";
            var reading = agents.Read(device.Agent);
            if (reading.MetaData is { } agent) findings.AddRange(Check(at, device, agent));
            // It may be installed on the others, or here before it is needed.
            else findings.Add(new(FindingSeverity.Warning, at, $"{device.Id}: {reading.Problem}",
                "install the agent on every node: a node without it cannot use this device"));
        }

        foreach (var device in fencing.Devices.Where(static device => device.Agent != StonithDevices.Agent))
        {
            // Levels may have changed around a device that has not.
            if (IsKnown(device, before)) agents.Read(device.Agent);
        }

        findings.AddRange(CheckSafety(document, before));
        return findings.ToImmutable();
    }

    /// <summary>
    /// Checks that the devices and the watchdog can be used safely, by the metadata that is cached: it runs no agent.
    /// An error that the active configuration has too is a warning, so that it does not block unrelated changes.
    /// </summary>
    public ImmutableArray<DocumentFinding> CheckSafety(ConfigurationDocument document, ConfigurationDocument? before)
    {
        var existing = Unsuitable(before?.Fencing).Select(static finding => finding.Problem)
            .ToHashSet(StringComparer.Ordinal);
        return
        [
            .. Unsuitable(document.Fencing)
                .Where(finding => finding.Severity == FindingSeverity.Error || !existing.Contains(finding.Problem))
                .Select(finding => existing.Contains(finding.Problem)
                    ? finding with { Severity = FindingSeverity.Warning } : finding),
        ];
    }

    private ImmutableArray<DocumentFinding> Unsuitable(ConfiguredFencing? fencing)
    {
        var findings = FenceSuitability.Check(fencing, device => device.Agent == StonithDevices.Agent
            ? StonithProgram.AbilitiesOf(device.Parameters)
            : FenceAbilities.OfAgent(device.Agent, agents.Recall(device.Agent), device.Parameters));
        return fencing?.Watchdog is null || watchdogDefect is null ? findings
            : findings.Add(new(FindingSeverity.Error, "/fencing/watchdog", watchdogDefect,
                "do not set /fencing/watchdog until this is fixed"));
    }

    private static bool IsKnown(ConfiguredDevice device, ConfigurationDocument? before) =>
        before?.Fencing?.Devices.FirstOrDefault(other => other.Id == device.Id) is { } known
            && known.Agent == device.Agent && known.Parameters.SequenceEqual(device.Parameters);

    /// <summary>Checks the parameters of the device at a JSON pointer against its agent's metadata.</summary>
    public static IEnumerable<DocumentFinding> Check(string at, ConfiguredDevice device, AgentMetaData agent)
    {
        foreach (var name in device.Parameters.Keys.Intersect(OwnParameters, StringComparer.Ordinal))
        {
            yield return new(FindingSeverity.Error, $"{at}/parameters/{name}",
                $"{device.Id}: {name} is set by the cluster on each call", name == "action"
                    ? "remove it; set the action at /fencing/action"
                    : "remove it; set the plug in `plugs`");
        }

        if (agent.Find("method") is { Default: "onoff" } && device.Parameters.GetValueOrDefault("method") == "cycle")
        {
            yield return new(FindingSeverity.Warning, $"{at}/parameters/method",
                $"{device.Id}: with method cycle, the cluster cannot verify that the node was powered off",
                "remove it, unless the device does not support `off` and `on`");
        }

        foreach (var (severity, parameter, problem, advice) in AgentParameterCheck.Check(agent, device.Parameters))
        {
            if (OwnParameters.Contains(parameter) || IsSetByAnotherName(agent, device, parameter)) continue;
            yield return new(severity, $"{at}/parameters/{parameter}", $"{device.Id}: {problem}", advice);
        }
    }

    // Fence agents know most parameters by an older name as well, with the same description, and call both required.
    private static bool IsSetByAnotherName(AgentMetaData agent, ConfiguredDevice device, string missing) =>
        !device.Parameters.ContainsKey(missing) && agent.Find(missing) is { } parameter
        && (parameter.IsDeprecated || device.Parameters.Keys.Any(name => agent.Find(name) is { } set
            && set.ShortDescription == parameter.ShortDescription));
}
