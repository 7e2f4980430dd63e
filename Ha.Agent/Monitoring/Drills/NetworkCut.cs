using Ha.Agent.Linux.Netlink;
using Ha.Agent.Linux.Programs;

namespace Ha.Agent.Monitoring.Drills;

/// <summary>
/// Isolates this host from the network. The kernel times the isolation, so it ends even if the agent dies.
/// </summary>
internal static class NetworkCut
{
    private const string Remove = "add table netdev ha_drill\ndelete table netdev ha_drill\n"
        + "add table inet ha_drill\ndelete table inet ha_drill\n";

    private static readonly TimeSpan NftTimeout = TimeSpan.FromSeconds(10);

    /// <param name="marker">A file that marks that a table may need removal.</param>
    /// <param name="apply">Runs an nftables script and returns its error; null: <c>nft</c> does.</param>
    /// <returns>The error, or null.</returns>
    public static string? Begin(TimeSpan time, string marker, Func<string, string?>? apply = null)
    {
        try
        {
            return Cut(time, marker, apply ?? (static script => PacketFilter.Run(script, NftTimeout)));
        }
        catch (Exception broken) when (broken is IOException or UnauthorizedAccessException or NetlinkException)
        {
            return $"cannot isolate this node for the drill: {broken.Message}";
        }
    }

    /// <summary>Removes leftover rules.</summary>
    public static void End(string marker)
    {
        if (File.Exists(marker) && PacketFilter.Run(Remove, NftTimeout) is null) File.Delete(marker);
    }

    private static string? Cut(TimeSpan time, string marker, Func<string, string?> apply)
    {
        using var routes = new RouteSocket();
        var links = routes.ListInterfaces()
            .Where(static link => link is { IsLoopback: false, IsUp: true, IsPort: false })
            .Select(static link => link.Name)
            .Where(static name => !name.Contains('"', StringComparison.Ordinal)).ToList();
        if (links.Count == 0) return "cannot isolate this node for the drill: no interface is up";
        var seconds = ((long)Math.Ceiling(time.TotalSeconds)).ToString(CultureInfo.InvariantCulture);
        var elements = string.Join(", ", links.Select(link => $"\"{link}\" timeout {seconds}s"));
        string Table(string family, string chains) => $"table {family} ha_drill {{\n"
            + $"set cut {{ type ifname; flags timeout; elements = {{ {elements} }}; }}\n{chains}}}\n";

        // Ahead of all other filters, so that the host responds for no address.
        string Chains(string hook, string match) => string.Concat(links.Select((link, at) =>
            $"chain {hook}_{at} {{ type filter hook {hook} device \"{link}\" priority -600; {match} @cut drop; }}\n"));

        File.WriteAllText(marker, "");
        var inbound = Chains("ingress", "iifname");
        if (apply(Remove + Table("netdev", inbound + Chains("egress", "oifname"))) is null) return null;
        // The egress hook needs Linux 5.16. The postrouting hook sees every IP packet that leaves, but no ARP.
        return apply(Remove + Table("netdev", inbound) + Table("inet",
            "chain outbound { type filter hook postrouting priority -600; oifname @cut drop; }\n"));
    }
}
