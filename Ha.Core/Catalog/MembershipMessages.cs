namespace Ha.Core.Catalog;

public static class MembershipMessages
{
    public static Message MembershipChanged(IReadOnlyList<string> members, string coordinator) =>
        Message.Of($"Cluster members: {members}. Node {coordinator} makes the decisions.");

    public static TransitionCause MembershipFormedCause(IReadOnlyList<string> nodes) => new(
        CauseKind.ClusterStarted, "",
        Message.Of($"the cluster has formed with {(nodes.Count == 1 ? "only " : "")}{nodes:and}"));

    public static TransitionCause MembershipEnteredCause(string node, IReadOnlyList<string> peers) =>
        new(CauseKind.NodeJoined, node, Message.Of($"node {node} has joined {peers:and}"));

    public static TransitionCause MembershipGrewCause(IReadOnlyList<string> nodes) => new(
        CauseKind.NodeJoined, string.Join(',', nodes),
        nodes.Count == 1
            ? Message.Of($"node {nodes} has joined the cluster")
            : Message.Of($"nodes {nodes:and} have joined the cluster"));

    public static Message MembershipLost(string node, string peer) =>
        Message.Of($"Node {peer} has formed a new membership without {node}. Node {node} is rejoining.");

    public static Message MembershipExcludesNode(string node, string peer, bool afterStall) => afterStall
        ? Message.Of($"{node} stalled for longer than deadtime, and {peer} formed a new membership without it")
        : Message.Of($"{peer} formed a new membership without {node}");

    public static Message MembershipOneWayTakeover(string node, string peer) =>
        Message.Of($"{peer} receives no heartbeats from {node} and is running the same resources");

    public static Message MembershipHeartbeatConflict(string peer, string resource) =>
        Message.Of($"Heartbeat node {peer} is online, and another host is also using {resource}");
}
