using Ha.Core.Contracts;
using Ha.Simulation.World;

namespace Ha.Simulation.Oracle;

/// <summary>
/// The resources of a group start from first to last and stop from last to first (S8); only who holds an address
/// announces it (S17).
/// </summary>
public sealed class GroupOrderRule(ClusterRecords cluster, HandsOffRule handsOff) : SafetyRule(cluster)
{
    public void CheckStartOrder(long now, int node, int resource)
    {
        if (handsOff.IsLeftAlone(Places[resource].Group)) return;
        for (var earlier = Places[resource].FirstOfGroup; earlier < resource; earlier++)
        {
            if (AreAddressesTogether(earlier, resource) || Nodes[node].Unread[earlier]) continue;
            if (Nodes[node].Known[earlier] == KnownState.Running && Nodes[node].UnderWay[earlier] != OperationKind.Stop)
                continue;
            Fail("S8 group order", now,
                $"{Name(node)} starts {Places[resource].Id} before {Places[earlier].Id} of the same group runs there");
        }
    }

    public void CheckStopOrder(long now, int node, int resource)
    {
        var group = Places[resource].Group;
        // A node that gives everything up, or has a surplus copy, lets go of its addresses first, so that nobody is led
        // there any more.
        if (Places[resource].IsVip && (Nodes[node].GivesUp || RunsElsewhere(now, node, resource))) return;
        // What was begun like that is tried again until it ends.
        if (Places[resource].IsVip && (Nodes[node].Unresolved[resource] || Nodes[node].CouldNotStop[resource])) return;
        // What is no longer configured has no group any more; what nobody may stop is passed over.
        if (handsOff.IsLeftAlone(group)) return;
        for (var later = resource + 1; later < Places.Length && Places[later].Group == group; later++)
        {
            if (AreAddressesTogether(resource, later) || Nodes[node].CouldNotStop[later] || Nodes[node].Unread[later]
                || (Nodes[node].Known[later] != KnownState.Running
                    && Nodes[node].UnderWay[later] != OperationKind.Start)) continue;
            Fail("S8 group order", now,
                $"{Name(node)} stops {Places[resource].Id} before {Places[later].Id} of the same group "
                + "is stopped there");
        }
    }

    // Addresses that follow each other in a group have nothing to wait for in each other.
    private bool AreAddressesTogether(int earlier, int later)
    {
        for (var between = earlier; between <= later; between++)
        {
            if (!Places[between].IsVip) return false;
        }

        return true;
    }

    // Or did until just now: whoever ordered the stop had not heard of its end.
    private bool RunsElsewhere(long now, int node, int resource)
    {
        var unheardOf = Micros.From(Profile.Deadtime);
        for (var other = 0; other < Nodes.Length; other++)
        {
            if (other == node) continue;
            var goneAt = Nodes[other].GoneAt[resource];
            if (Nodes[other].MayBeActive[resource] || (goneAt > 0 && now - goneAt <= unheardOf)) return true;
        }

        return false;
    }

    public void CheckAnnounce(long now, int node, int resource)
    {
        if (Places[resource].IsVip && Nodes[node].MayBeActive[resource]) return;
        Fail("S17 announce", now, $"{Name(node)} announces {Places[resource].Id}, which is not its to announce");
    }
}
