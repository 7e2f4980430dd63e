using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Node.Loop;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Driver;
using Ha.Core.Primitives;
using Microsoft.Win32.SafeHandles;

namespace Ha.Agent.Monitoring.Connectivity;

/// <summary>
/// Pings the ping nodes of ha.cf in rounds, and posts the results for the engine to evaluate. Runs its own thread, but
/// only if there are ping nodes.
/// </summary>
internal sealed class PingNodes : IDisposable
{
    /// <summary>Replies to requests more than this many rounds old are stale.</summary>
    private const int OldestRound = 32;

    private const int RoundsPerDeadping = 8;

    /// <summary>
    /// A silent node is pinged this many times as often until its state is certain, because a link may lose a third of
    /// its packets.
    /// </summary>
    private const int RetryRateFactor = 4;
    private static readonly TimeSpan MinPause = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan CalmPause = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan AddressesEvery = TimeSpan.FromSeconds(5);

    private readonly Func<ClusterInput, bool> post;
    private readonly Action<string> log;
    private readonly TimeSpan pause;
    private readonly ImmutableArray<Target> targets;
    private readonly PeerNames names;
    private readonly SafeFileHandle ended = LoopCalls.NewEvent();
    private readonly EchoSocket?[] sockets = new EchoSocket?[2];
    private readonly PollEntry[] waits = new PollEntry[3];
    private readonly Thread? thread;
    private HashSet<IPAddress> own = [];
    private MonotonicTime ownReadAt;
    private bool hasComplained;
    private volatile bool isEnding;
    private ushort round;

    /// <param name="nodes">The ping nodes, in the order of ha.cf.</param>
    /// <param name="keepalive">The heartbeat interval, at which Heartbeat also pings.</param>
    public PingNodes(ImmutableArray<PingNode> nodes, TimeSpan keepalive, TimeSpan deadping,
        Func<ClusterInput, bool> post, Action<string> log)
    {
        this.post = post;
        this.log = log;
        pause = PauseOf(keepalive, deadping);
        targets = [.. nodes.Select(static (node, index) => new Target(index, node))];
        names = new PeerNames([.. targets.SelectMany(static target => target.Places)
            .Where(static place => place.Name is not null).Select(static place => place.Name!)]);
        if (targets.IsEmpty) return;
        thread = BackgroundThread.Start("ha-ping", Work);
    }

    /// <summary>
    /// The interval between rounds: the keepalive, but at least eight per deadping, and slow enough to avoid a router's
    /// flood protection.
    /// </summary>
    internal static TimeSpan PauseOf(TimeSpan keepalive, TimeSpan deadping)
    {
        var calm = keepalive > CalmPause ? keepalive : CalmPause;
        var often = deadping / RoundsPerDeadping;
        return Shortest(calm < often ? calm : often);
    }

    private static TimeSpan Shortest(TimeSpan wanted) => wanted > MinPause ? wanted : MinPause;

    private bool IsInDoubt()
    {
        foreach (var target in targets)
        {
            if (target.Misses is > 0 and < RoundsPerDeadping * RetryRateFactor) return true;
        }

        return false;
    }

    public void Dispose()
    {
        isEnding = true;
        LoopCalls.Signal(ended);
        thread?.Join();
        foreach (var socket in sockets) socket?.Dispose();
        names.Dispose();
        ended.Dispose();
    }

    private void Work()
    {
        while (!isEnding)
        {
            var next = LoopClocks.Monotonic + (IsInDoubt() ? Shortest(pause / RetryRateFactor) : pause);
            round++;
            ReadOwnAddresses();
            foreach (var target in targets) SendPings(target);
            while (!isEnding && LoopClocks.Monotonic is var now && now < next) WaitForReplies(next - now);
            // Replies that arrived while this thread was delayed count as on time.
            ReadReplies();
            foreach (var target in targets) Conclude(target);
        }
    }

    private void SendPings(Target target)
    {
        target.IsQueried = false;
        target.HasReplied = false;
        target.IsOwn = false;
        foreach (var place in target.Places)
        {
            if (place.Address is null && place.Name is not null && names.Find(place.Name) is { } found)
                place.Take(IPAddress.Parse(found.Peer));
            if (place.Address is null) continue;
            if (own.Contains(place.Address))
            {
                target.IsOwn = true;
                continue;
            }

            // A missing socket says nothing about the network.
            if (SocketFor(place.Address) is not { } socket) continue;
            target.IsQueried = true;
            socket.SendRequest(place.Raw, (ushort)target.Index, round);
        }
    }

    private void Conclude(Target target)
    {
        if (isEnding) return;
        target.Misses = target.IsQueried && !target.HasReplied ? target.Misses + 1 : 0;
        if (target.Misses > 0) post(target.Missed);
        else if (target.IsOwn && !target.IsQueried) post(target.Own);
    }

    private EchoSocket? SocketFor(IPAddress address)
    {
        var isV6 = address.AddressFamily == AddressFamily.InterNetworkV6;
        ref var socket = ref sockets[isV6 ? 1 : 0];
        if (socket is not null) return socket;
        socket = EchoSocket.Open(isV6, out var errno);
        if (socket is not null) hasComplained = false;
        else if (!hasComplained)
        {
            hasComplained = true;
            log($"Cannot open an ICMP socket for the ping nodes: {Errno.Text(errno)}. Run as root or with "
                + "CAP_NET_RAW. The agent keeps retrying.");
        }

        return socket;
    }

    private void WaitForReplies(TimeSpan longest)
    {
        waits[0] = new PollEntry { Descriptor = (int)ended.DangerousGetHandle(), Events = Libc.PollIn };
        // poll ignores a negative descriptor.
        for (var i = 0; i < sockets.Length; i++)
            waits[i + 1] = new PollEntry { Descriptor = sockets[i]?.Descriptor ?? -1, Events = Libc.PollIn };
        LoopCalls.Poll(waits, longest);
        if (waits[1].Returned != 0 || waits[2].Returned != 0) ReadReplies();
    }

    private void ReadReplies()
    {
        foreach (var socket in sockets)
        {
            while (socket?.TryRead(out var node, out var requested) == true)
            {
                if (node < 0 || node >= targets.Length || (ushort)(round - requested) > OldestRound) continue;
                var target = targets[node];
                // One answer in each round is enough.
                if (target.HasReplied) continue;
                target.HasReplied = true;
                post(target.Replied);
            }
        }
    }

    private void ReadOwnAddresses()
    {
        var now = LoopClocks.Monotonic;
        if (ownReadAt != default && now - ownReadAt < AddressesEvery) return;
        ownReadAt = now;
        try
        {
            using var routes = new RouteSocket();
            own = [.. routes.ListAddresses().Select(static address => address.Address)];
        }
        catch (NetlinkException)
        {
            // The previous addresses stay in use.
        }
    }

    /// <summary>A ping node with its preallocated engine inputs.</summary>
    private sealed class Target(int index, PingNode node)
    {
        public int Index { get; } = index;

        public ImmutableArray<Place> Places { get; } = [.. node.Addresses.Select(static address => new Place(address))];

        public PingCompleted Replied { get; } = new(index, PingOutcome.Answered);

        public PingCompleted Missed { get; } = new(index, PingOutcome.Missed);

        public PingCompleted Own { get; } = new(index, PingOutcome.Own);

        public bool IsQueried { get; set; }

        public bool HasReplied { get; set; }

        public bool IsOwn { get; set; }

        /// <summary>Rounds in a row without an answer.</summary>
        public int Misses { get; set; }
    }

    /// <summary>One address of a ping node; null as long as its name does not resolve.</summary>
    private sealed class Place
    {
        public Place(PingAddress from)
        {
            if (IPAddress.TryParse(from.Host, out var address)) Take(address);
            else Name = new NamedPeerMedium("", from.Host, from.IPv6, 0);
        }

        public NamedPeerMedium? Name { get; }

        public IPAddress? Address { get; private set; }

        public byte[] Raw { get; private set; } = [];

        public void Take(IPAddress address)
        {
            Address = address;
            Raw = RawSocketAddress.Of(address, 0, 0);
        }
    }
}
