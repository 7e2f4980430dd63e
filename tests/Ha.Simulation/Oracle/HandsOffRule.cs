using Ha.Core.Contracts;
using Ha.Simulation.World;

namespace Ha.Simulation.Oracle;

/// <summary>
/// What nobody may touch (S9): in maintenance nothing is started, stopped or watched; what is not managed is watched
/// only. Judged where the node itself and all that it hears have known of it for a while: until then an order of
/// somebody who did not may be on its way.
/// </summary>
public sealed class HandsOffRule(ClusterRecords cluster) : SafetyRule(cluster)
{
    private readonly HandsOffRecords[] handsOff =
        [.. Enumerable.Range(0, SimulatedWorld.MaxNodes).Select(_ => new HandsOffRecords())];

    // For each stopped agent: when it was last seen running, if its peers must have received its last report.
    private readonly long?[] stoppedAudiblyAfter = new long?[SimulatedWorld.MaxNodes];

    /// <summary>Whether a group, or one that is tied to it, is left alone by some node, or not even configured there:
    /// then nobody can say where it must run.</summary>
    public bool IsLeftAlone(int group)
    {
        for (var node = 0; node < Nodes.Length; node++)
        {
            if (!handsOff[node].Any) continue;
            for (var resource = 0; resource < Places.Length; resource++)
            {
                if (Cluster.AreTied(Places[resource].Group, group)
                    && handsOff[node].Restrains(resource, node)) return true;
            }
        }

        return false;
    }

    /// <summary>Whether a node runs nothing, by the word of the configuration or of an operator.</summary>
    public bool IsInStandby(int node)
    {
        for (var teller = 0; teller < Nodes.Length; teller++)
        {
            if (handsOff[teller].Standby[node]) return true;
        }

        return false;
    }

    public void NoteHandsOff(long now, int node, KeptState state)
    {
        var books = handsOff[node];
        if (ReferenceEquals(books.Active, state.Active) && books.Intents == state.Intents) return;
        books.Begin(state, Places.Length, Nodes.Length);
        // It may run another node's document than its own.
        var active = state.Active;
        var all = state.Intents.Maintenance || active.Model.Options.MaintenanceMode;
        for (var other = 0; other < Nodes.Length; other++)
        {
            var isConfigured = active.Model.Nodes.Any(one => one.Name == Name(other)
                && one.Attributes.Any(set => set.Values.Contains(KeyValuePair.Create("standby", "on"))));
            books.Standby[other] = isConfigured || state.Intents.Standby.Contains(Name(other));
            Cluster.StandbyAsked |= isConfigured;
            for (var resource = 0; resource < Places.Length; resource++)
            {
                var found = active.Find(Places[resource].Id);
                var maintained = all || active.NodesInMaintenance.Contains(Name(other)) || found?.InMaintenance == true;
                var unmanaged = found?.IsManaged == false;
                books.Set(resource, other, now, maintained, unmanaged, gone: found is null);
            }
        }
    }

    public void CheckHandsOff(long now, int node, int resource, OperationKind kind)
    {
        if (kind is not (OperationKind.Start or OperationKind.Stop or OperationKind.Monitor)) return;
        var watched = kind == OperationKind.Monitor;
        for (var teller = 0; teller < Nodes.Length; teller++)
        {
            if (teller != node && (!Nodes[teller].Alive
                || Hearing.SilentLongerThan(now, node, teller, Cluster.NoisyResolveLimit))) continue;
            var since = handsOff[teller].Since(resource, node, watched);
            if (since < 0 || now - since <= Cluster.NoisyResolveLimit) return;
        }

        Fail("S9 hands off", now, $"{Name(node)} runs {kind} of {Places[resource].Id}, which is "
            + (watched ? "in maintenance" : "in maintenance or not managed")
            + " by the word of all nodes that it hears");
    }

    /// <param name="isQuiet">Whether every message arrives.</param>
    public void NoteStops(long now, bool isQuiet)
    {
        for (var node = 0; node < Nodes.Length; node++)
        {
            if (!isQuiet || (!Nodes[node].Alive && !Nodes[node].HaltSeen)) stoppedAudiblyAfter[node] = null;
            else if (Cluster.IsThere(node)) stoppedAudiblyAfter[node] = now;
        }
    }

    // What runs on without its agent, or cut off, is what the operator was told: nothing gives it up. The other must
    // have heard of the maintenance, and of the agent's stop (docs/concepts/split-brain-protection.md).
    public bool IsKeptUnknownTo(long now, int node, int keeper, int resource)
    {
        var silent = !Nodes[keeper].Alive || !Hearing.SeenInThisGeneration(node, keeper)
            || Hearing.SilentNow(now, node, keeper);
        var knowsOfStop = stoppedAudiblyAfter[keeper] > Nodes[node].LifeSince
            && Hearing.SeenCurrentGeneration(node, keeper);
        return silent && handsOff[keeper].Since(resource, keeper, watched: false) >= 0
            && (handsOff[node].Since(resource, keeper, watched: false) < 0 || (Nodes[keeper].HaltSeen && !knowsOfStop));
    }

    public void MarkHandsOff(int node)
    {
        if (!handsOff[node].Any) return;
        for (var resource = 0; resource < Places.Length; resource++)
        {
            if (!Nodes[node].MayBeActive[resource] || !handsOff[node].Restrains(resource, node)) continue;
            Coverage.Reach(handsOff[node].Since(resource, node, watched: true) >= 0
                ? CoverageMark.RunsInMaintenance : CoverageMark.RunsUnmanaged);
        }
    }

    /// <summary>Whether a node leaves anything alone.</summary>
    public bool IsAnyLeftAloneBy(int node) => handsOff[node].Any;
}
