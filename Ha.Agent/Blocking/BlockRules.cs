using Ha.Agent.Addresses.Vips;
using Ha.Agent.LoadBalancing.Haproxy;

namespace Ha.Agent.Blocking;

/// <summary>A port on which a service takes clients.</summary>
/// <param name="Address">May be a wildcard.</param>
internal sealed record ServedPort(IPAddress Address, string Protocol, int Port);

/// <summary>
/// Renders the nftables table of the blocks. It has a hash set for each prefix length: networks may then overlap, and
/// nft changes an element without reading the others, as it would in a set of intervals. Pure.
/// </summary>
internal static class BlockRules
{
    public static readonly FilterTable Table = new("inet", "ha_block");

    private static readonly string Name = $"{Table.Family} {Table.Name}";

    /// <summary>Replaces the chains, and leaves the elements of the sets as they are.</summary>
    public static string Chains(BlockedSet blocked, BlockScope scope)
    {
        // Before conntrack, so that a blocked client takes no entry and reaches no forwarded service.
        var script = new StringBuilder($$"""
            add table {{Name}}
            add chain {{Name}} arriving { type filter hook prerouting priority -310; }
            add chain {{Name}} tracked { type filter hook prerouting priority -190; }
            add chain {{Name}} ports
            add chain {{Name}} client
            add chain {{Name}} blocked
            flush table {{Name}}

            """);
        void Add(string chain, string rule) => script.Append($"add rule {Name} {chain} {rule}\n");
        // Only conntrack can tell a server's replies from its own connections.
        foreach (var servers in Sources(scope.Servers))
        {
            Add("arriving", $"{servers} accept");
            Add("tracked", $"{servers} ct direction reply accept");
            Add("tracked", $"{servers} goto ports");
        }

        Add("arriving", "goto ports");
        foreach (var spared in Sources(scope.Spared.All.Keys)) Add("blocked", $"{spared} accept");
        Add("blocked", "iif lo accept");
        Add("blocked", "meta l4proto tcp reject with tcp reset");
        Add("blocked", "drop");
        foreach (var (isFour, length) in blocked.Lengths.Order())
        {
            var (set, mask) = (SetOf(isFour, length), BlockNetwork.MaskOf(length));
            var bytes = new byte[16];
            BinaryPrimitives.WriteUInt128BigEndian(bytes, mask);
            script.Append($"add set {Name} {set} {{ type {(isFour ? "ipv4_addr" : "ipv6_addr")}; }}\n");
            Add("client", $"{Ip(isFour)} saddr & {new IPAddress(bytes.AsSpan(isFour ? 12 : 0))} @{set} goto blocked");
        }

        foreach (var group in scope.Ports.GroupBy(static one => (one.Address, one.Protocol), static one => one.Port))
        {
            var (address, protocol) = group.Key;
            var isFour = address.AddressFamily == AddressFamily.InterNetwork;
            var numbers = $"{protocol} dport {{ {string.Join(", ", group.Distinct())} }}";
            Add("ports", !BindProbe.IsWildcard(address)
                ? $"{Ip(isFour)} daddr {BlockNetwork.Of(address)} {numbers} goto client"
                : $"{(isFour ? "meta nfproto ipv4 " : "")}{numbers} fib daddr type local goto client");
        }

        return script.ToString();
    }

    /// <param name="verb"><c>add</c> or <c>delete</c>.</param>
    public static StringBuilder AppendElements(
        this StringBuilder script, string verb, IEnumerable<BlockNetwork> networks)
    {
        Span<char> text = stackalloc char[BlockNetwork.MaxText];
        foreach (var set in networks.GroupBy(static network => (network.IsIPv4, network.Length)))
        {
            script.Append($"{verb} element {Name} {SetOf(set.Key.IsIPv4, set.Key.Length)} {{ ");
            foreach (var network in set)
                script.Append((network with { Length = BlockNetwork.HostLength }).Format(text)).Append(',');
            script.Append(" }\n");
        }

        return script;
    }

    private static IEnumerable<string> Sources(IEnumerable<BlockNetwork> networks) =>
        networks.OrderBy(static one => one.Address).GroupBy(static one => one.IsIPv4)
            .Select(static family => $"{Ip(family.Key)} saddr {{ {string.Join(", ", family)} }}");

    private static string Ip(bool isFour) => isFour ? "ip" : "ip6";

    private static string SetOf(bool isFour, byte length) =>
        $"{Ip(isFour)}_{length - (isFour ? BlockNetwork.MappedLength : 0)}";
}
