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

    private readonly ImmutableArray<string> media;
    private readonly RouteSocket routes;
    private readonly KeeperCallbacks callbacks;
    private readonly EventRateLimit rateLimit = new();
    private readonly Dictionary<int, Interface> known = [];
    private readonly HashSet<(int Interface, IPAddress Address)> addresses = [];
    private HostNetworkSeen? reported;
    private bool mayHaveChanged = true;

    /// <param name="media">Interfaces that heartbeats go over, one for each medium in the order of ha.cf.</param>
    public InterfaceWatch(RouteSocket routes, IEnumerable<string> media, KeeperCallbacks callbacks)
    {
        this.media = [.. media];
        (this.routes, this.callbacks) = (routes, callbacks);
        foreach (var name in this.media.Distinct())
        {
            if (routes.FindInterface(name) is not { } link) continue;
            known[link.Index] = new Interface(link);
            if (!known[link.Index].Works) ReportCarrier(link.Name, works: false);
        }

        foreach (var address in routes.ListAddresses()) addresses.Add((address.InterfaceIndex, address.Address));
    }

    public MonotonicTime Next
    {
        get
        {
            var next = MonotonicTime.Never;
            foreach (var one in known.Values)
                if (one.Flapping) next = MonotonicTime.Min(next, one.ChangedAt + Calm);
            return next;
        }
    }

    public void Receive(in NetworkChange change, ManagedAddress[] managed)
    {
        mayHaveChanged |= change.Kind is not (NetworkChangeKind.Address or NetworkChangeKind.AddressGone);
        switch (change.Kind)
        {
            case NetworkChangeKind.Link or NetworkChangeKind.LinkGone:
                ReceiveLink(change.Link!, change.Kind == NetworkChangeKind.LinkGone, managed);
                break;
            case NetworkChangeKind.Address or NetworkChangeKind.AddressGone:
                ReceiveAddress(change, managed);
                break;
            case NetworkChangeKind.DefaultRoute or NetworkChangeKind.DefaultRouteGone:
                if (!known.TryGetValue(change.InterfaceIndex, out var on)
                    || !rateLimit.Allows(EventKind.NetworkChanged, on.Name, out var repeats)) return;
                callbacks.Report(EventKind.NetworkChanged, EventSeverity.Info, on.Name,
                    InterfaceMessages.InterfaceDefaultRouteChanged(change.Address?.ToString(), on.Name,
                        isAdded: change.Kind == NetworkChangeKind.DefaultRoute, repeats));
                break;
            case NetworkChangeKind.Overrun:
                break;
        }
    }

    /// <summary>Derives the changes that were lost in an overrun of the kernel's notifications.</summary>
    public void Compare(
        List<NetworkInterface> links, List<InterfaceAddress> present, Action<NetworkChange> onChange)
    {
        foreach (var (index, one) in known.ToList())
        {
            if (!one.IsGone && links.TrueForAll(link => link.Index != index))
                onChange(new(NetworkChangeKind.LinkGone, index, one.Last, null, 0));
        }

        foreach (var (index, address) in addresses.ToList())
        {
            if (!present.Exists(assigned => assigned.InterfaceIndex == index && assigned.Address.Equals(address)))
                onChange(new(NetworkChangeKind.AddressGone, index, null, address, 0));
        }

        foreach (var one in present)
        {
            if (!addresses.Contains((one.InterfaceIndex, one.Address)))
                onChange(new(NetworkChangeKind.Address, one.InterfaceIndex, null, one.Address, one.PrefixLength));
        }
    }

    public void Advance(MonotonicTime now)
    {
        if (mayHaveChanged) ReportNetwork();
        foreach (var one in known.Values)
        {
            if (!one.Flapping || now < one.ChangedAt + Calm) continue;
            one.Flapping = false;
            one.Changes = 0;
            ReportState(one);
        }
    }

    // The packets of a port arrive on its bridge or bond.
    private static bool Receives(NetworkInterface link) => link is { IsUp: true, HasCarrier: true, IsPort: false };

    private void ReceiveLink(NetworkInterface link, bool gone, ManagedAddress[] managed)
    {
        if (!media.Contains(link.Name) && !Array.Exists(managed, vip => vip.Link?.Index == link.Index)) return;
        // The agent switches the interface of a virtual MAC address itself, and receives those changes late.
        if (Array.FindAll(managed, vip => vip.Settings.Mac?.Interface == link.Name) is [_, ..] own
            && (!Array.Exists(own, static vip => vip.Phase == AddressPhase.Held)
                || routes.FindInterface(link.Index)?.HasCarrier == !link.HasCarrier)) return;
        var works = !gone && Receives(link);
        if (!known.TryGetValue(link.Index, out var one))
        {
            known[link.Index] = one = new Interface(link) { Works = true };
            // It may have been there under another number.
            if (works) ReportCarrier(link.Name, works: true);
        }

        (one.Last, one.IsGone) = (link, gone);
        if (one.Works == works) return;
        one.Works = works;
        ReportCarrier(one.Name, works);
        one.Serves = managed.Count(vip => vip.Phase == AddressPhase.Held && vip.Link?.Index == link.Index);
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

    private void ReportNetwork()
    {
        mayHaveChanged = false;
        var network = new HostNetworkSeen(HostHardware.Read(routes), DefaultRoutes.ReadSources(routes));
        if (reported is null || !reported.Hardware.SequenceEqual(network.Hardware)
            || !(reported.DefaultRouteSources ?? [""]).SequenceEqual(network.DefaultRouteSources ?? [""]))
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
            one.IsGone ? InterfaceMessages.InterfaceRemoved(one.Name, impact)
            : one.Last.IsPort ? InterfaceMessages.InterfaceIsPort(one.Name, impact)
                : one.Last.IsUp ? InterfaceMessages.InterfaceCarrierLost(one.Name, impact)
            : InterfaceMessages.InterfaceDown(one.Name, impact));
    }

    private void ReceiveAddress(in NetworkChange change, ManagedAddress[] managed)
    {
        var address = change.Address!;
        var there = change.Kind == NetworkChangeKind.Address;
        var key = (change.InterfaceIndex, address);
        if (there ? !addresses.Add(key) : !addresses.Remove(key)) return;
        // The kernel removes the routes of an address without a notification.
        mayHaveChanged = true;
        if (!known.TryGetValue(change.InterfaceIndex, out var on)
            || Array.Exists(managed, vip => vip.Settings.Address.Equals(address))
            || !rateLimit.Allows(EventKind.NetworkChanged, on.Name, out var repeats)) return;
        callbacks.Report(EventKind.NetworkChanged, there ? EventSeverity.Info : EventSeverity.Warning, on.Name,
            InterfaceMessages.InterfaceAddressChanged(
                address.ToString(), change.PrefixLength, on.Name, isAdded: there, repeats));
    }

    private sealed class Interface(NetworkInterface link)
    {
        public string Name { get; } = link.Name;

        public NetworkInterface Last { get; set; } = link;

        public bool IsGone { get; set; }

        public bool Works { get; set; } = Receives(link);

        public int Serves { get; set; }

        public int Changes { get; set; }

        public MonotonicTime ChangedAt { get; set; } = LoopClocks.Monotonic;

        public bool Flapping { get; set; }
    }
}
