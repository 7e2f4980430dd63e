namespace Ha.Core.Catalog;

public static class ConnectivityMessages
{
    public static Message PingNodeDown(string pingNode, string node, TimeSpan deadping) =>
        Message.Of($"Ping node {pingNode} is down: no reply to {node} for {deadping:s} (deadping).");

    public static Message PingNodeUp(string pingNode, string node) =>
        Message.Of($"Ping node {pingNode} is up: it is replying to {node} again.");

    public static Message PingNodeIsLocal(string pingNode, string node) => Message.Of(
        $"Ping node {pingNode} is ignored: it is an address of {node} and cannot test the network. "
        + $"Use the gateway's address in ha.cf instead.");

    public static TransitionCause PingNodeDownCause(string pingNode, string node) =>
        new(CauseKind.ConnectivityLost, node, Message.Of($"node {node} cannot reach ping node {pingNode}"));

    public static TransitionCause PingNodeUpCause(string pingNode, string node) =>
        new(CauseKind.ConnectivityRestored, node, Message.Of($"node {node} can reach ping node {pingNode} again"));

    public static TransitionCause AddressUnreachableCause(string address, string node) =>
        new(CauseKind.ConnectivityLost, node, Message.Of($"clients cannot reach {address} on node {node}"));

    public static Message IsolationBegan(string node) => Message.Of(
        $"Node {node} is isolated: all peers are unreachable and all ping nodes are down. "
        + $"Check its network interface, cable and switch.");

    public static Message IsolationEnded(string node, bool reachesPeer) => Message.Of(
        $"Node {node} is no longer isolated: {(reachesPeer ? "a peer is reachable" : "a ping node is up")}.");

    /// <summary>Why nothing starts in veto mode: an isolated peer needs time to release its resources.</summary>
    public static Message IsolationReleaseAwaited(string peer, TimeSpan timeout) => Message.Of(
        $"{peer} is unreachable; failover waits until {timeout:s} after its last heartbeat so that it can release its "
        + $"resources if it is isolated");

    /// <summary>Another node still receives the heartbeats of an unreachable peer.</summary>
    public static Message PartitionSeenByPeer(string node, string localNode, string peer) => Message.Of(
        $"Network partition: node {node} is unreachable from {localNode} but still running. "
        + $"Node {peer} is receiving its heartbeats.");

    /// <summary>An unreachable peer holds the arbiter's grant.</summary>
    public static Message PartitionSeenByArbiter(string node, string localNode) => Message.Of(
        $"Network partition: node {node} is unreachable from {localNode} but still running. "
        + $"It holds the arbiter's grant.");
}
