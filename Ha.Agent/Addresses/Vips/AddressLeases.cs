using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Linux.Programs;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Model.Safety;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Vips;

/// <summary>
/// Renews the leases of virtual IPs while this node has authority or a gate guards them, restores lost addresses, and
/// removes stray ones.
/// </summary>
internal sealed class AddressLeases(ManagedAddresses addresses, KeeperCallbacks callbacks, RouteSocket routes,
    VirtualIpResource resource, EventRateLimit rateLimit, AddressGate gate)
{
    public static readonly TimeSpan NoAuthorityPause = TimeSpan.FromMilliseconds(50);

    /// <summary>So many removals within <see cref="RemovalWindow"/> are repaired; the next one is a failure.</summary>
    private const int MaxRepairs = 5;

    private static readonly TimeSpan RemovalWindow = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan StrayTimeout = TimeSpan.FromMilliseconds(300);

    /// <param name="isStray">Whether the address is on this node, which does not own it.</param>
    public static void NoteStray(ManagedAddress vip, bool isStray, MonotonicTime now)
    {
        if (!isStray) (vip.StrayCheckAt, vip.IsStrayReported) = (MonotonicTime.Never, false);
        else if (!vip.IsStrayReported) vip.StrayCheckAt = MonotonicTime.Min(vip.StrayCheckAt, now + StrayTimeout);
    }

    public void Renew(ManagedAddress vip, MonotonicTime now)
    {
        if (now < vip.NextRenewal && !IsLeaseTooLong(vip, now)) return;
        bool late;
        int errno;
        lock (vip.Gate)
        {
            // A restarted agent gets its authority before the reports that show who serves an address that has expired.
            if (!gate.IsArmed(vip) && (!callbacks.MayClaim() || (gate.IsInherited && resource.Find(vip) is null)))
            {
                vip.NextRenewal = now + NoAuthorityPause;
                return;
            }

            if (vip is not
                {
                    Phase: AddressPhase.Held or AddressPhase.Draining, Renewal: not null,
                        Presence: AddressPresence.Present,
                }) return;
            late = now - vip.RenewedAt >= vip.Lease && vip.Phase == AddressPhase.Held;
            AdjustLease(vip);
            errno = resource.Renew(vip);
            if (errno == Errno.None) vip.Renewed(now);
            else vip.NextRenewal = now + (vip.Lease / 8);
            if (errno == Errno.None && late)
            {
                if (callbacks.MayBeTakenEarly(vip)) vip.AnnounceAt = now + AddressLinks.EarlyReportTime;
                else resource.AnnounceAgain(vip);
                vip.IsNewlyAdded = true;
                callbacks.Changed();
            }
        }

        // A missing interface is reported as a wait condition.
        if (errno == Errno.NoDevice) vip.CheckAt = default;
        else if (errno != Errno.None)
        {
            if (!rateLimit.Allows(EventKind.AddressLost, vip.Resource, out var failures)) return;
            callbacks.Report(EventKind.AddressLost, EventSeverity.Error, vip.Resource,
                VirtualIpMessages.VipLeaseRenewalFailed(vip.AddressText, Errno.Text(errno), vip.Lease, failures));
        }
        else if (late && rateLimit.Allows(EventKind.AddressRestored, vip.Resource, out var repeats))
        {
            callbacks.Report(EventKind.AddressRestored, EventSeverity.Warning, vip.Resource,
                VirtualIpMessages.VipRestoredAfterExpiry(vip.AddressText, vip.Lease, repeats));
        }
    }

    public void RemoveStray(ManagedAddress vip)
    {
        vip.StrayCheckAt = MonotonicTime.Never;
        string where;
        OperationResult? result;
        lock (vip.Gate)
        {
            if (vip.Phase != AddressPhase.Absent || !addresses.Guarded.Contains(vip.Resource)
                || resource.Find(vip) is not { } found) return;
            where = resource.NameOf(found.InterfaceIndex);
            result = found.IsMarked ? resource.Remove(vip) : null;
            vip.IsStrayReported = result is null;
        }

        if (!rateLimit.Allows(EventKind.AddressStray, vip.Resource, out var repeats)) return;
        callbacks.Report(EventKind.AddressStray, EventSeverity.Error, vip.Resource, result switch
        {
            null => VirtualIpMessages.VipStrayFound(vip.AddressText, where, repeats),
            { Outcome: OperationOutcome.Succeeded } =>
                VirtualIpMessages.VipStrayRemoved(vip.AddressText, where, repeats),
            { } failed => VirtualIpMessages.VipStrayNotRemoved(vip.AddressText, where, failed.Output, repeats),
        });
    }

    // The kernel itself takes it away when its lease runs out; then the renewal puts it back, if this node still may.
    public void NoteLoss(ManagedAddress vip, int interfaceIndex)
    {
        Message lost;
        lock (vip.Gate)
        {
            if (!vip.IsServing
                || vip.Claim!.InterfaceIndex != interfaceIndex
                || resource.Find(vip) is not null) return;
            resource.Silence(vip);
            if (vip.Renewal is not null && LoopClocks.Monotonic - vip.RenewedAt >= vip.Lease) return;
            if (Awaits(vip, resource.FindPlacement(vip).WaitsFor) || Repair(vip)) return;
            lost = VirtualIpMessages.VipRemoved(vip.AddressText, vip.Link!.Name);
            vip.MarkLost(lost.Text);
        }

        callbacks.Post(new ResourceDisturbed(vip.Resource, lost));
    }

    // On the keeper's own thread, as its last work.
    public void MakePermanent()
    {
        foreach (var vip in addresses.All)
        {
            lock (vip.Gate)
            {
                if (vip is not { Renewal: not null, IsServing: true }) continue;
                vip.Renewal = routes.BuildRenewal(vip.Claim! with { LeaseSeconds = 0 });
                var errno = routes.Renew(vip.Renewal);
                if (errno != Errno.None)
                    Console.Error.WriteLine($"{vip.Settings.Address} will expire with its lease: {Errno.Text(errno)}");
            }
        }
    }

    public void Extend(TimeSpan extra, MonotonicTime until, MonotonicTime now)
    {
        foreach (var vip in now < until && callbacks.MayClaim() ? addresses.All : [])
        {
            lock (vip.Gate)
            {
                if (vip is not { Renewal: not null, Presence: AddressPresence.Present }) continue;
                var longer = vip.Claim! with { LeaseSeconds = (uint)(vip.Lease + extra).TotalSeconds };
                if (routes.Renew(routes.BuildRenewal(longer)) != Errno.None) continue;
                vip.Renewed(until);
                vip.NextRenewal = until;
            }
        }
    }

    private uint ConfiguredLease(ManagedAddress vip) =>
        (uint)LeaseRule.Lease((int)vip.Settings.LeaseSeconds, callbacks.Configuration().StallTolerance);

    // The peer relies on a shorter lease at once, as after a witness is added. An extension for a restart stays.
    private bool IsLeaseTooLong(ManagedAddress vip, MonotonicTime now) => vip.NextRenewal != MonotonicTime.Never
        && now >= vip.RenewedAt && ConfiguredLease(vip) is > 0 and var seconds && vip.Claim?.LeaseSeconds > seconds;

    // The stall tolerance changes without a restart of the address.
    private void AdjustLease(ManagedAddress vip)
    {
        var seconds = ConfiguredLease(vip);
        if (seconds == 0 || seconds == vip.Claim!.LeaseSeconds) return;
        vip.Claim = vip.Claim with { LeaseSeconds = seconds };
        vip.Renewal = routes.BuildRenewal(vip.Claim);
    }

    // An address whose network is missing has not failed: it returns with the network.
    private static bool Awaits(ManagedAddress vip, WaitCondition condition)
    {
        if (condition.IsNone) return false;
        vip.AwaitNetwork(condition);
        vip.CheckAt = default;
        return true;
    }

    // systemd-networkd and NetworkManager drop foreign addresses when they restart. The services are not at fault.
    private bool Repair(ManagedAddress vip)
    {
        var now = LoopClocks.Monotonic;
        while (vip.Removals.TryPeek(out var oldest) && now - oldest > RemovalWindow) vip.Removals.Dequeue();
        if (vip.Removals.Count == MaxRepairs || !addresses.Guarded.Contains(vip.Resource) || !callbacks.MayClaim())
            return false;
        var start = resource.Run(vip, OperationKind.Start);
        // The daemon may have removed the host's own address in the meantime.
        if (start.Outcome != OperationOutcome.Succeeded) return Awaits(vip, start.WaitsFor);
        vip.Removals.Enqueue(now);
        callbacks.Changed();
        if (rateLimit.Allows(EventKind.AddressRestored, vip.Resource, out var repeats))
        {
            callbacks.Report(EventKind.AddressRestored, EventSeverity.Warning, vip.Resource,
                VirtualIpMessages.VipRestoredAfterRemoval(vip.AddressText, vip.Link!.Name, repeats));
        }

        return true;
    }
}
