namespace Ha.Agent.Linux.Netlink;

internal static class HostHardware
{
    private const int MaxAddresses = 16;

    /// <summary>The distinct MAC addresses by which peers know this host; empty on failure.</summary>
    public static ImmutableArray<string> Read(RouteSocket routes)
    {
        try
        {
            return [.. routes.ListInterfaces()
                .Where(static link => !link.IsLoopback && !link.HardwareAddress.IsEmpty)
                // A virtual MAC address belongs to no node.
                .Where(static link => !link.Name.StartsWith("vmac", StringComparison.Ordinal)
                    && link.HardwareAddress.Span is not [0x00, 0x00, 0x5E, ..])
                .Select(static link => link.HardwareText).Distinct().Take(MaxAddresses)];
        }
        catch (NetlinkException)
        {
            // Peers keep the addresses that they know.
            return [];
        }
    }
}
