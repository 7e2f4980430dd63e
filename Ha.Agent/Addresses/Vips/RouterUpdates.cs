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

    // After a longer pause of this node, its peer may have taken over.
    private static readonly TimeSpan MaxDelay = TimeSpan.FromMilliseconds(200);

    public void UpdateRouters(ManagedAddress vip, MonotonicTime now)
    {
        if (now - vip.RouterUpdateAt > MaxDelay)
        {
            vip.RouterUpdateAt = now + AddressLinks.EarlyReportTime;
            return;
        }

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
            foreach (var (index, target) in targets.Index())
            {
                var request = NeighbourFrames.AddressQuery(link.HardwareAddress.Span, address, target);
                if (frames.Send(link.Index, request) != FrameSocket.OverBudget || index > 0) continue;
                (vip.RouterUpdates, vip.RouterUpdateAt) = (vip.RouterUpdates + 1, now + ArpBudget.RetryInterval);
                return;
            }
        }
    }
}
