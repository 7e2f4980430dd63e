using Ha.Agent.Linux.Netlink;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Vips;

/// <summary>
/// Reports changes of the interfaces that carry heartbeats or virtual IPs, and of their addresses and default routes.
/// Flapping is reported once, and again when it ends. The engine gets every carrier change of a medium, because silence
/// without a carrier proves no failure.
/// </summary>
internal sealed class InterfaceWatch
{
    /// <summary>More changes than this within <see cref="Calm"/> count as flapping.</summary>
    public const int MaxChanges = 4;

    /// <summary>An interface is stable after this time without a change.</summary>
    public static readonly TimeSpan Calm = TimeSpan.FromSeconds(10);

    /// <summary>A default route that is deleted and added again, as by a DHCP client, must move no group.</summary>
    private static readonly TimeSpan RouteDebounce = TimeSpan.FromMilliseconds(500);

    private readonly ImmutableArray<string> media;
    private readonly KeeperCallbacks callbacks;
    private readonly WorkingGateways gateways;
    private readonly EventRateLimit rateLimit = new();
    private readonly Dictionary<string, Interface> known = [];
    private HostNetworkSeen? reported;
    private MonotonicTime reportAt;

    /// <param name="media">The interface of each medium in the order of ha.cf; empty for a serial line.</param>
    public InterfaceWatch(HostState host, ImmutableArray<string> media, KeeperCallbacks callbacks, RouteSocket routes)
    {
        (this.media, this.callbacks, gateways) = (media, callbacks, new(routes, RouteDebounce));
        foreach (var name in media.Where(static name => name.Length > 0).Distinct())
        {
            var link = host.LinkNamed(name);
            known[name] = new Interface(name) { Last = link, Works = Receives(link) };
            if (!Receives(link)) ReportCarrier(name, works: false);
        }
    }

    public MonotonicTime Next
    {
        get
        {
            var next = reportAt;
            foreach (var one in known.Values)
                if (one.Flapping) next = MonotonicTime.Min(next, one.ChangedAt + Calm);
            return next;
        }
    }

    public void Observe(HostState before, HostState host, ManagedAddress[] managed)
    {
        ObserveLinks(host, managed);
        if (before.Addresses != host.Addresses)
        {
            ReportAddresses(before, host, managed, isAdded: false);
            ReportAddresses(host, before, managed, isAdded: true);
        }

        ReportRoutes(before, host, isAdded: false);
        ReportRoutes(host, before, isAdded: true);
        var now = LoopClocks.Monotonic;
        if (gateways.Find(host, now).Count >= (reported?.DefaultRouteSources?.Length ?? 0)) reportAt = default;
        else reportAt = MonotonicTime.Min(reportAt, now + RouteDebounce);
    }

    public void Advance(HostState host, ManagedAddress[] managed, MonotonicTime now)
    {
        if (now >= reportAt) ReportNetwork(host, managed, now);
        foreach (var one in known.Values)
        {
            if (!one.Flapping || now < one.ChangedAt + Calm) continue;
            one.Flapping = false;
            one.Changes = 0;
            ReportState(one);
        }
    }

    // The packets of a port arrive on its bridge or bond.
    private static bool Receives(NetworkInterface? link) => link is { IsUp: true, HasCarrier: true, IsPort: false };

    private void ObserveLinks(HostState host, ManagedAddress[] managed)
    {
        foreach (var link in managed.Select(static vip => vip.Link).OfType<NetworkInterface>())
            if (!known.ContainsKey(link.Name)) known[link.Name] = new(link.Name) { Last = link, Works = true };
        foreach (var one in known.Values)
        {
            // A medium needs its name, but a virtual IP stays on a renamed interface.
            var was = one.Last;
            var link = one.Last = host.LinkNamed(one.Name)
                ?? (was is null || media.Contains(one.Name) ? null : host.Links.GetValueOrDefault(was.Index));
            // The agent switches the interface of a virtual MAC address itself.
            if (Array.FindAll(managed, vip => vip.Settings.Mac?.Interface == one.Name) is [_, ..] own)
            {
                if (!Array.Exists(own, static vip => vip.Phase == AddressPhase.Held)) continue;
            }
            else if (was is not null && link?.HasFlappedSince(was) == true)
            {
                Change(one, link with { HasCarrier = false }, managed);
            }

            Change(one, link, managed);
        }
    }

    private void Change(Interface one, NetworkInterface? link, ManagedAddress[] managed)
    {
        one.Last = link;
        if (one.Works == Receives(link)) return;
        one.Works = !one.Works;
        ReportCarrier(one.Name, one.Works);
        one.Serves = managed.Count(vip => vip.Phase == AddressPhase.Held && vip.Link?.Name == one.Name);
        var now = LoopClocks.Monotonic;
        if (now - one.ChangedAt > Calm) one.Changes = 0;
        one.ChangedAt = now;
        if (one.Flapping) return;
        if (++one.Changes <= MaxChanges)
        {
            ReportState(one);
            return;
        }

        one.Flapping = true;
        callbacks.Report(EventKind.InterfaceFlapping, EventSeverity.Error, one.Name,
            InterfaceMessages.InterfaceFlapping(one.Name, one.Changes, Calm));
    }

    private void ReportNetwork(HostState host, ManagedAddress[] managed, MonotonicTime now)
    {
        var working = gateways.Find(host, now);
        // No event announces that a gateway has begun to answer.
        reportAt = gateways.IsWaiting ? now + RouteDebounce : MonotonicTime.Never;
        var mtu = managed.Where(static vip => !vip.Settings.IsRouted)
            .Min(vip => host.Links.GetValueOrDefault(vip.PlaceIndex)?.Mtu);
        var network = new HostNetworkSeen(HostHardware.Of(host.Links.Values.OrderBy(static link => link.Index)),
            [.. working.Select(static route => route.Source.ToString())], mtu);
        if (reported is null || !reported.Hardware.SequenceEqual(network.Hardware) || reported.Mtu != mtu
            || !(reported.DefaultRouteSources ?? []).SequenceEqual(network.DefaultRouteSources ?? []))
            callbacks.Post(reported = network);
    }

    private void ReportCarrier(string name, bool works)
    {
        for (var medium = 0; medium < media.Length; medium++)
            if (media[medium] == name) callbacks.Post(new MediumChanged(medium, works, ""));
    }

    private void ReportState(Interface one)
    {
        if (one.Works)
        {
            callbacks.Report(EventKind.InterfaceRecovered, EventSeverity.Info, one.Name,
                InterfaceMessages.InterfaceUp(one.Name));
            return;
        }

        var impact = one.Serves > 0 ? InterfaceMessages.InterfaceImpact(one.Serves) : null;
        callbacks.Report(
            EventKind.InterfaceLost, one.Serves > 0 ? EventSeverity.Error : EventSeverity.Warning, one.Name,
            one.Last is null ? InterfaceMessages.InterfaceRemoved(one.Name, impact)
            : one.Last.IsPort ? InterfaceMessages.InterfaceIsPort(one.Name, impact)
                : one.Last.IsUp ? InterfaceMessages.InterfaceCarrierLost(one.Name, impact)
            : InterfaceMessages.InterfaceDown(one.Name, impact));
    }

    private void ReportAddresses(HostState with, HostState without, ManagedAddress[] managed, bool isAdded)
    {
        foreach (var found in with.Addresses.ExceptBy(without.Addresses.Select(Place), Place))
        {
            if (Array.Exists(managed, vip => vip.Settings.Address.Equals(found.Address))
                || !MayReport(with, found.InterfaceIndex, out var name, out var repeats)) continue;
            callbacks.Report(EventKind.NetworkChanged, isAdded ? EventSeverity.Info : EventSeverity.Warning, name,
                InterfaceMessages.InterfaceAddressChanged(
                    found.Address.ToString(), found.PrefixLength, name, isAdded, repeats));
        }

        static (int, IPAddress) Place(InterfaceAddress found) => (found.InterfaceIndex, found.Address);
    }

    private void ReportRoutes(HostState with, HostState without, bool isAdded)
    {
        foreach (var route in with.Routes.ExceptBy(without.Routes.Select(Hop), Hop))
        {
            if (!MayReport(with, route.InterfaceIndex, out var name, out var repeats)) continue;
            callbacks.Report(EventKind.NetworkChanged, EventSeverity.Info, name,
                InterfaceMessages.InterfaceDefaultRouteChanged(route.Gateway?.ToString(), name, isAdded, repeats));
        }

        static (int, IPAddress?) Hop(DefaultRoute route) => (route.InterfaceIndex, route.Gateway);
    }

    private bool MayReport(HostState host, int link, out string name, out Message repeats)
    {
        (name, repeats) = (host.Links.GetValueOrDefault(link)?.Name ?? "", Message.None);
        return known.ContainsKey(name) && rateLimit.Allows(EventKind.NetworkChanged, name, out repeats);
    }

    private sealed class Interface(string name)
    {
        public string Name { get; } = name;

        /// <summary>Null while it is missing.</summary>
        public NetworkInterface? Last { get; set; }

        public bool Works { get; set; }

        public int Serves { get; set; }

        public int Changes { get; set; }

        public MonotonicTime ChangedAt { get; set; } = LoopClocks.Monotonic;

        public bool Flapping { get; set; }
    }
}
