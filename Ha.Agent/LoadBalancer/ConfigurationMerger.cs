using Ha.Core.Configuration.Versions;

namespace Ha.Agent.LoadBalancer;

/// <summary>
/// Merges diverged configurations, or reports why that is impossible. It acts on the node that runs the other side's
/// configuration, which is the only one that has both. Belongs to one thread.
/// </summary>
internal sealed class ConfigurationMerger(ConfigurationEditor editor, ServicePlanner planner)
{
    /// <summary>The author of a merged version.</summary>
    public const string Actor = "cluster";

    private const int MaxNamed = 8;

    private Plan? plan;
    private Task submission = Task.CompletedTask;

    /// <summary>Submits the merge unless one is in progress.</summary>
    /// <param name="sides">Null without a conflict.</param>
    /// <returns>The reason for a conflict that needs an operator.</returns>
    public ServiceFinding? Poll(ConfigurationSides? sides)
    {
        if (!ReferenceEquals(sides, plan?.Sides)) plan = sides is null ? null : Prepare(sides);
        if (plan is { Merged: { } merged } ready && submission.IsCompleted)
            submission = Task.Run(() => editor.SubmitMergeAsync(merged, ready.Sides, Actor, ready.Reason));
        return plan?.Finding;
    }

    private static string Name(IReadOnlyList<string> objects) => objects.Count == 0 ? "no further change"
        : string.Join(", ", objects.Take(MaxNamed))
            + (objects.Count > MaxNamed ? $" and {objects.Count - MaxNamed} more" : "");

    private Plan Prepare(ConfigurationSides sides)
    {
        var (node, other) = (sides.Node, sides.OtherNode);
        if (sides.Merge(prefersOwn: false) is not { } merge) return new(sides);
        if (merge.Conflicts.Count > 0)
        {
            return Conflict(MergeMessages.MergeConflict(Name(merge.Conflicts), node, other),
                MergeMessages.MergeConflictRemedy(node, other));
        }

        var checkedPlan = planner.Validate(merge.Document with { Version = sides.Own.Version }, sides.Own.Document);
        if (checkedPlan.Rejection is not null)
        {
            // The errors can quote masked values, and every user reads findings.
            var changed = Name([.. merge.PreferredChanges, .. merge.OtherChanges]);
            return Conflict(MergeMessages.MergeInvalid(node, other, changed),
                MergeMessages.MergeInvalidRemedy(node, other));
        }

        return new(sides, checkedPlan.Proposed, MergeMessages.MergeReason($"{sides.Offer.Version}", other,
            Name(merge.PreferredChanges), $"{sides.Own.Version}", node, Name(merge.OtherChanges)).Text);

        Plan Conflict(Message problem, Message remedy) =>
            new(sides, Finding: new(node, "cluster", ServiceFinding.ConfigurationConflict, problem.Text, remedy.Text));
    }

    private sealed record Plan(ConfigurationSides Sides, ProposedConfiguration? Merged = null, string Reason = "",
        ServiceFinding? Finding = null);
}
