using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Linux.Programs;
using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.Addresses.Vips;

/// <summary>Starts or stops several addresses with one read of the kernel's table and one batch of changes.</summary>
internal sealed partial class VirtualIpResource
{
    public OperationResult[] Run(ManagedAddress[] vips, OperationKind kind)
    {
        // The keeper takes only one lock at a time, so this cannot deadlock.
        foreach (var vip in vips) vip.Gate.Enter();
        try
        {
            return kind switch
            {
                OperationKind.Probe => [.. vips.Select(Probe)],
                OperationKind.Monitor => [.. vips.Select(Monitor)],
                OperationKind.Start => Start(vips),
                OperationKind.Stop => Stop(vips),
                OperationKind.Announce => [.. vips.Select(Announce)],
                OperationKind.Cancel or OperationKind.Fence =>
                    throw new ArgumentOutOfRangeException(nameof(kind), $"{kind} is not an operation of a virtual IP"),
            };
        }
        catch (NetlinkException failure)
        {
            return
            [
                .. vips.Select(vip => OperationResult.Waiting(WaitMessages.WaitForNetlink(),
                    $"{vip.Settings.Address}: {failure.Message}.")),
            ];
        }
        finally
        {
            foreach (var vip in vips) vip.Gate.Exit();
        }
    }

    private OperationResult[] Start(ManagedAddress[] vips)
    {
        var results = new OperationResult[vips.Length];
        var present = routes.ListAddresses();
        var claims = new List<(int Vip, VipClaim Claim, NetworkInterface Link)>();
        for (var i = 0; i < vips.Length; i++)
        {
            var vip = vips[i];
            if (present.Find(address => Is(vip, address)) is { } here)
            {
                if (IsHostsOwn(vip, here, present))
                {
                    results[i] = Refused(vip, OwnAddress(vip));
                    continue;
                }

                if (!here.IsRefused)
                {
                    results[i] = StartPresent(vips[i], here);
                    continue;
                }

                // The kernel would never try it again by itself.
                routes.RemoveAddresses([here]);
            }

            var place = OnVirtualMac(vip, FindPlacement(vip), present);
            if (place is { Problem: "", Claim: { } claim, Link: { } link })
                claims.Add((i, claim with { IsWithinOwn = claim.IsWithinOwn || IsWithin(claim, present) }, link));
            else results[i] = Refused(vips[i], place);
        }

        var errors = routes.AddAddresses([.. claims.Select(static one => one.Claim)]);
        for (var i = 0; i < errors.Length; i++)
        {
            var (vip, claim, link) = claims[i];
            results[vip] = StartAdded(vips[vip], claim, link, errors[i]);
        }

        // Done last, because the setting matters only when an address is removed.
        foreach (var name in claims.Where(static one => one.Claim.Address.AddressFamily == AddressFamily.InterNetwork)
            .Select(static one => one.Link.Name).Distinct()) KeepSecondaryAddresses(name);
        return results;
    }

    // Until this point the place is the parent interface, so that a standby sends nothing from the virtual MAC address.
    private AddressPlace OnVirtualMac(ManagedAddress vip, AddressPlace place, List<InterfaceAddress> present)
    {
        if (vip.Settings.Mac is not { } mac || place is not { Problem: "", Claim: { } claim, Link: { } parent })
            return place;
        try
        {
            var link = macs.Activate(mac, parent);
            var isRouted =
                present.Exists(own => own.InterfaceIndex == parent.Index && own.PrefixLength <= claim.PrefixLength
                && new IPNetwork(own.Address, own.PrefixLength).Contains(claim.Address));
            var moved = claim with { InterfaceIndex = link.Index, IsWithinOwn = isRouted };
            return place with { Claim = moved, Link = link };
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            var problem = $"The macvlan interface {mac.Interface} could not be set up: {error.Message}.";
            return place with { Problem = problem };
        }
    }

    private OperationResult StartPresent(ManagedAddress vip, InterfaceAddress present)
    {
        Adopt(vip, present);
        return vip.Link is { } link
            ? Announced(link, vip)
            : OperationResult.Failed($"The interface of {vip.Settings.Address} no longer exists.");
    }

    private OperationResult StartAdded(ManagedAddress vip, VipClaim claim, NetworkInterface link, int errno)
    {
        if (errno != Errno.None)
        {
            var problem =
                $"{claim.Address}/{claim.PrefixLength} could not be added to {link.Name}: {Errno.Text(errno)}.";
            return Refused(vip, new(claim, link, problem, errno switch
            {
                Errno.NoDevice => WaitMessages.WaitForInterface(link.Name),
                Errno.NetworkDown => WaitMessages.WaitForInterfaceUp(link.Name),
                Errno.NoBufferSpace => WaitMessages.WaitForKernelMemory(),
                _ => WaitCondition.None,
            }));
        }

        Hold(vip, claim, link);
        return Announced(link, vip);
    }

    private static OperationResult Refused(ManagedAddress vip, AddressPlace place)
    {
        if (place.WaitsFor.IsNone) return OperationResult.Failed(place.Problem);
        vip.WaitsFor = null;
        vip.CheckAt = default;
        return OperationResult.Waiting(place.WaitsFor, place.Problem);
    }

    private OperationResult[] Stop(ManagedAddress[] vips)
    {
        var held = vips.Where(static vip => vip.Settings.Mac is not null)
            .Select(static vip => (Mac: vip.Settings.Mac!, vip.Link)).DistinctBy(static on => (on.Mac, on.Link?.Index))
            .ToList();
        foreach (var vip in vips)
        {
            // Before the address goes: an announcement after it would draw traffic to a node that refuses it.
            Silence(vip);
            vip.Release(AddressPhase.Absent);
        }

        var results = Remove(vips);
        foreach (var (mac, link) in held) macs.Release(mac, link);
        return results;
    }

    private OperationResult[] Remove(ManagedAddress[] vips)
    {
        var results = new OperationResult[vips.Length];
        Array.Fill(results, OperationResult.Succeeded());
        var present = routes.ListAddresses();
        var found = present.FindAll(
            assigned => Array.Exists(vips, vip => Is(vip, assigned) && !IsHostsOwn(vip, assigned, present)));
        var errors = routes.RemoveAddresses(found);
        for (var i = 0; i < errors.Length; i++)
        {
            if (errors[i] is Errno.None or Errno.NoDevice) continue;
            var (kept, address, name) = (found[i], found[i].Address, NameOf(found[i].InterfaceIndex));
            results[Array.FindIndex(vips, vip => Is(vip, kept))] = OperationResult.Failed(
                $"{address}/{found[i].PrefixLength} could not be removed from {name}: {Errno.Text(errors[i])}.");
        }

        for (var i = 0; i < vips.Length; i++) vips[i].IsAdded &= results[i].Outcome != OperationOutcome.Succeeded;
        return results;
    }
}
