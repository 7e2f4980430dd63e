using Ha.Core.Configuration;

namespace Ha.Core.Compatibility.HeartbeatPeer;

/// <summary>
/// A Heartbeat peer supports only groups with a preferred node, as in haresources. With anything else the two nodes
/// would disagree on placement.
/// </summary>
internal static class FollowableConfiguration
{
    /// <summary>The first element that Heartbeat does not support, as a noun phrase; null if there is none.</summary>
    public static string? FindObstacle(ActiveConfiguration configuration)
    {
        foreach (var group in configuration.Groups)
        {
            if (group.IsClone) return HandoverMessages.HandoverObstacleClone(group.Id).Text;
            if (group.PreferredNode is null) return HandoverMessages.HandoverObstacleNoPreferredNode(group.Id).Text;
        }

        var model = configuration.Model;
        if (!model.Colocations.IsEmpty)
            return HandoverMessages.HandoverObstacleColocation(model.Colocations[0].Id).Text;
        if (!model.Orders.IsEmpty) return HandoverMessages.HandoverObstacleOrder(model.Orders[0].Id).Text;
        foreach (var location in model.Locations)
        {
            if (location is { Rule: null, ScoreAttribute: null, Score: > 0 } && configuration.Groups.Any(group =>
                group.PreferredNode == location.Node && (group.Id == location.Resource
                    || group.Resources.Any(resource => resource.Id == location.Resource)))) continue;
            return HandoverMessages.HandoverObstacleLocation(location.Id).Text;
        }

        return null;
    }
}
