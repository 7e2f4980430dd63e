using Ha.Simulation.World;

namespace Ha.Simulation.Oracle;

/// <summary>
/// Two owners. In classic mode (haresources, no fencing) they cannot be excluded while nodes cannot hear each other:
/// to one side a dead peer and a cut wire look the same (docs/concepts/split-brain-protection.md). So a second owner
/// may appear only where the starting node really did not hear, or was really not heard by, the other for the dead time
/// of its own running time; and it must be gone soon after the nodes hear each other again. Everything else is a
/// violation of S1.
/// </summary>
public sealed class OwnershipRule(ClusterRecords cluster, HandsOffRule handsOff, ConfigurationRule configuration,
    FencingRule fencing, OutageRule outages) : SafetyRule(cluster)
{
    private readonly Overlap[] overlaps = new Overlap[cluster.Profile.Groups.Length];
    private readonly int[] lastOwner = [.. Enumerable.Repeat(-1, cluster.Profile.Groups.Length)];

    public void InspectGroup(long now, long tick, int group, bool settled, bool quiet)
    {
        ref var overlap = ref overlaps[group];
        if (!Cluster.HasTwoOwners(group, out var first, out var second))
        {
            if (overlap.Seen) Coverage.Reach(CoverageMark.DualOwnerResolved);
            overlap = default;
            outages.InspectOutage(now, tick, group, settled && quiet && first < 0);
            return;
        }

        outages.Served(group);

        if (!overlap.Seen) Coverage.Reach(CoverageMark.DualOwner);
        overlap.Seen = true;
        if (!settled || !Nodes[first].Alive || !Nodes[second].Alive || Profile.Lies || handsOff.IsLeftAlone(group)
            || configuration.IsDivided)
        {
            overlap = new Overlap { Seen = true };
            return;
        }

        if (IsUnresolved(group, first) || IsUnresolved(group, second)) return;
        overlap.Total += tick;
        overlap.Quiet = quiet ? overlap.Quiet : 0;
        // No view is agreed on before everyone in it has looked at what it runs.
        if (!Enumerable.Range(0, Nodes.Length).Any(Cluster.IsBusy))
        {
            overlap.Idle += tick;
            overlap.Quiet += quiet ? tick : 0;
        }

        Coverage.Overlapped(overlap.Quiet, now);
        // Who was cut off himself gives those that are still missing a deadtime to be heard, before he decides.
        var missing = Nodes.All(static node => node.Alive) ? 0 : Micros.From(Profile.Deadtime);
        var inTime = overlap.Quiet <= Cluster.ResolveLimit + missing && overlap.Idle <= Cluster.NoisyResolveLimit
            && overlap.Total <= Cluster.BusyResolveLimit;
        if (inTime) return;
        Fail("S1 overlap does not end", now,
            $"{Profile.Groups[group].Id} may be active on {Name(first)} and {Name(second)} "
            + $"{overlap.Total / (double)Micros.Second:0.0} s after all agents hear each other");
    }

    private bool IsUnresolved(int group, int node)
    {
        for (var resource = 0; resource < Places.Length; resource++)
        {
            if (Places[resource].Group == group && Nodes[node].Unresolved[resource]) return true;
        }

        return false;
    }

    public void CheckOwnership(long now, int node, Place place, int resource)
    {
        if (place.Position == 0) NoteOwner(now, node, place.Group);
        if (!Profile.Lies && Profile.Mode == SafetyMode.Fencing) fencing.CheckFencedBefore(now, node, resource);
        if (!Profile.Lies && !Nodes[node].MayBeActive[resource]) CheckNoOtherOwner(now, node, resource);
    }

    /// <summary>Only addresses that move alone get a second owner before the deadtime, after their own delay.</summary>
    public void CheckEarlyTakeover(long now, int node, Place place)
    {
        Coverage.Reach(CoverageMark.TakenOverEarly);
        var group = Profile.Groups[place.Group];
        bool IsAddresses(string id) =>
            Profile.Groups.First(other => other.Id == id).Resources.All(static resource => resource.IsVip);
        if ((Profile.ExcludesTwoOwners && !Profile.IsLeased) || !IsAddresses(group.Id)
            || Profile.Ties.Any(tie => tie.Other == group.Id && !IsAddresses(tie.Group)
                && !handsOff.IsLeftAlone(Cluster.IndexOfGroup(tie.Group))))
            Fail("S19 early takeover", now, $"{Name(node)} takes {place.Id} early, which must have one owner");
        // The clients check what a lease promises.
        if (Profile.IsLeased) return;
        // Clocks drift.
        if (Profile.EarlyTakeover is not { } delay
            || Hearing.SinceStatus(now, node, 1 - node) < Micros.From(delay) * 99 / 100)
            Fail("S19 early takeover", now, $"{Name(node)} takes {place.Id} early, although it hears its peer");
    }

    private void NoteOwner(long now, int node, int group)
    {
        var last = lastOwner[group];
        lastOwner[group] = node;
        if (Enumerable.Range(0, Nodes.Length).All(other => other == node || !Hearing.SeenInThisGeneration(node, other)))
            Coverage.Reach(CoverageMark.StartedAlone);
        if (last < 0 || last == node || !Nodes[last].Alive || Hearing.MayHoldForLost(now, node, last)) return;
        Coverage.Reach(CoverageMark.GroupMoved);
    }

    public void CheckPeersWereAwaited(long now, int node, Place place)
    {
        var initdead = Micros.From(Profile.Initdead);
        var waited = Hearing.RunningTime(now, node);
        if (waited >= initdead - (initdead / 900) - (2 * Micros.Millisecond)) return;
        for (var other = 0; other < Nodes.Length; other++)
        {
            if (other == node || Hearing.SeenInThisGeneration(node, other)) continue;
            // A third node that knows better may have ordered it.
            if (Nodes.Length > 2) return;
            Fail("S2 initdead", now,
                $"{Name(node)} starts {place.Id} {waited / (double)Micros.Second:0.000} s after its own start without "
                + $"having heard {Name(other)}, before initdead {Profile.Initdead.TotalSeconds} s");
        }
    }

    private void CheckNoOtherOwner(long now, int node, int resource)
    {
        for (var other = 0; other < Nodes.Length; other++)
        {
            if (other == node || !Nodes[other].MayBeActive[resource]) continue;
            // The former owner may restart an address before it learns of an early takeover.
            if (Nodes[other].TookEarly[resource] || now >= Nodes[other].AcceptsUntil[resource]) continue;
            // Whoever has left is gone for all that did not hear it come back.
            var isUnknown = Nodes[other].StartedInThisLife[resource] ? !Hearing.SeenCurrentGeneration(node, other)
                : RestartsBesideUntold(Nodes[node], Nodes[other], resource);
            var excused = !Profile.ExcludesTwoOwners && (isUnknown || (Nodes.Length == 2
                ? Hearing.MayHoldForLost(now, node, other) : Hearing.AnyoneMayHoldForLost(now)));
            if (excused || (!Profile.ExcludesTwoOwners && RestartsBesideUnreported(node, other, resource))) continue;
            if (handsOff.IsKeptUnknownTo(now, node, other, resource)) continue;
            // A failed stop blocks, whoever knows of it.
            var rule = Nodes[other].StopFailedSince >= 0 && Nodes[other].Unresolved[resource]
                ? "S10 stop failure blocks" : "S1 two owners";
            Fail(rule, now,
                $"{Name(node)} starts {Places[resource].Id} while it may be active on {Name(other)}"
                + (Profile.ExcludesTwoOwners ? "" : ", though they hear each other"));
        }
    }

    // Both agents found it running, and the other has not told yet: a restart in place adds no owner (ServiceGuard).
    private static bool RestartsBesideUntold(NodeRecords node, NodeRecords other, int resource) =>
        node.DecidesAlone && other.ActiveSince[resource] < node.LifeSince && node.GoneAt[resource] > node.LifeSince;

    // Both ran it after a partition, and this node has not planned with the other's report since it ran there.
    private bool RestartsBesideUnreported(int node, int other, int resource) =>
        Nodes[node] is { DecidesAlone: true } own && Nodes[other] is var peer
        && own.GoneAt[resource] > Math.Max(own.LifeSince, peer.ActiveSince[resource])
        && own.PlannedWithAt.GetValueOrDefault(Name(other)) < Math.Max(peer.LifeSince, peer.ActiveSince[resource]);

    private struct Overlap
    {
        public bool Seen;
        public long Quiet;
        public long Idle;
        public long Total;
    }
}
