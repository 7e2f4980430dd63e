using Ha.Core.Model.Safety;

namespace Ha.Core.Configuration.Reading;

/// <summary>
/// Checks that each fence device can do what its levels and the fencing action require. It is not part of reading a
/// document: a node must start with a stored configuration that fails this check.
/// </summary>
public static class FenceSuitability
{
    /// <summary>Finds devices that cannot be used as configured, and those that leave a node running.</summary>
    public static ImmutableArray<DocumentFinding> Check(
        ConfiguredFencing? fencing, Func<ConfiguredDevice, FenceAbilities> abilitiesOf)
    {
        if (fencing is null || !FencingCompiler.IsEnabled(fencing)) return [];
        var safety = FencingCompiler.Compile(fencing, nodes: 0);
        var findings = ImmutableArray.CreateBuilder<DocumentFinding>();
        for (var i = 0; i < fencing.Devices.Length; i++)
        {
            var device = fencing.Devices[i];
            var stages = device.Plugs.Keys.SelectMany(node => FenceTopology.Of(safety, node))
                .Where(stage => stage.Devices.Any(member => member.Id == device.Id)).ToList();
            if (Evaluate(device, abilitiesOf(device), stages, fencing.Action) is var (severity, problem, advice))
                findings.Add(new(severity, $"/fencing/devices/{i}/agent", $"{device.Id}: {problem}", advice));
        }

        return findings.ToImmutable();
    }

    private static (FindingSeverity Severity, string Problem, string Advice)? Evaluate(
        ConfiguredDevice device, FenceAbilities abilities, List<FenceStage> stages, FencingGoal? goal)
    {
        if (abilities.Refusal is { } refusal)
            return (FindingSeverity.Error, refusal, "use a power fencing device, fence_sbd or an arbiter");
        if (KnownFenceAgents.IsHeuristic(device.Agent) && stages.Exists(stage => stage.HasOnlyHeuristics))
        {
            return (FindingSeverity.Error, $"{device.Agent} only tests a condition, and no fence device follows it",
                "list it in a level in /fencing/levels, before a device that fences the node");
        }

        if (!abilities.CanSwitchOff && goal == FencingGoal.Off)
        {
            return (FindingSeverity.Error, "the device can only reset a node, but /fencing/action is off",
                "set `\"action\": \"reboot\"`, or use another device");
        }

        if (!abilities.CanSwitchOff && stages.Exists(stage => stage.SwitchesTogether))
        {
            return (FindingSeverity.Error,
                "the device can only reset a node, but every device in a multi-device level must power it off",
                "move the device to its own level");
        }

        if (!abilities.Isolates) return null;
        return (FindingSeverity.Warning,
            $"{device.Agent} does not reboot a fenced node: the node is isolated, keeps running and is not reconnected",
            "reboot a fenced node before you reconnect it (a power fencing agent must declare `reboot` in its "
                + "metadata)");
    }
}
