using Ha.Core.Driver;
using Ha.Simulation.Faults;
using Ha.Simulation.Oracle;

namespace Ha.Simulation.World;

/// <summary>Requests for a virtual IP, which a kernel answers without its agent.</summary>
public sealed partial class SimulatedWorld
{
    private const long NeighbourDelay = Micros.Millisecond;

    private void ProbeHost(long at, SimulatedNode node, ProbeHost probe)
    {
        void Answer(ProbeAim by, long after) => Queue.Schedule(
            at + after, WorldEventKind.HostResponds, node.Index, (int)node.Generation, new ProbeAnswered(by));
        if (probe.Aim == ProbeAim.Neighbour)
        {
            if (Receives(at, node) && Transmits(at, node)) Answer(ProbeAim.Neighbour, NeighbourDelay);
            return;
        }

        var (peer, address) = (nodes[1 - node.Index], Checker.Cluster.IndexOf(probe.Resource));
        if (node.Host[address] != ResourceTruth.Stopped || peer.Host[address] != ResourceTruth.Running
            || IsFrozen(at, peer) || !PathsOf(at, peer).AcceptsConnections
            || Network.RoundTrip(node.Index, peer.Index) is not { } delay) return;
        Answer(ProbeAim.Host, delay);
        var group = Profile.Groups[Checker.Cluster.Places[address].Group];
        if (probe.Aim != ProbeAim.Service || Suffers(at, peer, FaultKind.Hung)
            || !liveness.IsWhole(peer.Index, group.Id)) return;
        if (hearing.SilentNow(at, node.Index, peer.Index)) Coverage.Reach(CoverageMark.StallTolerated);
        Answer(ProbeAim.Service, 2 * delay);
    }

    private void FindServed(long at, SimulatedNode node)
    {
        foreach (var vip in Profile.Groups.SelectMany(static group => group.Resources))
        {
            if (!vip.IsVip || Holds(node, vip.Id) || Profile.HidesClients) continue;
            foreach (var peer in nodes.Where(other => other != node && Accepts(node, other, vip.Id)))
            {
                // A node learns the MAC addresses of a peer from its report.
                var name = ReceivedGeneration(node.Index, peer.Index) == 0 ? null
                    : SimulationProfile.NodeName(peer.Index);
                Queue.Schedule(at + NeighbourDelay, WorldEventKind.HostResponds, node.Index, (int)node.Generation,
                    new AddressServed(vip.Id, name));
            }
        }
    }

    /// <summary>Whether a node's kernel has a virtual IP whose lease has not ended.</summary>
    internal bool Holds(SimulatedNode node, string resource) =>
        node.Host[Checker.Cluster.IndexOf(resource)] == ResourceTruth.Running;

    /// <summary>Whether frames pass between two hosts in both directions.</summary>
    internal bool Connects(SimulatedNode from, SimulatedNode to) =>
        Reaches(from, to) && !Network.IsCut(to.Index, from.Index, 0);

    /// <summary>Whether a node's frames arrive at another, which may be unable to answer.</summary>
    internal bool Reaches(SimulatedNode from, SimulatedNode to) =>
        !IsFrozen(now, to) && !poweredOff[to.Index] && !Network.IsCut(from.Index, to.Index, 0);

    /// <summary>Whether a probe finds a virtual IP served. A node without an address can only use ARP.</summary>
    internal bool Accepts(SimulatedNode from, SimulatedNode to, string resource) =>
        Holds(to, resource) && Admits(to, Checker.Cluster.IndexOf(resource)) && Connects(from, to)
        && (PathsOf(now, from).HasOwnAddress ? PathsOf(now, to).AcceptsConnections : PathsOf(now, to).AnswersArp);

    internal HostPaths PathsOf(long at, SimulatedNode node)
    {
        foreach (var fault in plan.Faults)
        {
            if (fault.IsOfHost && fault.Node == node.Index && fault.At <= at && at < fault.End)
                return HostPaths.Of(fault);
        }

        return HostPaths.Open;
    }

    /// <summary>Whether the packets of hosts outside the cluster reach a node's kernel.</summary>
    internal bool Receives(long at, SimulatedNode node) => IsAttached(at, node) && !Suffers(at, node, FaultKind.Deaf);

    /// <summary>Whether a node's packets reach those hosts.</summary>
    internal bool Transmits(long at, SimulatedNode node) =>
        IsAttached(at, node) && !Suffers(at, node, FaultKind.OneWay);

    private bool IsAttached(long at, SimulatedNode node) => !IsFrozen(at, node) && PathsOf(at, node).HasLink
        && !Suffers(at, node, FaultKind.Isolate, FaultKind.NoCarrier, FaultKind.MediumDown, FaultKind.PowerLost);

    // A reboot, or the end of an overlapping pause, ends a freeze early.
    private bool IsFrozen(long at, SimulatedNode node) =>
        node.State != AgentState.Running && Suffers(at, node, FaultKind.MachineFrozen);

    internal bool HasStoppedClock(SimulatedNode node) => node.State != AgentState.Running && plan.Faults.Any(
        fault => fault.StopsClock && fault.Node == node.Index && fault.At <= now && now <= fault.End);

    /// <summary>Whether a fault affects the node as a whole, or the medium of its virtual IPs.</summary>
    internal bool Suffers(long at, SimulatedNode node, params ReadOnlySpan<FaultKind> kinds)
    {
        foreach (var fault in plan.Faults)
        {
            if (fault.At <= at && at < fault.End && (fault.Node < 0 || fault.Node == node.Index)
                && fault is { Peer: < 0, Medium: <= 0 } && kinds.Contains(fault.Kind)) return true;
        }

        return false;
    }
}
