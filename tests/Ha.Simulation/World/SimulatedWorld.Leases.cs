using Ha.Core.Configuration.Setup;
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

    /// <summary>S20: no two nodes accept new connections at once.</summary>
    internal void CheckOneAccepts()
    {
        if (!Profile.IsLeased) return;
        SimulatedNode? first = null;
        foreach (var node in nodes)
        {
            RenewAddress(node);
            if (now >= node.Gate!.AddressUntil || !Holds(node, SimulatedClients.Address) || !Admits(node)
                || IsFrozen(now, node) || (first ??= node) == node) continue;
            if (HasJustSkippedTime(first) || HasJustSkippedTime(node)) continue;
            throw new ViolationException(new("S20 one accepts", now, $"{SimulationProfile.NodeName(first.Index)} and "
                + $"{SimulationProfile.NodeName(node.Index)} accept connections"));
        }
    }

    private void RenewAddress(SimulatedNode node)
    {
        var gate = node.Gate!;
        if (node.State == AgentState.Down) gate.AuthorityUntil = 0;
        // As in the agent's AddressLeases.
        var mayRestore = now < gate.AddressUntil || gate.InstalledBy == node.Generation;
        if (node.State == AgentState.Running && (gate.IsArmed || (now < gate.AuthorityUntil && mayRestore)))
            gate.AddressUntil = now + (SetupTimers.Lease * Micros.Second);
        Checker.Cluster.Nodes[node.Index].GateClosesAt = Math.Min(gate.ClosesAt, gate.AddressUntil);
    }

    // A machine whose clock has stopped resumes with the rest of its gate's time, or of its authority.
    private bool HasJustSkippedTime(SimulatedNode node) => plan.Faults.Any(fault => fault.StopsClock
        && fault.Node == node.Index && fault.At <= now && now < fault.End
        + Micros.From(node.Gate!.IsArmed ? kept.Active.EarlyTakeover.Lease!.Value.Promise : Profile.Deadtime));

    private void SetGate(long at, SimulatedNode node, SetGate order)
    {
        var (gate, wasOpen, wasArmed) = (node.Gate!, Admits(node), node.Gate!.IsArmed);
        gate.Obey(at, order);
        RenewAddress(node);
        if (wasOpen != Admits(node) || wasArmed != gate.IsArmed)
            Trace.World(at, node.Index, order.Order == GateOrder.Free ? "frees its gate" : "arms or opens its gate");
        if (!wasOpen) CheckOneAccepts();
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
