using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Linux.Programs;
using Ha.Agent.Node.Loop;
using Ha.Core.Contracts;

namespace Ha.Agent.Addresses.Vips;

/// <summary>
/// <c>builtin:vip</c>: an address that this node takes and gives back. All operations end within a few system calls on
/// the caller's thread; only the repeats of an announcement come later.
/// </summary>
/// <param name="routes">The kernel's network tables; the caller's thread's own.</param>
internal sealed partial class VirtualIpResource(RouteSocket routes, ArpAnnouncer announcer)
{
    /// <summary>Each check moves one virtual IP behind the host's address.</summary>
    public const int OrderChecks = 10;

    private const int RouterUpdates = 3;

    // After the gratuitous ARP of all addresses of a group, which most neighbours accept.
    private static readonly TimeSpan FirstRouterUpdate = TimeSpan.FromMilliseconds(50);

    private static readonly TimeSpan RestoreTime = TimeSpan.FromSeconds(5);

    private readonly VirtualMacs macs = new(routes);

    /// <summary>The latest state of the host. Only conditions rely on it; each change asks the kernel.</summary>
    public Func<HostState> Host { private get; init; } = static () => HostState.Empty;

    /// <summary>The names of the heartbeat interfaces.</summary>
    public ImmutableArray<string> Media { private get; init; } = [];

    public OperationResult Run(ManagedAddress vip, OperationKind kind) => Run([vip], kind)[0];

    /// <summary>Null also if the address is the host's own.</summary>
    public InterfaceAddress? Find(ManagedAddress vip)
    {
        var present = routes.ListAddresses();
        return present.Find(found => Is(vip, found) && !IsHostsOwn(vip, found, present));
    }

    /// <summary>Restores an address, or renews its lease.</summary>
    /// <returns>0, or the error number.</returns>
    public int Renew(ManagedAddress vip) => routes.Renew(vip.Renewal!);

    /// <summary>Keeps an address that another node takes, for clients that are connected already.</summary>
    public void LeaveBehind(ManagedAddress vip)
    {
        Silence(vip);
        vip.Phase = AddressPhase.Draining;
        vip.Claim = vip.Claim! with { IsLeftBehind = true };
        var renewal = routes.BuildRenewal(vip.Claim);
        if (vip.Renewal is not null) vip.Renewal = renewal;
        if (routes.Renew(renewal) == Errno.None) vip.Renewed(LoopClocks.Monotonic);
    }

    /// <summary>Takes charge of an address that the previous agent held or drained.</summary>
    /// <returns>False if it is gone.</returns>
    public bool TryInherit(ManagedAddress vip, bool isDraining)
    {
        try
        {
            if (Find(vip) is not { } found) return false;
            Adopt(vip, found);
            if (isDraining && vip.Claim is not null) LeaveBehind(vip);
            return vip.Claim is not null;
        }
        catch (NetlinkException)
        {
            // The probe that follows reports it.
            return false;
        }
    }

    public OperationResult AnnounceAgain(ManagedAddress vip) => Announced(vip.Link!, vip);

    /// <summary>Ends the announcements of an address.</summary>
    public void Silence(ManagedAddress vip) => announcer.Cancel(vip.Settings.Address, vip.Link?.Index ?? 0);

    public OperationResult Remove(ManagedAddress vip) => Remove([vip])[0];

    public string NameOf(int interfaceIndex) =>
        routes.FindInterface(interfaceIndex)?.Name ?? $"interface {interfaceIndex}";

    private bool Is(ManagedAddress vip, InterfaceAddress found) => found.Address.Equals(vip.Settings.Address)
        && (vip.Settings.Scope is not { } scope
            || routes.FindInterface(vip.Settings.Mac?.Interface ?? scope)?.Index == found.InterfaceIndex);

    private bool IsHostsOwn(ManagedAddress vip, InterfaceAddress found, IEnumerable<InterfaceAddress> present) =>
        !vip.IsAdded && !found.IsMarked && routes.FindInterface(found.InterfaceIndex) is { } link
        && HostConditions.IsHostsOwn(vip.Settings, found, link, present, Media.Contains(link.Name));

    // An address that an earlier generation of the agent has left is adopted with its lease.
    private OperationResult Probe(ManagedAddress vip)
    {
        vip.CheckAt = default;
        if (vip.Settings.Mac is { } mac) macs.Adopt(mac);
        if (vip.Phase == AddressPhase.Draining) return LeftBehind(vip);
        // An agent that was killed during a handover has left it.
        if (vip.Settings.IsRouted) _ = routes.RemoveLocalRoute(vip.Settings.Address);
        if (Find(vip) is not { IsRefused: false } found)
        {
            vip.Release(AddressPhase.Absent);
            return new(OperationOutcome.NotRunning, $"{vip.Settings.Address} is not on this node.");
        }

        if (found.IsLeftBehind)
        {
            // An earlier generation was draining it, so another node owns it.
            routes.RemoveAddresses([found]);
            vip.Release(AddressPhase.Absent);
            return LeftBehind(vip);
        }

        if (vip.Phase != AddressPhase.Held) Adopt(vip, found);
        return OperationResult.Succeeded(
            $"{vip.Settings.Address}/{found.PrefixLength} is on {NameOf(found.InterfaceIndex)}.");
    }

    private static OperationResult LeftBehind(ManagedAddress vip) => new(OperationOutcome.NotRunning,
        $"{vip.Settings.Address} has moved to another node; this node is only draining its connections.");

    private OperationResult Monitor(ManagedAddress vip)
    {
        if (vip.Phase == AddressPhase.Draining) return LeftBehind(vip);
        if (vip.Lost is { } lost) return new(OperationOutcome.NotRunning, lost);
        if (Find(vip) is not null) return OperationResult.Succeeded();
        var error = $"{vip.Settings.Address} is not on this node.";
        return (vip.AwayFor ?? Place(vip).WaitsFor) is { IsNone: false } condition
            ? OperationResult.Waiting(condition, error)
            : HasJustExpired(vip) ? OperationResult.Succeeded() : new(OperationOutcome.NotRunning, error);
    }

    // After a pause, the keeper restores the address or the engine releases it. A failure could move it instead.
    private static bool HasJustExpired(ManagedAddress vip) => vip is { IsServing: true, Renewal: not null }
        && LoopClocks.Monotonic - vip.RenewedAt - vip.Lease is { Ticks: >= 0 } overdue && overdue < RestoreTime;

    private void Adopt(ManagedAddress vip, InterfaceAddress found)
    {
        if (routes.FindInterface(found.InterfaceIndex) is not { } link) return;
        var settings = vip.Settings;
        var label = found.Label.Length > 0 && found.Label != link.Name ? found.Label : null;
        Hold(vip, new VipClaim(link.Index, settings.Address, found.PrefixLength, label,
            Broadcast(settings, settings.Address, found.PrefixLength), settings.LeaseSeconds), link);
        vip.OrderChecks = OrderChecks;
        // What was put there for ever, or nearly runs out, begins its lease at once.
        if (vip.Renewal is not null) vip.NextRenewal = LoopClocks.Monotonic;
    }

    private void Hold(ManagedAddress vip, VipClaim claim, NetworkInterface link)
    {
        vip.Release(AddressPhase.Held);
        vip.Claim = claim;
        vip.IsNewlyAdded = vip.IsAdded = true;
        vip.Link = link;
        vip.PlaceIndex = link.Index;
        vip.Renewal = claim.LeaseSeconds == 0 ? null : routes.BuildRenewal(claim);
        vip.Renewed(LoopClocks.Monotonic);
    }

    private OperationResult Announce(ManagedAddress vip)
    {
        if (Find(vip) is not { } found)
            return OperationResult.Failed($"{vip.Settings.Address} cannot be announced: it is not on this node.");
        return routes.FindInterface(found.InterfaceIndex) is { } link
            ? Announced(link, vip)
            : OperationResult.Failed($"The interface of {vip.Settings.Address} no longer exists.");
    }

    /// <summary>An address that cannot be announced is in service all the same: neighbours may ask for it.</summary>
    private OperationResult Announced(NetworkInterface link, ManagedAddress managed)
    {
        (managed.RouterUpdates, managed.RouterUpdateAt) = (RouterUpdates, LoopClocks.Monotonic + FirstRouterUpdate);
        var vip = managed.Settings;
        var rhythm = new AnnouncementSchedule(vip.AnnounceCount, vip.AnnounceInterval, vip.AnnounceRefresh);
        var errno = announcer.AnnounceNow(link, vip.Address, rhythm);
        if (errno != Errno.None)
        {
            return OperationResult.Succeeded(
                $"{vip.Address} is on {link.Name}, but could not be announced: {Errno.Text(errno)}.");
        }

        return OperationResult.Succeeded(
            link.HasCarrier ? "" : $"{vip.Address} is on {link.Name}, which has no carrier. Check the cable.");
    }

    private static IPAddress? Broadcast(VirtualIpSettings vip, IPAddress address, int prefix)
    {
        if (address.AddressFamily != AddressFamily.InterNetwork) return null;
        if (vip.Broadcast is { } given) return given;
        if (prefix > 30) return null;
        var bytes = address.GetAddressBytes();
        for (var bit = prefix; bit < 32; bit++) bytes[bit / 8] |= (byte)(0x80 >> (bit % 8));
        return new IPAddress(bytes);
    }

    /// <summary>
    /// Without this setting the kernel removes all other addresses of a subnet together with its first one: giving back
    /// one virtual address would take away the others.
    /// </summary>
    /// <returns>Whether the setting is on.</returns>
    private static bool KeepSecondaryAddresses(string interfaceName)
    {
        // Read-only /proc (containers): then the host's own setting stands, and the start is worth more.
        return FileErrors.Catch(
            () => File.WriteAllText($"/proc/sys/net/ipv4/conf/{interfaceName}/promote_secondaries", "1")) is null;
    }
}
