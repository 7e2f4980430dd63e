using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;
using Ha.Simulation.Oracle;

namespace Ha.Simulation.World;

/// <summary>
/// Clients that stay connected to a node when their address moves away, as drawn: half of the moves leave some behind,
/// for up to twenty seconds.
/// </summary>
public sealed partial class SimulatedWorld
{
    private readonly List<SimulatedDrain> drains = [];
    private readonly SplitMix64 clients;

    // Reported before the end of the stop, as the driver does.
    private void LeaveClients(SimulatedNode node, OperationRun run)
    {
        if (run.Outcome != OperationOutcome.Succeeded) return;
        // After a start they are among its own again; a second stop cuts them off.
        if (run.Kind is OperationKind.Start or OperationKind.Stop
            && drains.Find(one => one.Resource == run.Resource.Id && IsOpen(one, node)) is { } open)
        {
            EndDrain(open);
            return;
        }

        if (run is not { Kind: OperationKind.Stop, Counterpart: not null } || clients.Chance(1, 2)) return;
        var drain = new SimulatedDrain(
            node.Index, node.Generation, run.Resource.Id, now + clients.Next(1_000, 20_000_000));
        drains.Add(drain);
        Queue.Schedule(drain.Until, WorldEventKind.ClientsGone, node.Index, 0, drain);
        Coverage.Reach(CoverageMark.ClientsLeftBehind);
        node.Input(now, new ClientsDraining(drain.Resource,
            new ClientDrain(clients.Next(1, 200), DateTimeOffset.UnixEpoch + Micros.Span(drain.Until))));
    }

    private void EndDrain(SimulatedDrain drain)
    {
        if (drains.Remove(drain) && IsOpen(drain, nodes[drain.Node]))
            nodes[drain.Node].Input(now, new ClientsDraining(drain.Resource, drain: null));
    }

    private static bool IsOpen(SimulatedDrain drain, SimulatedNode node) =>
        drain.Node == node.Index && drain.Generation == node.Generation && node.State != AgentState.Down;

    // An operator may power a node off as soon as its standby has succeeded.
    private void EvaluateStandby(long at, SimulatedNode coordinator, ClusterEvent happened)
    {
        if (happened.Kind != EventKind.CommandSucceeded
            || happened.Fact("command") != Message.CodeOf(nameof(CommandKind.Standby))
            // Other nodes store the event too, possibly on the other side of a partition.
            || happened.Node != SimulationProfile.NodeName(coordinator.Index)) return;
        var node = nodes[IndexOfNode(happened.Subject)];
        // A node that the coordinator cannot reach cannot report its clients.
        if (node != coordinator && (!hearing.SeenCurrentGeneration(coordinator.Index, node.Index)
            || hearing.MayHoldForLost(at, coordinator.Index, node.Index))) return;
        Coverage.Reach(CoverageMark.StandbyVerified);
        if (drains.Find(one => IsOpen(one, node)) is { } left)
        {
            throw new ViolationException(new Violation("L9 standby", at,
                $"{happened.Subject} is in standby, but clients of {left.Resource} stay connected to it until "
                + Micros.Text(left.Until)));
        }
    }
}

/// <summary>Clients that an address has left behind on a node.</summary>
internal sealed record SimulatedDrain(int Node, uint Generation, string Resource, long Until);
