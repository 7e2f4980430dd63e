using Ha.Core.Policy.History;
using Ha.Core.Policy.Plan;
using Ha.Core.Policy.Working;

namespace Ha.Core.Policy.Actions;

/// <summary>Records where a resource is placed, and the reasons.</summary>
internal static class Decisions
{
    private static readonly NodeReason NotEnabled = new(NodeReasonKind.NotEnabled);

    public static Placement Record(WorkingCluster cluster, Instance primitive)
    {
        ImmutableArray<Candidate> candidates = [.. cluster.Nodes.Select(node => Evaluate(primitive, node))];
        var kind = KindOf(cluster, primitive, candidates);
        return new Placement(primitive.Id, primitive.Target?.Name, kind, candidates)
        {
            Failure = primitive.BlockedBy ?? (kind == PlacementKind.StoppedOnFailure
                && primitive.Failures.Operations is [.., var (_, failure)]
                    ? Observation.Describe(failure, primitive.Id) : Message.None),
            UnmanagedOn = primitive.Managed ? [] : [.. primitive.RunningOn.Select(static node => node.Name)],
        };
    }

    private static Candidate Evaluate(Instance primitive, NodeView node) => new(
        node.Name, node.CanRun ? primitive.Scores[node.Index] : -Score.Infinity, primitive.Scores.Parts(node.Index),
        node.Obstacle ?? (primitive.Scores.IsEnabled(node.Index) ? null : NotEnabled));

    private static PlacementKind KindOf(
        WorkingCluster cluster, Instance primitive, ImmutableArray<Candidate> candidates)
    {
        if (primitive.Blocked) return PlacementKind.Blocked;
        if (!primitive.Managed)
        {
            return primitive.Settings.InMaintenance ? PlacementKind.InMaintenance
                : primitive.RunningOn is [{ Maintenance: true }] ? PlacementKind.NodeInMaintenance
                : cluster.LacksFencing ? PlacementKind.NoFenceDevice
                : PlacementKind.Unmanaged;
        }

        if (primitive.StoppedBecause is { } stopped) return stopped;
        if (primitive.Target is not { } target) return PlacementKind.NoEligibleNode;
        if (candidates[target.Index].Parts.Any(static part => part.Score >= 0)) return PlacementKind.HighestScore;
        return candidates.Any(other => other.Node != target.Name && other.Score >= 0)
            ? PlacementKind.Tie : PlacementKind.OnlyEligibleNode;
    }
}
