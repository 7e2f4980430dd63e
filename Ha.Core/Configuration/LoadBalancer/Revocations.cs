using System.Net;

namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>The addresses at which a client of one backend may have lost access.</summary>
/// <param name="Gate">The id of the backend's list in <see cref="Gates"/>.</param>
/// <param name="Proxies">The senders whose connections can carry any client.</param>
public sealed record Revocation(
    string Backend, int Gate, ImmutableArray<IPNetwork> Clients, ImmutableArray<IPNetwork> Proxies)
{
    /// <param name="sender">The other end of a connection; null if it is unknown.</param>
    public bool Includes(IPAddress? sender) =>
        sender is null || Clients.Concat(Proxies).Any(network => network.Contains(sender));
}

/// <summary>Compares two versions of the file of <see cref="Gates"/>, and finds who loses access.</summary>
public static class Revocations
{
    private static readonly IPNetwork[] Families = [new(IPAddress.Any, 0), new(IPAddress.IPv6Any, 0)];

    [Flags]
    private enum Lists
    {
        None = 0,
        Allowed = 1,
        Denied = 2,
        NextAllowed = 4,
        NextDenied = 8,
        NewProxy = 16,
    }

    /// <summary>What a client at some address needs, from the least to the most.</summary>
    private enum Need
    {
        Nothing,
        Credentials,
        AnotherAddress,
    }

    /// <exception cref="JsonException">A file is damaged.</exception>
    public static List<Revocation> Between(string before, string after)
    {
        if (before == after) return [];
        var (earlier, later) = (Read(before), Read(after));
        var changed = earlier.Where(line => !later.ContainsKey(line.Key))
            .Concat(later.Where(line => !earlier.ContainsKey(line.Key))).Select(static line => line.Value);
        var (oldRoutes, newRoutes) = (RoutesOf(earlier.Values), RoutesOf(later.Values));
        var kept = earlier.Values.Select(static path => path.Service).ToHashSet(StringComparer.Ordinal);
        kept.IntersectWith(later.Values.Select(static path => path.Service));
        var pairs = from path in changed
            from port in path.Ports
            from host in path.Hosts
            let old = Find(oldRoutes[port], host, path.Prefix)
            where old?.Gate is not null
            let next = Find(newRoutes[port], host, path.Prefix)
            // Only a new service can be a removed one under another id.
            let isRemoved = !kept.Contains(old.Service) && (next is null || kept.Contains(next.Service))
            // The service may have moved to another port or name, where it has the same clients.
            select (Old: old, Next: isRemoved ? null : next
                ?? later.Values.FirstOrDefault(other => other.Service == old.Service && other.Prefix == old.Prefix));
        return
        [
            .. from pair in pairs.Distinct()
               from network in Lost(pair.Old, pair.Next)
               group (pair.Old, network) by pair.Old.Backend into lost
               let old = lost.First().Old
               select new Revocation(old.Backend, old.Gate!.Value,
                   [.. lost.Select(static one => one.network).Distinct()],
                   [.. old.Proxies.Select(ForwardedService.ParseNetwork)]),
        ];
    }

    private static Dictionary<string, GatedPath> Read(string file) =>
        file.Split('\n', StringSplitOptions.RemoveEmptyEntries).Distinct().ToDictionary(static line => line,
            static line => JsonSerializer.Deserialize(line, GateJson.Default.GatedPath)!, StringComparer.Ordinal);

    private static ILookup<string, (ServiceRoute Route, GatedPath Path)> RoutesOf(IEnumerable<GatedPath> paths) => (
        from path in paths
        from port in path.Ports
        from host in path.Hosts
        select (port, Value: (new ServiceRoute(host, path.Prefix, path.Backend), path)))
        .ToLookup(static entry => entry.port, static entry => entry.Value, StringComparer.Ordinal);

    private static GatedPath? Find(
        IEnumerable<(ServiceRoute Route, GatedPath Path)> routes, string host, string path) =>
        routes.Where(entry => entry.Route.Covers(host) && UrlPaths.ResolvesWithin(path, entry.Route.Path))
            .OrderBy(static entry => entry.Route.Match).ThenByDescending(static entry => entry.Route.Path.Length)
            .Select(static entry => entry.Path).FirstOrDefault();

    private static IEnumerable<IPNetwork> Lost(GatedPath old, GatedPath? next)
    {
        if (next is null) return Families;
        var judgesAddresses = next.Allow.Length + next.Deny.Length > 0;
        // The earlier worker believes such a proxy, so it does not know the address that counts now.
        if ((judgesAddresses || next.AcceptsProxy) && old.Proxies.Except(next.Proxies).Any()) return Families;
        var rejectsCertificates = next.Demands.Except(old.Demands).Any()
            || (next.Authorities.Length > 0 && old.Authorities.Except(next.Authorities).Any());
        var rejectsCredentials = old.Credentials.Except(next.Credentials).Any();
        List<(IPNetwork, Lists)> listed =
        [
            .. Tag(old.Allow, Lists.Allowed), .. Tag(old.Deny, Lists.Denied), .. Tag(next.Allow, Lists.NextAllowed),
            .. Tag(next.Deny, Lists.NextDenied),
            .. Tag(judgesAddresses ? next.Proxies.Except(old.Proxies) : [], Lists.NewProxy),
        ];
        return Families.SelectMany(family => Where(family, listed, lists =>
        {
            var before = NeedOf(old, lists.HasFlag(Lists.Allowed), lists.HasFlag(Lists.Denied));
            var now = NeedOf(next, lists.HasFlag(Lists.NextAllowed), lists.HasFlag(Lists.NextDenied));
            return before != Need.AnotherAddress && (now > before || rejectsCertificates
                || lists.HasFlag(Lists.NewProxy) || (now == Need.Credentials && rejectsCredentials));
        }));
    }

    private static IEnumerable<(IPNetwork, Lists)> Tag(IEnumerable<string> networks, Lists list) =>
        networks.Select(network => (ForwardedService.ParseNetwork(network), list));

    private static Need NeedOf(GatedPath path, bool isAllowed, bool isDenied) =>
        isDenied || (!isAllowed && path is { Allow.Length: > 0, AddressSuffices: false }) ? Need.AnotherAddress
        : path.Credentials.Length == 0 || (isAllowed && path.AddressSuffices) ? Need.Nothing : Need.Credentials;

    // Halves a network until all its addresses are in the same lists.
    private static List<IPNetwork> Where(
        IPNetwork network, List<(IPNetwork Network, Lists List)> listed, Func<Lists, bool> isChosen)
    {
        var near = listed.FindAll(entry => entry.Network.BaseAddress.AddressFamily == network.BaseAddress.AddressFamily
            && (entry.Network.Contains(network.BaseAddress) || network.Contains(entry.Network.BaseAddress)));
        if (near.TrueForAll(entry => entry.Network.PrefixLength <= network.PrefixLength))
            return isChosen(near.Aggregate(Lists.None, static (all, entry) => all | entry.List)) ? [network] : [];
        var (upper, length) = (network.BaseAddress.GetAddressBytes(), network.PrefixLength);
        upper[length / 8] |= (byte)(0x80 >> (length % 8));
        IPNetwork[] halves = [new(network.BaseAddress, length + 1), new(new IPAddress(upper), length + 1)];
        List<IPNetwork> chosen = [.. halves.SelectMany(half => Where(half, near, isChosen))];
        return chosen.SequenceEqual(halves) ? [network] : chosen;
    }
}
