namespace Ha.Agent.Netlink;

/// <summary>By which hardware addresses other nodes know this host.</summary>
internal static class HostHardware
{
    private const int MaxAddresses = 16;

    /// <summary>Those of its interfaces, each once; none when the kernel does not say.</summary>
    public static ImmutableArray<string> Read(RouteSocket routes)
    {
        try
        {
            return [.. routes.ListInterfaces()
                .Where(static link => !link.IsLoopback && !link.HardwareAddress.IsEmpty)
                .Select(static link => link.HardwareText).Distinct().Take(MaxAddresses)];
        }
        catch (NetlinkException)
        {
            // Only words depend on it.
            return [];
        }
    }
}
