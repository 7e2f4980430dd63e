namespace Ha.Core.Catalog;

/// <summary>Planned moves after which a virtual IP is unreachable.</summary>
public static class MoveMessages
{
    public static Message MoveUnreachable(string address, int port, string node, Message suspect) =>
        Message.Of($"port {port} of {address} was unreachable on {node}. Likely cause: {suspect}");

    public static Message MoveTargetClosed(string address, string node, IReadOnlyList<string> ports) =>
        Message.Of($"clients would lose {address}, because {(ports.Count == 0 ? MoveTargetSilent(node)
            : MoveTargetBlocks(node, ports))}; correct the firewall of {node}, or use --force if it blocks only the "
            + $"other nodes");

    public static Message MoveTargetBlocks(string node, IReadOnlyList<string> ports) =>
        Message.Of($"{node} blocks connections to port {ports:and}");

    public static Message MoveTargetSilent(string node) => Message.Of($"{node} does not answer them");

    public static Message MoveTargetHidesService(string node, int port) =>
        Message.Of($"HAProxy responds, but clients cannot reach port {port} on {node}; check its firewall");

    public static Message MoveSuspectsLink(string node) =>
        Message.Of($"the firewall or the switch port of {node} drops the traffic of this address");

    public static Message MoveSuspectsRouter(string node) =>
        Message.Of($"the router's import policy rejects the route from {node}, or a firewall drops the traffic");

    public static Message MoveSuspectsProvider(string node) =>
        Message.Of($"a security group, the source/destination check or the firewall of {node} drops the traffic");

    public static Message MoveSuspectsBalancer(string node) =>
        Message.Of($"the load balancer's health probe does not reach {node}, or a firewall drops the traffic");

    public static Message MoveUndone(IReadOnlyList<string> groups, string node, string target, Message failure) =>
        Message.Of($"Returning {groups:and} to {node}: {failure}. Fix the cause, then run 'ha-agent switchover --to "
            + $"{target}'; --force skips this test.");

    public static TransitionCause MoveUndoneCause(string node, Message failure) =>
        new(CauseKind.ConnectivityLost, node, Message.Of($"a planned move failed: {failure}"));
}
