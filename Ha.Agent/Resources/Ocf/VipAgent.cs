using Ha.Agent.Addresses.Vips;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Linux.Programs;
using Ha.Core.Contracts;
using Ha.Core.Model;
using Ha.Core.Primitives;

namespace Ha.Agent.Resources.Ocf;

/// <summary>
/// <c>ocf:haappliance:vip</c>: HaAppliance's virtual IP with the parameters of <c>ocf:heartbeat:IPaddr2</c>. Each call
/// is a separate process that cannot renew a lease, so the address stays until it is stopped.
/// </summary>
internal static class VipAgent
{
    /// <summary>Valid against Debian's ra-api-1.dtd.</summary>
    public const string MetaData = """
        <?xml version="1.0"?>
        <!DOCTYPE resource-agent SYSTEM "ra-api-1.dtd">
        <resource-agent name="vip" version="1.0">
        <version>1.1</version>
        <longdesc lang="en">
        An IPv4 or IPv6 virtual IP, managed through rtnetlink and announced with gratuitous ARP or unsolicited neighbor
        advertisements. By default, the interface and the prefix are taken from the routing table.
        </longdesc>
        <shortdesc lang="en">Virtual IP, controlled by HaAppliance</shortdesc>
        <parameters>
        <parameter name="ip" unique="1" required="1">
        <longdesc lang="en">The address, for example 192.168.1.100 or 2001:db8::100.</longdesc>
        <shortdesc lang="en">IPv4 or IPv6 address</shortdesc>
        <content type="string"/>
        </parameter>
        <parameter name="cidr_netmask" unique="0" required="0">
        <longdesc lang="en">Prefix length, for example 24. Default: from the route to the address.</longdesc>
        <shortdesc lang="en">Prefix length</shortdesc>
        <content type="integer"/>
        </parameter>
        <parameter name="nic" unique="0" required="0">
        <longdesc lang="en">Interface, for example eth0. Default: from the route to the address.</longdesc>
        <shortdesc lang="en">Network interface</shortdesc>
        <content type="string"/>
        </parameter>
        <parameter name="iflabel" unique="0" required="0">
        <longdesc lang="en">Label suffix, for example 0 for eth0:0. IPv4 only; requires nic.</longdesc>
        <shortdesc lang="en">Interface label</shortdesc>
        <content type="string"/>
        </parameter>
        <parameter name="broadcast" unique="0" required="0">
        <longdesc lang="en">Broadcast address. Default: the highest address of the subnet.</longdesc>
        <shortdesc lang="en">Broadcast address</shortdesc>
        <content type="string"/>
        </parameter>
        </parameters>
        <actions>
        <action name="start" timeout="20s"/>
        <action name="stop" timeout="20s"/>
        <action name="monitor" depth="0" timeout="20s" interval="10s"/>
        <action name="validate-all" timeout="20s"/>
        <action name="meta-data" timeout="5s"/>
        </actions>
        </resource-agent>
        """;

    private const int MaxLabelLength = 15;

    /// <summary>The process exits after the start, so all repeats must be sent during it.</summary>
    private const int Announcements = 2;

    private static readonly TimeSpan BetweenAnnouncements = TimeSpan.FromMilliseconds(100);

    /// <param name="parameter">Value of a parameter by name; empty when it is not set.</param>
    /// <param name="kind">The action; null: only check the parameters.</param>
    public static OperationResult Run(Func<string, string> parameter, OperationKind? kind)
    {
        if (Address(parameter, out var vip) is { } wrong) return new(OperationOutcome.NotConfigured, wrong);
        if (kind is not { } action) return OperationResult.Succeeded();
        using var routes = new RouteSocket();
        using var announcer = new ArpAnnouncer();
        var resource = new VirtualIpResource(routes, announcer);
        var settings = new VirtualIpSettings
        {
            Address = IPAddress.Parse(vip.Address), PrefixLength = vip.PrefixLength, Interface = vip.Interface,
            Label = vip.Label, Broadcast = vip.Broadcast is { } text ? IPAddress.Parse(text) : null, LeaseSeconds = 0,
            // The caller would treat a late carrier as a failed start.
            NeedsCarrier = false,
        };
        var managed = new ManagedAddress(vip.Address, settings);
        var result = resource.Run(managed, action);
        if (action != OperationKind.Start || result.Outcome != OperationOutcome.Succeeded) return result;
        for (var i = 0; i < Announcements; i++)
        {
            Thread.Sleep(BetweenAnnouncements);
            resource.Run(managed, OperationKind.Announce);
        }

        return result;
    }

    /// <summary>Parses the parameters. Returns the error, or null if they are valid.</summary>
    private static string? Address(Func<string, string> parameter, out VirtualIp vip)
    {
        vip = new VirtualIp("", null, null, null, null);
        var (ip, nic, mask) = (parameter("ip"), parameter("nic"), parameter("cidr_netmask"));
        var (label, broadcast) = (parameter("iflabel"), parameter("broadcast"));
        if (ip.Length == 0) return "parameter ip is required but not set";
        if (!IPAddress.TryParse(ip, out var address)) return $"ip '{ip}' is not an IPv4 or IPv6 address";
        var isV4 = address.AddressFamily == AddressFamily.InterNetwork;
        int? prefix = null;
        if (mask.Length > 0)
        {
            if (!Unsigned.TryParse(mask, out int bits)
                || bits < 1 || bits > (isV4 ? 32 : 128))
            {
                return $"cidr_netmask '{mask}' is not a prefix length: use a number such as 24, not a dotted mask";
            }

            prefix = bits;
        }

        if (label.Length > 0 && (nic.Length == 0 || !isV4)) return "iflabel requires nic and an IPv4 address";
        var full = label.Length > 0 ? $"{nic}:{label}" : null;
        if (full?.Length > MaxLabelLength) return $"the label '{full}' is longer than {MaxLabelLength} characters";
        if (broadcast.Length > 0 && (!IPAddress.TryParse(broadcast, out var highest)
            || highest.AddressFamily != AddressFamily.InterNetwork))
        {
            return $"broadcast '{broadcast}' is not an IPv4 address";
        }

        vip = new VirtualIp(
            address.ToString(), prefix, nic.Length > 0 ? nic : null, full, broadcast.Length > 0 ? broadcast : null);
        return null;
    }
}
