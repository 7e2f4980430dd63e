namespace Ha.Agent.Linux.Netlink;

internal static class HostHardware
{
    private const int MaxAddresses = 16;

    /// <summary>Whether a MAC address is in the range of VRRP and CARP, so that it moves between hosts.</summary>
    public static bool IsVirtual(ReadOnlySpan<byte> address) => address is [0x00, 0x00, 0x5E, ..];

    /// <summary>The distinct MAC addresses by which peers know this host; empty on failure.</summary>
    public static ImmutableArray<string> Read(RouteSocket routes)
    {
        try
        {
            return Of(routes.ListInterfaces());
        }
        catch (NetlinkException)
        {
            // Peers keep the addresses that they know.
            return [];
        }
    }

    public static ImmutableArray<string> Of(IEnumerable<NetworkInterface> links) =>
    [
        .. links.Where(static link => !link.IsLoopback && !link.HardwareAddress.IsEmpty)
            // A virtual MAC address belongs to no node.
            .Where(static link => !link.Name.StartsWith("vmac", StringComparison.Ordinal)
                && !IsVirtual(link.HardwareAddress.Span))
            .Select(static link => link.HardwareText).Distinct().Take(MaxAddresses),
    ];
}
