using Ha.Agent.Interop;
using Ha.Agent.Loop;
using Ha.Agent.Netlink;
using Ha.Agent.Programs;

namespace Ha.Agent.Vips;

/// <summary>
/// Keeps the virtual IPs of this node on a thread of its own: renews their leases while this node may claim them, hears
/// at once when the kernel says that something about them or their interfaces has changed, asks for foreign holders
/// before a claim that can wait, and answers foreign claims within bounds. The kernel's tables have one lock for the
/// whole machine; waiting for it here, the heartbeat loop does not wait.
/// </summary>
internal sealed partial class VirtualIpKeeper : IDisposable
{
    private static readonly TimeSpan MaxSleep = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan StrayTimeout = TimeSpan.FromMilliseconds(300);

    private readonly KeeperOutlets outlets;
    private readonly RouteSocket routes = new();
    private readonly FrameSocket frames = new("address probes");
    private readonly NetworkWatch network = new();
    private readonly NeighbourWatch neighbours = new();
    private readonly VirtualIpResource resource;
    private readonly ConflictProbes probes;
    private readonly InterfaceWatch interfaces;
    private readonly AwaitedNeighbours awaited;
    private readonly HealAnnouncements heals;
    private readonly EventRateLimit rateLimit = new();
    private readonly ClientPaths paths;
    private readonly List<NetworkChange> changes = [];
    private readonly List<NeighbourClaim> claims = [];
    private readonly Microsoft.Win32.SafeHandles.SafeFileHandle wake = LoopCalls.NewEvent();
    private readonly Thread thread;
    private volatile ManagedAddress[] managed = [];
    private volatile HashSet<string> guarded = [];
    private volatile bool guardChanged;
    private volatile bool closed;

    /// <summary>Starts the thread, on the calling thread's network.</summary>
    /// <param name="announcer">Tells the neighbours.</param>
    /// <param name="mediaInterfaces">Interfaces that heartbeats go over.</param>
    /// <param name="outlets">Whom it tells.</param>
    /// <param name="prepareThread">Called on the thread first: its scheduling.</param>
    /// <exception cref="NetlinkException">The kernel refuses a socket.</exception>
    public VirtualIpKeeper(
        ArpAnnouncer announcer, IEnumerable<string> mediaInterfaces, KeeperOutlets outlets,
        Action? prepareThread = null)
    {
        this.outlets = outlets;
        resource = new VirtualIpResource(routes, announcer);
        probes = new ConflictProbes(resource, frames, outlets.NodeOf);
        Duplicates = new DuplicateDetector(outlets, ProbeForDuplicates, IsLocalHardware);
        paths = outlets.Paths;
        interfaces = new InterfaceWatch(routes, mediaInterfaces, outlets);
        heals = new HealAnnouncements(outlets.Cluster);
        awaited = new AwaitedNeighbours(routes, frames);
        thread = new Thread(() =>
        {
            prepareThread?.Invoke();
            Run();
        })
        { IsBackground = true, Name = "vip keeper" };
        thread.Start();
    }

    /// <summary>All virtual IPs.</summary>
    public IReadOnlyList<ManagedAddress> Managed => managed;

    /// <summary>Finds other hosts that respond for the addresses of this node.</summary>
    public DuplicateDetector Duplicates { get; }

    /// <summary>Loop: these are all virtual IPs from now on.</summary>
    public void Manage(ManagedAddress[] addresses) => managed = addresses;

    /// <summary>Loop: these virtual IPs are taken away where they are found without having been claimed.</summary>
    public void Guard(ImmutableArray<string> resources)
    {
        guarded = [.. resources];
        guardChanged = true;
        Changed();
    }

    /// <summary>Loop: a virtual IP was claimed or given back.</summary>
    public void Changed()
    {
        LoopCalls.Signal(wake);
        outlets.Changed();
    }

    /// <summary>Loop: a partition has healed, so the addresses that stay here are announced again.</summary>
    public void NoteHeal()
    {
        heals.NoteHeal();
        LoopCalls.Signal(wake);
    }

    /// <summary>Loop: asks for foreign holders, then claims.</summary>
    /// <param name="vip">The address.</param>
    /// <param name="done">Called on the keeper's thread with the end.</param>
    public void ProbeThenStart(ManagedAddress vip, Action<OperationResult> done)
    {
        probes.Begin(vip, result =>
        {
            done(result);
            outlets.Changed();
        });
        Changed();
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        if (closed) return;
        closed = true;
        Changed();
        thread.Join();
        probes.Dispose();
        neighbours.Dispose();
        network.Dispose();
        paths.Dispose();
        frames.Dispose();
        routes.Dispose();
        wake.Dispose();
    }

    private void Run()
    {
        Span<PollEntry> waits = stackalloc PollEntry[4];
        while (!closed)
        {
            waits[0] = new PollEntry { Descriptor = (int)wake.DangerousGetHandle(), Events = Libc.PollIn };
            waits[1] = new PollEntry { Descriptor = network.Descriptor, Events = Libc.PollIn };
            waits[2] = new PollEntry { Descriptor = neighbours.Arp, Events = Libc.PollIn };
            waits[3] = new PollEntry { Descriptor = neighbours.Discovery, Events = Libc.PollIn };
            var now = LoopClocks.Monotonic;
            LoopCalls.Poll(waits, MonotonicTime.Min(NextDeadline(), now + MaxSleep) - now);
            if (waits[0].Returned != 0) LoopCalls.Clear(wake);
            try
            {
                Turn();
            }
            catch (NetlinkException failure)
            {
                if (!rateLimit.Allows(EventKind.NetworkChanged, "network", out var repeats)) continue;
                outlets.Report(EventKind.NetworkChanged, EventSeverity.Warning, "network",
                    InterfaceMessages.InterfaceTablesUnreadable(failure.Message, repeats));
            }
        }

        ForgetClients();
        if (leaving) MakePermanent();
    }

    private void Turn()
    {
        HearKernel();
        HearNeighbours();
        MoveAddresses();
        var now = LoopClocks.Monotonic;
        ExtendLeasesIfRequested(now);
        probes.Advance(now);
        foreach (var vip in heals.TakeDue(managed, now)) vip.AnnounceAt = now + outlets.ReturnDelay();
        var look = guardChanged;
        guardChanged = false;
        foreach (var vip in managed)
        {
            // What has come meanwhile is judged by what holds now.
            if (look && vip.StrayCheckAt == MonotonicTime.Never) vip.StrayCheckAt = now + StrayTimeout;
            JudgePlace(vip, now);
            Renew(vip, now);
            if (now >= vip.StrayCheckAt) RemoveStray(vip);
            if (now >= vip.DefendAt) Defend(vip, now);
            if (now >= vip.AnnounceAt) AnnounceAfterReturn(vip, now);
            if (now >= vip.RouterUpdateAt) UpdateRouters(vip, now);
            FindHolder(vip, now);
        }

        TellHolders();
        interfaces.Advance(now);
        awaited.Advance(now);
        Duplicates.Advance(managed, now);
    }

    private MonotonicTime NextDeadline()
    {
        if (!moves.IsEmpty) return default;
        var next = MonotonicTime.Min(MonotonicTime.Min(probes.Next, interfaces.Next), awaited.Next);
        next = MonotonicTime.Min(next, MonotonicTime.Min(ruleCheckAt, heals.Next));
        next = MonotonicTime.Min(next, Duplicates.Next);
        foreach (var vip in managed)
        {
            next = MonotonicTime.Min(next, MonotonicTime.Min(vip.NextRenewal, vip.StrayCheckAt));
            next = MonotonicTime.Min(next, MonotonicTime.Min(vip.DefendAt, vip.AnnounceAt));
            next = MonotonicTime.Min(next, vip.RouterUpdateAt);
            if (vip.Phase == AddressPhase.Absent) next = MonotonicTime.Min(next, vip.AskAt);
            if (vip.Phase is AddressPhase.Held or AddressPhase.Absent) next = MonotonicTime.Min(next, vip.LookAt);
            if (vip.Left is { } left)
                next = vip.Phase == AddressPhase.Draining ? MonotonicTime.Min(next, left.NextLook) : default;
            if (vip.PassedOn is { } passed) next = MonotonicTime.Min(next, passed.NextLook);
        }

        return next;
    }

    private void HearKernel()
    {
        changes.Clear();
        network.Read(changes);
        foreach (var change in changes)
        {
            if (change.Kind == NetworkChangeKind.Overrun) HearInterfacesAnew();
            interfaces.Heard(change, managed);
            awaited.Heard(change, LoopClocks.Monotonic);
            NoteOwnAddress(change);
            foreach (var vip in managed) Heard(change, vip);
        }
    }

    private void HearInterfacesAnew()
    {
        var links = routes.ListInterfaces();
        foreach (var link in links) HearAnew(new(NetworkChangeKind.Link, link.Index, link, null, 0));
        interfaces.Compare(links, routes.ListAddresses(), HearAnew);
    }

    private void HearAnew(NetworkChange change)
    {
        interfaces.Heard(change, managed);
        awaited.Heard(change, LoopClocks.Monotonic);
        NoteOwnAddress(change);
        foreach (var vip in managed) Heard(change, vip);
    }

    private void Heard(in NetworkChange change, ManagedAddress vip)
    {
        switch (change.Kind)
        {
            case NetworkChangeKind.Link or NetworkChangeKind.LinkGone:
                NoteLink(vip, change);
                break;
            case NetworkChangeKind.Address when change.Address!.Equals(vip.Settings.Address):
                if (vip.Phase == AddressPhase.Absent && vip.StrayCheckAt == MonotonicTime.Never)
                    vip.StrayCheckAt = LoopClocks.Monotonic + StrayTimeout;
                break;
            case NetworkChangeKind.AddressGone when change.Address!.Equals(vip.Settings.Address):
                NoteLoss(vip, change.InterfaceIndex);
                break;
            case NetworkChangeKind.Overrun:
                NoteOverrun(vip);
                break;
            default:
                break;
        }
    }

    private void NoteOverrun(ManagedAddress vip)
    {
        var here = resource.Find(vip);
        if (vip.Phase == AddressPhase.Absent && here is not null) vip.StrayCheckAt = LoopClocks.Monotonic;
        vip.LookAt = default;
        if (here is null && vip.Link is { } link) NoteLoss(vip, link.Index);
    }
}
