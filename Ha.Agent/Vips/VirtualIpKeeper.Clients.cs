using System.Collections.Concurrent;
using System.Net.Sockets;
using Ha.Agent.Interop;
using Ha.Agent.Loop;
using Ha.Agent.Netlink;
using Ha.Agent.Programs;
using Ha.Core.Contracts;
using Ha.Core.Inputs;
using Ha.Core.Time;

namespace Ha.Agent.Vips;

/// <summary>
/// An address that moves while clients are connected: its former node goes on with them and takes no new ones, its new
/// node passes their packets there. Until the new one speaks up, the former answers as before: nobody finds the address
/// nowhere.
/// </summary>
internal sealed partial class VirtualIpKeeper
{
    private const int MostCounted = 65_536;
    private static readonly TimeSpan CountPause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan TellPause = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan PassedLookPause = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan LongestMoving = TimeSpan.FromMilliseconds(50);

    /// <summary>So long after the announcement nobody is on the way to the former node any more.</summary>
    private static readonly TimeSpan LastArrival = TimeSpan.FromMilliseconds(100);

    /// <summary>An address that nobody takes is given up.</summary>
    private static readonly TimeSpan TakerPatience = TimeSpan.FromSeconds(10);

    /// <summary>After so long a new holder that is not heard, because the link hides it, has the address all the same.
    /// </summary>
    private static readonly TimeSpan SilencePatience = TimeSpan.FromSeconds(2);

    /// <summary>Whoever stops this node waits for its clients for so long.</summary>
    private static readonly TimeSpan LongestFarewell = TimeSpan.FromSeconds(30);

    /// <summary>The other node has told of its clients by then.</summary>
    private static readonly TimeSpan NewsPatience = TimeSpan.FromSeconds(2);

    private readonly ConcurrentQueue<Action> moves = new();
    private readonly HashSet<ClientConnection> connected = [];
    private ConnectionTable? connections;

    /// <summary>Loop: another node takes an address; who is connected stays.</summary>
    /// <param name="vip">The address.</param>
    /// <param name="to">That node.</param>
    /// <param name="done">Called on the keeper's thread with the end of the stop.</param>
    public void LeaveClients(ManagedAddress vip, string to, Action<OperationResult> done) =>
        Move(() => done(Leave(vip, to)));

    /// <summary>Loop: takes an address; clients that another node has kept stay there.</summary>
    /// <param name="vip">The address.</param>
    /// <param name="from">That node.</param>
    /// <param name="done">Called on the keeper's thread with the end of the start.</param>
    public void PassOnThenStart(ManagedAddress vip, string from, Action<OperationResult> done) => Move(() =>
    {
        PassOn(vip, from);
        done(resource.Run(vip, OperationKind.Start));
    });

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
        var until = LoopClocks.Monotonic + LongestMoving;
        while (LoopClocks.Monotonic < until && moves.TryDequeue(out var move)) move();
        foreach (var vip in managed)
        {
            if (vip is { Left: null, PassedOn: null }) continue;
            var now = LoopClocks.Monotonic;
            if (now < until) AdvanceClients(vip, now);
        }
    }

    private OperationResult Leave(ManagedAddress vip, string to)
    {
        var now = LoopClocks.Monotonic;
        var count = CountClients(vip, ConnectionTable.Served);
        var lack = PacketFilter.Lack;
        if (count > 0 && lack is not null)
        {
            TellClients(vip, EventSeverity.Warning,
                $"{Clients(count)} of {vip.Settings.Address} cannot stay connected while it moves to {to}: {lack}");
        }

        lock (vip.Gate)
        {
            // Where the service runs on, the next client may come before the other node has the address.
            var mayCome = vip.WaitsFor is "" && outlets.IsServedOn(vip.Resource);
            if (lack is not null || (count == 0 && !mayCome)
                || vip is not { Phase: AddressPhase.Held, Lost: null, AwayFor: null, Link.IsShared: true })
                return resource.Run(vip, OperationKind.Stop);
            resource.LeaveBehind(vip);
            vip.Left = new LeftClients(to, now, now + vip.Settings.Drain)
            {
                Count = count, HadAny = count > 0, NextLook = now + CountPause,
            };
        }

        TellEngine(vip, vip.Left, now);
        if (count > 0)
        {
            TellClients(vip, EventSeverity.Info, $"{vip.Settings.Address} moves to {to}; {Clients(count)} "
                + $"stay{(count == 1 ? "s" : "")} connected here for up to {vip.Settings.Drain.TotalSeconds:0} s");
        }

        return OperationResult.Succeeded();
    }

    private void PassOn(ManagedAddress vip, string from)
    {
        if (resource.PlaceAnew(vip).Link is not { IsShared: true } link) return;
        outlets.Comes(vip.Settings.Address, link.Index);
        var hardware = outlets.HardwareOf(from);
        var seen = vip.Told?.Hardware;
        // Of several interfaces it is the one that answers for the address.
        var other = seen is { Length: > 0 } && hardware.Contains(seen) ? seen : hardware is [var only] ? only : null;
        if (vip.Left is null) connected.Clear();
        else CountClients(vip);
        var problem = other is null ? $"it is not known by which interface {from} has the address"
            : paths.PassOn(vip.Settings.Address, link, other, connected, vip.Settings.Drain);
        var now = LoopClocks.Monotonic;
        if (problem is null) vip.PassedOn = new PassedOn(from, now, now + vip.Settings.Drain + TakerPatience);
        else
        {
            TellClients(vip, EventSeverity.Warning,
                $"clients that are connected to {vip.Settings.Address} on {from} are cut off: {problem}");
        }
    }

    // All that was begun by the two above comes to its end here.
    private void AdvanceClients(ManagedAddress vip, MonotonicTime now)
    {
        if (vip.Left is { } left)
        {
            if (vip.Phase != AddressPhase.Draining) EndLeaving(vip, left, now);
            else if (now >= left.NextLook) Drain(vip, left, now);
        }

        if (vip.PassedOn is { } passed && now >= passed.NextLook)
        {
            passed.NextLook = now + PassedLookPause;
            var isOver = now >= passed.Until || vip is { Phase: not (AddressPhase.Held or AddressPhase.Draining) }
                || (now - passed.Since >= NewsPatience && !outlets.HasClients(passed.Node, vip.Resource))
                || outlets.IsGone(passed.Node);
            if (!isOver) return;
            // Whoever is connected to a node that is gone gets a reset from this one.
            paths.EndPassing(vip.Settings.Address);
            vip.PassedOn = null;
        }
    }

    private void Drain(ManagedAddress vip, LeftClients left, MonotonicTime now)
    {
        if (!left.IsSilent && (left.IsTaken || now - left.Since >= SilencePatience))
        {
            var own = routes.ListAddresses().Find(one => one.InterfaceIndex == vip.Link!.Index
                && one.Address is { AddressFamily: AddressFamily.InterNetworkV6, IsIPv6LinkLocal: true });
            left.IsSilent = true;
            if (paths.Silence(vip.Settings.Address, own?.Address) is { } problem)
            {
                TellClients(vip, EventSeverity.Warning, $"clients of {vip.Settings.Address} are cut off: {problem}");
                left.Until = now;
            }
            else
            {
                left.NextLook = now + LastArrival;
                return;
            }
        }

        left.NextLook = now + CountPause;
        left.Count = CountClients(vip);
        left.HadAny |= left.Count > 0;
        if (outlets.IsLeaving()) left.Until = MonotonicTime.Min(left.Until, now + LongestFarewell);
        var isOrphaned = !left.IsTaken && now - left.Since >= TakerPatience;
        var isNeeded = left.Count > 0 || !left.IsSilent;
        if (isNeeded && now < left.Until && !isOrphaned && resource.Find(vip.Settings.Address) is not null)
        {
            if (left.Count != left.Told.Count && (left.Told.Count == 0 || now - left.Told.At >= TellPause))
                TellEngine(vip, left, now);
            return;
        }

        lock (vip.Gate)
        {
            // Taken back at this very moment: then it stays.
            if (vip.Phase == AddressPhase.Draining) resource.Run(vip, OperationKind.Stop);
        }

        EndLeaving(vip, left, now);
    }

    private void EndLeaving(ManagedAddress vip, LeftClients left, MonotonicTime now)
    {
        if (left.IsSilent) paths.EndSilence(vip.Settings.Address);
        vip.Left = null;
        outlets.Post(new ClientsDraining(vip.Resource, drain: null));
        if (!left.HadAny) return;
        var took = (now - left.Since).TotalSeconds;
        TellClients(vip, EventSeverity.Info, vip.Phase == AddressPhase.Held
            ? $"{vip.Settings.Address} is back: its {Clients(left.Count)} stayed"
            : left.Count == 0 ? $"the last client that {vip.Settings.Address} had left here is gone after {took:0} s"
            : $"{Clients(left.Count)} of {vip.Settings.Address} cut off after {took:0} s");
    }

    private int CountClients(ManagedAddress vip, uint states = ConnectionTable.Unfinished)
    {
        connected.Clear();
        try
        {
            (connections ??= new ConnectionTable()).Read(
                new HashSet<UInt128> { RawSocketAddress.AddressOf(vip.Settings.Address) }, connected, MostCounted,
                states);
        }
        catch (NetlinkException)
        {
            // Nobody can say who is connected: the address moves as if nobody were.
            connected.Clear();
        }

        return connected.Count;
    }

    private static string Clients(int count) => count == 1 ? "1 client" : $"{count} clients";

    private void TellEngine(ManagedAddress vip, LeftClients left, MonotonicTime now)
    {
        left.Told = (left.Count, now);
        outlets.Post(new ClientsDraining(
            vip.Resource, new ClientDrain(left.Count, DateTimeOffset.UtcNow + (left.Until - now))));
    }

    private void TellClients(ManagedAddress vip, EventSeverity severity, string sentence) =>
        outlets.Report(EventKind.ClientsDrained, severity, vip.Resource, sentence);

    // The agent ends: nobody would come back to it.
    private void ForgetClients()
    {
        foreach (var vip in managed)
        {
            if (vip.Phase == AddressPhase.Draining) resource.Run(vip, OperationKind.Stop);
            if (vip.Left is { IsSilent: true }) paths.EndSilence(vip.Settings.Address);
            if (vip.PassedOn is not null) paths.EndPassing(vip.Settings.Address);
        }

        while (moves.TryDequeue(out var move)) move();
        connections?.Dispose();
    }
}
