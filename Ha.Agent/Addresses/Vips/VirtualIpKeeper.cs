using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Linux.Programs;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Vips;

/// <summary>
/// The thread that maintains this node's virtual IPs: leases, link changes, conflicts and drains. The kernel's network
/// tables have one lock for the whole machine, and waiting for it here keeps the heartbeat loop responsive.
/// </summary>
internal sealed class VirtualIpKeeper : IDisposable
{
    private static readonly TimeSpan MaxMoveTime = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan MaxSleep = TimeSpan.FromSeconds(1);

    private readonly KeeperCallbacks callbacks;
    private readonly RouteSocket routes = new();
    private readonly FrameSocket frames;
    private readonly ArpAnnouncer announcer;
    private readonly ImmutableArray<string> media;
    private readonly HostReader reader;
    private readonly NeighbourWatch neighbours = new();
    private readonly VirtualIpResource resource;
    private readonly ConflictProbes probes;
    private readonly InterfaceWatch interfaces;
    private readonly UnresolvedNeighbours awaited;
    private readonly HealAnnouncements heals;
    private readonly ReturningAddresses returning;
    private readonly DroppedRoutes droppedRoutes;
    private readonly EventRateLimit rateLimit = new();
    private readonly ManagedAddresses addresses = new();
    private readonly AddressGate gate;
    private readonly AddressLeases leases;
    private readonly AddressLinks links;
    private readonly OwnerDiscovery owners;
    private readonly RouterUpdates routers;
    private readonly AddressDefence defence;
    private readonly ClientConnections connections;
    private readonly ConnectionForwarding forwarding;
    private readonly PreparedForwarding prepared;
    private readonly ConnectionDrains drains;
    private readonly RouteHandovers handovers;
    private readonly ConcurrentQueue<Action> moves = new();
    private readonly List<NeighbourClaim> claims = [];
    private readonly Microsoft.Win32.SafeHandles.SafeFileHandle wake = LoopCalls.NewEvent();
    private readonly Thread thread;
    private HostState observed;
    private LeaseExtension? extension;
    private volatile bool leaving;
    private volatile bool closed;

    /// <summary>Starts the thread, on the calling thread's network.</summary>
    /// <param name="mediaInterfaces">The interface of each medium in the order of ha.cf; empty for a serial line.
    /// </param>
    /// <param name="prepareThread">Called on the thread first: its scheduling.</param>
    /// <exception cref="NetlinkException">The kernel refuses a socket.</exception>
    public VirtualIpKeeper(
        ArpAnnouncer announcer, IEnumerable<string> mediaInterfaces, KeeperCallbacks callbacks,
        Action? prepareThread = null)
    {
        (this.callbacks, this.announcer, media) = (callbacks, announcer, [.. mediaInterfaces]);
        reader = new(routes, KeptTables.IsOwn, host => HostRepairs.SettingsOf(addresses.All, callbacks.Paths, host));
        observed = reader.State;
        frames = new("address probes", announcer.Budget);
        resource = CreateResource(routes);
        probes = new ConflictProbes(resource, frames, callbacks.Peers.NodeOf);
        gate = new AddressGate(callbacks, new("the gate"));
        leases = new AddressLeases(addresses, callbacks, routes, resource, rateLimit, gate);
        links = new AddressLinks(addresses, callbacks, resource, rateLimit);
        owners = new OwnerDiscovery(addresses, callbacks, routes, frames, resource);
        routers = new RouterUpdates(callbacks, routes, frames);
        defence = new AddressDefence(addresses, callbacks, routes, frames, rateLimit);
        connections = new ClientConnections(callbacks, routes);
        var events = new DrainEvents(callbacks, rateLimit);
        forwarding = new ConnectionForwarding(callbacks, routes, resource, connections, events);
        prepared = new PreparedForwarding(callbacks, forwarding);
        var filter = new DrainFilter(addresses, callbacks, routes, forwarding, events);
        drains = new ConnectionDrains(addresses, callbacks, resource, connections, forwarding, filter, events);
        handovers = new RouteHandovers(callbacks, routes, resource);
        Duplicates = new DuplicateDetector(callbacks, defence.ProbeForDuplicates, defence.IsLocalHardware);
        interfaces = new InterfaceWatch(observed, media, callbacks, routes);
        heals = new HealAnnouncements(callbacks.Peers.Cluster);
        returning = new ReturningAddresses(callbacks.Paths, routes);
        Repairs = new HostRepairs(addresses, callbacks.Paths, reader, leases, filter, returning);
        droppedRoutes = new DroppedRoutes(addresses, routes);
        awaited = new UnresolvedNeighbours(routes, frames);
        thread = new Thread(() =>
        {
            prepareThread?.Invoke();
            Run();
        })
        { IsBackground = true, Name = "vip keeper" };
        thread.Start();
    }

    public IReadOnlyList<ManagedAddress> Managed => addresses.All;

    public DuplicateDetector Duplicates { get; }

    /// <summary>May be read on any thread.</summary>
    public HostState Host => reader.State;

    public KeptTables Tables => callbacks.Paths.Kept;

    public HostRepairs Repairs { get; }

    /// <param name="socket">Belongs to the thread that will run the operations.</param>
    public VirtualIpResource CreateResource(RouteSocket socket) =>
        new(socket, announcer) { Host = () => reader.State, Media = media };

    /// <summary>Loop: these are all virtual IPs from now on.</summary>
    public void Manage(ManagedAddress[] all) => addresses.All = all;

    /// <summary>Loop: continues the drain that the previous agent has left, before the address is managed.</summary>
    /// <param name="loops">The loop's own access to the kernel.</param>
    public void Inherit(ManagedAddress vip, VirtualIpResource loops) => drains.Inherit(vip, loops);

    /// <summary>Loop: these virtual IPs are removed if they appear without a start.</summary>
    public void Guard(ImmutableArray<string> resources)
    {
        addresses.Guarded = [.. resources];
        Changed();
    }

    /// <summary>Loop: operates the gate. Its table may be replaced once it is free.</summary>
    public void Obey(SetGate order)
    {
        gate.Obey(order);
        if (order.Order == GateOrder.Free) LoopCalls.Signal(wake);
    }

    /// <summary>Loop: a virtual IP was claimed, given back or reconfigured.</summary>
    public void Changed()
    {
        LoopCalls.Signal(wake);
        callbacks.Changed();
    }

    /// <summary>Loop: a partition has healed, so the addresses that stay here are announced again.</summary>
    public void NoteHeal()
    {
        heals.NoteHeal();
        LoopCalls.Signal(wake);
    }

    /// <summary>Loop: probes for another owner, and then starts the address.</summary>
    /// <param name="done">Called on the keeper's thread.</param>
    public void ProbeThenStart(ManagedAddress vip, Action<OperationResult> done)
    {
        probes.Begin(vip, result =>
        {
            done(result);
            callbacks.Changed();
        });
        Changed();
    }

    public void Dispose()
    {
        if (closed) return;
        closed = true;
        Changed();
        thread.Join();
        connections.Dispose();
        probes.Dispose();
        neighbours.Dispose();
        reader.Dispose();
        callbacks.Paths.Dispose();
        gate.Dispose();
        frames.Dispose();
        routes.Dispose();
        wake.Dispose();
    }

    /// <summary>Renews each lease once for longer, and waits until that is done.</summary>
    /// <param name="hold">How long no usual renewal shortens it again.</param>
    public void ExtendLeases(TimeSpan extra, TimeSpan hold)
    {
        var request = new LeaseExtension(extra, LoopClocks.Monotonic + hold);
        Volatile.Write(ref extension, request);
        LoopCalls.Signal(wake);
        SpinWait.SpinUntil(() => !ReferenceEquals(Volatile.Read(ref extension), request), hold);
    }

    /// <summary>Ends the keeper, and makes the owned addresses permanent.</summary>
    public void LeaveHeld()
    {
        leaving = true;
        Dispose();
    }

    /// <summary>Loop: stops an address for a move to another node, and drains its connections.</summary>
    /// <param name="done">Called on the keeper's thread.</param>
    public void LeaveClients(ManagedAddress vip, string to, bool isUnplanned, Action<OperationResult> done) =>
        Move(() => done(vip.Settings.IsRouted ? handovers.Begin(vip) : drains.Leave(vip, to, isUnplanned)));

    /// <summary>Loop: starts an address, and forwards older connections to its former owner.</summary>
    /// <param name="done">Called on the keeper's thread.</param>
    public void PassOnThenStart(ManagedAddress vip, string from, Action<OperationResult> done) => Move(() =>
    {
        forwarding.PassOn(vip, from);
        done(resource.Run(vip, OperationKind.Start));
    });

    /// <summary>Loop: the same for a silent owner, whose connections must not be reset.</summary>
    /// <param name="done">Called on the keeper's thread.</param>
    public void TakeEarly(ManagedAddress vip, string from, Action<OperationResult> done) => Move(() => done(
        !prepared.TryBegin(vip, from) && forwarding.TryBegin(vip, from, isEarly: true) is { } problem
            ? OperationResult.Failed(problem.Text) : resource.Run(vip, OperationKind.Start)));

    /// <summary>Runs an operation that may take too long for the loop.</summary>
    /// <param name="done">Called on the keeper's thread.</param>
    public void Run(ManagedAddress vip, OperationKind kind, Action<OperationResult> done) =>
        Move(() => done(resource.Run(vip, kind)));

    /// <summary>Announces the addresses again, at most ten times a second.</summary>
    public void Announce(List<ManagedAddress> vips)
    {
        foreach (var vip in vips) vip.AnnounceAt = vip.AnnouncedAt + TimeSpan.FromMilliseconds(100);
        LoopCalls.Signal(wake);
    }

    /// <summary>Any thread: sets what keeps this node from announcing a routed address.</summary>
    public void SetRouteCondition(ManagedAddress vip, WaitCondition condition)
    {
        if (vip.RouteCondition == condition) return;
        lock (vip.Gate) (vip.RouteCondition, vip.CheckAt) = (condition, default);
        LoopCalls.Signal(wake);
    }

    /// <summary>Sends one frame from each virtual MAC address of these, so that switches learn this port.</summary>
    public void ClaimVirtualMacs(List<ManagedAddress> vips)
    {
        foreach (var vip in vips.Where(static vip => vip.Settings.Mac is not null)
            .DistinctBy(static vip => vip.Settings.Mac))
        {
            vip.DefendAt = default;
            LoopCalls.Signal(wake);
        }
    }

    private void Move(Action move)
    {
        moves.Enqueue(() =>
        {
            move();
            callbacks.Changed();
        });
        LoopCalls.Signal(wake);
    }

    // Each may wait for the packet filter, and hundreds may move at once: what is left waits until leases are renewed.
    private void MoveAddresses()
    {
        var until = LoopClocks.Monotonic + MaxMoveTime;
        while (LoopClocks.Monotonic < until && moves.TryDequeue(out var move)) move();
        foreach (var vip in addresses.All)
        {
            if (vip is { Left: null, PassedOn: null, LostDrainer: null }) continue;
            var now = LoopClocks.Monotonic;
            if (now < until) drains.AdvanceClients(vip, now);
        }
    }

    private void ReadNeighbourClaims()
    {
        var listen = probes.Any || Array.Exists(addresses.All, vip => vip.Phase != AddressPhase.Unknown);
        if (!listen)
        {
            neighbours.Close();
            return;
        }

        neighbours.Open();
        claims.Clear();
        neighbours.Read(addresses.IsManaged, claims, defence.NoteReply);
        foreach (var claim in claims)
        {
            if (probes.TakeClaim(claim)) continue;
            foreach (var vip in addresses.All)
            {
                if (vip.Settings.Address.Equals(claim.Address)) Duplicates.Observe(vip, claim);
            }

            // A response to this node's probe misleads no client, so it needs no defence.
            if (claim.Kind != ClaimKind.Response) defence.NoteConflict(claim);
            owners.NoteHolder(claim);
        }
    }

    private void Run()
    {
        Span<PollEntry> waits = stackalloc PollEntry[5];
        while (!closed)
        {
            waits[0] = new PollEntry { Descriptor = (int)wake.DangerousGetHandle(), Events = Libc.PollIn };
            waits[1] = new PollEntry { Descriptor = reader.Descriptors.Network, Events = Libc.PollIn };
            waits[2] = new PollEntry { Descriptor = neighbours.Arp, Events = Libc.PollIn };
            waits[3] = new PollEntry { Descriptor = neighbours.Discovery, Events = Libc.PollIn };
            waits[4] = new PollEntry { Descriptor = reader.Descriptors.Rules, Events = Libc.PollIn };
            var now = LoopClocks.Monotonic;
            LoopCalls.Poll(waits, MonotonicTime.Min(NextDeadline(), now + MaxSleep) - now);
            if (waits[0].Returned != 0) LoopCalls.Clear(wake);
            try
            {
                Turn();
            }
            catch (NetlinkException failure)
            {
                ReportUnreadable(failure);
            }
        }

        prepared.KeepOnly([]);
        handovers.EndAll();
        drains.ForgetClients(leavesAddresses: leaving);
        returning.End();
        callbacks.Paths.Return(callbacks.Paths.Borrowed);
        while (moves.TryDequeue(out var move)) move();
        if (!leaving) return;
        leases.MakePermanent();
        gate.End();
    }

    private void Turn()
    {
        ReadHost();
        ReadNeighbourClaims();
        MoveAddresses();
        RepairHost();
        var now = LoopClocks.Monotonic;
        if (Volatile.Read(ref extension) is { } request)
        {
            leases.Extend(request.Extra, request.Until, now);
            Interlocked.CompareExchange(ref extension, null, request);
        }

        probes.Advance(now);
        handovers.Advance(now);
        foreach (var vip in heals.TakeDue(addresses.All, now))
            vip.AnnounceAt = now + callbacks.ReturnDelay(vip.Resource);
        prepared.KeepOnly(addresses.All);
        foreach (var vip in addresses.All)
        {
            var place = vip.PlaceIndex;
            links.CheckPlacement(vip, now);
            if (vip.PlaceIndex != place) NoteNewPlace();
            leases.Renew(vip, now);
            if (now >= vip.StrayCheckAt) leases.RemoveStray(vip);
            if (now >= vip.DefendAt) defence.Defend(vip, now);
            defence.OutlastLease(vip, now);
            if (now >= vip.AnnounceAt) links.AnnounceAfterReturn(vip, now);
            if (now >= vip.RouterUpdateAt) routers.UpdateRouters(vip, now);
            owners.FindHolder(vip, now);
            prepared.Advance(vip, now);
        }

        returning.Advance(addresses.All, now);
        gate.Advance(addresses.All, observed, now);
        owners.ReportOwners();
        interfaces.Advance(observed, addresses.All, now);
        awaited.Advance(now);
        Duplicates.Advance(addresses.All, now);
    }

    private MonotonicTime NextDeadline()
    {
        if (!moves.IsEmpty) return default;
        var next = MonotonicTime.Min(probes.Next, interfaces.Next, awaited.Next, Repairs.Next, heals.Next,
            Duplicates.Next, returning.Next, handovers.Next);
        foreach (var vip in addresses.All)
        {
            next = MonotonicTime.Min(
                next, vip.NextRenewal, vip.StrayCheckAt, vip.DefendAt, vip.AnnounceAt, vip.RouterUpdateAt);
            if (vip.Phase == AddressPhase.Absent) next = MonotonicTime.Min(next, vip.NextRequestAt);
            if (vip.Phase is AddressPhase.Held or AddressPhase.Absent) next = MonotonicTime.Min(next, vip.CheckAt);
            if (vip.Left is { } left)
                next = vip.Phase == AddressPhase.Draining ? MonotonicTime.Min(next, left.NextPoll) : default;
            if (vip.PassedOn is { } passed) next = MonotonicTime.Min(next, passed.NextPoll);
        }

        return next;
    }

    // Leases are renewed even if the host cannot be read.
    private void ReadHost()
    {
        try
        {
            reader.Refresh(LoopClocks.Monotonic);
        }
        catch (NetlinkException failure)
        {
            ReportUnreadable(failure);
        }

        var (before, host) = (observed, reader.State);
        if (ReferenceEquals(before, host)) return;
        observed = host;
        interfaces.Observe(before, host, addresses.All);
        links.Observe(before, host);
        droppedRoutes.Observe(before, host);
        foreach (var link in host.LinksChangedSince(before)) awaited.OnLinkChanged(link, LoopClocks.Monotonic);
    }

    // The state lacks the sysctls of that interface.
    private void NoteNewPlace()
    {
        reader.ExpireSettings();
        LoopCalls.Signal(wake);
    }

    private void RepairHost()
    {
        if (LoopClocks.Monotonic < Repairs.Next) return;
        // The moves of this turn, or another thread, may have installed tables since the host was read.
        var tables = Tables.All;
        ReadHost();
        Repairs.Run(tables, LoopClocks.Monotonic);
    }

    private void ReportUnreadable(NetlinkException failure)
    {
        if (!rateLimit.Allows(EventKind.NetworkChanged, "network", out var repeats)) return;
        callbacks.Report(EventKind.NetworkChanged, EventSeverity.Warning, "network",
            InterfaceMessages.InterfaceTablesUnreadable(failure.Message, repeats));
    }

    private sealed record LeaseExtension(TimeSpan Extra, MonotonicTime Until);
}
