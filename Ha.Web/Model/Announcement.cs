using Ha.Core.Monitoring.Health;

namespace Ha.Web.Model;

/// <summary>Describes the changes between two snapshots for screen readers; null if none is significant.</summary>
public static class Announcement
{
    public static string? Between(ClusterSnapshot? before, ClusterSnapshot after)
    {
        if (before is null) return null;
        var messages = after.Groups
            .Select(group => OfGroup(before.Groups.FirstOrDefault(old => old.Id == group.Id), group))
            .Concat(after.Nodes.Select(node => OfNode(before.Nodes.FirstOrDefault(old => old.Name == node.Name), node)))
            .OfType<string>();
        var text = string.Join(" ", messages);
        return text.Length == 0 ? null : text;
    }

    private static string? OfGroup(GroupSnapshot? before, GroupSnapshot after) =>
        before is null || (before.State == after.State && before.ActiveOn.SequenceEqual(after.ActiveOn))
            ? null
            : $"{GroupAppearance.Heading(after)} is {GroupAppearance.Of(after).Text.ToLowerInvariant()}, "
                + $"{GroupAppearance.Holder(after)}.";

    private static string? OfNode(NodeSnapshot? before, NodeSnapshot after) => after switch
    {
        _ when before is null || ShownState(before) == ShownState(after) => null,
        { State: NodeState.Dead } when !NodeStates.IsFenced(after) =>
            $"{after.Name} is unreachable and may still be running resources.",
        { State: NodeState.Left } => $"{after.Name} has left the cluster.",
        { State: NodeState.Online, Mode: NodeMode.Standby } => $"{after.Name} is in standby.",
        _ => $"{after.Name} is {NodeAppearance.Of(after).Text.ToLowerInvariant()}.",
    };

    // The tone distinguishes online, standby and degraded.
    private static (NodeState State, bool IsFenced, Tone Tone) ShownState(NodeSnapshot node) =>
        (node.State, NodeStates.IsFenced(node), NodeAppearance.Of(node).Tone);
}
