using Ha.Agent.Linux.Programs;
using Ha.Agent.Linux.Sockets;
using Ha.Agent.Node.Configuration;
using Ha.Core.Model;

namespace Ha.Agent.Resources.Agents;

/// <summary>Decides whether a process belongs to a resource.</summary>
internal sealed class ResourceProcesses(ScriptEnvironment environment)
{
    /// <summary>Whether the process is in the resource's unit, has its name, or was started by its script.</summary>
    public bool Owns(ResourceDefinition resource, ListenerOwner owner) =>
        (BootUnits.UnitOf(resource) is { } unit && owner.ControlGroups.Contains(unit))
        || Path.GetFileNameWithoutExtension(resource.Type) == owner.Name
        || (OrphanCleanup.DaemonsOf(resource, environment) is { Count: > 0 } daemons
            && ProcessStatus.Read(owner.Process) is { } process
            && daemons.Exists(daemon => daemon.Id == process.Id || daemon.Id == process.Parent
                || daemon.Group == process.Group));
}
