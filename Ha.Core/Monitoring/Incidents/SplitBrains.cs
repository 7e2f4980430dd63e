using Ha.Core.Monitoring.Health;
using Ha.Core.Monitoring.Observations;

namespace Ha.Core.Monitoring.Incidents;

/// <summary>Finds the two holders of a virtual IP that no node has noticed, because ARP was partitioned too.</summary>
internal static class SplitBrains
{
    /// <summary>A node that is cut off takes this long to notice it.</summary>
    private static readonly TimeSpan MinDuration = TimeSpan.FromSeconds(5);

    /// <summary>One problem for each period that has ended, in which two nodes say that they held a group.</summary>
    public static IEnumerable<IncidentProblem> Of(Outages outages, ClusterSnapshot cluster, DateTimeOffset now) =>
        from served in Subjects.Groups(cluster)
        from target in Subjects.Of(served).Take(1)
        where target.Vip is not null
        let timeline = outages.TimelineOf(target.Subject)
        from first in cluster.Nodes
        from own in timeline.ClaimedBy(first.Name)
        from second in cluster.Nodes
        where string.CompareOrdinal(first.Name, second.Name) < 0
        from both in own.Within(timeline.ClaimedBy(second.Name))
        where both.Length >= MinDuration && both.To < now
        select new IncidentProblem(
            ClientProblems.Duplicate(target.Vip!.Id, target.Vip.Vip!.Address, [first.Name, second.Name])
                with { Group = served.Id }, both.From, both.To);
}
