using Ha.Agent.Linux.Netlink;
using Ha.Core.Configuration.LoadBalancer;

namespace Ha.Agent.Addresses.Vips;

/// <summary>An nftables table of the agent.</summary>
internal sealed record FilterTable(string Family, string Name, string Body = "")
{
    public TableName Id => new(Family, Name);

    /// <summary>Deletes the table, whether or not it exists.</summary>
    public string Removal => $"add table {Family} {Name}\ndelete table {Family} {Name}\n";

    /// <summary>Creates the table, or adds to it.</summary>
    public string Definition => $"table {Family} {Name} {{\n{Body}\n}}\n";
}

/// <summary>
/// The nftables rules that keep connections apart while a virtual IP is on two nodes. The syntax is that of nft 0.9.8,
/// except for the egress hook.
/// </summary>
internal sealed class DrainRules(IPAddress vip)
{
    public const string SilentPrefix = "ha_silent_";
    public const string ForwardingPrefix = "ha_pass_";
    public const string LocalPrefix = "ha_local_";
    public const string ReturningPrefix = "ha_return_";

    /// <summary>Two minutes of 8,000 connections a second. The kernel allocates about 100 bytes for each.</summary>
    private const int MaxNew = 1 << 20;

    /// <summary>A set keeps a connection for this long after its end, for repeated segments.</summary>
    private const string Closed = "timeout 2m";

    private const string Closes = "tcp flags & (fin|rst) != 0", Opens = "tcp flags & (syn|ack) == syn";

    /// <summary>The bound of a drain without a deadline. A set keeps an open connection that long, even if idle.
    /// </summary>
    public static readonly TimeSpan MaxDrain = TimeSpan.FromDays(30);

    private readonly IPAddress address = WithoutZone(vip);
    private readonly bool isFour = vip.AddressFamily == AddressFamily.InterNetwork;

    private string Ip => isFour ? "ip" : "ip6";

    /// <summary>The address as it appears in table names.</summary>
    public string Suffix => Convert.ToHexStringLower(address.GetAddressBytes());

    /// <summary>Whether an interface name is safe between quotes.</summary>
    public static bool CanName(NetworkInterface link) =>
        link.Name.All(static letter => char.IsAsciiLetterOrDigit(letter) || letter is '.' or '-' or '_' or ':' or '@');

    /// <summary>
    /// Old node: ignores ARP and neighbour solicitations for the address. Its own queries get another source, because
    /// the neighbours would learn the address from them.
    /// </summary>
    /// <param name="linkLocal">The interface's own IPv6 address; null for IPv4, or if there is none.</param>
    public FilterTable Silence(IPAddress? linkLocal = null) => isFour
        ? new("arp", SilentPrefix + Suffix, $$"""
            chain incoming { type filter hook input priority 0; arp daddr ip {{address}} drop; }
            chain outgoing { type filter hook output priority 0; arp saddr ip {{address}} arp saddr ip set 0.0.0.0; }
            """)
        : new("ip6", SilentPrefix + Suffix, $$"""
            chain incoming { type filter hook input priority 0;
              icmpv6 type nd-neighbor-solicit @th,64,128 0x{{Suffix}} drop; }
            chain outgoing { type filter hook output priority 0; {{HideSource(linkLocal)}}; }
            """);

    /// <summary>The rule that gives this node's own queries from the address another source.</summary>
    /// <param name="linkLocal">The interface's own IPv6 address; null for IPv4, or if there is none.</param>
    public string HideSource(IPAddress? linkLocal) => isFour
        ? $"arp operation request arp saddr ip {address} arp saddr ip set 0.0.0.0"
        : $"icmpv6 type nd-neighbor-solicit ip6 saddr {address} "
            + (linkLocal is null ? "drop" : $"ip6 saddr set {WithoutZone(linkLocal)}");

    /// <summary>
    /// New node: records its own connections in a set, whichever side opens them. The egress hook sees packets after
    /// any NAT. Without that hook (before Linux 5.16) every SYN-ACK counts as the reply to this node.
    /// </summary>
    /// <param name="egress">The interfaces that packets from the address may leave by; empty: no egress hook.</param>
    public FilterTable Tracking(NetworkInterface link, IReadOnlyList<NetworkInterface> egress)
    {
        // A client may close its side and wait for a long response, so this node's FIN counts where it can be seen.
        var (opens, closes) = egress.Count > 0 ? (Opens, "tcp flags & rst != 0") : ("tcp flags & syn == syn", Closes);
        var (from, outbound) = ($"{Ip} saddr {address} meta l4proto tcp", $"{Ip} daddr . tcp dport . tcp sport");
        var body = new StringBuilder($$"""
            set met { {{SetType}} size {{MaxNew}}; }
            chain incoming { type filter hook ingress device "{{link.Name}}" priority -500;
              {{ToAddress}} {{opens}} update @met { {{Inbound}} } accept
              {{ToAddress}} {{closes}} {{Inbound}} @met update @met { {{Inbound}} {{Closed}} } accept
              {{ToAddress}} {{Inbound}} @met accept
            }
            """);
        foreach (var device in egress)
        {
            body.Append(CultureInfo.InvariantCulture, $$"""

                chain outgoing{{device.Index}} { type filter hook egress device "{{device.Name}}" priority 500;
                  {{from}} {{Closes}} update @met { {{outbound}} {{Closed}} } accept
                  {{from}} {{Opens}} update @met { {{outbound}} } accept
                  {{from}} add @met { {{outbound}} }
                }
                """);
        }

        return Forwarding with { Body = body.ToString() };
    }

    /// <summary>The table of <see cref="Tracking"/>, without content.</summary>
    public FilterTable Forwarding => new("netdev", ForwardingPrefix + Suffix);

    /// <summary>New node: completes <see cref="Tracking"/>, so that all other TCP packets go to the old node.</summary>
    /// <param name="hardware">The old node's hardware address, as <c>02:00:00:00:00:01</c>.</param>
    /// <param name="forwarded">Their mirrored connections continue on this node.</param>
    public string Forward(NetworkInterface link, string hardware, IEnumerable<ForwardedService> forwarded) =>
        string.Concat(ForwardRules.MirroredPackets(forwarded, $"{address}")
            .Select(packets => $"insert rule netdev {Forwarding.Name} incoming {packets} accept\n"))
        // After a switchover and a failback both nodes forward: a packet that neither knows must not circle.
        + $"add rule netdev {Forwarding.Name} incoming {ToAddress} ether saddr != {hardware} "
        + $"ether saddr set {link.HardwareText} ether daddr set {hardware} fwd to \"{link.Name}\"\n"
        // Either node may have sent the packet that was too big. The limit ends a circle among three nodes.
        + $"add rule netdev {Forwarding.Name} incoming {Ip} daddr {address} {TooBig} ether saddr != {hardware} "
        + $"limit rate 1000/second burst 100 packets ether saddr set {link.HardwareText} ether daddr set {hardware} "
        + $"dup to \"{link.Name}\" ether daddr set {link.HardwareText}\n";

    /// <summary>The set of <see cref="Tracking"/>.</summary>
    public FilterSet Tracked => new(Forwarding.Name, "met");

    /// <summary>The table of <see cref="LocalClients"/>, without content.</summary>
    public FilterTable Local => new("netdev", LocalPrefix + Suffix);

    /// <summary>
    /// Old node: sends the new connections of its own programs to the new node. The address is still local, so they
    /// arrive on the loopback interface. A client that uses the virtual IP as its source gets the node's own address.
    /// </summary>
    /// <param name="own">This node's own address on that interface.</param>
    /// <param name="withRemote">Also those of hosts that have missed the announcement, so that one node accepts.
    /// </param>
    public FilterTable LocalClients(NetworkInterface link, IPAddress own, string hardware, bool withRemote)
    {
        var (to, flow) = ($"{Ip} daddr {address}", $"{Ip} saddr . th sport . th dport");
        // "ether" does not match on the loopback interface, although its frames have an Ethernet header.
        static string Raw(string mac) => "0x" + mac.Replace(":", "", StringComparison.Ordinal);
        var remote = $"{ToAddress} ether saddr != {hardware}";
        var redirects = !withRemote ? "" : $$"""
            {{remote}} {{Opens}} update @fresh { {{flow}} } goto away
            {{remote}} {{Closes}} {{flow}} @fresh update @fresh { {{flow}} {{Closed}} } goto away
            {{remote}} {{flow}} @fresh goto away
            """;
        return Local with
        {
            Body = $$"""
                set fresh { {{SetType}} size {{MaxNew}}; }
                chain away {
                  {{Ip}} saddr {{address}} {{Ip}} saddr set {{WithoutZone(own)}}
                  @ll,0,48 set {{Raw(hardware)}} @ll,48,48 set {{Raw(link.HardwareText)}} fwd to "{{link.Name}}"
                }
                chain outgoing { type filter hook ingress device "lo" priority -500;
                  {{to}} tcp flags & (syn|ack) == syn update @fresh { {{flow}} } goto away
                  {{to}} meta l4proto udp update @fresh { {{flow}} {{Closed}} } goto away
                  {{to}} {{Closes}} {{flow}} @fresh update @fresh { {{flow}} {{Closed}} } goto away
                  {{to}} meta l4proto tcp {{flow}} @fresh goto away
                }
                chain incoming { type filter hook ingress device "{{link.Name}}" priority -490;
                  {{Ip}} daddr {{WithoutZone(own)}} meta l4proto { tcp, udp } {{Ip}} saddr {{address}} {{Ip
                      }} saddr . th dport . th sport @fresh {{Ip}} daddr set {{address}} accept
                  {{redirects}}
                }
                """,
        };
    }

    private string TooBig => isFour ? "icmp type destination-unreachable icmp code 4" : "icmpv6 type packet-too-big";

    private string ToAddress => $"{Ip} daddr {address} meta l4proto tcp";

    // A client may use one port of its own for several services at once.
    private string Inbound => $"{Ip} saddr . tcp sport . tcp dport";

    private string SetType => string.Create(CultureInfo.InvariantCulture,
        $"type {(isFour ? "ipv4_addr" : "ipv6_addr")} . inet_service . inet_service; flags dynamic,timeout; "
        + $"timeout {MaxDrain.Days + 1}d;");

    private static IPAddress WithoutZone(IPAddress address) => new(address.GetAddressBytes());
}
