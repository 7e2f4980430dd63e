namespace Ha.Core.Configuration.Routing;

/// <summary>Renders the lines that an administrator adds to the configuration of FRR.</summary>
public static class FrrText
{
    private const string Policy = "ha-appliance";

    /// <param name="routerId">FRR would choose an address on the loopback interface, which moves.</param>
    /// <param name="existing">The neighbors that the configuration has already. Their settings stay.</param>
    public static string Advice(NodeRouting routing, string routerId, IReadOnlyCollection<string> existing)
    {
        var added = routing.Neighbors.Where(neighbor => !existing.Contains(neighbor.Address)).ToList();
        var families = routing.Addresses.GroupBy(NodeRouting.FamilyOf).ToList();
        List<string> lines = [.. added.Count == 0 ? [] : families.SelectMany(PolicyOf)];
        if (added.Count > 0) lines.AddRange([$"route-map {Policy}-in deny 10", "exit"]);
        if (added.Exists(routing.UsesBfd)) lines.AddRange(BfdProfile((long)routing.BfdInterval.TotalMilliseconds));
        lines.Add($"router bgp {routing.Bgp.LocalAs}");
        lines.Add(existing.Count == 0 ? $" bgp router-id {routerId}" : " ! needs a fixed bgp router-id");
        lines.Add(" bgp network import-check");
        // FRR 8.4 loses the withdrawal of a route while this timer runs, in a session's first second.
        lines.Add(" coalesce-time 0");
        lines.AddRange(added.SelectMany(neighbor => Session(routing, neighbor)));
        foreach (var family in families)
        {
            lines.Add($" address-family {family.Key} unicast");
            lines.AddRange(family.Select(static address => $"  network {NodeRouting.PrefixOf(address)}"));
            lines.AddRange(routing.NeighborsFor(family.First()).SelectMany(neighbor => added.Contains(neighbor)
                ? [$"  neighbor {neighbor.Address} activate", $"  neighbor {neighbor.Address} route-map {Policy}-in in",
                    $"  neighbor {neighbor.Address} route-map {Policy}-{family.Key} out"]
                : (string[])[$"  ! permit these networks in the outbound policy of {neighbor.Address}"]));
            lines.Add(" exit-address-family");
        }

        return string.Join('\n', [.. lines, "exit"]);
    }

    private static string[] BfdProfile(long intervalMs) =>
    [
        "bfd", $" profile {Policy}", $"  receive-interval {intervalMs}", $"  transmit-interval {intervalMs}", " exit",
        "exit",
    ];

    private static IEnumerable<string> PolicyOf(IGrouping<string, string> family)
    {
        var ip = family.Key == "ipv6" ? "ipv6" : "ip";
        return
        [
            .. family.Select(address => $"{ip} prefix-list {Policy} permit {NodeRouting.PrefixOf(address)}"),
            $"route-map {Policy}-{family.Key} permit 10", $" match {ip} address prefix-list {Policy}", "exit",
        ];
    }

    private static IEnumerable<string> Session(NodeRouting routing, BgpNeighbor neighbor)
    {
        var hold = (long)routing.HoldTime.TotalSeconds;
        string?[] settings =
        [
            $"remote-as {neighbor.As}", $"timers {hold / 3} {hold}", "timers connect 2", "graceful-restart-disable",
            neighbor.Multihop is { } hops && neighbor.As != routing.Bgp.LocalAs ? $"ebgp-multihop {hops}" : null,
            neighbor.Password is null ? null : "password PASSWORD",
            routing.UsesBfd(neighbor) ? "bfd" : null, routing.UsesBfd(neighbor) ? $"bfd profile {Policy}" : null,
            // FRR activates IPv4 in every session, also where the node announces no such address.
            routing.Addresses.All(IpText.IsV6) || IpText.IsV6(neighbor.Address) ? $"route-map {Policy}-in in" : null,
        ];
        return settings.OfType<string>().Select(setting => $" neighbor {neighbor.Address} {setting}");
    }
}
