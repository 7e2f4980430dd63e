namespace Ha.Core.Catalog;

public static class LoadBalancerMessages
{
    public static Message TablesNotShared(string node, IReadOnlyList<string> peers) => Message.Of(
        $"HAProxy on {node} shares no tables with {peers:and}; a failover resets source persistence and rate limits");

    public static Message TablesNotSharedRemedy(int port) =>
        Message.Of($"Allow TCP port {port} between the nodes, and check that their host names differ");

    public static Message ServicesWithoutListener(string node, Message services) =>
        Message.Of($"HAProxy on {node} has no listener for these services: {services}");

    public static Message RequestsFailOnServers(string service, Message servers) => Message.Of(
        $"service {service} fails a notable share of its requests on {servers}, although the health check passes");

    public static Message RequestsFailOnServersRemedy(string service) => Message.Of(
        $"find the errors with 'ha-agent service log {service} --status 5xx', and repair or drain the server");

    public static Message RequestsHangOnServers(string service, Message servers) => Message.Of(
        $"service {service} gets no response to its requests from {servers}, although the health check passes");

    public static Message RequestsHangOnServersRemedy() => Message.Of($"restart or drain the server");

    public static Message ServiceUnproven() =>
        Message.Of($"it was down, and no health check or request has succeeded since");

    public static Message ServicesWithoutListenerRemedy() =>
        Message.Of($"Run 'ha-agent files list' for the cause, and correct it or run 'ha-agent config rollback'");

    public static Message ProxiesUnnamed(string service) => Message.Of(
        $"the service {service} accepts the PROXY protocol from any sender, so a private host can state any client "
        + $"address to its servers");

    public static Message ProxiesUnnamedRemedy(string service) =>
        Message.Of($"Name the proxies with 'ha-agent service set {service} --trusted-proxy NETWORK'");

    public static Message RevokedClientsRemain(string node, int worker) => Message.Of(
        $"clients that have lost access can keep their connections on {node}, because an old worker of HAProxy does "
        + $"not respond; end its process {worker}");
}
