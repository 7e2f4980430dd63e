using Ha.Agent.Linux.Netlink;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using Ha.Core.Primitives;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>
/// Collects the result of each port: from the <see cref="Prober"/> wherever its frames reach, and from non-blocking
/// sockets for requests and routed addresses. Belongs to one thread.
/// </summary>
/// <param name="clock">A clock that never jumps.</param>
/// <param name="scanned">Finds the prober's results.</param>
internal sealed class ProbeRunner(Func<DateTimeOffset> clock, Func<PortKey, ScannedPort?>? scanned = null)
    : IDisposable
{
    private const int MaxSockets = 256;

    /// <summary>A longer time between two steps means that this process did not run.</summary>
    private static readonly TimeSpan StallThreshold = TimeSpan.FromSeconds(1);

    /// <summary>The new holder forwards packets to the former one for some seconds after the drain has ended.</summary>
    private static readonly TimeSpan ForwardingTime = TimeSpan.FromSeconds(4);

    private readonly Dictionary<Socket, Pending> pending = [];
    private readonly CleanupDetector cleanups = new();
    private Dictionary<Key, Entry> entries = [];
    private RouteSocket? routes;
    private string node = "";
    private DateTimeOffset lastStepAt;

    public IEnumerable<ServiceProbe> Results =>
        entries.Values.Select(static entry => entry.Result).OfType<ServiceProbe>();

    /// <summary>Sets the ports and their holders.</summary>
    /// <param name="peers">The results of the other members.</param>
    public void Assign(ClusterSnapshot cluster, ImmutableArray<ProbeTarget> targets, IEnumerable<ServiceProbe> peers)
    {
        node = cluster.Node;
        var holders = ProbeTarget.HoldersIn(cluster);
        var theirs = peers.ToLookup(static probe => (probe.Address, probe.Port));
        var (before, hasCleanup) = (entries, cleanups.HasNew(cluster));
        entries = [];
        foreach (var target in targets)
        {
            var key = new Key(target.Address, target.Port.Number, target.IsStandby, target.Peer);
            // With a cleanup, an operator confirms that a port now blocks or rejects the probes on purpose.
            var entry = entries[key] = before.GetValueOrDefault(key) is { } known
                && !(hasCleanup && known.Result?.Problem is not null) ? known : new(new(node, target));
            (entry.Probe.Target, entry.Holder) = (target, null);
            entry.Service = entries.GetValueOrDefault(new(key.Address, key.Port, IsStandby: false), entry);
            var holder = holders.GetValueOrDefault(target.Resource);
            entry.On = target.Peer ?? (target.IsStandby ? node : holder);
            entry.IsActive = cluster.Groups.Any(group => group.Id == target.Group && group.State == GroupState.Active);
            entry.HasEmptyBackend = cluster.EmptyBackends.Any(backend =>
                backend.Node == holder && !backend.IsPartial
                && target.Port.Origin is ResourceOrigin(var resource) && backend.Resource == resource);
            var others = theirs[(target.Address.ToString(), target.Port.Number)];
            if (!target.IsStandby) Describe(entry, cluster, others.Where(static probe => !probe.IsStandby).ToList());
            if (target.Peer is null) continue;
            // A firewall may close the nodes' own addresses on purpose, but then in both directions.
            entry.Probe.IsReachedByPeer = others.Any(probe =>
                probe is { IsStandby: true, Problem: null } && (probe.From, probe.On) == (target.Peer, node));
            if (entries.TryGetValue(key with { Peer = null }, out var own) && target.Peer == holder) own.Holder = entry;
        }

        // A holder remembers that its listener has responded as a standby.
        foreach (var (key, entry) in before.Where(one => one.Key is { IsStandby: true, Peer: null } && !hasCleanup))
        {
            if (entries.GetValueOrDefault(key with { IsStandby = false }) is { } service && entries.TryAdd(key, entry))
                (entry.On, entry.Service) = (null, service);
        }
    }

    /// <summary>Starts the attempts that are due. If nothing is new, waits for up to a retry interval.</summary>
    /// <exception cref="SocketException">No socket is available.</exception>
    public void Step()
    {
        var now = Now();
        var hasChanged = false;
        foreach (var entry in entries.Values)
        {
            var before = entry.Probe.Result;
            Observe(entry, now);
            hasChanged |= entry.Probe.Result != before;
        }

        var due = entries.Values.Where(entry => entry.DueAt <= now).OrderBy(static entry => entry.Probe.LastStartAt)
            .Take(MaxSockets - pending.Count).ToList();
        foreach (var entry in due)
        {
            Start(entry, now);
            // A TCP probe must be reset before its delayed ACK is sent, however many others are due.
            if (entry.Last is { } run) Poll([run], TimeSpan.Zero);
        }

        if (due.Count == 0 && !hasChanged) Wait(now);
        now = Now();
        foreach (var late in pending.Values.Where(run => now - run.Start.At >= ProbeAttempt.Timeout).ToList())
            Finish(late, late.Attempt.TimedOut(), now);
    }

    public void Dispose()
    {
        foreach (var run in pending.Values.ToList()) Close(run);
        routes?.Dispose();
    }

    private void Describe(Entry entry, ClusterSnapshot cluster, List<ServiceProbe> others)
    {
        entry.IsDraining = cluster.Groups.SelectMany(static group => group.Resources).Any(resource =>
            resource.Id == entry.Probe.Target.Resource
            && resource.Nodes.Any(on => on.Node == node && on.Drain is not null)) && entry.On != node;
        entry.NeedsRequests = entry.On == node || !cluster.Nodes.Any(one =>
            one.Name == entry.On && one is { State: NodeState.Online, HostRespondedAt: null });
        entry.Report = entry.NeedsRequests ? null : others.Find(one => one.From == entry.On && one.On == entry.On);
        entry.FailsForPeers = others.Exists(probe => probe.On == entry.On && ProbeResults.IsFailure(probe));
        // The failover that follows a peer's failed probe must not make the port count as never reached.
        if (entry.On == node && others.Exists(probe => probe.On == node && !probe.IsNeverReached))
            entry.Probe.IsReachedByPeer = entry.FailsForPeers;
    }

    private void Observe(Entry entry, DateTimeOffset now)
    {
        var (probe, target) = (entry.Probe, entry.Probe.Target);
        if (!entry.IsActive) probe.RefreshProbedAt();
        if (entry.On == node || entry.IsDraining || !entry.IsActive) entry.GotPacketsAt = now;
        if (entry.Report is { } report) probe.Follow(report, now);
        entry.Scanned = target is { IsStandby: true, Peer: null } ? null
            : scanned?.Invoke(new(target.Resource, target.Port.Number, target.Peer));
        var seen = entry.On == node ? null : entry.Scanned?.Sighting;
        var isCurrent = seen is not null && seen.Node == (entry.On ?? seen.Node);
        // A node that drains still has the address, and its socket would reach only itself.
        entry.UsesSocket = entry.On == node || (!target.IsStandby && !entry.IsDraining && (seen is null
            || (isCurrent && seen.Sight == Sight.Served && entry.NeedsRequests
                && target.Port.Protocol != ProbeProtocol.Tcp)));
        if (entry.UsesSocket) return;
        while (pending.Values.FirstOrDefault(run => run.Entry == entry) is { } run) Close(run);
        if (!isCurrent || seen!.Sight == Sight.Blind)
        {
            probe.Withdraw();
            return;
        }

        DateTimeOffset? TimeOf(MonotonicTime at) =>
            at == MonotonicTime.LongAgo ? null : now - (LoopClocks.Monotonic - at);
        probe.Adopt(entry.On, ProblemOf(seen, target), TimeOf(seen.At) ?? now, TimeOf(entry.Scanned!.AnsweredAt), now);
    }

    private static string? ProblemOf(PortSighting seen, ProbeTarget target)
    {
        if (seen.Sight == Sight.Served) return null;
        if (target.Peer is not null) return ProbeMessages.ProbeBlocked(target.Peer).Text;
        var name = $"tcp://{new IPEndPoint(target.Address, target.Port.Number)}";
        return seen.IsRefused ? ProbeMessages.ProbeRefused(name).Text
            : ProbeMessages.ProbeConnectTimedOut(name, ProbeSeries.Validity).Text;
    }

    private void Wait(DateTimeOffset now)
    {
        var wakeAt = now + PortProbe.RetryInterval;
        foreach (var entry in entries.Values)
        {
            if (entry.DueAt > now && entry.DueAt < wakeAt) wakeAt = entry.DueAt;
        }

        var wait = TimeSpan.FromMilliseconds(Math.Clamp(
            Math.Ceiling((wakeAt - clock()).TotalMilliseconds), 1, PortProbe.RetryInterval.TotalMilliseconds));
        if (pending.Count > 0) Poll([.. pending.Values], wait);
        else Thread.Sleep(wait);
    }

    private DateTimeOffset Now()
    {
        var now = clock();
        if (now - lastStepAt > StallThreshold)
        {
            foreach (var run in pending.Values.ToList()) Close(run);
        }

        return lastStepAt = now;
    }

    private void Start(Entry entry, DateTimeOffset now)
    {
        var (target, service) = (entry.Probe.Target, entry.Service);
        var isFailing = service.FailsForPeers || (service.Result is { } own && ProbeResults.IsFailure(own));
        // HTTP shows whether a standby reaches the servers, unless they respond to a virtual IP that still leads here.
        // TLS only shows whether a failover would help.
        var start = entry.Probe.Begin(now, entry.On, !target.IsStandby ? entry.NeedsRequests
            : target.Route == ProbeRoute.Standby && now - service.GotPacketsAt >= ForwardingTime
                && (isFailing || target.Port.Protocol == ProbeProtocol.Http), isFailing);
        if (target.Route is ProbeRoute.StandbyBound or ProbeRoute.StandbyMissing)
        {
            entry.Probe.Complete(start, target.Route == ProbeRoute.StandbyBound ? new(AttemptOutcome.Connected)
                : new(AttemptOutcome.NotConnected, ProbeMessages.ProbeNoListener(node, target.Port.Number).Text), now);
            return;
        }

        var address = !target.IsStandby ? target.Address
            : target.Address.AddressFamily == AddressFamily.InterNetwork ? IPAddress.Loopback : IPAddress.IPv6Loopback;
        var run = new Pending(entry, start, new ProbeAttempt(new(address, target.Port.Number), start.Protocol));
        pending[run.Attempt.Socket] = entry.Last = run;
        if (run.Attempt.Start() is { } result) Finish(run, result, now);
    }

    private void Poll(List<Pending> runs, TimeSpan timeout)
    {
        var sockets = runs.ToLookup(static run => run.Attempt.IsConnected, static run => run.Attempt.Socket);
        List<Socket> readable = [.. sockets[true]], writable = [.. sockets[false]];
        List<Socket> failed = [.. readable, .. writable];
        Socket.Select(readable, writable, failed, timeout);
        var now = Now();
        foreach (var socket in readable.Union(writable).Union(failed))
        {
            if (pending.TryGetValue(socket, out var run) && run.Attempt.Continue() is { } result)
                Finish(run, result, now);
        }
    }

    private void Finish(Pending run, AttemptResult result, DateTimeOffset now)
    {
        Close(run);
        var (entry, isRemote) = (run.Entry, run.Start.On != node);
        // Only this node's own firewall or routes stop a socket and not a frame.
        if (isRemote && result.Outcome == AttemptOutcome.NotConnected && entry.Scanned?.Sighting?.Sight == Sight.Served)
            result = new(AttemptOutcome.Connected);
        if (isRemote && result.Outcome is AttemptOutcome.NotRun or AttemptOutcome.NotConnected
            && !HasCarrier(entry.Probe.Target.Address)) entry.Probe.Withdraw();
        else entry.Probe.Complete(run.Start, result, now, entry.HasEmptyBackend);
    }

    private bool HasCarrier(IPAddress to)
    {
        try
        {
            routes ??= new RouteSocket();
            return routes.FindRoute(to) is { } route
                && routes.FindInterface(route.InterfaceIndex) is { IsUp: true, HasCarrier: true };
        }
        catch (NetlinkException)
        {
            return false;
        }
    }

    private void Close(Pending run)
    {
        pending.Remove(run.Attempt.Socket);
        run.Attempt.Dispose();
        if (run.Entry.Last == run) run.Entry.Last = null;
    }

    private readonly record struct Key(IPAddress Address, int Port, bool IsStandby, string? Peer = null);

    private sealed record Pending(Entry Entry, AttemptStart Start, ProbeAttempt Attempt);

    private sealed class Entry(PortProbe probe)
    {
        public PortProbe Probe => probe;

        public ScannedPort? Scanned { get; set; }

        /// <summary>The same port on the virtual IP.</summary>
        public Entry Service { get => field ?? this; set; }

        /// <summary>For a standby's listener, the same port on the holder's own address.</summary>
        public Entry? Holder { get; set; }

        public string? On { get; set; }

        public bool IsActive { get; set; }

        public bool IsDraining { get; set; }

        public bool HasEmptyBackend { get; set; }

        /// <summary>Whether this node is the holder, or the holder's agent cannot test its own processes.</summary>
        public bool NeedsRequests { get; set; }

        /// <summary>The result of those tests, if another node runs them.</summary>
        public ServiceProbe? Report { get; set; }

        public bool FailsForPeers { get; set; }

        /// <summary>When packets for the virtual IP may last have reached this node.</summary>
        public DateTimeOffset GotPacketsAt { get; set; }

        public bool UsesSocket { get; set; }

        /// <summary>The newest attempt, while it is pending.</summary>
        public Pending? Last { get; set; }

        public ServiceProbe? Result => probe.Result is not { } result ? null
            : FailsForPeers && Scanned is { HasClients: true } && !probe.Target.Port.IsGone()
                ? result with { HasClients = true }
            : Holder?.Result is { Problem: null } ? result with { ReachesActiveNode = true } : result;

        public DateTimeOffset DueAt => !UsesSocket ? DateTimeOffset.MaxValue
            : probe.DueAt(On, Last is { Attempt.IsConnected: false }, Last is { Attempt.IsConnected: true });
    }
}
