namespace Ha.Core.Configuration.Routing;

/// <summary>Renders the configuration of BIRD 2. Validation has restricted every value that appears in it.</summary>
public static class BirdText
{
    public const string GeneratedPath = "/etc/bird/ha-appliance.conf";

    /// <summary>Starts a <c>bird.conf</c> that has replaced the distribution's example.</summary>
    public const string MainMark = "# Written once by ha-agent.";

    private const string Include = $"include \"{GeneratedPath}\";";

    public static bool IsIncludedBy(string main) =>
        main.Split('\n').Any(static line => line.TrimStart().StartsWith(Include, StringComparison.Ordinal));

    /// <summary>Whether a file has only the statements of BIRD's example, which exchange no route.</summary>
    public static bool IsExample(string main) =>
        string.Concat(main.Split('\n').SelectMany(static line => line.Split('#')[0]).Where(static c => c > ' '))
        == "logsyslogall;protocoldevice{}protocoldirect{disabled;ipv4;ipv6;}protocolkernel{ipv4{exportall;};}"
            + "protocolkernel{ipv6{exportall;};}protocolstatic{ipv4;}";

    public static string Main(string routerId) => $$"""
        {{MainMark}} You may edit it; keep the last line.
        log syslog all;
        router id {{routerId}};
        protocol device {}
        protocol bfd {}
        {{Include}}

        """;

    /// <summary>
    /// The content of <see cref="GeneratedPath"/>. Its own tables keep it apart from the rest of a configuration.
    /// </summary>
    /// <param name="routing">Null gives a file without effect.</param>
    public static string Generated(NodeRouting? routing)
    {
        const string Head = "# Generated from the section bgp of `ha-agent config edit`. The agent overwrites edits.\n";
        if (routing is null) return Head;
        return Head + """
            ipv4 table ha_ipv4;
            ipv6 table ha_ipv6;

            protocol direct ha_addresses {
                interface "lo";
                ipv4 { table ha_ipv4; };
                ipv6 { table ha_ipv6; };
            }

            """ + string.Concat(routing.Neighbors.Select(neighbor => Session(routing, neighbor)));
    }

    /// <summary>What an administrator adds to a configuration that has no session with the neighbors.</summary>
    public static string AdviceForNewSessions() => $$"""
        protocol bfd {}    # unless it has one
        {{Include}}
        """;

    /// <summary>The same for a configuration that has these sessions already.</summary>
    public static string AdviceForExistingSessions(NodeRouting routing) =>
        "protocol direct { interface \"lo\"; ipv4; ipv6; }    # unless it has one\n"
        + "# At the beginning of each session's export filter:\n"
        + string.Concat(routing.Addresses.Select(static address =>
            $"if source = RTS_DEVICE && net = {NodeRouting.PrefixOf(address)} then accept;\n"))
        + "# In each session, so that the router withdraws the routes of a failed node at once:\n"
        + "graceful restart off;\nbfd on;";

    // BIRD changes an export filter in place, but restarts the direct protocol for another import filter.
    private static string Filter(NodeRouting routing, string family) =>
        routing.Addresses.Where(address => NodeRouting.FamilyOf(address) == family).Select(NodeRouting.PrefixOf)
            .ToList() is [_, ..] prefixes ? $"where net ~ [ {string.Join(", ", prefixes)} ]" : "none";

    // By default BIRD waits one to five minutes after an error, and a node without a session cannot take over. With
    // graceful restart, the router would keep the route of a failed node.
    private static string Session(NodeRouting routing, BgpNeighbor neighbor)
    {
        var family = NodeRouting.FamilyOf(neighbor.Address);
        string?[] lines =
        [
            $"local as {routing.Bgp.LocalAs};",
            $"neighbor {neighbor.Address} as {neighbor.As};",
            neighbor.Multihop is { } hops ? $"multihop {hops};" : "direct;",
            neighbor.Password is { } password ? $"password \"{password}\";" : null,
            routing.UsesBfd(neighbor)
                ? $"bfd {{ interval {(long)routing.BfdInterval.TotalMilliseconds} ms; multiplier 3; }};" : null,
            $"hold time {(long)routing.HoldTime.TotalSeconds};",
            "connect delay time 1;", "connect retry time 2;", "error wait time 1, 5;", "graceful restart off;",
            $"{family} {{ table ha_{family}; import none; export {Filter(routing, family)}; next hop self; }};",
        ];
        return $"\nprotocol bgp ha_{neighbor.Address.Replace('.', '_').Replace(':', '_')} {{\n"
            + string.Concat(lines.OfType<string>().Select(static line => $"    {line}\n")) + "}\n";
    }
}
