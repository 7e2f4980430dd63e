using Ha.Core.Monitoring.Health;

namespace Ha.Core.Monitoring.Incidents;

/// <summary>A period in which a node held a group's virtual IPs while it did not reach all other nodes.</summary>
public sealed record Holding(string Group, DateTimeOffset From, DateTimeOffset To);

/// <summary>Finds the two holders of a virtual IP that no node has noticed, because ARP was partitioned too.</summary>
internal static class SplitBrains
{
    /// <summary>A node that is cut off takes this long to notice it.</summary>
    private static readonly TimeSpan MinDuration = TimeSpan.FromSeconds(5);

    /// <summary>The groups that the snapshot's node holds while another node may hold them too.</summary>
    public static IEnumerable<string> HeldApart(ClusterSnapshot cluster, List<GroupSnapshot> groups) =>
        cluster.Nodes.All(node => node.State == NodeState.Left || cluster.View!.Members.Contains(node.Name)) ? []
        : groups.Where(group => group.Resources.Any(resource => resource.Vip is not null
                && resource.Nodes.Any(on => on.Node == cluster.Node && on.State == ResourceState.Started)))
            .Select(static group => group.Id);

    /// <summary>One ended problem for each period in which two nodes held a group, and neither was isolated.</summary>
    public static IEnumerable<IncidentProblem> Of(List<NodeTimeline> timelines, ClusterSnapshot cluster) =>
        from first in timelines
        from second in timelines
        where string.CompareOrdinal(first.Node, second.Node) < 0
        from own in first.Held
        from other in second.Held
        where own.Group == other.Group
        let gaps = first.Gaps.Concat(second.Gaps).Where(gap => gap.Group == own.Group && gap.Service is null)
        from both in new Period(Period.Later(own.From, other.From), Period.Earlier(own.To, other.To))
            .Without(gaps.Select(IncidentGrouping.PeriodOf))
        where both.To - both.From >= MinDuration
        from vip in cluster.Groups.Where(known => known.Id == own.Group).SelectMany(static known => known.Resources)
            .Where(static resource => resource.Vip is not null).Take(1)
        select new IncidentProblem(
            ClientProblems.Duplicate(vip.Id, vip.Vip!.Address, [first.Node, second.Node]) with { Group = own.Group },
            both.From, both.To);
}
