namespace Ha.Core.Catalog;

public static class LoadBalancerMessages
{
    public static Message TablesNotShared(string node, IReadOnlyList<string> peers) => Message.Of(
        $"HAProxy on {node} shares no tables with {peers:and}; a failover resets source persistence and rate limits");

    public static Message TablesNotSharedRemedy(int port) =>
        Message.Of($"Allow TCP port {port} between the nodes, and check that their host names differ");

    public static Message ServicesWithoutListener(string node, Message services) =>
        Message.Of($"HAProxy on {node} has no listener for these services: {services}");

    public static Message ServicesWithoutListenerRemedy() =>
        Message.Of($"Run 'ha-agent files list' for the cause, and correct it or run 'ha-agent config rollback'");
}
