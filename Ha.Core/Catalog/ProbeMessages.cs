namespace Ha.Core.Catalog;

public static class ProbeMessages
{
    public static Message ProbeRefused(string target) => Message.Of($"{target} refused the connection");

    public static Message ProbeUnreachable(string target) => Message.Of($"{target} is unreachable");

    public static Message ProbeConnectTimedOut(string target, TimeSpan timeout) =>
        Message.Of($"{target} did not accept a connection within {timeout}");

    public static Message ProbeResponseTimedOut(string target, TimeSpan timeout) =>
        Message.Of($"{target} did not respond within {timeout}");

    public static Message ProbeClosed(string target) =>
        Message.Of($"{target} closed the connection without a response");

    public static Message ProbeInvalidResponse(string target) => Message.Of($"{target} returned an invalid response");

    /// <summary>A proxy has no server that responds.</summary>
    public static Message ProbeGatewayError(string target, int status) =>
        Message.Of($"{target} returned HTTP {status}");

    public static Message ProbeNoListener(string node, int port) =>
        Message.Of($"{node} does not listen on port {port}");

    public static Message ProbeBlocked(string node) => Message.Of($"the firewall of {node} blocks new connections");

    public static Message BackendServerDown(string server, string node, string cause) =>
        Message.Of($"Backend server {server} is down: it fails the health check of HAProxy on {node} ({cause}). "
            + $"Check the server and the network path to it.");

    public static Message BackendServerUp(string server, string node) =>
        Message.Of($"Backend server {server} is up: it passes the health check of HAProxy on {node} again.");

    public static Message BackendServerIsReplica(string server, string node) =>
        Message.Of($"Backend server {server} is a replica: it responds to HAProxy on {node}, and the primary is up.");

    public static Message BackendServerEventsSuppressed(string node, int count) =>
        Message.Of($"Many backend servers of HAProxy on {node} went down or up within a minute "
            + $"(suppressed events: {count}). The cluster status lists the servers that are down.");
}
