namespace Ha.Agent.Linux.Netlink;

internal static class DefaultRoutes
{
    // Addresses reserved for documentation, which only the default route covers. Nothing is sent to them.
    public static readonly IPAddress FarV4 = IPAddress.Parse("203.0.113.1"), FarV6 = IPAddress.Parse("2001:db8::1");

    /// <summary>The source address for each family that has a default route; null on failure.</summary>
    public static ImmutableArray<string>? ReadSources(RouteSocket routes)
    {
        try
        {
            return [.. new[] { FarV4, FarV6 }
                .Select(far => routes.FindNextHop(far, interfaceIndex: 0)?.Source.ToString()).OfType<string>()];
        }
        catch (NetlinkException)
        {
            // Also the response for a blackhole route.
            return null;
        }
    }
}
