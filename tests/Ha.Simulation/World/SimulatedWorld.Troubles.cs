using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Driver;
using Ha.Simulation.Faults;
using Ha.Simulation.Oracle;

namespace Ha.Simulation.World;

/// <summary>What passes by itself: services that are killed, and things that are missing for a while.</summary>
public sealed partial class SimulatedWorld
{
    private const long KillAgainAfter = Micros.Second;

    private void KillService(SimulatedNode node, Fault fault)
    {
        if (node.Host.Kill(fault.Amount) is { } killed)
        {
            Coverage.Reach(CoverageMark.ServiceKilled);
            Trace.World(now, node.Index, $"{killed.Id} is killed");
            node.Input(now, new ResourceDisturbed(killed.Id, VirtualIpMessages.VipRemoved(killed.Id, "eth0")));
        }

        if (now + KillAgainAfter < fault.End)
            Queue.Schedule(now + KillAgainAfter, WorldEventKind.ServiceKilled, node.Index, 0, fault);
    }

    private void SetBack(SimulatedNode node, int incarnations)
    {
        poweredOff[node.Index] = true;
        node.LosePower(now);
        node.Disk.RestoreSnapshot(incarnations);
        node.Documents.Restore(now, incarnations);
        Checker.Cluster.SetBack(node.Index);
        Coverage.Reach(CoverageMark.DiskSetBack);
    }

    // Where no document was ever submitted, each node makes the first one from its own files.
    private void ChangeFiles(SimulatedNode node, bool differ)
    {
        var other = (Profile with
        {
            AutoFailback = Profile.AutoFailback == AutoFailback.Off ? AutoFailback.On : AutoFailback.Off,
        }).Kept();
        var (from, to) = differ ? (kept, other) : (other, kept);
        if (node.Documents.Newest.History.Current!.Hash != from.History.Current!.Hash) return;
        node.Kill(now);
        WatchWatchdog(node);
        Checker.Configuration.Written(to.Document);
        node.Documents.Edit(now, state =>
            state.History.Current!.Hash == from.History.Current!.Hash ? to with { Intents = state.Intents } : state);
        if (differ) Coverage.Reach(CoverageMark.FilesDiffered);
        StartAgent(node);
    }

    // Every node may serve, and nothing is barred or blocked: seen best when the one that serves is gone.
    private void LoseOne()
    {
        var serving = nodes.FirstOrDefault(node => liveness.IsWhole(node.Index, Profile.Groups[0].Id)) ?? nodes[0];
        Trace.World(now, serving.Index, "is lost, to see whether the others may serve");
        poweredOff[serving.Index] = true;
        serving.LosePower(now);
    }

    private void EvaluateTrial(Calm calm)
    {
        for (var group = 0; group < Profile.Groups.Length; group++)
        {
            var id = Profile.Groups[group].Id;
            if (Profile.Groups[group].IsClone || Checker.Ties.LacksRoom(group)
                || nodes.Any(node => !poweredOff[node.Index] && liveness.IsWhole(node.Index, id))) continue;
            throw new ViolationException(new Violation(
                "L8 takeover", now, $"{id} runs nowhere {(now - calm.Trial) / Micros.Second} s after a node was lost, "
                + "though all was well before"));
        }

        Coverage.Reach(CoverageMark.OthersServed);
    }

    // Where every node that runs lacks something of a group, or of those that it has to run with, nobody can run it.
    private void NoteWhatIsMissing()
    {
        if (!Profile.Unattended) return;
        for (var group = 0; group < Profile.Groups.Length; group++)
        {
            var everywhere = true;
            foreach (var node in nodes)
                everywhere &= node.State != AgentState.Running || LacksAnything(node, group);
            if (everywhere) Checker.Cluster.Lacks(now, group);
        }
    }

    private bool LacksAnything(SimulatedNode node, int group)
    {
        for (var other = 0; other < Profile.Groups.Length; other++)
        {
            if (!Checker.Cluster.AreTied(group, other)) continue;
            foreach (var resource in Profile.Groups[other].Resources)
            {
                if (!node.Host.Lacks(Checker.Cluster.IndexOf(resource.Id)).IsNone) return true;
            }
        }

        return false;
    }
}
