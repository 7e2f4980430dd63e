using Ha.Agent.Addresses.Vips;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Clients;

/// <summary>
/// Resets clients that wait on a failed node. Publishes the open connections to this node's virtual IPs, and after a
/// takeover tickles the previous owner's clients. Runs on its own thread, so it delays neither heartbeats nor
/// takeovers.
/// </summary>
/// <param name="post">Posts an input to the engine; false if it must be retried.</param>
internal sealed class ClientWatch(Publication publication, Func<ClusterInput, bool> post) : IDisposable
{
    private const int MaxWaiting = 1024;

    // Followed by an address: the sender cannot forward its packets. Older versions ignore the message.
    private const string Abandoned = "abandoned ";
    private static readonly TimeSpan ScanInterval = TimeSpan.FromSeconds(1);

    // A new connection is reported at its second listing: within 250 ms, including the pause between messages.
    private static readonly TimeSpan QuickScanInterval = TimeSpan.FromMilliseconds(70);

    // Quick scans continue this long after a SYN, to catch the handshake.
    private static readonly TimeSpan HandshakeTime = TimeSpan.FromMilliseconds(300);

    // A handshake behind DNAT changes no counter when it completes, so listings continue for so long after its SYN.
    private static readonly TimeSpan SlowHandshakeTime = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan MaxSleep = TimeSpan.FromMinutes(1);

    // Paces the messages, so that no heartbeat queues behind a burst.
    private static readonly TimeSpan SendInterval = TimeSpan.FromMilliseconds(5);

    // The node failure that moved an address here appears in the next snapshot.
    private static readonly TimeSpan UpdateInterval = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan UpdateTimeout = TimeSpan.FromSeconds(2);

    private readonly ConcurrentQueue<SideMessageReceived> received = new();
    private readonly ConcurrentQueue<(UInt128 Address, int InterfaceIndex)> expected = new();
    private readonly ConcurrentQueue<(string Peer, IPAddress Address)> abandoned = new();
    private readonly Microsoft.Win32.SafeHandles.SafeFileHandle wake = LoopCalls.NewEvent();
    private readonly ConnectionPublisher own = new();
    private readonly PeersClients peers = new();
    private readonly NewConnectionDetector arrivals = new();
    private readonly Queue<string> outgoing = new();
    private readonly HashSet<ClientConnection> open = [];
    private Dictionary<UInt128, HeldAddress> held = [];

    // Addresses with clients connected here, even if another node has taken the address.
    private HashSet<UInt128> served = [];

    // Addresses that have left, and whose connections are still in the kernel's tables.
    private readonly HashSet<UInt128> departed = [];
    private Func<IReadOnlyList<ManagedAddress>> addresses = static () => [];

    // Addresses without connections at the last scan; empty if it found any connection.
    private HashSet<UInt128> unused = [];
    private ConnectionTable? table;
    private TickleSender? tickling;
    private Thread? thread;
    private string publishedIn = "";
    private string problem = "";
    private uint series;
    private MonotonicTime scanAt = MonotonicTime.Never;
    private MonotonicTime quickScanAt = MonotonicTime.Never;
    private MonotonicTime quickScansUntil;
    private MonotonicTime readUntil;
    private SynAlarm? alarm;
    private bool anyArrived;
    private MonotonicTime sendAt;
    private MonotonicTime updatesUntil;
    private volatile bool closed;

    /// <summary>Starts in the calling thread's network namespace.</summary>
    public void Start(Func<IReadOnlyList<ManagedAddress>> managed)
    {
        addresses = managed;
        thread = BackgroundThread.Start("clients", Work);
    }

    /// <summary>Called by the loop with a peer's connection update.</summary>
    public void Receive(SideMessageReceived incoming)
    {
        if (received.Count >= MaxWaiting) return;
        received.Enqueue(incoming);
        Changed();
    }

    /// <summary>Any thread: a virtual IP is about to come to an interface, from a node that still serves it.</summary>
    public void Expect(IPAddress address, int interfaceIndex)
    {
        if (expected.Count >= MaxWaiting) return;
        expected.Enqueue((RawSocketAddress.AddressOf(address), interfaceIndex));
        Changed();
    }

    /// <summary>Any thread: packets cannot be forwarded to a node that drains, so its clients are reset.</summary>
    public void Abandon(string peer, IPAddress address)
    {
        if (abandoned.Count >= MaxWaiting) return;
        abandoned.Enqueue((peer, address));
        Changed();
    }

    /// <summary>Any thread: a virtual IP was claimed or given back.</summary>
    public void Changed() => LoopCalls.Signal(wake);

    public void Dispose()
    {
        if (closed) return;
        closed = true;
        Changed();
        thread?.Join();
        tickling?.Dispose();
        table?.Dispose();
        arrivals.Dispose();
        alarm?.Dispose();
        wake.Dispose();
    }

    private void Work()
    {
        Span<PollEntry> waits = stackalloc PollEntry[3];
        while (!closed)
        {
            var now = LoopClocks.Monotonic;
            waits[0] = new PollEntry { Descriptor = (int)wake.DangerousGetHandle(), Events = Libc.PollIn };
            var isAsleep = quickScanAt == MonotonicTime.Never && served.Count > 0;
            waits[1] = new PollEntry { Descriptor = isAsleep ? alarm!.Four : -1, Events = Libc.PollIn };
            waits[2] = new PollEntry { Descriptor = isAsleep ? alarm!.Six : -1, Events = Libc.PollIn };
            var due = MonotonicTime.Min(Next(now), now + MaxSleep);
            LoopCalls.Poll(waits, MonotonicTime.Min(due, quickScanAt) - now);
            if (waits[0].Returned != 0) LoopCalls.Clear(wake);
            now = LoopClocks.Monotonic;
            if (waits[1].Returned != 0 || waits[2].Returned != 0) quickScanAt = now + QuickScanInterval;
            var isQuickProbe = IsQuickScanDue(now);
            if (!closed && (isQuickProbe || waits[0].Returned != 0 || now >= due)) Turn(now, isQuickProbe);
        }
    }

    // Without new clients this reads two counters and allocates nothing.
    private bool IsQuickScanDue(MonotonicTime now)
    {
        if (now < quickScanAt) return false;
        if (alarm!.Reset()) quickScansUntil = now + HandshakeTime;
        var isDue = (anyArrived |= arrivals.AnyNew()) || own.HasUnpublished;
        quickScanAt = served.Count > 0 && (isDue || now < quickScansUntil) ? now + QuickScanInterval
            : MonotonicTime.Never;
        return isDue;
    }

    private MonotonicTime Next(MonotonicTime now)
    {
        var next = scanAt;
        if (outgoing.Count > 0) next = MonotonicTime.Min(next, sendAt);
        if (tickling is not null) next = MonotonicTime.Min(next, tickling.Next);
        return now < updatesUntil ? MonotonicTime.Min(next, now + UpdateInterval) : next;
    }

    private void Turn(MonotonicTime now, bool isQuickProbe)
    {
        while (received.TryDequeue(out var incoming))
        {
            if (ConnectionUpdate.Read(incoming.Text) is { } updates) peers.Receive(incoming.Peer, updates, now);
            else if (incoming.Text.StartsWith(Abandoned, StringComparison.Ordinal)) EndDrain(incoming);
        }

        while (abandoned.TryDequeue(out var drain))
        {
            peers.Abandon(drain.Peer, RawSocketAddress.AddressOf(drain.Address), now);
            outgoing.Enqueue(Abandoned + drain.Address);
        }

        while (expected.TryDequeue(out var next))
            NeighbourPreloader.Prepare(peers.ClientsOf(next.Address).Select(ClientConnection.AddressOf),
                next.InterfaceIndex);

        UpdateAddresses(now);
        if (publication.Current?.Snapshot is { View: { } view } cluster)
        {
            foreach (var (peer, connections) in peers.Take(held.ContainsKey, peer => IsGone(cluster, view, peer), now))
            {
                TryQuery(kernel => kernel.ForgetPredecessors(connections));
                tickling ??= new TickleSender();
                if (peer == cluster.Node) tickling.AddLocal(connections, now);
                else tickling.Add(peer, connections, now);
            }

            Tickle(now);
            if (now >= scanAt || isQuickProbe) Scan(cluster, view, now, isQuick: now < scanAt);
        }
        else
        {
            Tickle(now);
            // There is no view yet, but peers will need updates once there is one.
            if (now >= scanAt) scanAt = now + ScanInterval;
        }

        SendQueued(now);
        ForgetEarlyAttempts();
    }

    private void ForgetEarlyAttempts()
    {
        HashSet<UInt128> added = [];
        foreach (var vip in addresses().Where(static vip => vip is { IsNewlyAdded: true, Phase: AddressPhase.Held }))
        {
            vip.IsNewlyAdded = false;
            added.Add(RawSocketAddress.AddressOf(vip.Settings.Address));
        }

        if (added.Count > 0) TryQuery(connections => connections.ForgetAttempts(added, PeersClients.MaxConnections));
    }

    private void EndDrain(SideMessageReceived received)
    {
        if (!IPAddress.TryParse(received.Text.AsSpan(Abandoned.Length), out var address)) return;
        foreach (var vip in addresses())
            vip.IsDrainAbandoned |= vip.Left?.To == received.Peer && vip.Settings.Address.Equals(address);
    }

    private void UpdateAddresses(MonotonicTime now)
    {
        var (heldBefore, servedBefore) = (held, served);
        held = Held();
        served = [.. held.Keys, .. addresses().Where(static vip => vip.Phase == AddressPhase.Draining)
            .Select(static vip => RawSocketAddress.AddressOf(vip.Settings.Address))];
        if (served.Count > 0) alarm ??= new SynAlarm();
        servedBefore.ExceptWith(served);
        departed.UnionWith(servedBefore);
        departed.ExceptWith(served);
        if (servedBefore.Count > 0 || heldBefore.Keys.Any(address => !held.ContainsKey(address))) scanAt = now;
        HashSet<UInt128> arrived = [.. held.Keys.Where(address => !heldBefore.ContainsKey(address))];
        if (arrived.Count == 0) return;
        updatesUntil = now + UpdateTimeout;
        scanAt = MonotonicTime.Min(scanAt, now + ScanInterval);
        quickScanAt = MonotonicTime.Min(quickScanAt, now + QuickScanInterval);
        // For programs on this node the address is local from here on: the former owner's packets are dropped.
        var local = new HashSet<ClientConnection>();
        if (TryQuery(connections => connections.AbortLocalClients(arrived, local, ConnectionPublisher.MaxConnections))
            && local.Count > 0) (tickling ??= new TickleSender()).AddLocal(local, now);
    }

    private Dictionary<UInt128, HeldAddress> Held()
    {
        var found = new Dictionary<UInt128, HeldAddress>();
        foreach (var vip in addresses())
        {
            if (vip is { Phase: AddressPhase.Held, Link: { } link, Settings: { TickleCount: > 0 } settings })
            {
                found[RawSocketAddress.AddressOf(settings.Address)] =
                    new HeldAddress(vip.Resource, link.Index, settings.TickleCount);
            }
        }

        return found;
    }

    private void Scan(ClusterSnapshot cluster, ViewSnapshot view, MonotonicTime now, bool isQuick)
    {
        if (!isQuick) scanAt = now + SendInterval;
        // The updates from the last scan are still being sent.
        if (outgoing.Count > 0) return;
        var others = addresses().Select(static vip => RawSocketAddress.AddressOf(vip.Settings.Address))
            .Where(one => !served.Contains(one));
        var wanted = own.Wanted(served, others);
        open.Clear();
        var (isListened, cpuBefore) = (AnyListens(cluster), LoopCalls.ThreadCpuTime());
        if (!isListened) own.Forget();
        else if (TryRead(wanted, now))
        {
            if (view.Id != publishedIn) own.StartSeries(((ulong)cluster.Generation << 32) | ++series);
            publishedIn = view.Id;
            Send(cluster.Node, own.CollectUpdates(open, isQuick), now);
            // Listing very many connections takes long; it gets a fifth of one CPU at most.
            quickScanAt = MonotonicTime.Max(quickScanAt, now + ((LoopCalls.ThreadCpuTime() - cpuBefore) * 5));
            if (own.HasUnpublished && quickScanAt == MonotonicTime.Never) quickScanAt = now + QuickScanInterval;
            if (own.IsLeaving) return;
        }

        anyArrived = false;
        if (!isListened) unused = [];
        if (isQuick) return;
        ForgetDeparted();
        scanAt = served.Count + departed.Count > 0 ? now + ScanInterval : MonotonicTime.Never;
    }

    // This node remembers the clients that it has cut off too: the address may return before another node resets them.
    private void Send(string node, IEnumerable<ConnectionUpdate> changes, MonotonicTime now)
    {
        foreach (var updates in changes)
        {
            outgoing.Enqueue(updates.ToText());
            if (updates.Change == ClientChange.Cut) peers.Receive(node, updates, now);
        }
    }

    // Only when another node has the address: if it came back here instead, the connections would go on.
    private void ForgetDeparted()
    {
        if (departed.Count == 0) return;
        var absent = addresses().Where(static vip => vip.Phase == AddressPhase.Absent && vip.Settings.Scope is null)
            .ToLookup(static vip => RawSocketAddress.AddressOf(vip.Settings.Address));
        departed.RemoveWhere(address => !absent.Contains(address));
        HashSet<UInt128> taken = [.. departed.Where(address =>
            absent[address].All(static vip => vip.Reported is { IsOwn: false, Hardware.Length: > 0 }))];
        departed.ExceptWith(taken);
        if (taken.Count > 0) TryQuery(connections => connections.Forget(taken, PeersClients.MaxConnections));
    }

    private bool TryRead(IReadOnlySet<UInt128> wanted, MonotonicTime now)
    {
        if (anyArrived |= arrivals.AnyNew()) readUntil = now + SlowHandshakeTime;
        if (now >= readUntil && unused.SetEquals(wanted)) return true;
        var isRead = TryQuery(connections => connections.Read(wanted, open, 2 * ConnectionPublisher.MaxConnections));
        unused = isRead && open.Count == 0 ? [.. wanted] : [];
        return isRead;
    }

    private bool TryQuery(Action<ConnectionTable> query)
    {
        try
        {
            query(table ??= new ConnectionTable());
            problem = "";
            return true;
        }
        catch (NetlinkException refused)
        {
            if (problem != refused.Message)
                Report(EventSeverity.Warning, "clients", ClientResetMessages.ConnectionsUnreadable(refused.Message));
            problem = refused.Message;
            return false;
        }
    }

    private static bool AnyListens(ClusterSnapshot cluster) => cluster.Nodes.Any(static node =>
        node is { IsLocal: false, Product: NodeProduct.HaAppliance }
        && node.Links.Any(static link => link.State is LinkState.Up or LinkState.Late && !link.IsSerial()));

    private void SendQueued(MonotonicTime now)
    {
        if (now < sendAt || !outgoing.TryPeek(out var text)) return;
        if (post(new SendSideMessage(peer: null, PeerTopics.Clients, text))) outgoing.Dequeue();
        sendAt = now + SendInterval;
    }

    // A node that shut down gracefully has already reported the connections that it could not close.
    // While packets are forwarded to it, the replies to tickles would be too, and no reset would follow.
    private bool IsGone(ClusterSnapshot cluster, ViewSnapshot view, string peer) => !view.Members.Contains(peer)
        && !cluster.Nodes.Any(node => node.Name == peer && node.State is NodeState.Left or NodeState.Leaving)
        && !addresses().Any(vip => vip.PassedOn is { } passed && (passed.Node == peer || passed.Node is ""));

    private void Tickle(MonotonicTime now)
    {
        if (tickling is null) return;
        foreach (var updates in own.Cut(tickling.Advance(held, now))) outgoing.Enqueue(updates.ToText());
        if (!tickling.IsOver(now)) return;
        foreach (var (peer, isBlocked, message) in tickling.Result())
            Report(isBlocked ? EventSeverity.Warning : EventSeverity.Info, peer, message);
        tickling.Dispose();
        tickling = null;
    }

    private void Report(EventSeverity severity, string subject, Message message) => post(new ShellReported
    {
        Kind = EventKind.ClientsTold, Severity = severity, Subject = subject, Message = message,
    });
}
