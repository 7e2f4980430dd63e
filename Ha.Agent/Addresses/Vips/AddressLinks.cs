using Ha.Agent.Linux.Netlink;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Vips;

/// <summary>
/// Tracks what a virtual IP lacks on this node: a working interface, its network or a BGP session. That is a
/// condition to wait for, not a failure. An owned address stays with this node, and is restored with its interface.
/// </summary>
internal sealed class AddressLinks(ManagedAddresses addresses, KeeperCallbacks callbacks, VirtualIpResource resource,
    EventRateLimit rateLimit)
{
    /// <summary>A peer that has taken over early reports it by then. An announcement would reset its clients.</summary>
    public static readonly TimeSpan EarlyReportTime = TimeSpan.FromMilliseconds(500);

    /// <summary>A fallback for changes of which the kernel sends no notification.</summary>
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan OrderPause = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan WaitingPollInterval = TimeSpan.FromSeconds(1);

    /// <summary>How long an interface that works may be without an address of this host: a slow DHCP server.</summary>
    private static readonly TimeSpan NetworkTimeout = TimeSpan.FromSeconds(10);

    /// <summary>Has the virtual IPs checked that a change of the host may concern.</summary>
    public void Observe(HostState before, HostState host)
    {
        foreach (var link in host.LinksChangedSince(before))
            foreach (var vip in addresses.All) NoteLink(vip, link);
        if (before.Addresses != host.Addresses)
        {
            foreach (var gone in before.Addresses.Except(host.Addresses)) NoteOwnAddress(gone, host, there: false);
            foreach (var added in host.Addresses.Except(before.Addresses)) NoteOwnAddress(added, host, there: true);
        }

        if (!host.Settings.Any(setting => before.Settings.GetValueOrDefault(setting.Key) != setting.Value)) return;
        foreach (var vip in addresses.All) vip.CheckAt = default;
    }

    public void CheckPlacement(ManagedAddress vip, MonotonicTime now)
    {
        if (now < vip.CheckAt || vip.Phase is AddressPhase.Unknown or AddressPhase.Probing) return;
        // Also when the kernel does not answer.
        vip.CheckAt = now + WaitingPollInterval;
        var course = vip.Course;
        var place = resource.Place(vip);
        WaitCondition lack;
        lock (vip.Gate)
        {
            if (vip.Course != course)
            {
                vip.CheckAt = default;
                return;
            }

            // Another holder comes first, because health must know that a peer serves.
            lack = vip.Foreign is not null ? vip.ForeignCondition
                : place.WaitsFor.IsNone ? vip.RouteCondition : place.WaitsFor;
            if (place.Link is { } link) vip.PlaceIndex = link.Index;
            if (!lack.IsNone && vip.NetworkAwaitedUntil != default
                && place.Link is not { IsUp: true, HasCarrier: true })
                vip.NetworkAwaitedUntil = now + NetworkTimeout;
            if (!lack.IsNone && !Lacks(vip, place.Link, now)) return;
            // A periodic announcement could otherwise be the first frame when the link returns.
            if (!lack.IsNone && vip.IsServing) resource.Silence(vip);
            if (vip.Phase == AddressPhase.Held) vip.Link = place.Link ?? vip.Link;
            if (lack.IsNone) lack = HasAll(vip, now);
            if (!lack.IsNone && vip.AwayFor is not null) vip.AwaitNetwork(lack);
            if (vip.WaitsFor == lack) return;
            vip.WaitsFor = lack;
        }

        callbacks.Post(new ConditionSeen(vip.Resource, lack));
    }

    public void AnnounceAfterReturn(ManagedAddress vip, MonotonicTime now)
    {
        vip.AnnounceAt = MonotonicTime.Never;
        lock (vip.Gate)
        {
            if (!vip.IsServing) return;
            // The periodic announcements have stopped with the link, and only this one resumes them.
            if (!callbacks.MayClaim())
            {
                vip.AnnounceAt = now + AddressLeases.NoAuthorityPause;
                return;
            }

            vip.AnnouncedAt = now;
            resource.AnnounceAgain(vip);
        }
    }

    private static TimeSpan Debounce(ManagedAddress vip, NetworkInterface? link) => vip.Settings.CarrierDebounce
        ?? (link?.Kind is "bond" or "team" ? TimeSpan.FromMilliseconds(500) : TimeSpan.Zero);

    private static void NoteLink(ManagedAddress vip, NetworkInterface link)
    {
        var own = link.Index == vip.PlaceIndex || link.Name == vip.Settings.Interface;
        if (!own && vip.WaitsFor is { IsNone: true }) return;
        vip.CheckAt = default;
        // A carrier loss counts even if it has ended by the next check.
        if (own && vip.LackedSince == MonotonicTime.Never && link is not { IsUp: true, HasCarrier: true })
            vip.LackedSince = LoopClocks.Monotonic;
    }

    // A restart of the network takes the host's own addresses first, then those that the cluster has put there.
    private void NoteOwnAddress(InterfaceAddress changed, HostState host, bool there)
    {
        var (address, on) = (changed.Address, changed.InterfaceIndex);
        if (address.IsIPv6LinkLocal || !addresses.IsHostAddress(address)) return;
        var wasLast = !host.AddressesOn(on, address.AddressFamily).Any(own => addresses.IsHostAddress(own.Address));
        foreach (var vip in addresses.All)
        {
            if (vip.Settings.Address.AddressFamily != address.AddressFamily) continue;
            if (vip.PlaceIndex == on)
            {
                if (there) (vip.NetworkAwaitedUntil, vip.OrderChecks) = (default, VirtualIpResource.OrderChecks);
                else if (wasLast) vip.NetworkAwaitedUntil = LoopClocks.Monotonic + NetworkTimeout;
                vip.CheckAt = default;
            }
            else if (there && vip.WaitsFor is not { IsNone: true })
            {
                vip.CheckAt = default;
            }
        }
    }

    /// <summary>False during the debounce time of a carrier loss.</summary>
    private static bool Lacks(ManagedAddress vip, NetworkInterface? link, MonotonicTime now)
    {
        vip.AnnounceAt = MonotonicTime.Never;
        if (vip.LackedSince == MonotonicTime.Never) vip.LackedSince = now;
        var reportAt = vip.LackedSince + Debounce(vip, link);
        if (vip.WaitsFor is not { IsNone: true } || now >= reportAt) return true;
        vip.CheckAt = MonotonicTime.Min(vip.CheckAt, reportAt);
        return false;
    }

    /// <summary>Restores or announces the address once its link works. Returns any remaining condition.</summary>
    private WaitCondition HasAll(ManagedAddress vip, MonotonicTime now)
    {
        vip.CheckAt = now + PollInterval;
        var lacked = vip.LackedSince != MonotonicTime.Never;
        vip.LackedSince = MonotonicTime.Never;
        if (vip.Phase != AddressPhase.Held) return WaitCondition.None;
        if (vip.AwayFor is not null) return PutBack(vip, now);
        if (vip.OrderChecks > 0 && callbacks.MayClaim())
        {
            vip.OrderChecks = resource.PutBehindOwn(vip, addresses.IsHostAddress) ? 0 : vip.OrderChecks - 1;
            if (vip.OrderChecks > 0) vip.CheckAt = now + OrderPause;
        }

        // A link that flaps is not answered by a storm.
        if (lacked)
        {
            vip.AnnounceAt = MonotonicTime.Max(
                now + callbacks.ReturnDelay(vip.Resource), vip.AnnouncedAt + TimeSpan.FromMilliseconds(500));
            if (callbacks.MayBeTakenEarly(vip))
                vip.AnnounceAt = MonotonicTime.Max(vip.AnnounceAt, now + EarlyReportTime);
        }

        return WaitCondition.None;
    }

    private WaitCondition PutBack(ManagedAddress vip, MonotonicTime now)
    {
        if (!callbacks.MayClaim())
        {
            vip.CheckAt = now + AddressLeases.NoAuthorityPause;
            return WaitCondition.None;
        }

        var result = resource.Run(vip, OperationKind.Start);
        if (result.Outcome == OperationOutcome.Succeeded)
        {
            vip.AnnouncedAt = now;
            if (rateLimit.Allows(EventKind.AddressRestored, vip.Resource, out var repeats))
            {
                callbacks.Report(EventKind.AddressRestored, EventSeverity.Info, vip.Resource,
                    VirtualIpMessages.VipRestoredAfterReconfiguration(vip.AddressText, vip.Link!.Name, repeats));
            }
        }
        else if (!result.WaitsFor.IsNone)
        {
            vip.CheckAt = now + WaitingPollInterval;
        }
        else
        {
            vip.MarkLost(result.Output);
            callbacks.Post(
                new ResourceDisturbed(vip.Resource, VirtualIpMessages.VipNotRestored(vip.AddressText, result.Output)));
        }

        return result.WaitsFor;
    }
}
