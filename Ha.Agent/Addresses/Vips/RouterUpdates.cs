using Ha.Agent.Linux.Netlink;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Vips;

/// <summary>
/// Some routers ignore gratuitous ARP and unsolicited neighbour advertisements, and keep their entries for hours. They
/// still learn from an ordinary request, so the new owner sends some with the virtual IP as their source.
/// </summary>
internal sealed class RouterUpdates(KeeperCallbacks callbacks, RouteSocket routes, FrameSocket frames)
{
    // Linux does not overwrite a neighbour entry that is less than a second old.
    private static readonly TimeSpan RouterUpdateInterval = TimeSpan.FromMilliseconds(1100);

    public void UpdateRouters(ManagedAddress vip, MonotonicTime now)
    {
        vip.RouterUpdateAt = --vip.RouterUpdates > 0 ? now + RouterUpdateInterval : MonotonicTime.Never;
        if (vip is not { Phase: AddressPhase.Held, Link: { IsShared: true } link }) return;
        var address = vip.Settings.Address;
        List<IPAddress> targets =
            routes.FindDefaultGateway(address.AddressFamily, link.Index) is { } gateway ? [gateway] : [];
        // Every host that knows the sender of a broadcast request updates its entry, for any target (RFC 826).
        if (address.AddressFamily == AddressFamily.InterNetwork
            && routes.FindNextHop(RouteSocket.FarFour, link.Index) is { } hop && !hop.Source.Equals(address))
            targets.Add(hop.Source);
        lock (vip.Gate)
        {
            if (!vip.IsServing || !callbacks.MayClaim()) return;
            foreach (var target in targets)
                _ = frames.Send(link.Index, NeighbourFrames.AddressQuery(link.HardwareAddress.Span, address, target));
        }
    }
}
