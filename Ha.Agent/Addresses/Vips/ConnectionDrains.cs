using Ha.Agent.Linux.Netlink;
using Ha.Agent.Linux.Programs;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Vips;

/// <summary>
/// The former owner's side of a drain: it serves the existing connections and accepts no new ones. It answers for the
/// address until the new owner announces it, so the address is never unowned.
/// </summary>
internal sealed class ConnectionDrains(
    ManagedAddresses addresses, KeeperCallbacks callbacks, VirtualIpResource resource,
    ClientConnections connections, ConnectionForwarding forwarding, DrainFilter filter, DrainEvents events)
{
    /// <summary>
    /// Addresses that overlap on both nodes although they have no client. Each costs runs of nft, and with hundreds
    /// those that have clients would wait longer than <see cref="TakeoverTimeout"/>.
    /// </summary>
    private const int MaxIdleDrains = 8;

    /// <summary>A count lists all connections, so more of them are counted less often.</summary>
    private const int CountedPerPause = 10_000;
    private static readonly TimeSpan CountPause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan ProgressInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan ObstacleCheckInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>Packets to the former owner may be in flight for this long after the announcement.</summary>
    private static readonly TimeSpan LastArrival = TimeSpan.FromMilliseconds(100);

    /// <summary>The address is removed if no node takes it within this time.</summary>
    public static readonly TimeSpan TakeoverTimeout = TimeSpan.FromSeconds(10);

    /// <summary>Some links hide the new owner's announcement, so it is assumed after this time.</summary>
    private static readonly TimeSpan SilenceTimeout = TimeSpan.FromSeconds(2);

    /// <summary>A shutdown waits at most this long for clients.</summary>
    public static readonly TimeSpan MaxShutdownDrain = TimeSpan.FromSeconds(30);

    public OperationResult Leave(ManagedAddress vip, string to, bool isUnplanned)
    {
        var now = LoopClocks.Monotonic;
        // The address may have come back and be leaving again before the last drain was cleaned up.
        if (vip is { Left: { } earlier, Phase: not AddressPhase.Draining }) EndLeaving(vip, earlier, now);
        var count = connections.Count(vip, to, ConnectionTable.Served);
        var obstacle = FindObstacleAtStart(vip);
        if (count > 0 && obstacle is not null)
        {
            events.ReportDrain(vip, EventSeverity.Warning,
                DrainMessages.DrainUnavailable(vip.AddressText, to, count, obstacle));
        }

        lock (vip.Gate)
        {
            // Where the service runs on, the next client may come before the other node has the address.
            var mayCome = vip.WaitsFor is { IsNone: true } && callbacks.IsServedOn(vip.Resource)
                && addresses.All.Count(static other => other.Left is { HadAny: false }) < MaxIdleDrains;
            if (obstacle is not null || (count == 0 && !mayCome)
                || vip is not { IsServing: true, Link.IsShared: true })
                return resource.Run(vip, OperationKind.Stop);
            resource.LeaveBehind(vip);
            vip.IsDrainAbandoned = false;
            vip.Left = new DrainingClients(to, now, now + (isUnplanned ? DrainRules.MaxDrain : vip.Settings.Drain))
            {
                IsUnlimited = isUnplanned,
                Count = count, HadAny = count > 0, NextCount = now + CountPause, NextPoll = now + ObstacleCheckInterval,
            };
        }

        // A successor may serve already, and this node's gate opens after the stop.
        if (isUnplanned && callbacks.Configuration().EarlyTakeover.Lease is not null) filter.Silence(vip, vip.Left);
        events.PostDrainProgress(vip, vip.Left, now);
        if (count > 0)
        {
            events.ReportDrain(vip, EventSeverity.Info, isUnplanned
                ? DrainMessages.DrainStartedWithoutTimeout(vip.AddressText, to, count)
                : DrainMessages.DrainStarted(vip.AddressText, to, count, LimitOf(vip)));
        }

        return OperationResult.Succeeded();
    }

    /// <summary>
    /// Continues either side of a drain from what the kernel has, which any release leaves. Its deadline is unknown.
    /// If the address is gone, the keeper ends the drain and removes its rules.
    /// </summary>
    public void Inherit(ManagedAddress vip, VirtualIpResource loops)
    {
        var (rules, now) = (new DrainRules(vip.Settings.Address), LoopClocks.Monotonic);
        List<FilterTable> tables =
            [.. new[] { rules.Silence(), rules.Local, rules.Forwarding }.Where(callbacks.Paths.TakeInherited)];
        if (tables.Count == 0) return;
        var isHere = loops.TryInherit(vip, isDraining: tables.Contains(rules.Silence()));
        if (isHere && tables.Remove(rules.Forwarding))
            vip.PassedOn = new("", vip.Link!, "") { IsInherited = true, Since = now };
        if (tables.Count == 0) return;
        vip.Left = new DrainingClients("", now, now + DrainRules.MaxDrain)
        {
            IsUnlimited = true, IsTaken = true, RedirectedTo = tables.Contains(rules.Local) ? "" : null,
        };
        vip.Left.Tables.AddRange(tables);
        events.PostDrainProgress(vip, vip.Left, now);
    }

    // Advances and ends both draining and forwarding.
    public void AdvanceClients(ManagedAddress vip, MonotonicTime now)
    {
        if (vip.Left is { } left)
        {
            if (vip.Phase != AddressPhase.Draining) EndLeaving(vip, left, now);
            else if (now >= left.NextPoll) Drain(vip, left, now);
        }

        if (vip.PassedOn is { } passed && now >= passed.NextPoll) forwarding.AdvanceForwarding(vip, passed, now);
        forwarding.EndLostDrain(vip);
    }

    // At shutdown. An address that stays in maintenance mode keeps forwarding, which needs only the kernel.
    public void ForgetClients(bool leavesAddresses)
    {
        foreach (var vip in addresses.All)
        {
            if (vip.Phase == AddressPhase.Draining) resource.Run(vip, OperationKind.Stop);
            if (vip.PassedOn is { } passed && (!leavesAddresses || passed.IsEarly || vip.Phase != AddressPhase.Held))
                forwarding.EndForwarding(vip);
            if (vip.Left is not { } left) continue;
            vip.Left = null;
            filter.RemoveRules(left);
        }
    }

    private Message? FindObstacleAtStart(ManagedAddress vip)
    {
        if (PacketFilter.Lack is { } error) return DrainMessages.DrainFilterFailed(error);
        return vip.Settings.Scope is not null
            && Array.Exists(addresses.All, other => other != vip && other.Settings.Address.Equals(vip.Settings.Address))
            ? DrainMessages.DrainAddressAmbiguous() : null;
    }

    private void Drain(ManagedAddress vip, DrainingClients left, MonotonicTime now)
    {
        left.NextPoll = now + ObstacleCheckInterval;
        if (left.To is "" && callbacks.Peers.OwnerOf(vip.Resource) is { } owner
            && forwarding.HardwareBehind(vip, owner) is not null) left.To = owner;
        left.EndedBecause ??= FindObstacle(vip, left);
        if (left.EndedBecause is null && !left.IsSilent && (left.IsTaken || now - left.Since >= SilenceTimeout))
        {
            filter.Silence(vip, left);
            left.NextCount = left.NextPoll = now + LastArrival;
        }

        if (left.EndedBecause is null && now < left.NextCount && now < left.Until) return;
        left.Count = connections.Count(vip, left.To);
        left.NextCount = now + (CountPause * (1 + (left.Count / CountedPerPause)));
        left.HadAny |= left.Count > 0;
        if (left.IsUnlimited && (callbacks.Peers.IsInStandby() || callbacks.Peers.IsLeaving()))
            (left.IsUnlimited, left.Until, left.Reported) = (false, now + vip.Settings.Drain, default);
        if (callbacks.Peers.IsLeaving()) left.Until = MonotonicTime.Min(left.Until, now + MaxShutdownDrain);
        var isOrphaned = !left.IsTaken && now - left.Since >= TakeoverTimeout;
        var isNeeded = left.EndedBecause is null
            && (left.Count > 0 || !left.IsSilent || vip.ForwardsToThirdNode(left));
        // The connections outlast a pause or a network daemon that removes the address: the next renewal restores it.
        var awaitsRenewal = vip.Renewal is not null && now - vip.RenewedAt - vip.Lease < TakeoverTimeout;
        if (isNeeded && now < left.Until && !isOrphaned && (awaitsRenewal || resource.Find(vip) is not null))
        {
            filter.RedirectLocalClients(vip, left);
            EndKeptAlive(vip, left, now);
            if (left.Count != left.Reported.Count
                && (left.Reported.Count == 0 || now - left.Reported.At >= ProgressInterval))
                events.PostDrainProgress(vip, left, now);
            return;
        }

        lock (vip.Gate)
        {
            // Taken back at this very moment: then it stays.
            if (vip.Phase == AddressPhase.Draining) resource.Run(vip, OperationKind.Stop);
        }

        callbacks.Changed();
        EndLeaving(vip, left, now);
    }

    private TimeSpan LimitOf(ManagedAddress vip) =>
        callbacks.Peers.IsLeaving() && vip.Settings.Drain > MaxShutdownDrain ? MaxShutdownDrain : vip.Settings.Drain;

    // An operator waits for a standby. Any other drain first gives its clients half of the time to leave by themselves.
    private void EndKeptAlive(ManagedAddress vip, DrainingClients left, MonotonicTime now)
    {
        if (left is not { IsSilent: true, IsUnlimited: false, Count: > 0 }) return;
        var isLate = left.Until - now <= LimitOf(vip) / 2;
        if (isLate || callbacks.Peers.IsInStandby()) callbacks.EndKeptAlive?.Invoke(left.Since, isLate);
    }

    private Message? FindObstacle(ManagedAddress vip, DrainingClients left) => vip.IsDrainAbandoned
        ? DrainMessages.DrainPeerCannotForward(left.To)
        : callbacks.FindObstacle(vip.Resource) switch
        {
            { IsCheck: true } check => DrainMessages.DrainCheckFailing(check.Id),
            { } needed => DrainMessages.DrainServiceStopped(needed.Id),
            null => null,
        };

    private void EndLeaving(ManagedAddress vip, DrainingClients left, MonotonicTime now)
    {
        vip.Left = null;
        filter.RemoveRules(left);
        callbacks.Post(new ClientsDraining(vip.Resource, drain: null));
        if (!left.HadAny) return;
        var took = now - left.Since;
        if (left is { EndedBecause: { } cause, Count: > 0 } && vip.Phase != AddressPhase.Held)
        {
            events.ReportDrain(vip, EventSeverity.Warning,
                DrainMessages.DrainAborted(vip.AddressText, took, left.Count, cause));
            return;
        }

        var drops = vip.Phase != AddressPhase.Held && left.Count > 0;
        events.ReportDrain(vip, drops ? EventSeverity.Warning : EventSeverity.Info, vip.Phase == AddressPhase.Held
            ? DrainMessages.DrainReverted(vip.AddressText, left.Count)
            : left.Count == 0 ? DrainMessages.DrainCompleted(vip.AddressText, took)
            : DrainMessages.DrainExpired(vip.AddressText, took, left.Count));
    }
}
