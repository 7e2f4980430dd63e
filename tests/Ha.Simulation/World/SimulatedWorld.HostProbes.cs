using Ha.Core.Driver;
using Ha.Simulation.Faults;
using Ha.Simulation.Oracle;

namespace Ha.Simulation.World;

/// <summary>
/// Requests for a virtual IP, which a kernel answers without its agent. Leases never end here, which is the longest
/// wait that a peer can get.
/// </summary>
public sealed partial class SimulatedWorld
{
    private const long NeighbourDelay = Micros.Millisecond;

    private void ProbeHost(long at, SimulatedNode node, ProbeHost probe)
    {
        var (peer, address) = (nodes[1 - node.Index], Checker.Cluster.IndexOf(probe.Resource));
        if (node.Host[address] != ResourceTruth.Stopped) return;
        if (probe.AsksNeighbour && !Suffers(at, node, FaultKind.Isolate, FaultKind.Deaf, FaultKind.NoCarrier))
        {
            Queue.Schedule(at + NeighbourDelay, WorldEventKind.HostResponds, node.Index, (int)node.Generation,
                NeighbourResponded.Instance);
        }

        if (Suffers(at, peer, FaultKind.MachineFrozen) || peer.Host[address] != ResourceTruth.Running
            || Network.RoundTrip(node.Index, peer.Index) is not { } delay) return;
        if (hearing.SilentNow(at, node.Index, peer.Index)) Coverage.Reach(CoverageMark.StallTolerated);
        var group = Profile.Groups.First(group => group.Resources.Any(resource => resource.Id == probe.Resource));
        Queue.Schedule(at + delay, WorldEventKind.HostResponds, node.Index, (int)node.Generation,
            new HostResponded(hasFailedService: !liveness.IsWhole(peer.Index, group.Id)));
    }

    private bool Suffers(long at, SimulatedNode node, params ReadOnlySpan<FaultKind> kinds)
    {
        foreach (var fault in plan.Faults)
        {
            if (fault.Node == node.Index && fault.At <= at && at < fault.End && kinds.Contains(fault.Kind)) return true;
        }

        return false;
    }
}
