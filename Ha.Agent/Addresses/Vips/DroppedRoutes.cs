using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Netlink;

namespace Ha.Agent.Addresses.Vips;

/// <summary>
/// Restores the IPv4 default route that the kernel drops when the agent releases the last address of an interface. The
/// copy has the next metric, so the host's network configuration can still add the original, which then replaces it.
/// </summary>
internal sealed class DroppedRoutes(ManagedAddresses addresses, RouteSocket routes)
{
    private DefaultRoute? copy;
    private bool isAdded;

    public void Observe(HostState before, HostState host)
    {
        var current = RouteOf(host);
        if (RouteOf(before) is { Metric: < uint.MaxValue } lost && WasReleased(lost.InterfaceIndex, before, host))
            (copy, isAdded) = (lost.IsMarked ? lost : lost with { Metric = lost.Metric + 1 }, false);
        if (copy is null) return;
        if (current is { IsMarked: false } && !(current.Metric > copy.Metric))
        {
            if (isAdded) _ = routes.RemoveDefaultRoute(copy);
            copy = null;
        }
        else if (!isAdded && host.AddressesOn(copy.InterfaceIndex, AddressFamily.InterNetwork).Any())
        {
            isAdded = routes.AddDefaultRoute(copy) == Errno.None;
        }
    }

    private static DefaultRoute? RouteOf(HostState host) =>
        host.Routes.FirstOrDefault(static route => route.Source.AddressFamily == AddressFamily.InterNetwork);

    // An address that another program has removed still counts as held.
    private bool WasReleased(int link, HostState before, HostState host) =>
        !host.AddressesOn(link, AddressFamily.InterNetwork).Any()
        && before.AddressesOn(link, AddressFamily.InterNetwork).ToList() is [_, ..] last
        && last.TrueForAll(found => Array.Exists(addresses.All,
            vip => vip.Phase == AddressPhase.Absent && vip.Settings.Address.Equals(found.Address)));
}
