using Ha.Agent.Addresses.Vips;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Node.Loop;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>
/// The thread that observes each virtual IP as a client on its link would (docs/internals/health-monitoring.md#prober).
/// It wakes once in a round, and for replies only while the engine waits for one.
/// </summary>
internal sealed class Prober : IDisposable
{
    private const int MaxFrames = 512;

    private static readonly TimeSpan IdleInterval = TimeSpan.FromSeconds(1);

    private readonly RouteSocket routes = new();
    private readonly ProbeCapture replies = new();
    private readonly ProbeCapture handshakes = new();
    private readonly Microsoft.Win32.SafeHandles.SafeFileHandle wake = LoopCalls.NewEvent();
    private readonly ProbeHost?[] requested = new ProbeHost?[3];
    private readonly NodeView view;
    private readonly FrameSocket frames;
    private readonly ProbeMap map;
    private readonly ProbeWire wire;
    private readonly ProbeRounds rounds;
    private readonly PortScan scan;
    private readonly EngineProbes engine;
    private readonly SightingList sightings;
    private readonly Thread thread;
    private volatile ILookup<string, ushort> ports =
        Array.Empty<ushort>().ToLookup(static _ => "", StringComparer.Ordinal);
    private volatile bool isClosed;
    private (string Resource, ushort Port)[] expected = [];
    private int areAddressesRequested;
    private MonotonicTime roundAt;
    private MonotonicTime readAt = MonotonicTime.LongAgo;
    private MonotonicTime awaitedUntil = MonotonicTime.LongAgo;

    /// <summary>Starts the thread, on the calling thread's network.</summary>
    /// <param name="managed">This node's virtual IPs.</param>
    /// <param name="isolated">Called after <see cref="ManagedAddress.IsolatedUntil"/> has changed.</param>
    /// <param name="prepareThread">Called on the thread first: its scheduling.</param>
    /// <exception cref="NetlinkException">The kernel refuses a socket.</exception>
    public Prober(NodeView view, Func<IReadOnlyList<ManagedAddress>> managed, Action isolated, ArpBudget budget,
        Action? prepareThread = null)
    {
        this.view = view;
        frames = new("probes", budget);
        (map, wire, sightings) = (new(view, managed, routes, frames), new(frames), new(view));
        (rounds, scan, engine) = (new(map, wire), new(map, wire), new(view, map, wire, routes, managed, isolated));
        thread = BackgroundThread.Start("prober", () =>
        {
            prepareThread?.Invoke();
            Run();
        });
    }

    public SightReadings Readings { get; } = new(TimeProvider.System);

    private bool NeedsHandshakes => rounds.NeedsHandshakes || scan.NeedsHandshakes;

    /// <summary>One other thread: these are the ports of the virtual IPs from now on.</summary>
    public void Expect(ImmutableArray<ProbeTarget> targets)
    {
        // A listening HTTP port comes first, because a connection without a request does it no harm.
        (string Resource, ushort Port)[] next =
        [
            .. targets.Where(static target => !target.IsStandby)
                .OrderBy(static target => (!target.Port.IsListening, target.Port.Protocol != ProbeProtocol.Http))
                .Select(static target => (target.Resource, (ushort)target.Port.Number)).Distinct(),
        ];
        if (next.SequenceEqual(expected)) return;
        expected = next;
        ports = next.ToLookup(static one => one.Resource, static one => one.Port, StringComparer.Ordinal);
    }

    /// <summary>Loop: a request with the same aim that has not been sent yet is replaced.</summary>
    public void Request(ProbeHost probe)
    {
        Volatile.Write(ref requested[(int)probe.Aim], probe);
        LoopCalls.Signal(wake);
    }

    /// <summary>Loop: carries out <see cref="ProbeAddresses"/>.</summary>
    public void RequestAddresses()
    {
        Volatile.Write(ref areAddressesRequested, 1);
        LoopCalls.Signal(wake);
    }

    /// <inheritdoc cref="PortScan.Find"/>
    public ScannedPort? Find(PortKey port) => scan.Find(port);

    /// <summary>Any thread: the own addresses of the online peers on the link of a virtual IP.</summary>
    public IEnumerable<IPAddress> PeersOf(IPAddress vip) => map.Peers[vip];

    public void Dispose()
    {
        if (isClosed) return;
        isClosed = true;
        LoopCalls.Signal(wake);
        thread.Join();
        foreach (var part in (IDisposable[])[engine, handshakes, replies, frames, routes, wake]) part.Dispose();
    }

    private void Run()
    {
        var guard = new DefectGuard("Probing the virtual IPs failed, so the results may be outdated", view.Warn);
        Action turn = Turn;
        Span<PollEntry> waits = stackalloc PollEntry[2 + ServiceConnections.Max];
        while (!isClosed)
        {
            var now = LoopClocks.Monotonic;
            waits[0] = new PollEntry { Descriptor = (int)wake.DangerousGetHandle(), Events = Libc.PollIn };
            var awaited = now < awaitedUntil ? replies.Descriptor : -1;
            waits[1] = new PollEntry { Descriptor = awaited, Events = Libc.PollIn };
            engine.Connections.Describe(waits[2..]);
            LoopCalls.Poll(waits, roundAt - now);
            if (waits[0].Returned != 0) LoopCalls.Clear(wake);
            if (!guard.Run(turn)) roundAt = LoopClocks.Monotonic + ProbeSeries.Round;
        }
    }

    private void Turn()
    {
        var isRound = LoopClocks.Monotonic >= roundAt;
        if (isRound || map.Addresses.Count == 0) map.Update(ports, LoopClocks.Monotonic);
        var now = LoopClocks.Monotonic;
        var isOverhearing = IsSearching(now);
        for (var i = 0; i < MaxFrames && replies.TryRead(out var frame); i++) Receive(frame, now);
        readAt = now;
        engine.Connections.Advance(now);
        SendRequested(now, isOverhearing);
        if (!isRound) return;
        for (var i = 0; i < MaxFrames && NeedsHandshakes && handshakes.TryRead(out var frame); i++)
        {
            rounds.NoteHandshake(frame);
            scan.NoteHandshake(frame);
        }

        replies.Receive(map.Addresses.Count == 0 && now >= awaitedUntil + IdleInterval ? CaptureScope.Nothing
            : IsSearching(now) && isOverhearing ? CaptureScope.ProbesAndRequests : CaptureScope.Probes);
        var hadHandshakes = NeedsHandshakes;
        rounds.Run(now);
        scan.Run(ports, now);
        // What was captured after the last reading is old by now.
        for (var i = 0; i < MaxFrames && NeedsHandshakes && !hadHandshakes; i++)
        {
            if (!handshakes.TryRead(out _)) break;
        }

        handshakes.Receive(NeedsHandshakes ? CaptureScope.Handshakes : CaptureScope.Nothing);
        Readings.Record(map.Addresses, now);
        sightings.Publish(map.Addresses);
        // Counted from here, so that a stall of this thread shortens no probe's time.
        roundAt = LoopClocks.Monotonic + (map.Addresses.Count > 0 ? ProbeSeries.Round : IdleInterval);
    }

    private void SendRequested(MonotonicTime now, bool isOverhearing)
    {
        for (var aim = 0; aim < requested.Length; aim++)
        {
            if (Interlocked.Exchange(ref requested[aim], null) is not { } probe) continue;
            AwaitReplies(now, isOverhearing);
            engine.Send(probe, now);
        }

        if (Interlocked.Exchange(ref areAddressesRequested, 0) == 0) return;
        AwaitReplies(now, isOverhearing);
        engine.AskAddresses(now);
    }

    private void AwaitReplies(MonotonicTime now, bool isOverhearing)
    {
        awaitedUntil = now + ProbeSeries.Round;
        replies.Receive(isOverhearing ? CaptureScope.ProbesAndRequests : CaptureScope.Probes);
    }

    private bool IsSearching(MonotonicTime now)
    {
        var isSearching = engine.Neighbours.IsWaiting(now);
        foreach (var link in map.Links) isSearching |= link.Neighbours.IsWaiting(now);
        return isSearching;
    }

    private void Receive(in CapturedFrame frame, MonotonicTime now)
    {
        if (frame.Kind is FrameKind.Claim or FrameKind.Reply)
        {
            ReceiveClaim(frame, now);
        }
        else if (frame is { IsProbe: true, IsOutgoing: false })
        {
            rounds.NoteProbe(frame);
            scan.NoteProbe(frame);
        }
        else if (wire.TryTake(frame, out var probe))
        {
            probe.Vip.Link.AnsweredAt = readAt;
            // A peer without the address may have routed the probe to the node that has it.
            if (map.NodeOf(frame.Hardware) is { } node && node != (probe.Copy.Peer.Node ?? node))
            {
                wire.Reset(probe);
                return;
            }

            engine.NoteSegment(probe, frame, rounds.NoteSegment(probe, frame, now));
            scan.NoteSegment(probe, frame, now);
        }
    }

    private void ReceiveClaim(in CapturedFrame frame, MonotonicTime now)
    {
        if (engine.Neighbours.IsWaiting(now) && engine.Neighbours.Note(frame.ToClaim()))
            view.Post(new ProbeAnswered(ProbeAim.Neighbour));
        foreach (var link in map.Links)
        {
            if (link.Device.Index != frame.Link) continue;
            if (link.Neighbours.IsWaiting(now)) link.Neighbours.Note(frame.ToClaim());
            // It has arrived since the last reading, and may be that old.
            if (frame.Kind == FrameKind.Reply) link.AnsweredAt = readAt;
        }

        if (frame.Kind != FrameKind.Reply) return;
        rounds.NoteReply(frame, now);
        engine.NoteReply(frame, now);
    }
}
