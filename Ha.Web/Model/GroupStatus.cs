using Ha.Core.Monitoring.Health;

namespace Ha.Web.Model;

/// <summary>A group as its clients experience it: running resources do not prove that it serves them.</summary>
public sealed record GroupStatus(ClusterSnapshot Cluster, ClusterVerdict Health, GroupSnapshot Group)
{
    /// <summary>The virtual IPs of the group for which another host also responds.</summary>
    public ImmutableArray<DuplicateAddress> Duplicates { get; } =
        [.. Cluster.Duplicates.Where(duplicate => Group.Resources.Any(resource => resource.Id == duplicate.Resource))];

    public Appearance Appearance => !Duplicates.IsEmpty ? GroupAppearance.Of(GroupState.Conflict)
        : Cluster.Maintenance ? GroupAppearance.NotWatched
        : Group.State == GroupState.Active && FailsClients
            ? new(Tone.Bad, Shape.Cross, "Unhealthy", "All resources are running, but clients are not served.")
            : GroupAppearance.Of(Group);

    /// <summary>Where the group runs, as a phrase after its name.</summary>
    public string Holder => Duplicates.IsEmpty ? GroupAppearance.Holder(Group)
        : $"on {ListText.And(Owners)} at once";

    /// <summary>The nodes that do not run the group. In maintenance mode nothing moves, so there are none.</summary>
    public IEnumerable<FailoverCandidate> Candidates => Cluster.Maintenance ? []
        : FailoverCandidates.Of(Cluster, Group).Where(candidate => !Owners.Contains(candidate.Node));

    /// <summary>None beside a keepalived node, where VRRP priorities decide.</summary>
    public IEnumerable<FailoverCandidate> SwitchoverTargets =>
        Cluster.Nodes.Any(static node => node.Product == NodeProduct.Keepalived) ? []
            : Candidates.Where(static candidate => candidate.Against is null);

    private IEnumerable<string> Owners => Duplicates
        .SelectMany(static duplicate => new[] { duplicate.Node, duplicate.OtherNode ?? $"host {duplicate.Hardware}" })
        .Distinct();

    // A problem names one group at most, but an HAProxy without any server affects every virtual IP on its node.
    private bool FailsClients =>
        Health.Problems.Any(problem => problem.Level == VerdictLevel.Down && problem.Group == Group.Id)
        || Cluster.EmptyBackends.Any(empty => !empty.IsPartial && Group.ActiveOn.Contains(empty.Node)
            && Group.Resources.Any(resource => resource.Vip is not null || resource.Id == empty.Resource))
        || Cluster.Checks.Any(check => check.Group == Group.Id
            && check.Nodes.Any(on => Group.ActiveOn.Contains(on.Node) && FailoverCandidates.IsUnhealthy(on.State)));

    /// <summary>The current or potential role of the group on one node.</summary>
    public Appearance On(NodeSnapshot node)
    {
        if (Owners.Contains(node.Name)) return Appearance with { Text = "conflict" };
        if (Cluster.Maintenance)
        {
            var text = Group.ActiveOn.Contains(node.Name) ? "last seen" : "unmonitored";
            return GroupAppearance.NotWatched with { Text = text };
        }

        var slot = GroupAppearance.Slot(Group, node);
        if (slot.Tone == Tone.Good && Appearance.Tone == Tone.Bad) return Appearance with { Text = "unhealthy" };
        var isIdle = node is { State: NodeState.Online, Mode: NodeMode.Active }
            && node.Product is not (NodeProduct.Heartbeat or NodeProduct.Keepalived);
        return isIdle && slot.Tone == Tone.Neutral
            && Candidates.FirstOrDefault(candidate => candidate.Node == node.Name) is { Against: { } obstacle }
            ? new(Tone.Warning, Shape.Triangle, "ineligible", obstacle) : slot;
    }
}
