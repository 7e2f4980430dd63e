using Ha.Simulation.World;

namespace Ha.Simulation.Oracle;

/// <summary>
/// Groups that have to do with each other: what comes after another is neither started without it nor left behind by it
/// (S8).
/// </summary>
public sealed class TieRule(ClusterRecords cluster, HandsOffRule handsOff) : SafetyRule(cluster)
{
    // When all of a group was last known to run somewhere; long ago: never.
    private readonly long[] lastWhole = [.. Enumerable.Repeat(long.MinValue / 2, cluster.Profile.Groups.Length)];

    // When more than one node last had something of a group; long ago: never.
    private readonly long[] lastSpread = [.. Enumerable.Repeat(long.MinValue / 2, cluster.Profile.Groups.Length)];

    /// <summary>
    /// Whether groups that stay apart may have fewer nodes than they need: then one of them runs nowhere.
    /// </summary>
    public bool LacksRoom(int group)
    {
        if (Enumerable.Range(0, Nodes.Length).All(node => Cluster.IsThere(node) && !handsOff.IsInStandby(node)))
            return false;
        foreach (var tie in Profile.Ties)
        {
            if (tie.Kind == TieKind.Apart && Cluster.AreTied(Cluster.IndexOfGroup(tie.Group), group)) return true;
        }

        return false;
    }

    public void NoteWholeGroups(long now)
    {
        if (Profile.Ties.IsEmpty) return;
        for (var group = 0; group < lastWhole.Length; group++)
        {
            if (Enumerable.Range(0, Nodes.Length).Any(node => MayBeWhole(node, group))) lastWhole[group] = now;
            if (IsSpread(group)) lastSpread[group] = now;
        }
    }

    // An agent's books are gone with it; what it ran goes on.
    private bool MayBeWhole(int node, int group)
    {
        for (var resource = 0; resource < Places.Length; resource++)
        {
            if (Places[resource].Group != group) continue;
            var runs = Nodes[node].Alive && Nodes[node].Probed[resource]
                ? Nodes[node].Known[resource] == KnownState.Running : Nodes[node].MayBeActive[resource];
            if (!runs) return false;
        }

        return true;
    }

    // Whoever ordered the start may not have heard yet that the other has died.
    public void CheckStartedAfter(long now, int node, int group)
    {
        if (Profile.Ties.IsEmpty || Profile.Lies || handsOff.IsLeftAlone(group)) return;
        NoteWholeGroups(now);
        foreach (var tie in Profile.Ties)
        {
            if (tie.Kind != TieKind.After || tie.Group != Profile.Groups[group].Id) continue;
            if (now - lastWhole[Cluster.IndexOfGroup(tie.Other)] <= Cluster.NoisyResolveLimit) continue;
            Fail("S8 order", now,
                $"{Name(node)} starts {tie.Group}, which comes after {tie.Other}, and that runs nowhere");
        }
    }

    // After a split each side may have a part of a group: what is surplus goes as soon as it can, also when the other
    // side has just ended, which nobody knows yet.
    private bool WasSpread(long now, int group) => now - lastSpread[group] <= Cluster.NoisyResolveLimit;

    private bool IsSpread(int group)
    {
        var owners = 0;
        foreach (var node in Nodes)
        {
            for (var resource = 0; resource < Places.Length; resource++)
            {
                if (Places[resource].Group != group || !node.MayBeActive[resource]) continue;
                owners++;
                break;
            }
        }

        return owners > 1;
    }

    // What does not run there may be stopped at any time: it was ordered before that was known.
    public void CheckStoppedBefore(long now, int node, int resource)
    {
        if (!Nodes[node].MayBeActive[resource]) return;
        NoteWholeGroups(now);
        var group = Places[resource].Group;
        if (Profile.Ties.IsEmpty || Profile.Lies || handsOff.IsLeftAlone(group) || Nodes[node].GivesUp
            || !Hearing.IsSettled(now) || WasSpread(now, group) || Cluster.HasFailed(group)
            || Nodes.Any(one => one is { Alive: true, DecidesAlone: true })) return;
        foreach (var tie in Profile.Ties)
        {
            if (tie.Kind != TieKind.After || tie.Other != Profile.Groups[group].Id) continue;
            var follower = Cluster.IndexOfGroup(tie.Group);
            if (WasSpread(now, follower)) continue;
            for (var other = 0; other < Nodes.Length; other++)
            {
                if (!Nodes[other].Alive || Nodes[other].GivesUp || !MayBeWhole(other, follower)) continue;
                Fail("S8 order", now, $"{Name(node)} stops {Places[resource].Id} while {tie.Group}, which comes after "
                    + $"it, runs on {Name(other)}");
            }
        }
    }
}
