using Ha.Agent.Addresses.Vips;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Features;
using Ha.Agent.Node.Loop;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>
/// Exchanges duplicate addresses and alert senders with the other members, and adds them to each snapshot. Both must
/// spread faster than the findings of <see cref="ServiceWatch"/>.
/// </summary>
internal sealed class SharedObservations : IDisposable
{
    /// <summary>The time between two calls of <see cref="Tick"/>.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    private const int MaxQueued = 256;
    private const int TicksBetweenForeignClaims = 20;

    /// <summary>A lost change would leave a conflict open on the peers, or have two nodes send alerts.</summary>
    private static readonly TimeSpan RepeatDelay = 2 * Interval;

    private readonly Publication publication;
    private readonly DuplicateDetector detector;
    private readonly Func<ClusterInput, bool> post;
    private readonly SharedList<DuplicateAddress> duplicates;
    private readonly SharedList<AlertSender> senders;
    private readonly ConcurrentQueue<SideMessageReceived> received = new();
    private readonly DefectGuard guard;
    private readonly ManualResetEvent closed = new(initialState: false);
    private Thread? thread;
    private volatile Lists current = new([], []);
    private long tick;
    private long nextForeignClaim;

    /// <param name="post">Passes a message to the engine.</param>
    public SharedObservations(
        Publication publication, DuplicateDetector detector, Func<ClusterInput, bool> post, Action<string> warn)
    {
        (this.publication, this.detector, this.post) = (publication, detector, post);
        guard = new DefectGuard("Sharing duplicate addresses and alert senders failed, so they may be outdated", warn);
        MonotonicTime Now() => default(MonotonicTime) + (tick * Interval);
        duplicates = new(
            PeerTopics.DuplicateAddresses, HaJson.Default.ImmutableArrayDuplicateAddress, static d => d.Node, post)
        {
            RepeatDelay = RepeatDelay, Clock = Now,
        };
        senders = new(
            PeerTopics.AlertSenders, HaJson.Default.ImmutableArrayAlertSender, static s => s.Node, post, maxItems: 1)
        {
            RepeatDelay = RepeatDelay, Clock = Now,
        };
    }

    /// <summary>Takes the reports of this node's ha-api.</summary>
    public LocalAlertSender LocalSender { get; } = new(Interval);

    // Not a timer of the runtime: each of its ticks wakes about ten threads.
    public void Start() => thread = BackgroundThread.Start("observations", () =>
    {
        while (!closed.WaitOne(LoopClocks.UntilPoll(Interval))) Tick();
    });

    public void Register(FeatureRoutes routes)
    {
        void Enqueue(SideMessageReceived message)
        {
            if (received.Count < MaxQueued) received.Enqueue(message);
        }

        routes.OnMessage(PeerTopics.DuplicateAddresses, Enqueue);
        routes.OnMessage(PeerTopics.AlertSenders, Enqueue);
        routes.OnMessage(PeerTopics.ForeignClaim, _ => detector.RequestSweep());
        routes.OnRequest(ControlMethod.AlertSender, call =>
        {
            if (call.Request.AlertSender is not { Receivers: >= 0, Failing.IsDefault: false } sender)
                return call.Fail("method alertSender needs the field alertSender");
            LocalSender.Report(sender);
            return call.Reply;
        });
    }

    /// <summary>Adds the observations of all members to a snapshot, on the loop thread.</summary>
    public ClusterSnapshot Complete(ClusterSnapshot snapshot) => current.AddTo(snapshot);

    /// <summary>Sends this node's changes, and requests a snapshot if a list has changed.</summary>
    public void Tick() => guard.Run(Round);

    public void Dispose()
    {
        closed.Set();
        thread?.Join();
        closed.Dispose();
    }

    private void Round()
    {
        if (publication.Current?.Snapshot is not { } cluster) return;
        tick++;
        // A node outside any view can still hold an address.
        if (cluster.View is null) cluster = cluster with { View = new("", cluster.Node, [cluster.Node]) };
        Exchange(cluster);
        var lists = new Lists(duplicates.All(cluster), [.. senders.All(cluster).Select(LocalAlertSender.Sanitize)]);
        if (lists.IsSameAs(current)) return;
        current = lists;
        publication.Renew();
    }

    private void Exchange(ClusterSnapshot cluster)
    {
        while (received.TryDequeue(out var message))
        {
            duplicates.Receive(message);
            senders.Receive(message);
        }

        duplicates.Publish(cluster, detector.Found);
        senders.Publish(cluster, LocalSender.Advance(cluster.Node) is { } sender ? [sender] : []);
        if (tick < nextForeignClaim || !detector.TakeForeignClaim()) return;
        nextForeignClaim = tick + TicksBetweenForeignClaims;
        post(new SendSideMessage(peer: null, PeerTopics.ForeignClaim, ""));
    }

    private sealed record Lists(ImmutableArray<DuplicateAddress> Duplicates, ImmutableArray<AlertSender> Senders)
    {
        public ClusterSnapshot AddTo(ClusterSnapshot snapshot) => Duplicates.IsEmpty && Senders.IsEmpty ? snapshot
            : snapshot with { Duplicates = Duplicates, AlertSenders = Senders };

        public bool IsSameAs(Lists other) => Duplicates.SequenceEqual(other.Duplicates)
            && Senders.Length == other.Senders.Length
            && Senders.Zip(other.Senders, LocalAlertSender.AreEqual).All(static isEqual => isEqual);
    }
}
