namespace Ha.Core.Catalog;

/// <summary>The progress and the results of commands for backend servers.</summary>
public static class ServerMessages
{
    public static Message ServerDrained(string server) => Message.Of(
        $"{server} is disabled and has no connections. It is safe to restart, unless another service uses it");

    public static Message ServerEnabled(string server) => Message.Of($"{server} is healthy and gets traffic");

    public static Message ServerUnreported(string server, string node) =>
        Message.Of($"HAProxy on {node} does not report {server}");

    public static Message ServerDiffers(string server, string node, string status, int weight) =>
        Message.Of($"{server} has the status {status} and the weight {weight} on {node}");

    public static Message ServerInUse(string server, string node, long connections) =>
        Message.Of($"{server} is still in use on {node} (connections: {connections})");

    public static Message ServerUnhealthy(string server, string node, string status, string check) =>
        Message.Of($"{server} is not healthy yet on {node} ({status}, {check:text})");

    public static Message ServerChangeReplaced(string server) =>
        Message.Of($"the state of {server} has expired, or a later command has changed it");

    public static Message ServerChangeOverdue(Message obstacle) =>
        Message.Of($"{obstacle}. The change stays in effect; repeat the command to keep waiting");
}
