using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Ha.Agent.Netlink;
using Ha.Agent.Programs;

namespace Ha.Agent.Vips;

/// <summary>
/// The packet filter (nftables) while an address is on two nodes: its former one must not be found by new clients, its
/// new one passes packets of connections that it has not seen begin. One table for each address and task, named after
/// both; nothing else of the host is touched.
/// </summary>
/// <remarks>
/// Each call runs <c>nft</c> once. A file says that there may be tables, so that the next life of an agent that was
/// killed removes them (<see cref="RemoveLeftOvers"/>).
/// </remarks>
/// <param name="marker">That file.</param>
internal sealed class ClientPaths(string marker)
{
    private const string Silent = "ha_silent_";
    private const string Passing = "ha_pass_";

    /// <summary>So many take <c>nft</c> a fifth of a second, of the one that it gets.</summary>
    private const int MostKnown = 16_384;

    /// <summary>
    /// New connections that are told from older ones: five minutes of 3,000 a second. Who comes later is served by the
    /// former node. The kernel takes memory for those that have come, some 100 bytes each.
    /// </summary>
    private const int MostMet = 1 << 20;

    /// <summary>
    /// This host answers nobody who asks for an address, and does not speak as it when it asks itself.
    /// </summary>
    /// <param name="address">The address.</param>
    /// <param name="linkLocal">The interface's own IPv6 address; null: IPv4, or there is none.</param>
    /// <returns>What went wrong; null: nothing.</returns>
    public string? Silence(IPAddress address, IPAddress? linkLocal)
    {
        var table = Silent + Hex(address);
        // Whoever is asked by an address remembers where it is: so the question must not come from it.
        return Run(address.AddressFamily == AddressFamily.InterNetwork
            ? $$"""
                table arp {{table}} {
                  chain in { type filter hook input priority 0; arp daddr ip {{address}} drop; }
                  chain out { type filter hook output priority 0; arp saddr ip {{address}} arp saddr ip set 0.0.0.0; }
                }
                """
            : $$"""
                table ip6 {{table}} {
                  chain in { type filter hook input priority 0;
                    icmpv6 type nd-neighbor-solicit @th,64,128 0x{{Hex(address)}} drop; }
                  chain out { type filter hook output priority 0;
                    icmpv6 type nd-neighbor-solicit ip6 saddr {{address}} {{(linkLocal is null ? "drop"
                        : $"ip6 saddr set {WithoutZone(linkLocal)}")}}; }
                }
                """);
    }

    /// <summary>This host answers for an address again.</summary>
    public void EndSilence(IPAddress address) =>
        Run(Remove(address.AddressFamily == AddressFamily.InterNetwork ? "arp" : "ip6", Silent + Hex(address)));

    /// <summary>Packets to an address go to another node when their connection did not begin here.</summary>
    /// <param name="address">The address, which this node takes next.</param>
    /// <param name="link">The interface that it comes to.</param>
    /// <param name="hardware">Hardware address of the other node, as <c>02:00:00:00:00:01</c>.</param>
    /// <param name="known">Connections that this node has already.</param>
    /// <param name="longest">So long at most.</param>
    /// <returns>What went wrong; null: nothing.</returns>
    public string? PassOn(IPAddress address, NetworkInterface link, string hardware,
        IReadOnlyCollection<ClientConnection> known, TimeSpan longest)
    {
        if (!link.Name.All(static letter =>
            char.IsAsciiLetterOrDigit(letter) || letter is '.' or '-' or '_' or ':' or '@'))
            return $"the name of {link.Name} cannot be written in nftables";
        var isFour = address.AddressFamily == AddressFamily.InterNetwork;
        var family = isFour ? "ip" : "ip6";
        var clients = new StringBuilder();
        foreach (var one in known.Take(MostKnown))
        {
            clients.Append(clients.Length == 0 ? "elements = { " : ", ")
                .Append(ClientConnection.Show(one.Client)).Append(" . ").Append(one.ClientPort)
                .Append(" . ").Append(one.OwnPort);
        }

        if (clients.Length > 0) clients.Append(" }");
        var seconds = ((long)longest.TotalSeconds + 60).ToString(CultureInfo.InvariantCulture);
        var to = $"{family} daddr {address} {(isFour ? "ip protocol" : "ip6 nexthdr")} tcp";
        // A client may use one port of its own for several services at once.
        var connection = $"{family} saddr . tcp sport . tcp dport";
        // After a move there and back both nodes pass on: what neither knows must not go round between them.
        var pass = $"ether saddr != {hardware} ether saddr set {link.HardwareText} ether daddr set {hardware}";
        return Run($$"""
            {{Remove("netdev", Passing + Hex(address))}}
            table netdev {{Passing + Hex(address)}} {
              set met { type {{(isFour ? "ipv4_addr" : "ipv6_addr")}} . inet_service . inet_service;
                flags dynamic,timeout; timeout {{seconds}}s; size {{MostMet}}; {{clients}} }
              chain in { type filter hook ingress device "{{link.Name}}" priority -500;
                {{to}} tcp flags & (syn|ack) == syn update @met { {{connection}} } accept
                {{to}} {{connection}} @met accept
                {{to}} {{pass}} fwd to "{{link.Name}}"
              }
            }
            """);
    }

    /// <summary>All packets to an address are for this node.</summary>
    public void EndPassing(IPAddress address) => Run(Remove("netdev", Passing + Hex(address)));

    /// <summary>Removes what an earlier life of this agent has left: its tables, and addresses that were only there for
    /// connected clients.</summary>
    /// <param name="routes">The kernel's network tables.</param>
    public void RemoveLeftOvers(RouteSocket routes)
    {
        if (!File.Exists(marker)) return;
        var left = PacketFilter.Run("list tables", out var tables) is null ? tables : "";
        var removals = new StringBuilder();
        foreach (var line in left.Split('\n', StringSplitOptions.RemoveEmptyEntries))
        {
            if (line.Split(' ') is not ["table", var family, var name]) continue;
            if (!name.StartsWith(Silent, StringComparison.Ordinal)
                && !name.StartsWith(Passing, StringComparison.Ordinal))
                continue;
            removals.Append("delete table ").Append(family).Append(' ').Append(name).Append('\n');
            if (!name.StartsWith(Silent, StringComparison.Ordinal)) continue;
            routes.RemoveAddresses(routes.ListAddresses().FindAll(one => Hex(one.Address) == name[Silent.Length..]));
        }

        if (removals.Length == 0 || Run(removals.ToString()) is null) File.Delete(marker);
    }

    private static string Remove(string family, string table) =>
        $"add table {family} {table}\ndelete table {family} {table}";

    private static string Hex(IPAddress address) => Convert.ToHexStringLower(WithoutZone(address).GetAddressBytes());

    private static IPAddress WithoutZone(IPAddress address) => new(address.GetAddressBytes());

    private string? Run(string script)
    {
        try
        {
            if (!File.Exists(marker)) File.WriteAllText(marker, "");
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            return $"{marker} cannot be written: {refused.Message}";
        }

        return PacketFilter.Run(script, out _);
    }
}
