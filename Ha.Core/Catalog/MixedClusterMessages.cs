namespace Ha.Core.Catalog;

public static class MixedClusterMessages
{
    public static Message MixedClusterGroupHandedOver(string group, string node, string peer) =>
        Message.Of($"Group {group} cannot run on {node}. Handing it over to Heartbeat node {peer}.");

    public static TransitionCause MixedClusterRedistributedCause(string peer, string node) => new(
        CauseKind.HeartbeatPeer, peer, Message.Of($"Heartbeat node {peer} and {node} are redistributing the groups"));

    public static Message MixedClusterPeerOwnsGroup(string peer, bool isAcquired) => isAcquired
        ? Message.Of($"Heartbeat node {peer} owns it")
        : Message.Of($"Heartbeat node {peer} will acquire it when ready");

    public static Message MixedClusterUnsupportedConfiguration(string peer, string feature) =>
        Message.Of($"{peer} runs Heartbeat, which does not support {feature:text}; no resources are started on this "
            + $"node while {peer} is up");

    public static Message MixedClusterTooManyNodes(string peer) =>
        Message.Of($"{peer} runs Heartbeat, which is supported only in a two-node cluster; no resources are started "
            + $"on this node while {peer} is up");

    public static Message MixedClusterPeerNotReporting(string peer) =>
        Message.Of($"Heartbeat node {peer} does not report its resources; set the same `auto_failback` in ha.cf on "
            + $"both nodes (default: legacy)");

    public static Message MixedClusterAwaitsPeer(string peer) =>
        Message.Of($"waiting for Heartbeat node {peer} to report its resources");
}
