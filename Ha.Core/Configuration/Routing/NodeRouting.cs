namespace Ha.Core.Configuration.Routing;

/// <summary>What one node announces by BGP, and to whom (docs/operating/routed-addresses.md).</summary>
/// <param name="Addresses">The routed virtual IPs. A node announces those that it has.</param>
public sealed record NodeRouting(
    ConfiguredBgp Bgp, ImmutableArray<BgpNeighbor> Neighbors, ImmutableArray<string> Addresses)
{
    public TimeSpan HoldTime => Bgp.HoldTime ?? TimeSpan.FromSeconds(9);

    public TimeSpan BfdInterval => Bgp.BfdInterval ?? TimeSpan.FromMilliseconds(100);

    /// <summary>Null if the cluster does not use BGP.</summary>
    public static NodeRouting? Of(ActiveConfiguration configuration, string node) =>
        configuration.Bgp is not { } bgp ? null : new(bgp,
            [.. bgp.Neighbors.Where(neighbor => neighbor.Nodes.IsEmpty || neighbor.Nodes.Contains(node))],
            [.. configuration.Groups.SelectMany(static group => group.Resources)
                .Where(static resource => resource.AddressKind == AddressKind.Bgp)
                .Select(static resource => resource.Vip!.Address)]);

    public static string PrefixOf(string address) => $"{address}/{(IpText.IsV6(address) ? 128 : 32)}";

    /// <summary>The address family of a session or a route, as BIRD and FRR name it.</summary>
    public static string FamilyOf(string address) => IpText.IsV6(address) ? "ipv6" : "ipv4";

    /// <summary>A session carries the addresses of its own family.</summary>
    public IEnumerable<BgpNeighbor> NeighborsFor(string address) =>
        Neighbors.Where(neighbor => FamilyOf(neighbor.Address) == FamilyOf(address));

    /// <summary>BFD over several hops needs settings that depend on the network.</summary>
    public bool UsesBfd(BgpNeighbor neighbor) => Bgp.Bfd != false && neighbor.Multihop is null;
}
