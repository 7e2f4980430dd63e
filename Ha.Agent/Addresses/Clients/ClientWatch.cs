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
internal sealed class ClientWatch : IDisposable
{
    private const int MaxWaiting = 4096;

    // Followed by an address: the sender cannot forward its packets.
    private const string Abandoned = "abandoned ";
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1), MaxSleep = TimeSpan.FromMinutes(1);

    // The node failure that moved an address here appears in the next snapshot.
    private static readonly TimeSpan UpdateInterval = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan UpdateTimeout = TimeSpan.FromSeconds(2);

    private readonly ConcurrentQueue<SideMessageReceived> received = new();
    private readonly ConcurrentQueue<(UInt128 Address, int InterfaceIndex)> expected = new();
    private readonly ConcurrentQueue<(string Peer, IPAddress Address)> abandoned = new();
    private readonly Microsoft.Win32.SafeHandles.SafeFileHandle wake = LoopCalls.NewEvent();
    private readonly Publication publication;
    private readonly Func<ClusterInput, bool> post;
    private readonly ConnectionChannel channel;
    private readonly ConnectionPublisher own;
    private readonly ConnectionFinder finder;
    private readonly PeersClients peers = new();
    private Dictionary<UInt128, HeldAddress> held = [];

    // Addresses with clients connected here, even if another node has taken the address.
    private HashSet<UInt128> served = [];

    // Addresses that have left, and whose connections are still in the kernel's tables.
    private readonly HashSet<UInt128> departed = [];
    private Func<IReadOnlyList<ManagedAddress>> addresses = static () => [];

    private ConnectionTable? table;
    private TickleSender? tickling;
    private Thread? thread;
    private string publishedIn = "";
    private string problem = "";
    private uint series;
    private MonotonicTime takeAt;
    private MonotonicTime updatesUntil;
    private volatile bool closed;

    /// <param name="post">Posts an input to the engine; false if it must be retried.</param>
    public ClientWatch(Publication publication, Func<ClusterInput, bool> post)
    {
        (this.publication, this.post) = (publication, post);
        channel = new(message => !HasFastLink(publication.Current?.Snapshot) || post(message));
        own = new(channel);
        finder = new(own);
    }

    /// <summary>A serial line is too slow for connections. A peer that returns finds the gap in the series.</summary>
    public static bool HasFastLink(ClusterSnapshot? cluster) => cluster?.Nodes.Any(static node =>
        node is { IsLocal: false, Product: NodeProduct.HaAppliance }
        && node.Links.Any(static link => link.State is LinkState.Up or LinkState.Late && !link.IsSerial())) == true;

    /// <summary>Any thread.</summary>
    public IEnumerable<ServiceFinding> FindProblems(string node) => !own.IsOverLimit ? [] :
    [
        new(node, "clients", ServiceFinding.TooManyConnections,
            ClientResetMessages.ConnectionsOverLimit(node, ClientConnection.MaxPerNode).Text,
            ClientResetMessages.ConnectionsOverLimitRemedy().Text),
    ];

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
        finder.Dispose();
        wake.Dispose();
    }

    private void Work()
    {
        Span<PollEntry> waits = stackalloc PollEntry[2];
        while (!closed)
        {
            var now = LoopClocks.Monotonic;
            waits[0] = new PollEntry { Descriptor = (int)wake.DangerousGetHandle(), Events = Libc.PollIn };
            waits[1] = new PollEntry { Descriptor = finder.Descriptor, Events = Libc.PollIn };
            LoopCalls.Poll(waits, Next(now) - now);
            if (waits[0].Returned != 0) LoopCalls.Clear(wake);
            if (!closed) Turn(LoopClocks.Monotonic);
        }
    }

    private MonotonicTime Next(MonotonicTime now)
    {
        var poll = now + (now < updatesUntil || now < takeAt || !abandoned.IsEmpty ? UpdateInterval
            : served.Count + departed.Count > 0 ? LoopClocks.UntilPoll(PollInterval) : MaxSleep);
        return MonotonicTime.Min(
            MonotonicTime.Min(poll, tickling?.Next ?? poll), MonotonicTime.Min(finder.Next, channel.Next));
    }

    private void Turn(MonotonicTime now)
    {
        while (received.TryDequeue(out var incoming))
        {
            if (channel.Receive(incoming) is { } updates) peers.Receive(incoming.Peer, updates, now);
            else if (incoming.Text.StartsWith(Abandoned, StringComparison.Ordinal)) EndDrain(incoming);
        }

        while (abandoned.TryPeek(out var drain)
            && post(new SendSideMessage(peer: null, PeerTopics.Clients, Abandoned + drain.Address)))
        {
            peers.Abandon(drain.Peer, RawSocketAddress.AddressOf(drain.Address), now);
            abandoned.TryDequeue(out _);
        }

        while (expected.TryDequeue(out var next))
            NeighbourPreloader.Prepare(peers.ClientsOf(next.Address).Select(ClientConnection.AddressOf),
                next.InterfaceIndex);

        UpdateAddresses(now);
        var cluster = publication.Current?.Snapshot;
        if (cluster is { View: { } view } && now >= takeAt) TakeClients(cluster, view, now);
        Tickle(now);
        ForgetEarlyAttempts();
        if (cluster is not null) Publish(cluster, now);
        channel.Send(now);
        ForgetDeparted();
    }

    private void TakeClients(ClusterSnapshot cluster, ViewSnapshot view, MonotonicTime now)
    {
        foreach (var (peer, connections) in peers.Take(held.ContainsKey, peer => IsGone(cluster, view, peer), now))
        {
            TryQuery(kernel => kernel.ForgetPredecessors(connections));
            tickling ??= new TickleSender();
            if (peer == cluster.Node) tickling.AddLocal(connections, now);
            else tickling.Add(peer, connections, now);
            // That query lists this node's connections, so it must not run for each message of a long series.
            takeAt = now + ((LoopClocks.Monotonic - now) * 4);
        }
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
        servedBefore.ExceptWith(served);
        departed.AddRange(servedBefore);
        departed.ExceptWith(served);
        HashSet<UInt128> arrived = [.. held.Keys.Where(address => !heldBefore.ContainsKey(address))];
        if (arrived.Count == 0) return;
        updatesUntil = now + UpdateTimeout;
        // For programs on this node the address is local from here on: the former owner's packets are dropped.
        var local = new HashSet<ClientConnection>();
        if (TryQuery(connections => connections.AbortLocalClients(arrived, local, ClientConnection.MaxPerNode))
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

    private void Publish(ClusterSnapshot cluster, MonotonicTime now)
    {
        if (cluster.View is { } view && (view.Id != publishedIn || channel.NeedsSeries))
        {
            own.StartSeries(((ulong)cluster.Generation << 32) | ++series);
            publishedIn = view.Id;
        }

        if (publishedIn is "") return;
        finder.Watch(served, addresses().Select(static vip => RawSocketAddress.AddressOf(vip.Settings.Address)));
        TryQuery(kernel =>
        {
            // This node remembers them too: the address may return before another node resets them.
            if (finder.Advance(kernel, now) is [_, ..] cut)
                peers.Receive(cluster.Node, new(ClientChange.Cut, channel.Series, cut), now);
        });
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

    private bool TryQuery(Action<ConnectionTable> query)
    {
        try
        {
            query(table ??= new ConnectionTable());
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

    // A node that shut down gracefully has already reported the connections that it could not close.
    // While packets are forwarded to it, the replies to tickles would be too, and no reset would follow.
    private bool IsGone(ClusterSnapshot cluster, ViewSnapshot view, string peer) => !view.Members.Contains(peer)
        && !cluster.Nodes.Any(node => node.Name == peer && node.State is NodeState.Left or NodeState.Leaving)
        && !addresses().Any(vip => vip.PassedOn is { } passed && (passed.Node == peer || passed.Node is ""));

    private void Tickle(MonotonicTime now)
    {
        if (tickling is null) return;
        channel.Publish(ClientChange.Cut, tickling.Advance(held, now));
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
