using Ha.Agent.Addresses.Vips;
using Ha.Agent.Checks;
using Ha.Agent.Forwarding.Mirroring;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using Ha.Core.Primitives;

namespace Ha.Agent.Forwarding;

/// <summary>
/// The thread that turns the servers' health into the kernel's rules. Every node does so all the time, so a failover
/// moves only the virtual IP.
/// </summary>
internal sealed class Forwarder : IDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500), CountInterval = TimeSpan.FromSeconds(1);

    private readonly NodeView view;
    private readonly string directory;
    private readonly VirtualIpKeeper keeper;
    private readonly HaproxyInstances haproxies;
    private readonly Action changed;
    private readonly OnDemandThread thread;
    private readonly DatagramChecks checks;
    private readonly ForwardedTraffic traffic = new();
    private readonly ForwardProbes probes = new();
    private readonly CleanupDetector cleanups = new();
    private readonly ForwardingFindings findings;
    private readonly ConcurrentQueue<uint> followed = new();
    private volatile Situation? situation;
    private Host? host;
    private HashSet<UInt128> judged = [];
    private MonotonicTime countAt;

    /// <param name="changed">Called when <see cref="Local"/> may have changed.</param>
    public Forwarder(NodeView view, string runtimeDirectory, VirtualIpKeeper keeper, HaproxyInstances haproxies,
        CheckKinds kinds, Action changed)
    {
        (this.view, this.keeper, this.haproxies, this.changed) = (view, keeper, haproxies, changed);
        directory = Path.Join(runtimeDirectory, "forwarding");
        thread = new("forwarding", Turn, view.Warn);
        (checks, findings) = (new(kinds.Of, thread.Wake), new(view.Node));
        keeper.Repairs.ForwardingDamaged = thread.Wake;
    }

    public required HeartbeatEntries Heartbeats { get; init; }

    /// <summary>The peers' own addresses on the link of a virtual IP.</summary>
    public required Func<IPAddress, IEnumerable<IPAddress>> PeersOf { get; init; }

    public ImmutableArray<ServiceFinding> Findings { get; private set; } = [];

    /// <summary>Any thread; null without a forwarded service.</summary>
    public LocalFlows? Local => situation is not var (addresses, known) ? null : known with
    {
        Owned = Owned(addresses, known.HostAddresses), IsReady = known.IsReady && followed.IsEmpty,
    };

    /// <summary>Also removes what an earlier agent has left.</summary>
    public void Start()
    {
        if (!view.Configuration().Forwarded.IsEmpty || Directory.Exists(directory)) thread.Wake();
        else keeper.Tables.Forget(KeptTables.Forwarded);
    }

    public void Wake() => thread.Wake();

    /// <summary>Any thread: a peer has this server in use.</summary>
    public void Follow(uint id)
    {
        if (followed.Count < ushort.MaxValue) followed.Enqueue(id);
        thread.Wake();
    }

    /// <summary>Any thread: adds the results of checks, the traffic, and a frontend for each listener.</summary>
    public HaproxyStatus Complete(HaproxyStatus status)
    {
        foreach (var service in view.Configuration().Forwarded.Where(service => service.Haproxy == status.Resource))
        {
            if (status.Backends.FirstOrDefault(backend => backend.Name == service.Backend) is not { } idle) continue;
            var busy = traffic.AddTo(checks.AddTo(idle, service), service, status.Process?.Pid ?? 0);
            var frontends = service.Listeners.Select((listener, index) => new HaproxyFrontend(
                ProxyNames.FrontendOf(listener), "forward", "OPEN", index == 0 ? busy.Traffic : idle.Traffic));
            status = status with
            {
                Backends = status.Backends.Replace(idle, busy),
                Frontends = [.. status.Frontends.ExceptBy(
                    ProxyNames.Frontends(service.Definition), static probed => probed.Name), .. frontends],
            };
        }

        return status;
    }

    /// <summary>After a graceful shutdown: restores the host, unless maintenance mode has left clients here.</summary>
    public void Leave()
    {
        thread.Dispose();
        if (host is not null && Local is not { Owned.Count: > 0 })
            new DefectGuard("The rules of the forwarded services were not removed", view.Warn).Run(host.Rules.Remove);
    }

    public void Dispose()
    {
        thread.Dispose();
        checks.Dispose();
        host?.Dispose();
    }

    private static UInt128 AddressOf(ServiceListener listener) =>
        RawSocketAddress.AddressOf(IPAddress.Parse(listener.Address.Host));

    // Until a new agent has probed an address, the kernel knows whether it is here.
    private HashSet<UInt128> Owned(HashSet<UInt128> addresses, HashSet<UInt128> present)
    {
        HashSet<UInt128> owned = [.. addresses.Where(present.Contains)];
        foreach (var vip in keeper.Managed.OrderBy(static vip => vip.Phase == AddressPhase.Held))
        {
            var address = RawSocketAddress.AddressOf(vip.Settings.Address);
            if (vip.Phase == AddressPhase.Held && addresses.Contains(address)) owned.Add(address);
            else if (vip.Phase != AddressPhase.Unknown) owned.Remove(address);
        }

        return owned;
    }

    private TimeSpan Turn()
    {
        var (services, now) = (view.Configuration().Forwarded, LoopClocks.Monotonic);
        var next = checks.Advance(services, now);
        if (services.IsEmpty && host is null && !Directory.Exists(directory)) return TimeSpan.FromHours(1);
        host ??= new(Directory.CreateDirectory(directory).FullName, keeper.Tables,
            () => view.Report(EventKind.NetworkChanged, EventSeverity.Info, view.Node,
                ForwardingMessages.ForwardingRulesRestored(view.Node)),
            () => view.Report(EventKind.ConfigurationWarning, EventSeverity.Warning, view.Node,
                ForwardingMessages.ForwardingWithoutTimeouts(view.Node)));
        if (services.IsEmpty) return Retire(host, now);
        Forward(host, services, now);
        if (host.Rules.Error is null) Heartbeats.Advance(now);
        return MonotonicTime.Min(next, host.Census.SendResets(now), now + LoopClocks.UntilPoll(Interval)) - now;
    }

    private TimeSpan Retire(Host leaving, MonotonicTime now)
    {
        if (Directory.Exists(directory))
        {
            (situation, Findings) = (null, []);
            changed();
            leaving.Rules.Remove();
            leaving.Census.Run([], ImmutableHashSet<UInt128>.Empty, afterChange: true, now);
            ReportResets(leaving.Census);
            Directory.Delete(directory, recursive: true);
        }

        if (leaving.Census.SendResets(now) is var next && next != MonotonicTime.Never) return next - now;
        leaving.Dispose();
        host = null;
        return TimeSpan.Zero;
    }

    private void Forward(Host kernel, ImmutableArray<ForwardedService> services, MonotonicTime now)
    {
        var (present, adopted) = (kernel.Routes.ListAddresses(), followed.ToArray());
        HashSet<UInt128> addresses = [.. services.SelectMany(static service => service.Listeners).Select(AddressOf)];
        HashSet<UInt128> own = [.. present.Select(static one => RawSocketAddress.AddressOf(one.Address))];
        var (owned, selection) = (Owned(addresses, own), kernel.Choices.Selection);
        selection.LosesChecks = ConntrackUsage.Read().Reaches(percent: 99);
        bool Decides(ForwardedService service) => owned.Contains(AddressOf(service.Listeners[0]));
        foreach (var service in services.Where(service => !Decides(service)))
            Array.ForEach(adopted, id => selection.Use(service, id));
        List<SelectedServers> selected =
            [.. services.Select(service => selection.Select(service, StatesOf(service), Decides(service)))];
        var byServer = services.SelectMany(static service => service.Servers,
            static (service, server) => KeyValuePair.Create(server.Id, service)).ToDictionary();
        Directory.CreateDirectory(directory);
        kernel.Choices.Save(byServer.Keys);
        var hasChanged = kernel.Rules.Apply(selected, LinksOf(kernel.Routes, present), now);
        if (hasChanged) keeper.Changed();
        situation = new(addresses, new(owned, own, byServer)
        {
            IsReady = kernel.Rules.Error is null,
            InUse = [.. selection.InUse.Select(id => (id, AddressOf(byServer[id].Listeners[0])))],
        });
        foreach (var _ in adopted) followed.TryDequeue(out var _);
        changed();
        Observe(kernel, services, selected, owned, own, hasChanged || !owned.SetEquals(judged));
    }

    private void Observe(Host kernel, ImmutableArray<ForwardedService> services, List<SelectedServers> selected,
        HashSet<UInt128> owned, HashSet<UInt128> own, bool hasChanged)
    {
        var (rules, now) = (kernel.Rules, LoopClocks.Monotonic);
        var serving = selected.FindAll(one => one.Service.Listeners.Select(AddressOf).Any(owned.Contains));
        if (rules.Error is null && (hasChanged || now >= countAt))
        {
            var (counters, ways) = (rules.ReadCounters(), ForwardProbe.Of(selected));
            probes.Read(ways, counters, now);
            probes.Send(ways, PeersOf);
            findings.Read(serving, new(now, DateTimeOffset.UtcNow, traffic.Read(services, counters, now),
                probes.Pass, service => kernel.Census.KnowsAny(rules.ReadArrivals(service), own),
                new(() => rules.ReadFirewallRevision(keeper.Host.RuleChanges))));
            if (view.Cluster() is { } cluster && cleanups.HasNew(cluster)) findings.ForgetLostReplies();
            checks.ReadRejections(counters, now);
            countAt = now + CountInterval;
        }

        if (rules.Error is null && (hasChanged || now >= kernel.Census.Next))
        {
            kernel.Census.Run(selected, owned, hasChanged, now);
            ReportResets(kernel.Census);
            traffic.SetOpen(kernel.Census.Open, selected);
            judged = owned;
        }

        Findings = [.. findings.Find(serving, rules.Error, probes.Dropped, kernel.Census.Open)];
    }

    // A standby deletes only its copies.
    private void ReportResets(FlowCensus census)
    {
        if (census.Withdrawn.Count(judged.Contains) is > 0 and var count)
        {
            view.Report(EventKind.ClientsTold, EventSeverity.Info, view.Node,
                ForwardingMessages.ForwardingEnded(view.Node, count));
        }
    }

    // A virtual IP may be the only address of its interface.
    private IEnumerable<NetworkInterface> LinksOf(RouteSocket routes, List<InterfaceAddress> present) => present
        .Where(static own => own.Address.AddressFamily == AddressFamily.InterNetwork)
        .Select(static own => own.InterfaceIndex).Union(keeper.Managed.Select(static vip => vip.PlaceIndex))
        .Where(static index => index > 0).Order().Select(routes.FindInterface).OfType<NetworkInterface>()
        .Where(static link => !link.IsLoopback);

    private HaproxyBackend? StatesOf(ForwardedService service) =>
        StatusText.Backends(haproxies.Query(service.Haproxy, $"show stat {service.Backend} 6 -1")?.Text ?? "")
            is [var backend] ? checks.AddTo(backend, service) : null;

    /// <param name="Addresses">The virtual IPs of the forwarded services.</param>
    private sealed record Situation(HashSet<UInt128> Addresses, LocalFlows Flows);

    /// <summary>What exists only while the cluster has a forwarded service.</summary>
    private sealed class Host(string directory, KeptTables tables, Action restored, Action degraded) : IDisposable
    {
        public SelectionFile Choices { get; } = new(Path.Join(directory, "servers"));

        public KernelRules Rules { get; } = new(new(Path.Join(directory, "settings")), tables, restored, degraded);

        public FlowCensus Census { get; } = new();

        public RouteSocket Routes { get; } = new();

        public void Dispose()
        {
            Rules.Dispose();
            Census.Dispose();
            Routes.Dispose();
        }
    }
}
