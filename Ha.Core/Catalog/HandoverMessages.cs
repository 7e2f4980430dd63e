namespace Ha.Core.Catalog;

/// <summary>Messages about groups that move between this node and a peer that runs Heartbeat.</summary>
public static class HandoverMessages
{
    public static Message HandoverConflict(string peer, Message groups) =>
        Message.Of($"Heartbeat node {peer} also holds {groups}. Releasing them on this node.");

    public static Message HandoverOfUnheldGroups(Message groups) =>
        Message.Of($"Taking over {groups}: neither node holds them.");

    /// <summary>The peer holds groups that it has not started.</summary>
    public static Message HandoverOfUnservedGroups(string peer, Message groups) => Message.Of(
        $"Heartbeat node {peer} claims to hold {groups}, but a virtual IP does not respond. "
        + $"Requesting that {peer} start them.");

    /// <summary>A handover that no operator has requested has failed.</summary>
    public static Message HandoverAborted(Message groups, Message cause) =>
        Message.Of($"Handover of {groups} was aborted: {cause}.");

    public static Message HandoverCollided(string peer) =>
        Message.Of($"{peer} is releasing its groups at the same time");

    public static Message HandoverTimedOut(string peer) =>
        Message.Of($"Heartbeat node {peer} did not respond; it may be busy starting or stopping resources");

    public static Message HandoverStopFailed(Message groups) => Message.Of($"{groups} could not be stopped locally");

    public static Message HandoverStartFailed(Message groups) => Message.Of($"{groups} could not be started locally");

    public static Message HandoverPeerStopping(string peer) => Message.Of($"{peer} is shutting down");

    public static Message HandoverPeerGone(string peer) => Message.Of($"{peer} is unreachable or has left");

    public static Message HandoverPeerRestarted(string peer) => Message.Of($"{peer} has restarted");

    public static Message HandoverNodeStopping() => Message.Of($"this node is shutting down");

    public static Message HandoverSetNone() => Message.Of($"no groups");

    public static Message HandoverSetLocal() => Message.Of($"this node's groups");

    public static Message HandoverSetForeign(string peer) => Message.Of($"the groups of {peer}");

    public static Message HandoverSetAll() => Message.Of($"all groups");

    public static Message HandoverObstacleClone(string group) =>
        Message.Of($"clone {group}, which runs on several nodes at once");

    public static Message HandoverObstacleNoPreferredNode(string group) =>
        Message.Of($"group {group}, which has no preferred node");

    public static Message HandoverObstacleColocation(string constraint) =>
        Message.Of($"colocation constraint {constraint}");

    public static Message HandoverObstacleOrder(string constraint) => Message.Of($"order constraint {constraint}");

    public static Message HandoverObstacleLocation(string constraint) =>
        Message.Of($"location constraint {constraint} (haresources allows only one preferred node per group)");
}
