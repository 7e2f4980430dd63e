namespace Ha.Agent.Linux.Netlink;

/// <summary>The route that replies to remote clients take.</summary>
/// <param name="Source">The address that the host sends from.</param>
/// <param name="Gateway">Null on a point-to-point link.</param>
internal sealed record DefaultRoute(IPAddress Source, int InterfaceIndex, IPAddress? Gateway)
{
    /// <summary>Null unless it is a default route of the main table with one next hop.</summary>
    public uint? Metric { get; init; }

    /// <summary>Whether the gateway needs no subnet of the interface.</summary>
    public bool IsOnLink { get; init; }

    /// <summary>Whether the agent has added it.</summary>
    public bool IsMarked { get; init; }
}

/// <summary>Asks the kernel for the way to a remote host. It lists no routes, because a router has a million.</summary>
internal static class DefaultRoutes
{
    private const int MaxSources = 8;

    // Addresses reserved for documentation, which only the default route covers. Nothing is sent to them.
    public static readonly IPAddress FarV4 = IPAddress.Parse("203.0.113.1"), FarV6 = IPAddress.Parse("2001:db8::1");

    /// <summary>With policy routing, only the packets from a virtual IP may have a route.</summary>
    public static ImmutableArray<DefaultRoute> Read(RouteSocket routes, ImmutableArray<InterfaceAddress> addresses) =>
    [
        .. new[] { FarV4, FarV6 }.Select(far => addresses
            .Where(own => own.IsMarked && own.Address.AddressFamily == far.AddressFamily)
            .Select(static own => (IPAddress?)own.Address).Take(MaxSources).Prepend(null)
            .Select(source => routes.FindDefaultRoute(far, source))
            .FirstOrDefault(static route => route is not null)).OfType<DefaultRoute>(),
    ];
}
