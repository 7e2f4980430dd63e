using System.Diagnostics;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;
using Ha.Core.Protocol;
using Ha.Simulation.Oracle;

namespace Ha.Simulation.World;

/// <summary>What stands beside the nodes: power and fence devices, watchdogs, the arbiter.</summary>
public sealed partial class SimulatedWorld
{
    private readonly SimulatedFencing fencing;
    private readonly SimulatedArbiter arbiter;
    private readonly SplitMix64 chance;
    private long racesAreFairFrom;
    private readonly bool[] fencedOff = new bool[MaxNodes];
    private readonly long[] watchdogDue = [.. Enumerable.Repeat(-1L, MaxNodes)];

    private void Fence(long at, SimulatedNode node, FenceNode request)
    {
        Trace.World(at, node.Index,
            $"> fence {request.Action} {request.Target} by {request.Device.Id} (#{request.Number})");
        var target = IndexOfNode(request.Target);
        Checker.Fencing.FenceAsked(at, node.Index, target, request);
        var call = fencing.Begin(at, node.Index, node.Generation, request, target);
        if (call.ActsAt >= 0) Queue.Schedule(call.ActsAt, WorldEventKind.FenceActs, target, 0, call);
        else if (call.Outcome == FenceOutcome.Succeeded && request.Action != FenceAction.Monitor)
            Coverage.Reach(CoverageMark.DeviceLied);
        Queue.Schedule(call.EndsAt, WorldEventKind.FenceEnds, node.Index, 0, call);
    }

    private void HandleDevice(in WorldEvent next)
    {
        switch (next.Kind)
        {
            case WorldEventKind.FenceActs:
                FenceActs((FenceCall)next.Item!);
                break;
            case WorldEventKind.FenceEnds:
                FenceEnds((FenceCall)next.Item!);
                break;
            case WorldEventKind.PowerReturns:
                RepairPower(nodes[next.Node]);
                StartAgent(nodes[next.Node]);
                break;
            case WorldEventKind.WatchdogDue:
                WatchdogDue(nodes[next.Node]);
                break;
            case WorldEventKind.ArbiterHears:
                ArbiterReceives((ArbiterRequest)next.Item!);
                break;
            case WorldEventKind.WitnessVotes:
                VoteAsWitness(nodes[next.Node], next.Index, (LeaseMessage)next.Item!);
                break;
            case WorldEventKind.ArbiterReplies when next.Item is CessionStored stored:
                if (Lives(next.Node, (uint)next.Index)) nodes[next.Node].Input(now, stored);
                break;
            case WorldEventKind.ArbiterReplies:
                ArbiterReplies(nodes[next.Node], (uint)next.Index, (ArbiterResponded)next.Item!);
                break;
            default:
                throw new UnreachableException($"event {next.Kind}");
        }
    }

    private void FenceActs(FenceCall call)
    {
        // Who kills an agent kills its fence agents: half of them have not yet told the device.
        if (!Lives(call.Caller, call.Generation) && chance.Chance(1, 2)) return;
        if (now > call.EndsAt || call.Outcome == FenceOutcome.TimedOut) Coverage.Reach(CoverageMark.FencedLate);
        if (call.Action == FenceAction.On)
        {
            Queue.Schedule(now + Boot(), WorldEventKind.PowerReturns, call.Target, 0);
            return;
        }

        CutPower(nodes[call.Target], $"fenced by {SimulationProfile.NodeName(call.Caller)}");
        Coverage.Reach(CoverageMark.NodeFenced);
        Checker.Fencing.RacesAreFair = now >= racesAreFairFrom;
        Checker.Fencing.Fenced(now, call.Caller, call.Target, late: now > call.EndsAt);
        // Whoever was switched off stays off until somebody comes.
        var back = call.Action == FenceAction.Reboot ? Boot()
            : InCalm ? Boot() + (10 * Micros.Second) : chance.Next(30, 300) * Micros.Second;
        Queue.Schedule(now + back, WorldEventKind.PowerReturns, call.Target, 0);
    }

    private void FenceEnds(FenceCall call)
    {
        if (!Lives(call.Caller, call.Generation)) return;
        if (call.Outcome != FenceOutcome.Succeeded) Coverage.Reach(CoverageMark.FenceFailed);
        Trace.World(now, call.Caller,
            $"< fence {call.Action} {SimulationProfile.NodeName(call.Target)} (#{call.Number}) {call.Outcome}");
        Checker.Fencing.FenceEnded(now, call);
        nodes[call.Caller].Input(now, new FenceCompleted
        {
            Number = call.Number, Outcome = call.Outcome, Duration = Micros.Span(now - call.BeganAt),
            Output = call.Outcome == FenceOutcome.Succeeded ? "" : "simulated failure",
        });
    }

    private void CutPower(SimulatedNode node, string why)
    {
        Trace.World(now, node.Index, why);
        fencedOff[node.Index] = true;
        node.LosePower(now);
        lastDisturbance = now;
    }

    private void RepairPower(SimulatedNode node) => fencedOff[node.Index] = false;

    private void RenewAuthority(long at, SimulatedNode node, RenewAuthority renew)
    {
        node.AuthorityUntil = renew.Until;
        if (node.Watchdog is not { } watchdog) return;
        var until = node.Clock.WorldTime(renew.Until);
        Checker.Fencing.AuthorityRenewed(at, node.Index, until);
        watchdog.Renew(at, until);
        WatchWatchdog(node);
    }

    private void WatchWatchdog(SimulatedNode node)
    {
        if (node.Watchdog is not { FiresAt: >= 0 } watchdog) return;
        ref var due = ref watchdogDue[node.Index];
        if (due >= 0 && due <= watchdog.FiresAt) return;
        due = Math.Max(now, watchdog.FiresAt);
        Queue.Schedule(due, WorldEventKind.WatchdogDue, node.Index, 0);
    }

    private void WatchdogDue(SimulatedNode node)
    {
        if (watchdogDue[node.Index] != now) return;
        watchdogDue[node.Index] = -1;
        if (node.Watchdog!.FiresAt is < 0) return;
        if (node.Watchdog.FiresAt > now)
        {
            WatchWatchdog(node);
            return;
        }

        Coverage.Reach(CoverageMark.WatchdogFired);
        CutPower(node, "reset by its watchdog");
        Queue.Schedule(now + Boot(), WorldEventKind.PowerReturns, node.Index, 0);
    }

    private void Ask(long at, SimulatedNode node, QueryArbiter request)
    {
        var query = new ArbiterRequest(
            request.Number, node.Index, node.Generation, request.Want, at + Micros.From(request.Timeout))
        {
            Uplink = request.Uplink,
        };
        Trace.World(at, node.Index, request.Want ? "> asks the arbiter" : "> gives its grant back");
        // Setup's witness shares the network of the nodes.
        var reached = (Profile.IsFromSetup && !(Transmits(at, node) && Receives(at, node)))
            || !PathsOf(at, node).ReachesWitness ? -1 : arbiter.ReachedAt(at, node.Index);
        if (reached >= 0) Queue.Schedule(reached, WorldEventKind.ArbiterHears, node.Index, 0, query);
        if (reached < 0 || reached >= query.TimesOutAt) Reply(query, query.TimesOutAt, Silence(query));
    }

    private void Store(long at, SimulatedNode node, StoreCession cession)
    {
        if (node.Disk.IsFull && cession.HasCeded) return;
        node.Disk.HasCededGrant = cession.HasCeded;
        if (!cession.HasCeded) return;
        Queue.Schedule(
            at + ReadingTime, WorldEventKind.ArbiterReplies, node.Index, (int)node.Generation, new CessionStored());
    }

    private void ArbiterReceives(ArbiterRequest request)
    {
        var response = arbiter.Answer(now, request);
        // Nobody waits any more for what a stopped arbiter did when it went on.
        if (now >= request.TimesOutAt) return;
        var back = now + arbiter.AnswerTakes();
        if (arbiter.ReachedAt(now, request.Node) < 0 || back >= request.TimesOutAt)
            Reply(request, request.TimesOutAt, Silence(request));
        else
            Reply(request, back, response);
    }

    private void ArbiterReplies(SimulatedNode node, uint generation, ArbiterResponded response)
    {
        if (!Lives(node.Index, generation)) return;
        Coverage.Reach(response.Grant switch
        {
            ArbiterGrant.Mine => CoverageMark.ArbiterGranted,
            ArbiterGrant.Others => CoverageMark.ArbiterRefused,
            ArbiterGrant.Unknown => CoverageMark.ArbiterSilent,
        });
        Trace.World(now, node.Index, $"< arbiter: {response.Grant}");
        node.Input(now, response);
    }

    private void Reply(ArbiterRequest request, long at, ArbiterResponded response) =>
        Queue.Schedule(at, WorldEventKind.ArbiterReplies, request.Node, (int)request.Generation, response);

    private static ArbiterResponded Silence(ArbiterRequest request) =>
        new() { Number = request.Number, Grant = ArbiterGrant.Unknown, Problem = "no response" };

    private bool Lives(int node, uint generation) =>
        nodes[node].State != AgentState.Down && nodes[node].Generation == generation;

    private long Boot()
    {
        var longest = (int)(Micros.From(SimulationProfile.MaxBoot) / Micros.Millisecond);
        return chance.Next(5_000, longest) * Micros.Millisecond;
    }

    private int IndexOfNode(string name) =>
        SimulationProfile.NodeIndex(name) is var index && index >= 0 && index < nodes.Length
            ? index : throw new ArgumentException($"{name} is no node of this cluster", nameof(name));
}
