using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Protocol;
using Ha.Simulation.Oracle;

namespace Ha.Simulation.World;

/// <summary>The lease by majority: the gates in the kernels, and the votes of the witness.</summary>
public sealed partial class SimulatedWorld
{
    /// <summary>A run of nft.</summary>
    private const long GateInstallation = 20 * Micros.Millisecond;

    /// <summary>Whether a node's gate lets new clients pass.</summary>
    internal bool Admits(SimulatedNode node) => node.Gate is null || now < node.Gate.ClosesAt;

    private void NoteWinner(SimulatedNode node, OperationRun run)
    {
        if (node.Gate is null || run is not { Resource.IsVip: true, Kind: OperationKind.Start }) return;
        node.Gate.IsWon |= Checker.Cluster.Nodes[node.Index].TookEarly[run.ResourceIndex];
        CheckOneAccepts();
    }

    /// <summary>S20: while a node serves under a lease that it has won, no other accepts new connections.</summary>
    private void CheckOneAccepts()
    {
        bool IsOpen(SimulatedNode one) =>
            Holds(one, SimulatedClients.Address) && Admits(one) && !HasJustSkippedTime(one);
        if (nodes.FirstOrDefault(one => one.Gate!.IsWon && IsOpen(one)) is not { } winner
            || nodes.FirstOrDefault(one => one != winner && IsOpen(one)) is not { } other) return;
        throw new ViolationException(new("S20 one accepts", now, $"{SimulationProfile.NodeName(other.Index)} accepts "
            + $"connections beside {SimulationProfile.NodeName(winner.Index)}, which has won the lease"));
    }

    // A machine whose clock has stopped resumes with the rest of its gate's time.
    private bool HasJustSkippedTime(SimulatedNode node) => plan.Faults.Any(fault => fault.StopsClock
        && fault.Node == node.Index && fault.At <= now
        && now < fault.End + Micros.From(kept.Active.EarlyTakeover.Lease!.Value.Promise));

    private void SetGate(long at, SimulatedNode node, SetGate order)
    {
        var (gate, wasOpen) = (node.Gate!, Admits(node));
        var wasArmed = gate.ClosesAt != long.MaxValue;
        gate.Obey(at, order);
        Checker.Cluster.Nodes[node.Index].GateClosesAt = gate.ClosesAt;
        if (wasOpen != Admits(node) || wasArmed != (gate.ClosesAt != long.MaxValue))
            Trace.World(at, node.Index, order.Order == GateOrder.Free ? "frees its gate" : "arms or opens its gate");
        if (!wasOpen || gate.IsWon) CheckOneAccepts();
        if (order.Order != GateOrder.Free || gate.InstalledBy == node.Generation) return;
        gate.InstalledBy = node.Generation;
        Queue.Schedule(at + GateInstallation, WorldEventKind.HostResponds, node.Index, (int)node.Generation,
            new GateChanged(kept.Active.EarlyTakeover.Lease));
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
