using Ha.Agent.Addresses.Vips;
using Ha.Agent.Linux.Netlink;
using Ha.Core.Configuration.LoadBalancer;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>
/// The nftables table with which this node's firewall judges a peer's probe as it would judge a client of a virtual IP
/// (docs/internals/health-monitoring.md#probes-of-a-standby). Pure.
/// </summary>
internal static class ProbeRules
{
    /// <param name="addresses">Each virtual IP, with the address of this node that the peers probe.</param>
    /// <param name="disguises">Whether the firewall sees the virtual IP as the destination.</param>
    public static FilterTable Of(IEnumerable<(IPAddress Vip, IPAddress Own)> addresses, bool disguises)
    {
        const int First = ProbeSegment.FirstPort, Last = First + ProbeSegment.PortCount - 1;
        var (hide, restore, replies) = (new List<string>(), new List<string>(), new List<string>());
        var resets = new List<string>();
        foreach (var (vip, own) in addresses)
        {
            var ip = vip.AddressFamily == AddressFamily.InterNetwork ? "ip" : "ip6";
            var (request, tag) = (ProbeTag.Condition(vip), ProbeTag.Of(vip));
            var reply = $"tcp ackseq {tag + 1}-{tag + ProbeTag.Slots}";
            replies.Add($"{reply} tcp flags & rst != 0 tcp dport . tcp sport != @admitted drop");
            // To reset a probe's SYN-ACK, the kernel would solicit the address, and OVN takes that for a claim.
            if (ip == "ip6") resets.Add($"ip6 daddr {vip} drop");
            if (!disguises) continue;
            hide.Add($"{request} {ip} daddr {own} {ip} daddr set {vip} accept");
            restore.Add($"{request} {ip} daddr {vip} {ip} daddr set {own} accept");
            // The SYN proxy of a forwarded service answers before the address is restored.
            replies.Add($"{reply} {ip} saddr {vip} {ip} saddr set {own} accept");
        }

        var probe = $"tcp sport {First}-{Last} tcp window {ProbeSegment.Window} tcp flags & (syn|ack|rst) == syn";
        return new(KeptTables.Probes.Family, KeptTables.Probes.Name, $$"""
            set admitted { type inet_service . inet_service; flags dynamic,timeout; timeout 100ms; size 4096; }
            chain hide { {{Lines(hide)}} }
            chain restore { update @admitted { tcp sport . tcp dport }; {{Lines(restore)}} }
            chain replies { {{Lines(replies)}} }
            chain resets { {{Lines(resets)}} }
            chain early { type filter hook input priority -500; {{probe}} jump hide; }
            chain late { type filter hook input priority 500; {{probe}} jump restore; }
            chain outgoing { type filter hook output priority -500;
              tcp dport {{First}}-{{Last}} tcp window 0 jump replies;
              tcp sport {{First}}-{{Last}} tcp flags == rst jump resets; }
            """);
    }

    private static string Lines(List<string> rules) => string.Concat(rules.Select(static rule => $"\n{rule};"));
}
