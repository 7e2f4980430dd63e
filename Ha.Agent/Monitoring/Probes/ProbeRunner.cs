using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>Runs the attempts on all ports at once, with non-blocking sockets. Belongs to one thread.</summary>
/// <param name="clock">A clock that never jumps.</param>
/// <param name="query">Passes a query to the <see cref="Prober"/>.</param>
internal sealed class ProbeRunner(Func<DateTimeOffset> clock, Action<PortQuery>? query = null) : IDisposable
{
    private const int MaxSockets = 256;

    /// <summary>A longer time between two steps means that this process did not run.</summary>
    private static readonly TimeSpan StallThreshold = TimeSpan.FromSeconds(1);

    /// <summary>A result outlasts the moment in a move when the snapshot lags behind the addresses.</summary>
    private static readonly TimeSpan WithdrawAfter = TimeSpan.FromSeconds(2);

    private readonly LocalNetwork network = new();
    private readonly Dictionary<Socket, Pending> pending = [];
    private readonly CleanupDetector cleanups = new();

    /// <summary>The ports of peers that have been reached. A peer may return from a reboot with another firewall.
    /// </summary>
    private readonly HashSet<Key> reachedPeers = [];

    private Dictionary<Key, Entry> entries = [];
    private string node = "";
    private DateTimeOffset lastStepAt;

    public IEnumerable<ServiceProbe> Results => entries.Values.Where(static entry => entry.IsPublished)
        .Select(static entry => entry.ActiveNodeProbe is { Result.Problem: null } && entry.Probe.Result is { } own
            ? own with { ReachesActiveNode = true } : entry.Probe.Result).OfType<ServiceProbe>();

    /// <summary>Sets the ports, their holders, and which of them this node probes.</summary>
    /// <param name="peers">The results of the other members.</param>
    public void Assign(ClusterSnapshot cluster, ImmutableArray<ProbeTarget> targets, IEnumerable<ServiceProbe> peers)
    {
        node = cluster.Node;
        var holders = ProbeTarget.HoldersIn(cluster);
        var reached = peers.Where(static probe => probe is { IsStandby: false, IsNeverReached: false })
            .ToLookup(static probe => (probe.Address, probe.Port));
        var active = cluster.Groups.Where(static group => group.State == GroupState.Active)
            .Select(static group => group.Id).ToHashSet();
        if (cleanups.HasNew(cluster)) ForgetFailures();
        RememberPeers();
        var before = entries;
        entries = [];
        foreach (var target in targets)
        {
            var key = new Key(target.Address, target.Port.Number, target.IsStandby, target.Peer);
            var entry = entries[key] = before.GetValueOrDefault(key) ?? new Entry(new PortProbe(node, target)
            {
                HasConnectedRemotely = reachedPeers.Contains(key),
                History = entries.GetValueOrDefault(key with { IsStandby = false })?.Probe.History ?? new(),
            });
            var holder = holders.GetValueOrDefault(target.Resource);
            if (holder == node) entry.Probe.History.HeldAt = clock();
            var others = target.IsStandby ? [] : reached[(target.Address.ToString(), target.Port.Number)];
            entry.Probe.Target = target;
            entry.On = target.Peer?.Node ?? (target.IsStandby ? node : holder);
            entry.IsPublished = target.Peer is null || holder == node;
            entry.IsActive = active.Contains(target.Group);
            entry.HasEmptyBackend = cluster.EmptyBackends.Any(backend =>
                backend.Node == holder && backend.Resource == target.Port.Origin.Resource && !backend.IsPartial);
            entry.Peers = others.MinBy(static probe => (probe.Problem is not null, probe.Since));
            // The failover that follows a peer's failed probe must not make the port count as never reached.
            if (holder == node && others.FirstOrDefault(probe => probe.On == node) is { } remote)
                entry.Probe.IsReachedByPeer = remote.Problem is not null;
            entry.IsWanted = target.Route switch
            {
                // The holder's own result distinguishes a fault of the service from a fault of a peer's network.
                ProbeRoute.Service => holder != node || !others.Any(probe => probe.On == node && probe.Problem is null),
                // A standby probes the holder's own address too, to know after a failover if it used to respond.
                ProbeRoute.Peer => holder is null || holder == node || holder == entry.On,
                ProbeRoute.Standby or ProbeRoute.StandbyBound or ProbeRoute.StandbyMissing => holder != node,
            };
            if (!entry.IsWanted) Pause(entry, clock());
        }

        CompareFirewalls(peers);
    }

    /// <summary>Starts the attempts that are due. If none is, waits for progress for up to a retry interval.</summary>
    /// <exception cref="SocketException">No socket is available.</exception>
    public void Step()
    {
        var now = Now();
        network.Invalidate();
        var due = entries.Values.Where(entry => entry.DueAt <= now).OrderBy(static entry => entry.Probe.LastStartAt)
            .Take(MaxSockets - pending.Count).ToList();
        foreach (var entry in due)
        {
            Start(entry, now);
            // A TCP probe must be reset before its delayed ACK is sent, however many others are due.
            if (entry.Last is { } run) Poll([run], TimeSpan.Zero);
        }

        if (due.Count == 0) Wait(now);
        now = Now();
        foreach (var late in pending.Values.Where(run => now - run.Start.At >= ProbeAttempt.Timeout).ToList())
            Finish(late, late.Attempt.TimedOut(), now);
        foreach (var entry in entries.Values.Where(static entry => !entry.IsActive)) entry.Probe.RefreshProbedAt();
    }

    public void Dispose()
    {
        foreach (var run in pending.Values.ToList()) Close(run);
        network.Dispose();
    }

    // With a cleanup, an operator confirms that a port now blocks or rejects the probes on purpose.
    private void ForgetFailures()
    {
        reachedPeers.Clear();
        foreach (var (key, entry) in entries.ToList())
        {
            if (entry.Probe.Result is { } result ? result.Problem is null : key.Peer is null) continue;
            entry.Probe.History.HasResponded = false;
            entries.Remove(key);
        }
    }

    // A firewall may close the nodes' own addresses on purpose. If it closes only the standby's, the rules differ.
    private void CompareFirewalls(IEnumerable<ServiceProbe> peers)
    {
        var reachThisNode = peers.Where(static probe => probe.ReachesActiveNode)
            .Select(static probe => (probe.From, probe.Address, probe.Port)).ToHashSet();
        foreach (var entry in entries.Values) entry.ActiveNodeProbe = null;
        foreach (var (key, entry) in entries)
        {
            if (key.Peer is not { } peer) continue;
            if (entry.IsPublished)
                entry.Probe.IsReachedByPeer = reachThisNode.Contains((peer.Node, key.Address.ToString(), key.Port));
            else if (entry.IsWanted && entries.TryGetValue(key with { Peer = null }, out var own))
                own.ActiveNodeProbe = entry.Probe;
        }
    }

    private void RememberPeers()
    {
        foreach (var (key, entry) in entries)
        {
            if (key.Peer is not null && entry.Probe.HasConnectedRemotely && reachedPeers.Count < ProbeTarget.Max)
                reachedPeers.Add(key);
        }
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
        var target = entry.Probe.Target;
        if (Destination(entry) is not { } address)
        {
            entry.NotBefore = now + PortProbe.RetryInterval;
            if (now - entry.Probe.LastStartAt > WithdrawAfter) Pause(entry, now);
            return;
        }

        var service = entries.GetValueOrDefault(new Key(target.Address, target.Port.Number, IsStandby: false));
        var start = entry.Probe.Begin(now, entry.On, isServiceFailing: service is { IsFailing: true },
            isDraining: IsStandbyWithAddress(target), hasOwner: entry.IsActive);
        if (target.Route is ProbeRoute.StandbyBound or ProbeRoute.StandbyMissing)
        {
            entry.Probe.Complete(start, target.Route == ProbeRoute.StandbyBound ? new(AttemptOutcome.Connected)
                : new(AttemptOutcome.NotConnected, ProbeMessages.ProbeNoListener(node, target.Port.Number).Text), now);
            return;
        }

        if (entry.Last is { Attempt.IsConnected: false }) Query(entry);
        var run = new Pending(entry, start, new ProbeAttempt(new(address, target.Port.Number), start.Protocol));
        pending[run.Attempt.Socket] = entry.Last = run;
        if (run.Attempt.Start() is { } result) Finish(run, result, now);
    }

    private bool IsStandbyWithAddress(ProbeTarget target) =>
        target.Route == ProbeRoute.Standby && network.To(target.Address).IsLocal;

    // A former holder keeps the address while it drains, and would only reach itself.
    private IPAddress? Destination(Entry entry)
    {
        var target = entry.Probe.Target;
        var path = network.To(target.Address);
        if (path.Own is null) return null;
        if (target.IsStandby) return target.Peer?.Address ?? path.Own;
        return path.IsLocal && entry.On != node ? null : target.Address;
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
        // This node's interface may have gone down during the attempt.
        if (result.Problem is not null && Destination(run.Entry) is null) return;
        // The virtual IP has arrived during the attempt, so the result is not that of a standby.
        if (!run.Start.IsProvisional && IsStandbyWithAddress(run.Entry.Probe.Target)) return;
        if (result.Outcome == AttemptOutcome.NotConnected && Query(run.Entry) is { IsAccepted: true } answered
            && answered.Node == run.Start.On) result = new(AttemptOutcome.Obstructed);
        run.Entry.Probe.Complete(run.Start, result, now, run.Entry.HasEmptyBackend);
    }

    // A port fails only at its second attempt, and the prober has answered by then.
    private PortQuery? Query(Entry entry)
    {
        if (entry.On is not { } on || on == node || entry.Probe.Result is { IsNeverReached: true }) return null;
        var target = entry.Probe.Target;
        if (entry.Query?.Node != on)
            entry.Query = new(target.Resource, on, (ushort)target.Port.Number, target.IsStandby);
        query?.Invoke(entry.Query);
        return entry.Query;
    }

    private void Pause(Entry entry, DateTimeOffset now)
    {
        foreach (var run in pending.Values.Where(run => run.Entry == entry).ToList()) Close(run);
        entry.Probe.Pause(entry.Peers, now);
    }

    private void Close(Pending run)
    {
        pending.Remove(run.Attempt.Socket);
        run.Attempt.Dispose();
        if (run.Entry.Last == run) run.Entry.Last = null;
    }

    private readonly record struct Key(IPAddress Address, int Port, bool IsStandby, PeerAddress? Peer = null);

    private sealed record Pending(Entry Entry, AttemptStart Start, ProbeAttempt Attempt);

    private sealed class Entry(PortProbe probe)
    {
        public PortProbe Probe => probe;

        public string? On { get; set; }

        public bool IsWanted { get; set; }

        public bool IsPublished { get; set; }

        public bool IsActive { get; set; }

        public bool HasEmptyBackend { get; set; }

        public ServiceProbe? Peers { get; set; }

        /// <summary>For a standby's listener, the probe of the same port on the active node's own address.</summary>
        public PortProbe? ActiveNodeProbe { get; set; }

        /// <summary>Whether clients fail, by this node's result or, if that says nothing, by its peers'.</summary>
        public bool IsFailing => (probe.Result is { IsNeverReached: false } own ? own : Peers)?.Problem is not null;

        /// <summary>The newest attempt, while it is pending.</summary>
        public Pending? Last { get; set; }

        public PortQuery? Query { get; set; }

        public DateTimeOffset NotBefore { get; set; }

        public DateTimeOffset DueAt => !IsWanted ? DateTimeOffset.MaxValue
            : probe.DueAt(On, Last is { Attempt.IsConnected: false }, Last is { Attempt.IsConnected: true }) is var due
                && due > NotBefore ? due : NotBefore;
    }
}
