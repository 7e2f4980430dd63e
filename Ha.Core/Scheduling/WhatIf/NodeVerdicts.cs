using Ha.Core.Policy.History;
using Ha.Core.Policy.Plan;

namespace Ha.Core.Scheduling.WhatIf;

public static class NodeVerdicts
{
    /// <summary>A node that is ineligible for one member is ineligible for the whole group.</summary>
    public static ImmutableArray<NodeVerdict> Of(ResourceGroup group, SimulatedTransition transition)
    {
        var members = transition.Decided.Plan.Placements.Where(placement => group.Resources.Any(resource =>
            placement.Group == resource.Id || HistoryReader.PlainName(placement.Group) == resource.Id)).ToList();
        if (members.Count == 0) return [];
        var nodes = members[0].Candidates.Select(candidate => candidate.Node);
        // The policy engine also picks a node for a group that may not start, for example without quorum.
        var chosen = transition.Placements.First(placement => placement.Group == group.Id).Nodes;
        return [.. nodes.Select(node => Evaluate(node, members) with { IsChosen = chosen.Contains(node) })];
    }

    private static NodeVerdict Evaluate(string node, List<Placement> members)
    {
        var own = members.Select(
            placement => (Placement: placement, Candidate: placement.Candidates.First(two => two.Node == node)))
            .ToList();
        var chosen = own.Any(one => one.Placement.Node == node);
        var against = own.Where(one => one.Candidate.Score < 0).Select(one => one.Candidate).ToList();
        if (chosen || against.Count == 0) return new NodeVerdict(node, chosen, CanRun: true, own[0].Candidate.Reasons);
        // A missing colocated resource only follows from the reason that keeps that resource away.
        var reasons = against.SelectMany(candidate => candidate.Against).Distinct().ToList();
        var causes = reasons.FindAll(static reason => reason.Kind != NodeReasonKind.LacksPrimary);
        // Only the placement of the other members excludes the node, so the whole group could run there.
        if (causes.Count == 0 && own[0].Candidate.Score >= 0)
            return new NodeVerdict(node, IsChosen: false, CanRun: true, own[0].Candidate.Reasons);
        return new NodeVerdict(node, IsChosen: false, CanRun: false,
            [.. (causes.Count > 0 ? causes : reasons).Select(static reason => reason.Describe().Text)]);
    }
}
