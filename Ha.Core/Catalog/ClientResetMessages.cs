namespace Ha.Core.Catalog;

public static class ClientResetMessages
{
    /// <summary>The new owner has sent tickle ACKs to the clients of a peer.</summary>
    public static Message ConnectionsReset(int connections, IReadOnlyList<string> addresses, bool hasMore, string peer) =>
        Message.Of($"Reset {connections} client {Connections(connections)} to {addresses}{Others(hasMore)} that "
            + $"{peer} had served. The clients can reconnect.");

    /// <summary>A firewall has dropped the tickle ACKs or the resets.</summary>
    public static Message ConnectionResetBlocked(
        int connections, IReadOnlyList<string> addresses, bool hasMore, string peer) =>
        Message.Of($"Cannot reset {connections} client {Connections(connections)} to {addresses}{Others(hasMore)} that "
            + $"{peer} had served, so waiting clients hang. This node's firewall drops TCP resets or packets in state "
            + $"'invalid'. Allow both for the virtual IP.");

    public static Message ConnectionsUnreadable(string error) =>
        Message.Of($"Waiting clients will not be reset if this node fails: {error:text}.");

    public static Message ConnectionsOverLimit(string node, int limit) =>
        Message.Of($"{node} has more than {limit} client connections, so some would not be reset if it failed");

    public static Message ConnectionsOverLimitRemedy() =>
        Message.Of($"Shorten the services' idle timeouts, or divide the clients among virtual IPs on different nodes");

    private static string Connections(int count) => count == 1 ? "connection" : "connections";

    private static string Others(bool hasMore) => hasMore ? " and other addresses" : "";
}
