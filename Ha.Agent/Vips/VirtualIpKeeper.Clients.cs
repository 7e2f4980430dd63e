using System.Collections.Concurrent;
using System.Net;
using Ha.Agent.Interop;
using Ha.Agent.Loop;
using Ha.Agent.Netlink;
using Ha.Agent.Programs;

namespace Ha.Agent.Vips;

/// <summary>
/// An address that moves while clients are connected: its former node goes on with them and takes no new ones, its new
/// node passes their packets there. Until the new one speaks up, the former answers as before: nobody finds the address
/// nowhere.
/// </summary>
internal sealed partial class VirtualIpKeeper
{
    private const int MaxCounted = 65_536;

    /// <summary>
    /// Addresses that overlap on both nodes although they have no client. Each costs runs of nft, and with hundreds
    /// those that have clients would wait longer than <see cref="TakeoverTimeout"/>.
    /// </summary>
    private const int MaxIdleDrains = 8;
    private static readonly TimeSpan CountPause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan ProgressInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan ObstacleCheckInterval = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan MaxMoveTime = TimeSpan.FromMilliseconds(50);

    /// <summary>So long after the announcement nobody is on the way to the former node any more.</summary>
    private static readonly TimeSpan LastArrival = TimeSpan.FromMilliseconds(100);

    /// <summary>An address that nobody takes is given up.</summary>
    private static readonly TimeSpan TakeoverTimeout = TimeSpan.FromSeconds(10);

    /// <summary>After so long a new holder that is not heard, because the link hides it, has the address all the same.
    /// </summary>
    private static readonly TimeSpan SilenceTimeout = TimeSpan.FromSeconds(2);

    /// <summary>Whoever stops this node waits for its clients for so long.</summary>
    private static readonly TimeSpan MaxShutdownDrain = TimeSpan.FromSeconds(30);

    private readonly ConcurrentQueue<Action> moves = new();
    private readonly HashSet<ClientConnection> connected = [];
    private ConnectionTable? connections;

    /// <summary>Loop: another node takes an address; who is connected stays.</summary>
    /// <param name="vip">The address.</param>
    /// <param name="to">That node.</param>
    /// <param name="done">Called on the keeper's thread with the end of the stop.</param>
    public void LeaveClients(ManagedAddress vip, string to, Action<OperationResult> done) =>
        Move(() => done(Leave(vip, to)));

    private void Move(Action move)
    {
        moves.Enqueue(() =>
        {
            move();
            outlets.Changed();
        });
        LoopCalls.Signal(wake);
    }

    // Each may wait for the packet filter, and hundreds may move at once: what is left waits until leases are renewed.
    private void MoveAddresses()
    {
        var until = LoopClocks.Monotonic + MaxMoveTime;
        while (LoopClocks.Monotonic < until && moves.TryDequeue(out var move)) move();
        foreach (var vip in managed)
        {
            if (vip is { Left: null, PassedOn: null }) continue;
            var now = LoopClocks.Monotonic;
            if (now < until) AdvanceClients(vip, now);
        }

        CheckRules(until);
    }

    private OperationResult Leave(ManagedAddress vip, string to)
    {
        var now = LoopClocks.Monotonic;
        // The address may have come back and be leaving again before the last drain was cleaned up.
        if (vip is { Left: { } earlier, Phase: not AddressPhase.Draining }) EndLeaving(vip, earlier, now);
        var count = CountClients(vip, to, ConnectionTable.Served);
        var obstacle = FindObstacleAtStart(vip);
        if (count > 0 && obstacle is not null)
        {
            ReportDrain(vip, EventSeverity.Warning,
                DrainMessages.DrainUnavailable(vip.AddressText, to, count, obstacle));
        }

        lock (vip.Gate)
        {
            // Where the service runs on, the next client may come before the other node has the address.
            var mayCome = vip.WaitsFor is { IsNone: true } && outlets.IsServedOn(vip.Resource)
                && managed.Count(static other => other.Left is { HadAny: false }) < MaxIdleDrains;
            if (obstacle is not null || (count == 0 && !mayCome)
                || vip is not { Phase: AddressPhase.Held, Lost: null, AwayFor: null, Link.IsShared: true })
                return resource.Run(vip, OperationKind.Stop);
            resource.LeaveBehind(vip);
            vip.IsDrainAbandoned = false;
            vip.Left = new DrainingClients(to, now, now + vip.Settings.Drain)
            {
                Count = count, HadAny = count > 0, NextCount = now + CountPause, NextLook = now + ObstacleCheckInterval,
            };
        }

        PostDrainProgress(vip, vip.Left, now);
        if (count > 0)
        {
            ReportDrain(vip, EventSeverity.Info,
                DrainMessages.DrainStarted(vip.AddressText, to, count, vip.Settings.Drain));
        }

        return OperationResult.Succeeded();
    }

    private Message? FindObstacleAtStart(ManagedAddress vip)
    {
        if (PacketFilter.Lack is { } error) return DrainMessages.DrainFilterFailed(error);
        return vip.Settings.Scope is not null
            && Array.Exists(managed, other => other != vip && other.Settings.Address.Equals(vip.Settings.Address))
            ? DrainMessages.DrainAddressAmbiguous() : null;
    }

    // Advances and ends both draining and forwarding.
    private void AdvanceClients(ManagedAddress vip, MonotonicTime now)
    {
        if (vip.Left is { } left)
        {
            if (vip.Phase != AddressPhase.Draining) EndLeaving(vip, left, now);
            else if (now >= left.NextLook) Drain(vip, left, now);
        }

        if (vip.PassedOn is { } passed && now >= passed.NextLook) AdvanceForwarding(vip, passed, now);
    }

    private void Drain(ManagedAddress vip, DrainingClients left, MonotonicTime now)
    {
        left.NextLook = now + ObstacleCheckInterval;
        left.EndedBecause ??= FindObstacle(vip, left);
        if (left.EndedBecause is null && !left.IsSilent && (left.IsTaken || now - left.Since >= SilenceTimeout))
        {
            Silence(vip, left);
            left.NextCount = left.NextLook = now + LastArrival;
        }

        if (left.EndedBecause is null && now < left.NextCount) return;
        left.NextCount = now + CountPause;
        left.Count = CountClients(vip, left.To);
        left.HadAny |= left.Count > 0;
        if (outlets.IsLeaving()) left.Until = MonotonicTime.Min(left.Until, now + MaxShutdownDrain);
        var isOrphaned = !left.IsTaken && now - left.Since >= TakeoverTimeout;
        var isNeeded = left.EndedBecause is null
            && (left.Count > 0 || !left.IsSilent || ForwardsToThirdNode(vip, left));
        if (isNeeded && now < left.Until && !isOrphaned && resource.Find(vip) is not null)
        {
            RedirectLocalClients(vip, left);
            if (left.Count != left.Told.Count && (left.Told.Count == 0 || now - left.Told.At >= ProgressInterval))
                PostDrainProgress(vip, left, now);
            return;
        }

        lock (vip.Gate)
        {
            // Taken back at this very moment: then it stays.
            if (vip.Phase == AddressPhase.Draining) resource.Run(vip, OperationKind.Stop);
        }

        outlets.Changed();
        EndLeaving(vip, left, now);
    }

    // After two moves in a row the new owner forwards to this node, and this node to the first one.
    private static bool ForwardsToThirdNode(ManagedAddress vip, DrainingClients left) =>
        vip.PassedOn is { } passed && passed.Node != left.To;

    private Message? FindObstacle(ManagedAddress vip, DrainingClients left) => vip.IsDrainAbandoned
        ? DrainMessages.DrainPeerCannotForward(left.To)
        : outlets.FindObstacle(vip.Resource) switch
        {
            { IsCheck: true } check => DrainMessages.DrainCheckFailing(check.Id),
            { } needed => DrainMessages.DrainServiceStopped(needed.Id),
            null => null,
        };

    private void EndLeaving(ManagedAddress vip, DrainingClients left, MonotonicTime now)
    {
        vip.Left = null;
        RemoveRules(left);
        outlets.Post(new ClientsDraining(vip.Resource, drain: null));
        if (!left.HadAny) return;
        var took = now - left.Since;
        if (left is { EndedBecause: { } cause, Count: > 0 } && vip.Phase != AddressPhase.Held)
        {
            ReportDrain(vip, EventSeverity.Warning,
                DrainMessages.DrainAborted(vip.AddressText, took, left.Count, cause));
            return;
        }

        ReportDrain(vip, EventSeverity.Info, vip.Phase == AddressPhase.Held
            ? DrainMessages.DrainReverted(vip.AddressText, left.Count)
            : left.Count == 0 ? DrainMessages.DrainCompleted(vip.AddressText, took)
            : DrainMessages.DrainExpired(vip.AddressText, took, left.Count));
    }

    /// <summary>
    /// Counts the connections that can drain. Those of programs on the new owner cannot: the address becomes local
    /// there, so they are aborted while a reset still reaches them.
    /// </summary>
    private int CountClients(ManagedAddress vip, string to, uint states = ConnectionTable.Unfinished)
    {
        try
        {
            // A local client of a published port is translated before routing, and does not need the address.
            ReadConnections(vip, states, Numbers(routes.ListAddresses().Select(static own => own.Address)));
            if (connected.Count == 0 || vip.Link is not { } link) return connected.Count;
            var newOwner = Numbers(routes.ListAddressesOf(outlets.HardwareOf(to), link.Index));
            if (connected.RemoveWhere(connection => newOwner.Contains(connection.Client)) > 0)
            {
                connections!.Abort(
                    Numbers([vip.Settings.Address]), connection => newOwner.Contains(connection.Client), MaxCounted);
            }
        }
        catch (NetlinkException)
        {
            connected.Clear();
        }

        return connected.Count;
    }

    private void ReadConnections(
        ManagedAddress vip, uint states = ConnectionTable.Unfinished, HashSet<UInt128>? ignoredNatClients = null)
    {
        connected.Clear();
        try
        {
            (connections ??= new ConnectionTable()).Read(
                Numbers([vip.Settings.Address]), connected, MaxCounted, states, ignoredNatClients);
        }
        catch (NetlinkException)
        {
            // Nobody can say who is connected: the address moves as if nobody were.
            connected.Clear();
        }
    }

    private static HashSet<UInt128> Numbers(IEnumerable<IPAddress> addresses) =>
        [.. addresses.Select(static address => RawSocketAddress.AddressOf(address))];

    private void PostDrainProgress(ManagedAddress vip, DrainingClients left, MonotonicTime now)
    {
        left.Told = (left.Count, now);
        outlets.Post(new ClientsDraining(
            vip.Resource, new ClientDrain(left.Count, DateTimeOffset.UtcNow + (left.Until - now))));
    }

    private void ReportDrain(ManagedAddress vip, EventSeverity severity, Message message) =>
        outlets.Report(EventKind.ClientsDrained, severity, vip.Resource, message);

    // The agent ends: nobody would come back to it.
    private void ForgetClients()
    {
        foreach (var vip in managed)
        {
            if (vip.Phase == AddressPhase.Draining) resource.Run(vip, OperationKind.Stop);
            if (vip.PassedOn is not null) EndForwarding(vip);
            if (vip.Left is not { } left) continue;
            vip.Left = null;
            RemoveRules(left);
        }

        while (moves.TryDequeue(out var move)) move();
        connections?.Dispose();
    }
}
