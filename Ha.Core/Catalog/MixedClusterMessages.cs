namespace Ha.Core.Catalog;

/// <summary>Messages about the placement of groups while the peer runs Heartbeat.</summary>
public static class MixedClusterMessages
{
    public static Message MixedClusterGroupHandedOver(string group, string node, string peer) =>
        Message.Of($"Group {group} cannot run on {node}. Handing it over to Heartbeat node {peer}.");

    /// <summary>The groups have been redistributed between the two nodes.</summary>
    public static TransitionCause MixedClusterRedistributedCause(string peer, string node) => new(
        CauseKind.HeartbeatPeer, peer, Message.Of($"Heartbeat node {peer} and {node} are redistributing the groups"));

    /// <summary>The placement of a group that is assigned to the peer.</summary>
    public static Message MixedClusterPeerOwnsGroup(string peer, bool isAcquired) => isAcquired
        ? Message.Of($"Heartbeat node {peer} owns it")
        : Message.Of($"Heartbeat node {peer} will acquire it when ready");

    /// <summary>Placement is suspended because haresources cannot express the configuration.</summary>
    public static Message MixedClusterUnsupportedConfiguration(string peer, string feature) =>
        Message.Of($"{peer} runs Heartbeat, which does not support {feature:text}; no resources are started on this "
            + $"node while {peer} is up");

    /// <summary>Placement is suspended because the cluster has more than two nodes.</summary>
    public static Message MixedClusterTooManyNodes(string peer) =>
        Message.Of($"{peer} runs Heartbeat, which is supported only in a two-node cluster; no resources are started "
            + $"on this node while {peer} is up");

    /// <summary>Placement is suspended because the peer does not respond to resource messages.</summary>
    public static Message MixedClusterPeerNotReporting(string peer) =>
        Message.Of($"Heartbeat node {peer} does not report its resources; set the same `auto_failback` in ha.cf on "
            + $"both nodes (default: legacy)");

    /// <summary>Placement is suspended until the peer's first resource message.</summary>
    public static Message MixedClusterAwaitsPeer(string peer) =>
        Message.Of($"waiting for Heartbeat node {peer} to report its resources");
}
