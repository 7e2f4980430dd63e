namespace Ha.Core.Catalog;

public static class NodeMessages
{
    public static Message NodeReachable(string node, uint generation) =>
        Message.Of($"Node {node} is reachable (generation {generation}).");

    public static Message NodeBackAfterRestart(string node, uint generation) =>
        Message.Of($"Node {node} has restarted and is reachable again (generation {generation}).");

    public static Message NodeRestartedWithinDeadtime(string node, uint generation) =>
        Message.Of($"Node {node} has restarted without becoming unreachable (generation {generation}).");

    public static Message NodeBackWithoutRestart(string node, TimeSpan silence) => Message.Of(
        $"Node {node} is reachable again after {silence:s} and has not restarted. "
        + $"Likely cause: a network partition or a stall.");

    public static Message NodeHeartbeatLate(string node, TimeSpan interval, TimeSpan warntime) => Message.Of(
        $"A heartbeat from node {node} was late: it arrived {interval} after the previous one (warntime {warntime}).");

    /// <summary>
    /// A peer announces another Heartbeat status. The wording is Heartbeat's. A fact named <c>status</c> would change
    /// the variables that hooks receive.
    /// </summary>
    public static Message NodeStatusUpdate(string node, string heartbeatStatus) =>
        Message.Of($"Status update for node {node}: status {heartbeatStatus}.");

    public static Message NodeUnreachable(string node, Message evidence) =>
        Message.Of($"Node {node} is unreachable: {evidence}.");

    public static Message NodeDeadtimeExpired(IReadOnlyList<string> interfaces, TimeSpan silence, TimeSpan deadtime) =>
        Message.Of($"no heartbeat on {interfaces:or} for {silence} (deadtime {deadtime})");

    public static Message NodeStallTolerated(string node, TimeSpan silence, TimeSpan tolerance) =>
        Message.Of($"The agent on {node} has sent no heartbeat for {silence}, but the host and its services respond. "
            + $"The node keeps its resources for up to {tolerance:exact} (stallTolerance). Check ha-agent on that "
            + $"node, and the heartbeat links.");

    public static Message NodeStallEndedByHost(Message evidence) =>
        Message.Of($"{evidence}, and its host no longer responds on the virtual IP");

    public static Message NodeStallEndedByService(Message evidence) =>
        Message.Of($"{evidence}, and its host responds, but not its services");

    public static Message NodeStallToleranceExpired(Message evidence, TimeSpan tolerance) =>
        Message.Of($"{evidence}, which exceeds stallTolerance ({tolerance:exact})");

    public static Message NodeIsolationEnded(string node, TimeSpan isolation) =>
        Message.Of($"Node {node} reached neither a peer nor any other host for {isolation}. Its network works again. "
            + $"Check its switch port.");

    public static Message NodeInitdeadExpired(TimeSpan initdead) =>
        Message.Of($"no heartbeat within {initdead:s} of startup");

    public static Message NodeFencedWhileReachable(string node, Message evidence) =>
        Message.Of($"Node {node} has been fenced and is no longer a cluster member: {evidence}.");

    public static Message NodeLeft(string node) =>
        Message.Of($"Node {node} has released its resources and left the cluster.");

    public static Message NodeOneWay(string node, string localNode, TimeSpan deadtime, Message cause) => Message.Of(
        $"Node {node} is sending heartbeats but has received none from {localNode} for more than {deadtime}. "
        + $"Cause: {cause}.");

    public static Message NodeNotListedByPeer(string localNode) => Message.Of($"its ha.cf does not list {localNode}");

    public static Message NodeNetworkOneWay() => Message.Of($"the network works in one direction only");

    public static Message NodeReceivesNothing(string node, string localNode) => Message.Of(
        $"Node {node} is sending heartbeats but receives none from any node. "
        + $"Node {localNode} treats it as failed and continues without it.");

    public static Message NodeJoiningReason() => Message.Of($"is starting or joining the cluster");

    public static Message NodeLeavingReason() => Message.Of($"is shutting down");

    public static Message NodeLeftReason() => Message.Of($"has shut down gracefully");

    public static Message NodeOneWayReason(string localNode, Message cause) =>
        Message.Of($"sends heartbeats but receives none from {localNode}: {cause}");

    public static Message NodeReceivesNothingReason() =>
        Message.Of($"receives no heartbeats from any node; check its network interface, cable and firewall");

    /// <summary>One or more nodes have failed. The evidence is in their <c>nodeDead</c> events.</summary>
    public static TransitionCause NodeUnreachableCause(IReadOnlyList<string> nodes) => new(
        CauseKind.NodeDead, string.Join(',', nodes),
        nodes.Count == 1
            ? Message.Of($"node {nodes} is unreachable") : Message.Of($"nodes {nodes:and} are unreachable"));

    public static TransitionCause NodeFencedCause(string node) =>
        new(CauseKind.NodeDead, node, Message.Of($"node {node} has been fenced"));

    public static TransitionCause NodeReceivesNothingCause(string node) =>
        new(CauseKind.NodeOneWay, node, Message.Of($"node {node} receives no heartbeats"));

    public static TransitionCause NodeLeftCause(string node) =>
        new(CauseKind.NodeStopping, node, Message.Of($"node {node} has left the cluster"));
}
