using Ha.Agent.Linux.Netlink;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;

namespace Ha.Agent.Addresses.Vips;

/// <summary>Where an address belongs on this host, and what is in the way.</summary>
/// <param name="Claim">As it would be added; null when that is not known.</param>
/// <param name="Link">The interface; null when there is none.</param>
/// <param name="Problem">Why it cannot be used there now, and what to do; empty when it can.</param>
/// <param name="WaitsFor">The condition behind a transient problem.</param>
internal readonly record struct AddressPlace(
    VipClaim? Claim, NetworkInterface? Link, string Problem, WaitCondition WaitsFor);

/// <summary>
/// Finds the interface and prefix of an address. A missing interface, carrier or network is a condition to wait for;
/// only a problem that cannot end by itself is an error.
/// </summary>
internal sealed partial class VirtualIpResource
{
    public AddressPlace Place(ManagedAddress vip)
    {
        // The route to an address that is here leads to the host itself.
        if (vip is not { Phase: AddressPhase.Held, AwayFor: null, Claim: { } claim, Link: { } held })
            return FindPlacement(vip);
        return routes.FindInterface(held.Index) is { } link
            ? CheckLink(vip.Settings, claim, link)
            : NoInterface(vip.Settings, held.Name);
    }

    /// <summary>Where it would be put. The route that covers it completes what the configuration leaves open.</summary>
    public AddressPlace FindPlacement(ManagedAddress vip)
    {
        var settings = vip.Settings;
        var (address, present) = (settings.Address, Host().Addresses);
        if (present.Any(found => Is(vip, found) && IsHostsOwn(vip, found, present))) return OwnAddress(vip);
        var link = settings.Interface is { } name ? routes.FindInterface(name) : null;
        if (link is null && settings.Interface is { } missing) return NoInterface(settings, missing);
        // Every interface has a route to fe80::/64, so the route does not say where a link-local address belongs.
        var prefix = settings.PrefixLength ?? (settings.Scope is null ? null : 64);
        if (link is null || prefix is null)
        {
            var route = routes.FindRoute(address);
            if (route is not { IsConnected: true })
            {
                // Without its interface a network has no routes.
                if (link is not null && CheckLink(settings, null, link) is { Problem.Length: > 0 } unfit) return unfit;
                if (Find(vip) is not { } here) return NoNetwork(vip);
                route = new RouteFound(here.InterfaceIndex, here.PrefixLength, IsConnected: true);
            }

            if (link is not null && link.Index != route.InterfaceIndex)
            {
                return new(null, link, $"{address} is in the subnet of {NameOf(route.InterfaceIndex)}, "
                    + $"not of {link.Name}. Correct the interface, or also specify the prefix "
                    + $"({address}/24/{link.Name}).", WaitCondition.None);
            }

            prefix ??= route.PrefixLength;
            link ??= routes.FindInterface(route.InterfaceIndex);
            if (link is null) return NoNetwork(vip);
        }

        var claim = new VipClaim(link.Index, address, prefix.Value, settings.Label,
            Broadcast(settings, address, prefix.Value), settings.LeaseSeconds);
        var place = CheckLink(settings, claim, link);
        if (place.Problem.Length > 0 || LoopClocks.Monotonic >= vip.NetworkAwaitedUntil) return place;
        return place with
        {
            Problem = $"{address} cannot be added yet: {link.Name} is being reconfigured and has no host address.",
            WaitsFor = WaitMessages.WaitForHostAddress(link.Name),
        };
    }

    /// <summary>
    /// Moves an owned address behind a host address of the same network that was added later. The first address is the
    /// host's source address, which must not be a virtual IP. Within a wider network, it gives up its route instead.
    /// </summary>
    /// <returns>Whether the order is right; else another one that is held came first, or may come now.</returns>
    public bool PutBehindOwn(ManagedAddress vip, Func<IPAddress, bool> isOwn)
    {
        if (vip is not { IsServing: true, Claim: { } claim, Link: { } link }
            || claim.Address.AddressFamily != AddressFamily.InterNetwork) return true;
        var here = routes.ListAddresses().FindAll(address => address.InterfaceIndex == claim.InterfaceIndex);
        if (here.Find(address => address.Address.Equals(claim.Address)) is not { } held) return true;
        if (!claim.IsWithinOwn && IsWithin(claim, here))
            return !TryAddAgain(vip, held, claim with { IsWithinOwn = true }, link);
        here.RemoveAll(address => !AreOfOneNetwork(address, held));
        if (here.Find(static address => !address.IsSecondary) is not { } first || isOwn(first.Address)
            || !here.Exists(address => isOwn(address.Address))) return true;
        return first == held && !TryAddAgain(vip, held, claim, link);
    }

    private bool TryAddAgain(ManagedAddress vip, InterfaceAddress held, VipClaim claim, NetworkInterface link)
    {
        // Otherwise the others would go with it.
        if (!KeepSecondaryAddresses(link.Name)) return false;
        routes.RemoveAddresses([held]);
        routes.AddAddresses([vip.Claim = claim]);
        return true;
    }

    /// <summary>Whether another address of the interface has a wider network that covers this one.</summary>
    private static bool IsWithin(VipClaim claim, List<InterfaceAddress> present) =>
        claim.Address.AddressFamily == AddressFamily.InterNetwork && claim.PrefixLength < 32
        && present.Exists(own => own.InterfaceIndex == claim.InterfaceIndex && own.PrefixLength < claim.PrefixLength
            && AreOfOneNetwork(own, own with { Address = claim.Address }));

    private static bool AreOfOneNetwork(InterfaceAddress left, InterfaceAddress right)
    {
        static uint Number(InterfaceAddress one) => BinaryPrimitives.ReadUInt32BigEndian(one.Address.GetAddressBytes());
        return left.Address.AddressFamily == right.Address.AddressFamily && left.PrefixLength == right.PrefixLength
            && left.PrefixLength > 0 && (Number(left) ^ Number(right)) >> (32 - left.PrefixLength) == 0;
    }

    private AddressPlace CheckLink(VirtualIpSettings vip, VipClaim? claim, NetworkInterface link)
    {
        var unmet = HostConditions.Of(vip, link, Host());
        return new(claim, link, unmet.IsNone ? ""
            : !link.IsUp ? $"{vip.Address} cannot be used: interface {link.Name} is down. "
                + $"Run 'ip link set {link.Name} up'."
            : !link.HasCarrier && vip.NeedsCarrier
                ? $"{vip.Address} is unreachable: interface {link.Name} has no carrier. Check the cable and the switch."
            : $"{vip.Address} cannot be used: this node is waiting for {unmet}.", unmet);
    }

    private static AddressPlace OwnAddress(ManagedAddress vip) =>
        new(null, null, $"{vip.AddressText} is this node's own address. Configure another one as the virtual IP.",
            WaitMessages.WaitForOtherAddress(vip.AddressText));

    private static AddressPlace NoInterface(VirtualIpSettings vip, string name) =>
        new(null, null, $"Interface {name} for {vip.Address} does not exist on this node.",
            WaitMessages.WaitForInterface(name));

    private AddressPlace NoNetwork(ManagedAddress vip)
    {
        var address = vip.Settings.Address;
        // It was on one: that is what it waits for first.
        if (vip.PlaceIndex != 0 && routes.FindInterface(vip.PlaceIndex) is { } before
            && CheckLink(vip.Settings, null, before) is { Problem.Length: > 0 } place) return place;
        return new(null, null, $"{address} is not in any subnet of this node. Specify the prefix and the interface "
            + $"({address}/24/eth0), or give the node an address in that subnet.",
            vip.PlaceIndex != 0 || AnyInterfaceIsBare(address.AddressFamily)
                ? WaitMessages.WaitForSubnet(vip.AddressText) : WaitCondition.None);
    }

    /// <summary>Whether an interface is not set up (yet): it may bring any network.</summary>
    private bool AnyInterfaceIsBare(AddressFamily family)
    {
        var usable = routes.ListAddresses()
            .FindAll(own => own.Address.AddressFamily == family && !own.Address.IsIPv6LinkLocal);
        return routes.ListInterfaces().Exists(link =>
            link is { IsLoopback: false, ResolvesNeighbours: true, IsPort: false }
            && !(link is { IsUp: true, HasCarrier: true } && usable.Exists(own => own.InterfaceIndex == link.Index)));
    }
}
