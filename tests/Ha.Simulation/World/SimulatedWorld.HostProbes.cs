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
    private void ProbeHost(long at, SimulatedNode node, ProbeHost probe)
    {
        var (peer, address) = (nodes[1 - node.Index], Checker.Cluster.IndexOf(probe.Resource));
        var isFrozen = plan.Faults.Any(fault =>
            fault.Kind == FaultKind.MachineFrozen && fault.Node == peer.Index && fault.At <= at && at < fault.End);
        if (isFrozen || peer.Host[address] != ResourceTruth.Running || node.Host[address] != ResourceTruth.Stopped
            || Network.RoundTrip(node.Index, peer.Index) is not { } delay) return;
        if (hearing.SilentNow(at, node.Index, peer.Index)) Coverage.Reach(CoverageMark.StallTolerated);
        var group = Profile.Groups.First(group => group.Resources.Any(resource => resource.Id == probe.Resource));
        Queue.Schedule(at + delay, WorldEventKind.HostResponds, node.Index, (int)node.Generation,
            new HostResponded(hasFailedService: !liveness.IsWhole(peer.Index, group.Id)));
    }
}
