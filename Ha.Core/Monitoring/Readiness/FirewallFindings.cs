using static Ha.Core.Catalog.DoctorMessages;

namespace Ha.Core.Monitoring.Readiness;

/// <summary>Finds the ports on which a node listens, but which its peers cannot reach.</summary>
internal static class FirewallFindings
{
    /// <summary>The most that one rule of ufw takes.</summary>
    private const int MaxPorts = 15;

    public static IEnumerable<DoctorFinding> Of(ClusterSnapshot cluster, Dictionary<string, NodeInspection> inspected)
    {
        foreach (var (node, host) in inspected)
        {
            if (ServicePorts(cluster, node) is [_, ..] ports)
            {
                yield return DoctorRules.Open(DoctorCheck.Firewall, DoctorServicePortsBlocked(node, ports),
                    Allow(host.Firewall, ports)) with { Id = $"firewall-{node}", Node = node };
            }

            var attempts = inspected.SelectMany(
                static peer => peer.Value.Unreached, static (peer, closed) => (Peer: peer.Key, Closed: closed));
            foreach (var (peer, closed) in attempts)
            {
                if (closed.Node != node || !host.Listening.Contains(closed.Port)) continue;
                yield return DoctorRules.Open(DoctorCheck.Firewall, DoctorClusterPortBlocked(node, closed.Port, peer),
                    Allow(host.Firewall, closed)) with { Id = $"firewall-{node}-{closed.Port}-{peer}", Node = node };
            }
        }
    }

    // A node's probe of itself bypasses its firewall.
    private static List<string> ServicePorts(ClusterSnapshot cluster, string node)
    {
        var held = cluster.Groups.Where(group => group.ActiveOn.Contains(node)).Select(static group => group.Id)
            .ToList();
        return
        [
            .. cluster.ServiceProbes.Where(probe => probe.On == node && probe.IsStandby != held.Contains(probe.Group))
                .GroupBy(static probe => (probe.Address, probe.Port))
                .Where(port => port.Any(probe => probe.From == node) && port.Any(probe => probe.From != node)
                    && port.All(probe => IsConnected(probe) == (probe.From == node)))
                .Select(static port => port.Key.Port).Distinct().Order().Take(MaxPorts)
                .Select(static port => $"{port}"),
        ];
    }

    private static bool IsConnected(ServiceProbe probe) =>
        probe is { Problem: null } or { IsSilent: true } or { IsGatewayError: true };

    private static string Allow(FirewallKind firewall, List<string> ports) => firewall switch
    {
        FirewallKind.Ufw => $"ufw allow {string.Join(',', ports)}/tcp",
        FirewallKind.Firewalld => Firewalld(string.Join(' ', ports.Select(static port => $"--add-port={port}/tcp"))),
        FirewallKind.Nftables => Nftables($"tcp dport {{ {string.Join(", ", ports)} }}"),
    };

    private static string Allow(FirewallKind firewall, UnreachedPort closed)
    {
        var (port, source, isV6) = (closed.Port, closed.Source, IpText.IsV6(closed.Source));
        return firewall switch
        {
            FirewallKind.Ufw => $"ufw allow proto tcp from {source} to any port {port}",
            FirewallKind.Firewalld => Firewalld($"--add-rich-rule='rule family={(isV6 ? "ipv6" : "ipv4")} "
                + $"source address={source} port port={port} protocol=tcp accept'"),
            FirewallKind.Nftables => Nftables($"{(isV6 ? "ip6" : "ip")} saddr {source} tcp dport {port}"),
        };
    }

    private static string Firewalld(string options) => $"firewall-cmd --permanent {options} && firewall-cmd --reload";

    private static string Nftables(string match) =>
        $"nft 'insert rule inet filter input {match} accept'  # add it to nftables.conf too";
}
