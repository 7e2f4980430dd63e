namespace Ha.Core.Catalog;

public static class VirtualServerMessages
{
    public static Message RealServersDown(string service, string node, IReadOnlyList<string> servers) =>
        Message.Of($"{node} finds real servers of {service} down: {servers}");

    public static Message VirtualServerDown(string service, string node) =>
        Message.Of($"virtual server {service} has no usable real server on {node}, which receives its clients");

    public static Message RemedyCheckRealServers() =>
        Message.Of($"check the servers; 'ha-agent status' shows the results of their health checks");

    public static Message IpvsTableFailed(string node, string detail) =>
        Message.Of($"{node} cannot update its IPVS table: {detail:text}");

    public static Message RemedyInstallIpvs() =>
        Message.Of($"install ipvsadm, and check that 'ipvsadm -L -n' works");
}
