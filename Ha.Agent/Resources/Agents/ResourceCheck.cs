using Ha.Agent.Linux.Programs;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Node.Configuration;
using Ha.Core.Model;
using Ha.Core.Primitives;

namespace Ha.Agent.Resources.Agents;

/// <summary>
/// Checks a resource before any start for a missing agent, missing, unknown or suspicious parameters, and timeouts
/// below the agent's advice.
/// </summary>
internal sealed class ResourceCheck(ScriptEnvironment environment, AgentInventory inventory)
{
    /// <summary>Checks one resource. May run its agent's <c>meta-data</c>: not for the loop thread.</summary>
    public ImmutableArray<ParameterFinding> Check(ResourceDefinition resource) => resource.Class switch
    {
        "ocf" => CheckOcf(resource),
        "heartbeat" => CheckScript(resource),
        "lsb" => LsbScript.Locate(environment, resource.Type) is null
            ? Error(LsbScript.Absent(environment, resource.Type)) : [],
        "exec" => ProgramFile.Diagnose(resource.Type) is { } problem ? Error(problem) : [],
        "builtin" => CheckBuiltin(resource.On(environment.Node)),
        "systemd" => CheckUnit(resource),
        _ => Error(UnknownResourceType.Diagnose(resource)),
    };

    private static ImmutableArray<ParameterFinding> CheckBuiltin(ResourceDefinition resource)
    {
        if (resource.Vip is { Interface: { } name } && !HostFactsReader.HasInterface(name))
        {
            return [new(FindingSeverity.Warning, "interface", $"interface {name} does not exist on this node",
                "name this node's interface with `interface.NODE`, or omit it to select it by the address's subnet")];
        }

        if (resource.IsCloudAddress && resource.Parameters.TryGetValue(CloudParameters.Path, out var script))
            return ProgramFile.Diagnose(script) is { } problem ? Error(problem) : [];
        var config = resource.Parameters.GetValueOrDefault(HaproxyParameters.Config) ?? HaproxyParameters.DefaultConfig;
        if (!resource.IsHaproxy) return [];
        if (resource.HaproxyUnit is { } unit)
        {
            return BootUnits.Exists(unit) ? [] : [new(FindingSeverity.Warning, HaproxyParameters.Unit,
                $"unit {unit} does not exist on this node", "install HAProxy, or correct the name")];
        }

        return
        [
            .. HaproxyParameters.ConfigPaths(config).Where(static path => !Path.Exists(path))
                .Select(static path => new ParameterFinding(FindingSeverity.Warning, HaproxyParameters.Config,
                    $"{path} does not exist on this node", "copy it to this node")),
            .. UnreadDirectory.Findings([resource]).Select(static found =>
                new ParameterFinding(found.Severity, HaproxyParameters.Config, found.Problem, found.Advice)),
        ];
    }

    private static ImmutableArray<ParameterFinding> CheckUnit(ResourceDefinition resource) =>
        BootUnits.UnitOf(resource) is { } unit && !BootUnits.Exists(unit)
            ? [new(FindingSeverity.Warning, "", $"unit {unit} does not exist on this node",
                "install the service, or correct the type")]
            : [.. MetaUnits.Findings([resource])
                .Select(static found => new ParameterFinding(found.Severity, "", found.Problem, found.Advice))];

    private ImmutableArray<ParameterFinding> CheckScript(ResourceDefinition resource) =>
        FindUnmonitored(environment, resource) is { } finding ? [finding]
            : HeartbeatScript.Locate(environment, resource.Type) is null
                ? Error(HeartbeatScript.Absent(environment, resource.Type)) : [];

    /// <summary>A warning for an installed script without a <c>status</c> action; otherwise null.</summary>
    public static ParameterFinding? FindUnmonitored(ScriptEnvironment environment, ResourceDefinition resource) =>
        resource.Class != "heartbeat" || resource.Monitors.Any(static monitor => monitor.IsWanted)
            || HeartbeatScript.Locate(environment, resource.Type) is not { } path
            || ScriptText.ImplementsStatus(path) ? null
            : new(FindingSeverity.Warning, "",
                "its script has no `status` action, so a failure of the service is not detected",
                HeartbeatService.Advice);

    private ImmutableArray<ParameterFinding> CheckOcf(ResourceDefinition resource)
    {
        var (agent, problem) = inventory.Load(resource.Provider, resource.Type);
        if (agent is null) return Error(problem!);
        return
        [
            .. AgentParameterCheck.Check(agent, resource.Parameters),
            .. AgentParameterCheck.CheckTimes(agent, resource),
        ];
    }

    private static ImmutableArray<ParameterFinding> Error(Diagnosis diagnosis) =>
        [new(FindingSeverity.Error, "", diagnosis.Problem, diagnosis.Advice)];
}
