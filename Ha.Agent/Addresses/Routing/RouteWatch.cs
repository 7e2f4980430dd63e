using Ha.Agent.Addresses.Vips;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Programs;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Routing;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Routing;

/// <summary>
/// Keeps BIRD configured, and watches whether this node can announce its routed virtual IPs. The daemon announces an
/// address by itself while the kernel has it, so the route ends with the lease.
/// </summary>
internal sealed class RouteWatch : IDisposable
{
    private static readonly TimeSpan SessionInterval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan StartInterval = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan InspectionInterval = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(5);

    private readonly NodeView view;
    private readonly VirtualIpKeeper keeper;
    private readonly OnDemandThread thread;
    private readonly BirdFiles files = new();
    private readonly AddedAddresses added = new();
    private readonly ConcurrentQueue<PendingStart> starts = new();
    private volatile ServiceFinding[] findings = [];
    private ServiceFinding[] suspected = [];
    private ActiveConfiguration? inspected;
    private NodeRouting? routing;
    private IRoutingDaemon? daemon;
    private MonotonicTime inspectAt;
    private bool? mustReload;

    public RouteWatch(NodeView view, VirtualIpKeeper keeper) =>
        (this.view, this.keeper, thread) = (view, keeper, new("bgp", Turn, view.Warn));

    public IEnumerable<ServiceFinding> Findings => findings;

    /// <summary>A generated file may be left from a configuration that this node had before its restart.</summary>
    public void Start()
    {
        if (view.Configuration().Bgp is not null || files.HasGeneratedFile) thread.Wake();
    }

    public void Configure(ActiveConfiguration configuration)
    {
        if (configuration.Bgp is not null || thread.IsStarted) thread.Wake();
    }

    /// <summary>Completes the start of an address that this node has just added.</summary>
    public void AwaitRoute(ManagedAddress vip, Action<OperationResult> done)
    {
        starts.Enqueue(new(vip, done, LoopClocks.Monotonic + StartTimeout));
        thread.Wake();
    }

    public void Dispose()
    {
        thread.Dispose();
        while (starts.TryDequeue(out var start))
            start.Done(new(OperationOutcome.Cancelled, "The agent is shutting down."));
    }

    private TimeSpan Turn()
    {
        var configuration = view.Configuration();
        var isDue = !ReferenceEquals(configuration, inspected) || LoopClocks.Monotonic >= inspectAt;
        if (isDue || daemon is null)
            (routing, daemon) = (NodeRouting.Of(configuration, view.Node), SessionReading.DaemonOfHost());
        var reading = routing is null ? null : SessionReading.Of(daemon, routing);
        SetConditions(reading, LoopClocks.Monotonic);
        CompleteStarts(reading);
        if (isDue)
        {
            (inspected, inspectAt) = (configuration, LoopClocks.Monotonic + InspectionInterval);
            // A problem counts at its second inspection, because a route and a session need a moment.
            ServiceFinding[] found = [.. ConfigureBird(), .. reading is null ? [] : Inspect(reading)];
            findings = [.. found.Where(one =>
                Array.Exists(suspected, earlier => (earlier.Kind, earlier.Resource) == (one.Kind, one.Resource)))];
            suspected = found;
        }

        return !starts.IsEmpty ? StartInterval : routing is null ? InspectionInterval : SessionInterval;
    }

    private void SetConditions(SessionReading? reading, MonotonicTime now)
    {
        var owned = keeper.Managed.Where(static vip => vip.IsServing).Select(static vip => vip.AddressText).ToHashSet();
        added.Update(reading?.Routing.Addresses ?? [], one => reading!.ConditionOf(one).IsNone, owned.Contains, now);
        foreach (var vip in keeper.Managed)
        {
            // The keeper can have an address before it is in the configuration of this reading.
            var isDue = vip.Settings.IsRouted && reading?.Routing.Addresses.Contains(vip.AddressText) == true
                && !added.AwaitsFirstSession(vip.AddressText, now);
            keeper.SetRouteCondition(vip, isDue ? reading!.ConditionOf(vip.AddressText) : WaitCondition.None);
        }
    }

    private void CompleteStarts(SessionReading? reading)
    {
        for (var left = starts.Count; left > 0 && starts.TryPeek(out var start); left--)
        {
            var obstacle = reading?.FindObstacle(start.Vip.AddressText);
            starts.TryDequeue(out _);
            if (obstacle is null) start.Done(OperationResult.Succeeded());
            else if (LoopClocks.Monotonic < start.Until) starts.Enqueue(start);
            else start.Done(OperationResult.Failed($"{NotAnnounced(start.Vip, obstacle).Text}."));
        }
    }

    private IEnumerable<ServiceFinding> ConfigureBird()
    {
        if (daemon is not BirdDaemon bird) yield break;
        // An earlier agent may have ended between writing and reloading.
        var problem = FileErrors.Catch(
            () => mustReload = files.Update(routing, view.Node) || (mustReload ?? files.IsOwn))?.Message;
        // A BIRD that does not respond has no session, which is reported instead.
        if (problem is null && mustReload == true)
            FileErrors.Ignore(() => mustReload = (problem = bird.Reload()) is not null);
        if (problem is null) yield break;
        yield return new(view.Node, view.Node, ServiceFinding.BirdNotConfigured,
            RoutingMessages.BirdNotConfigured(view.Node, problem).Text,
            RoutingMessages.RemedyCheckBird(view.Node).Text);
    }

    private IEnumerable<ServiceFinding> Inspect(SessionReading reading)
    {
        var remedy = RoutingMessages.RemedyInspectBgp(view.Node).Text;
        foreach (var vip in keeper.Managed.Where(vip => reading.Routing.Addresses.Contains(vip.AddressText)))
        {
            var obstacle = reading.FindObstacle(vip.AddressText);
            if (obstacle is not null && vip.IsServing)
            {
                yield return new(view.Node, vip.Resource, ServiceFinding.RouteNotAnnounced,
                    NotAnnounced(vip, obstacle).Text, remedy);
            }
            else if (obstacle is null && vip.Phase == AddressPhase.Absent)
            {
                yield return new(view.Node, vip.Resource, ServiceFinding.StaleRoute,
                    RoutingMessages.RouteWithoutAddress(view.Node, vip.AddressText, reading.Daemon.Name).Text,
                    RoutingMessages.RemedyWithdrawRoute(view.Node, reading.Daemon.Name).Text) { IsUrgent = true };
            }
        }

        if (reading.FindWithoutBfd() is [_, ..] unwatched)
        {
            yield return new(view.Node, view.Node, ServiceFinding.BfdDown,
                RoutingMessages.BfdDown(view.Node, unwatched, reading.Routing.HoldTime).Text,
                RoutingMessages.RemedyEnableBfd(view.Node).Text);
        }

        // A node without any session is reported as waiting.
        if (reading.Missing is [_, ..] missing && missing.Count < reading.Routing.Neighbors.Length)
        {
            yield return new(view.Node, view.Node, ServiceFinding.BgpSessionDown,
                RoutingMessages.BgpSessionsDown(view.Node, missing).Text, remedy);
        }
    }

    private Message NotAnnounced(ManagedAddress vip, Message obstacle) =>
        RoutingMessages.RouteNotAnnounced(view.Node, vip.AddressText, obstacle);

    private sealed record PendingStart(ManagedAddress Vip, Action<OperationResult> Done, MonotonicTime Until);
}
