namespace Ha.Core.Catalog;

/// <summary>Planned moves after which a virtual IP is unreachable.</summary>
public static class MoveMessages
{
    public static Message MoveUnreachable(string address, int port, string node, Message suspect) =>
        Message.Of($"port {port} of {address} was unreachable on {node}. Likely cause: {suspect}");

    public static Message MoveTargetClosed(string address, string node) =>
        Message.Of($"clients would lose {address}, because its ports are closed on {node}; open them in the firewall "
            + $"of {node}, or use --force if they are closed only to the other nodes");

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
