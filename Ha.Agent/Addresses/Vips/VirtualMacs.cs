using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Netlink;

namespace Ha.Agent.Addresses.Vips;

/// <param name="Interface">The name of the macvlan interface.</param>
internal sealed record VirtualMac(string Address, string Interface)
{
    public const string NamePrefix = "vmac";

    public byte[] Bytes => Convert.FromHexString(Address.Replace(":", "", StringComparison.Ordinal));
}

/// <summary>
/// The macvlan interfaces that carry virtual IPs with a virtual MAC address. A switch follows the last frame from that
/// address, so an interface without a virtual IP must stay silent, even after a crash of the agent.
/// </summary>
internal sealed class VirtualMacs(RouteSocket routes)
{
    /// <summary>The sysctls that it needs, each with its least value.</summary>
    public static (string Setting, int Least)[] SettingsOf(NetworkInterface link, NetworkInterface parent) =>
    [
        // By default, Linux answers and asks for any local address on any interface.
        ($"ipv4/conf/{parent.Name}/arp_ignore", 1), ($"ipv4/conf/{parent.Name}/arp_announce", 2),
        ($"ipv4/conf/{link.Name}/arp_ignore", 1),

        // Responses leave through the parent, which has the routes.
        ($"ipv4/conf/{link.Name}/rp_filter", 2),
    ];

    /// <summary>Creates the interface if necessary, and brings it up.</summary>
    /// <exception cref="IOException">The kernel refuses it.</exception>
    public NetworkInterface Activate(VirtualMac mac, NetworkInterface parent)
    {
        if (Find(mac) is null) Errno.Check(routes.AddMacvlan(mac.Interface, parent.Index, mac.Bytes));
        var link = Find(mac) ?? throw new IOException("it has vanished");
        // A new interface inherits its sysctls, and only those of the parent are the administrator's.
        foreach (var (setting, least) in SettingsOf(link, parent))
            Set(setting, least, keepsLarger: setting.Contains($"/{parent.Name}/", StringComparison.Ordinal));
        Set($"ipv6/conf/{link.Name}/addr_gen_mode", 1);
        Set($"ipv6/conf/{link.Name}/accept_ra", 0);
        var error = routes.SetLink(link.Index, isUp: true);
        // keepalived has left one under another name, and only one with this MAC address can be up on the parent.
        if (error != Errno.None && Twins(link) is [_, ..] twins)
        {
            foreach (var twin in twins.Where(IsUnused)) routes.SetLink(twin.Index, isUp: false);
            error = routes.SetLink(link.Index, isUp: true);
        }

        Errno.Check(error);
        return Find(mac) ?? link;
    }

    public void Adopt(VirtualMac mac)
    {
        if (Find(mac) is not { } link) return;
        routes.AdoptMacvlan(link.Index);
        // keepalived 2.2.7 omits this for IPv6.
        FileErrors.Catch(() => Set($"ipv4/conf/{link.Name}/arp_ignore", 1));
    }

    /// <summary>Takes the interface down after its last virtual IP. Deleting it would delay a switchover.</summary>
    /// <param name="held">Where the address was; an adopted one may be on a macvlan of another name.</param>
    public void Release(VirtualMac mac, NetworkInterface? held = null)
    {
        var link = held is { Kind: "macvlan" } && held.HardwareText == mac.Address ? held : Find(mac);
        if (link is not null && IsUnused(link)) routes.SetLink(link.Index, isUp: false);
    }

    /// <summary>Deletes the interface, and unused ones with the same MAC address on its parent.</summary>
    /// <exception cref="IOException">The kernel refuses it.</exception>
    public void Remove(VirtualMac mac)
    {
        if (Find(mac) is not { } link) return;
        foreach (var unused in Twins(link).Where(IsUnused).Append(link)) Errno.Check(routes.RemoveLink(unused.Index));
    }

    private static void Set(string setting, int value, bool keepsLarger = false)
    {
        var path = $"/proc/sys/net/{setting}";
        if (File.Exists(path) && int.Parse(File.ReadAllText(path), CultureInfo.InvariantCulture) is var current
            && (keepsLarger ? current < value : current != value))
            File.WriteAllText(path, value.ToString(CultureInfo.InvariantCulture));
    }

    private bool IsUnused(NetworkInterface link) =>
        !routes.ListAddresses().Exists(left => left.InterfaceIndex == link.Index && !left.Address.IsIPv6LinkLocal);

    private List<NetworkInterface> Twins(NetworkInterface link) => routes.ListInterfaces().FindAll(other =>
        other.Index != link.Index
        && (other.Kind, other.Parent, other.HardwareText) == (link.Kind, link.Parent, link.HardwareText));

    // Any other interface with that name is left alone.
    private NetworkInterface? Find(VirtualMac mac) =>
        routes.FindInterface(mac.Interface) is { Kind: "macvlan" } link && link.HardwareText == mac.Address ? link
            : null;
}
