using Ha.Agent.Linux.Programs;
using Ha.Agent.Linux.Systemd;
using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Contracts;

namespace Ha.Agent.Resources.Agents;

/// <summary>
/// Finds systemd units that are active on this node although the cluster has stopped them. No monitor runs for a
/// stopped resource. Belongs to one thread.
/// </summary>
internal sealed class StoppedUnits(SystemdUnit systemd)
{
    /// <summary>While nothing is found, only every third search runs systemctl.</summary>
    private const int Skipped = 2;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);
    private int skip;

    /// <summary>One finding for each such resource. Units are left to the administrator during maintenance.</summary>
    public ImmutableArray<ServiceFinding> Find(ActiveConfiguration configuration, ClusterSnapshot cluster)
    {
        if (skip > 0)
        {
            skip--;
            return [];
        }

        var node = cluster.Node;
        if (cluster.Maintenance || configuration.NodesInMaintenance.Contains(node) || !systemd.IsInit) return [];
        var stopped = cluster.Groups.SelectMany(static group => group.Resources)
            .Where(resource => resource.Nodes.Any(on => on.Node == node && on.State == ResourceState.Stopped))
            .Select(static resource => resource.Id).ToHashSet(StringComparer.Ordinal);
        var resources = configuration.Groups.SelectMany(static group => group.Resources)
            .Where(resource => resource is { IsManaged: true } and ({ Class: "systemd" } or { HaproxyUnit: not null })
                && stopped.Contains(resource.Id)).ToList();
        systemd.Show(new ProgramCall(OperationKind.Probe, Timeout, static _ => { }),
            [.. resources.Select(static resource => resource.HaproxyUnit ?? UnitName.Complete(resource.Type))],
            out var states);
        ImmutableArray<ServiceFinding> found =
        [
            .. states.Zip(resources, static (unit, resource) => (Unit: unit, resource.Id))
                .Where(static pair => pair.Unit.IsRunning)
                .Select(pair => new ServiceFinding(node, pair.Id, ServiceFinding.RunsWhileStopped,
                    ResourceMessages.ResourceUnitStartedOutside(pair.Unit.Name, node).Text,
                    ResourceMessages.ResourceUnitStopRemedy(pair.Unit.Name, node).Text)),
        ];
        if (found.IsEmpty) skip = Skipped;
        return found;
    }
}
