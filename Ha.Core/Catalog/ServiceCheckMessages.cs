namespace Ha.Core.Catalog;

public static class ServiceCheckMessages
{
    /// <summary>The service works here, or fails on the other nodes as well.</summary>
    public static Message ServiceCheckPassed() => Message.Of($"no node is known to serve better");

    public static Message ServiceCheckWorksElsewhere(Message fault, string otherNode) =>
        Message.Of($"{fault}, but not on {otherNode}");

    public static Message ServiceCheckPortFailed(string problem) => Message.Of($"{problem:text}");

    /// <summary>Other hosts could not reach a port, and no probe has shown a repair.</summary>
    public static Message ServiceCheckPortBlocked(string problem) =>
        Message.Of($"{problem:text} while this node was active; check its firewall, then run `ha-agent cleanup`");

    public static Message ServiceCheckBackendEmpty(string backend, string? service) => service is null
        ? Message.Of($"all servers of backend {backend} are down")
        : Message.Of($"all servers of service {service} are down");
}
