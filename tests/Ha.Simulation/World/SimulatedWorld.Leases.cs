using Ha.Core.Driver;
using Ha.Core.Protocol;
using Ha.Simulation.Oracle;

namespace Ha.Simulation.World;

/// <summary>What keeps a second node from accepting clients: leases, gates, and the votes of the witness.</summary>
public sealed partial class SimulatedWorld
{
    /// <summary>A run of nft.</summary>
    private const long GateInstallation = 20 * Micros.Millisecond;

    /// <summary>Whether a node's gate lets new clients of a virtual IP pass.</summary>
    internal bool Admits(SimulatedNode node, int address) =>
        node.LeaseOf(address)!.Gate is not { } gate || now < gate.ClosesAt;

    /// <summary>Tells the oracle when a kernel will stop accepting clients by itself.</summary>
    internal void NoteAcceptance(SimulatedNode node, SimulatedLease lease)
    {
        if (!Profile.ReliesOnLeases) return;
        Checker.Cluster.Nodes[node.Index].AcceptsUntil[lease.Resource] =
            Math.Min(lease.EndsAt, lease.Gate?.ClosesAt ?? long.MaxValue);
    }

    internal void AddressRestored(SimulatedNode node, int address)
    {
        Trace.World(now, node.Index, $"restores {Checker.Cluster.IdOf(address)}");
        ClientsOf(address)?.Restore(node);
        CheckOneAccepts();
    }

    /// <summary>S20: no two nodes accept new connections to one virtual IP at once.</summary>
    private void CheckOneAccepts()
    {
        if (!Profile.ReliesOnLeases) return;
        foreach (var lease in nodes[0].Leases) CheckOneAccepts(lease.Resource);
    }

    private void CheckOneAccepts(int address)
    {
        SimulatedNode? first = null;
        foreach (var node in nodes)
        {
            if (node.Host[address] != ResourceTruth.Running || !Admits(node, address)) continue;
            if (IsFrozen(now, node) || HasJustSkippedTime(node, address)) continue;
            first ??= node;
            if (first == node) continue;
            throw new ViolationException(new("S20 one accepts", now, $"{SimulationProfile.NodeName(first.Index)} and "
                + $"{SimulationProfile.NodeName(node.Index)} accept connections to {Checker.Cluster.IdOf(address)}"));
        }
    }

    // A machine whose clock has stopped resumes with the rest of its gate's time, or of its authority.
    private bool HasJustSkippedTime(SimulatedNode node, int address)
    {
        var isArmed = node.LeaseOf(address)!.Gate is { IsArmed: true };
        var rest = Micros.From(isArmed ? kept.Active.EarlyTakeover.Lease!.Value.Promise : Profile.Deadtime);
        foreach (var fault in plan.Faults)
        {
            if (fault.StopsClock && fault.Node == node.Index && fault.At <= now && now < fault.End + rest) return true;
        }

        return false;
    }

    private void SetGate(long at, SimulatedNode node, SetGate order)
    {
        foreach (var lease in node.Leases)
        {
            var place = Checker.Cluster.Places[lease.Resource];
            var address = Profile.Groups[place.Group].Resources[place.Position].Vip!.Address;
            if (order.Addresses.Contains(address)) SetGate(node, lease, order);
        }

        if (order.Order != GateOrder.Free || node.GatesInstalledBy == node.Generation) return;
        node.GatesInstalledBy = node.Generation;
        Queue.Schedule(at + GateInstallation, WorldEventKind.HostResponds, node.Index, (int)node.Generation,
            new GateChanged(kept.Active.EarlyTakeover.Lease));
    }

    private void SetGate(SimulatedNode node, SimulatedLease lease, SetGate order)
    {
        var gate = lease.Gate!;
        var (wasOpen, wasArmed) = (Admits(node, lease.Resource), gate.IsArmed);
        gate.Obey(now, order, node.Generation);
        NoteAcceptance(node, lease);
        if (wasOpen != Admits(node, lease.Resource) || wasArmed != gate.IsArmed)
        {
            var change = gate.IsArmed ? "arms or opens" : "frees";
            Trace.World(now, node.Index, $"{change} the gate of {Checker.Cluster.IdOf(lease.Resource)}");
        }

        if (!wasOpen) CheckOneAccepts();
    }

    private void AskWitness(long at, SimulatedNode node, LeaseMessage request)
    {
        if (Transmits(at, node) && PathsOf(at, node).ReachesWitness && arbiter.VoteArrives(at, node.Index) is { } then)
            Queue.Schedule(then, WorldEventKind.WitnessVotes, node.Index, (int)node.Generation, request);
    }

    private void VoteAsWitness(SimulatedNode node, int generation, LeaseMessage request)
    {
        if (arbiter.Vote(now, request) is { } response && Receives(now, node)
            && arbiter.VoteArrives(now, node.Index) is { } then)
            Queue.Schedule(then, WorldEventKind.HostResponds, node.Index, generation, new WitnessVoted(response));
    }
}
