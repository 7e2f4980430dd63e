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

    // Documentation addresses (RFC 5737, RFC 3849): the route to them is the default route. Nothing is sent to them.
    private static readonly IPAddress FarFour = IPAddress.Parse("203.0.113.113");
    private static readonly IPAddress FarSix = IPAddress.Parse("2001:db8:ffff:ffff::113");

    public void UpdateRouters(ManagedAddress vip, MonotonicTime now)
    {
        vip.RouterUpdateAt = --vip.RouterUpdates > 0 ? now + RouterUpdateInterval : MonotonicTime.Never;
        if (vip is not { Phase: AddressPhase.Held, Link: { IsShared: true } link }) return;
        var address = vip.Settings.Address;
        var far = address.AddressFamily == AddressFamily.InterNetwork ? FarFour : FarSix;
        if (routes.FindNextHop(far, link.Index) is not { } hop) return;
        List<IPAddress> targets = hop.Neighbour.Equals(far) ? [] : [hop.Neighbour];
        // Every host that knows the sender of a broadcast request updates its entry, for any target (RFC 826).
        if (far.Equals(FarFour) && !hop.Source.Equals(address)) targets.Add(hop.Source);
        lock (vip.Gate)
        {
            if (!vip.IsServing || !callbacks.MayClaim()) return;
            foreach (var target in targets)
                _ = frames.Send(link.Index, NeighbourFrames.AddressQuery(link.HardwareAddress.Span, address, target));
        }
    }
}
