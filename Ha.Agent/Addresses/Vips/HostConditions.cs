using Ha.Agent.Linux.Netlink;
using Ha.Core.Catalog;
using Ha.Core.Model;

namespace Ha.Agent.Addresses.Vips;

/// <summary>
/// What keeps a host from serving the clients of a virtual IP. Pure. A fault that only a comparison with the peers
/// shows is the coordinator's concern.
/// </summary>
internal static class HostConditions
{
    /// <summary>Below it, the kernel removes IPv6 from an interface (RFC 8200, section 5).</summary>
    private const int MinMtuForSix = 1280;

    /// <summary>The value of <c>arp_ignore</c> with which the kernel answers no request.</summary>
    private const int IgnoresAll = 8;

    /// <summary>The sysctls that <see cref="Of"/> reads.</summary>
    public static string[] SettingsOf(NetworkInterface link) =>
        [DisableSix(link.Name), ArpIgnore(link.Name), ArpIgnore("all")];

    /// <param name="link">The interface that the address is on, or belongs on.</param>
    public static WaitCondition Of(VirtualIpSettings vip, NetworkInterface link, HostState host)
    {
        var isSix = vip.Address.AddressFamily == AddressFamily.InterNetworkV6;
        if (!link.IsUp) return WaitMessages.WaitForInterfaceUp(link.Name);
        if (!link.HasCarrier && vip.NeedsCarrier) return WaitMessages.WaitForCarrier(link.Name);
        if (link.IsPort && !IsServedByMaster(vip, link, host)) return WaitMessages.WaitForPortRelease(link.Name);
        if (isSix && link.Mtu < MinMtuForSix) return WaitMessages.WaitForMtu(link.Name, MinMtuForSix);
        // A virtual MAC address has its own interface, whose sysctls the agent sets.
        if (vip.Mac is not null) return WaitCondition.None;
        if (isSix)
        {
            return host.Settings.GetValueOrDefault(DisableSix(link.Name)) == 0 ? WaitCondition.None
                : Setting(DisableSix(link.Name));
        }

        // The larger of the two applies.
        var ignore = new[] { ArpIgnore("all"), ArpIgnore(link.Name) }.MaxBy(host.Settings.GetValueOrDefault)!;
        return vip.Kind == AddressKind.Link && link.IsShared && host.Settings.GetValueOrDefault(ignore) == IgnoresAll
            ? Setting(ignore) : WaitCondition.None;
    }

    /// <summary>
    /// Whether an address that is configured as a virtual IP is the host's own, which the agent must neither adopt nor
    /// remove. keepalived and Heartbeat mark none of theirs, but add them after the host's first address. Theirs is the
    /// first only on an interface that the configuration names, and that carries no heartbeats of its family.
    /// </summary>
    /// <param name="present">All addresses, in the kernel's order.</param>
    public static bool IsHostsOwn(VirtualIpSettings vip, InterfaceAddress found, NetworkInterface link,
        IEnumerable<InterfaceAddress> present, bool carriesHeartbeats)
    {
        if (found.IsMarked || link.IsLoopback || link.HardwareText == vip.Mac?.Address) return false;
        var (isFour, bits) = found.Address.AddressFamily == AddressFamily.InterNetwork ? (true, 32) : (false, 128);
        var own = present.Where(other => other.InterfaceIndex == link.Index
            && other is { IsMarked: false, IsRefused: false, Address.IsIPv6LinkLocal: false }).ToList();
        var family = own.FindAll(other => other.Address.AddressFamily == found.Address.AddressFamily);
        if (!isFour) family.Reverse();
        if ((family.Find(other => other.PrefixLength < bits) ?? family.FirstOrDefault()) != found) return false;
        return vip is not { Interface: not null, PrefixLength: not null }
            || (carriesHeartbeats && (isFour || family.Count == own.Count));
    }

    private static string DisableSix(string link) => $"ipv6/conf/{link}/disable_ipv6";

    private static string ArpIgnore(string link) => $"ipv4/conf/{link}/arp_ignore";

    private static WaitCondition Setting(string path) => WaitMessages.WaitForSysctl($"net/{path}");

    // The packets of a port arrive on its bridge or bond, so the replies must leave there too.
    private static bool IsServedByMaster(VirtualIpSettings vip, NetworkInterface port, HostState host) =>
        host.AddressesOn(port.Master, vip.Address.AddressFamily).Any()
        && host.AddressesOn(port.Index, vip.Address.AddressFamily)
            .All(found => found.IsMarked || found.Address.Equals(vip.Address));
}
