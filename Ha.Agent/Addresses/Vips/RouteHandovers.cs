using Ha.Agent.Linux.Netlink;
using Ha.Agent.Linux.Programs;
using Ha.Agent.Node.Loop;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Vips;

/// <summary>
/// The former owner's side of a planned move of a routed address. It accepts clients for as long as the network may
/// still send them here (docs/internals/virtual-ip-takeover.md#routed-addresses). Belongs to the keeper's thread.
/// </summary>
internal sealed class RouteHandovers(KeeperCallbacks callbacks, RouteSocket routes, VirtualIpResource resource)
{
    /// <summary>The time that routers get to learn an announcement, and later the withdrawal.</summary>
    private static readonly TimeSpan Convergence = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    private readonly Dictionary<ManagedAddress, Handover> leaving = [];

    private enum Step
    {
        AwaitingSuccessor,
        AnnouncedByBoth,
        Withdrawn,
    }

    public MonotonicTime Next { get; private set; } = MonotonicTime.Never;

    public OperationResult Begin(ManagedAddress vip)
    {
        lock (vip.Gate)
        {
            // Without a BGP session, no client arrives here.
            if (vip is not { IsServing: true, WaitsFor.IsNone: true }) return resource.Run(vip, OperationKind.Stop);
            resource.LeaveBehind(vip);
        }

        var (now, limit) = (LoopClocks.Monotonic, ConnectionDrains.TakeoverTimeout + vip.Settings.Drain);
        (leaving[vip], Next) = (new(now, now + limit), now);
        callbacks.Post(new ClientsDraining(vip.Resource, new ClientDrain(0, DateTimeOffset.UtcNow + limit)));
        return OperationResult.Succeeded();
    }

    public void Advance(MonotonicTime now)
    {
        if (now < Next) return;
        foreach (var (vip, handover) in leaving.ToList())
        {
            if (vip.Phase != AddressPhase.Draining) End(vip);
            else if (handover.Step == Step.AwaitingSuccessor) AwaitSuccessor(vip, handover, now);
            else if (now >= handover.Until && handover.Step == Step.AnnouncedByBoth) Withdraw(vip, handover, now);
            else if (now >= handover.Until) End(vip);
        }

        Next = leaving.Count == 0 ? MonotonicTime.Never : now + PollInterval;
    }

    public void EndAll()
    {
        foreach (var vip in leaving.Keys.ToList()) End(vip);
    }

    private void AwaitSuccessor(ManagedAddress vip, Handover handover, MonotonicTime now)
    {
        var (hasSuccessor, waited) = (callbacks.Peers.RunsElsewhere(vip.Resource), now - handover.Since);
        if (hasSuccessor && !callbacks.IsRoutedHere(vip.AddressText))
            (handover.Step, handover.Until) = (Step.AnnouncedByBoth, now + Convergence);
        else if (now >= handover.Until || (waited >= ConnectionDrains.TakeoverTimeout && !hasSuccessor)
            || (waited >= ConnectionDrains.MaxShutdownDrain && callbacks.Peers.IsLeaving()))
            End(vip);
    }

    private void Withdraw(ManagedAddress vip, Handover handover, MonotonicTime now)
    {
        lock (vip.Gate)
        {
            if (vip.Phase != AddressPhase.Draining) return;
            // If this fails, a client that arrives during the withdrawal repeats its SYN.
            _ = routes.AddLocalRoute(vip.Settings.Address);
            vip.Renewal = null;
            vip.Renewed(now);
            resource.Remove(vip);
        }

        (handover.Step, handover.Until) = (Step.Withdrawn, now + Convergence);
    }

    private void End(ManagedAddress vip)
    {
        lock (vip.Gate)
        {
            // If it has come back, it stays.
            if (vip.Phase == AddressPhase.Draining) resource.Run(vip, OperationKind.Stop);
        }

        _ = routes.RemoveLocalRoute(vip.Settings.Address);
        leaving.Remove(vip);
        callbacks.Post(new ClientsDraining(vip.Resource, drain: null));
        callbacks.Changed();
    }

    private sealed class Handover(MonotonicTime since, MonotonicTime until)
    {
        public MonotonicTime Since { get; } = since;

        /// <summary>The latest end of the current step.</summary>
        public MonotonicTime Until { get; set; } = until;

        public Step Step { get; set; }
    }
}
