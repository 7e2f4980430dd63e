using Ha.Agent.Addresses.Clients;
using Ha.Agent.Addresses.Vips;
using Ha.Agent.Forwarding.Mirroring;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Monitoring.Probes;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.Forwarding;

/// <summary>The thread that mirrors connections, reports the standbys' state, and lets addresses wait.</summary>
internal sealed class MirrorThread : IDisposable
{
    private const int MaxInbox = 8192, MaxAtOnce = 256;

    /// <summary>The largest lag of a standby that is in sync, and of one that takes an address.</summary>
    private static readonly TimeSpan MaxLag = TimeSpan.FromSeconds(2), MaxMoveLag = TimeSpan.FromMilliseconds(250);

    /// <summary>Longer than the copy of a full table.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);

    /// <summary>No node serves the address meanwhile.</summary>
    private static readonly TimeSpan MaxStartDelay = TimeSpan.FromSeconds(2);

    private readonly NodeView view;
    private readonly Forwarder forwarder;
    private readonly Action changed;
    private readonly OnDemandThread thread;
    private readonly SharedList<MirrorStatus> shared;
    private readonly ConcurrentQueue<SideMessageReceived> inbox = new();
    private readonly ConcurrentQueue<Move> moves = new();
    private readonly ConcurrentQueue<Start> starts = new();
    private Dictionary<string, MonotonicTime> laggingSince = [];
    private FlowMirror? mirror;
    private MonotonicTime reportAt;
    private uint series;

    /// <param name="changed">Requests a snapshot.</param>
    public MirrorThread(NodeView view, Forwarder forwarder, Action changed)
    {
        (this.view, this.forwarder, this.changed) = (view, forwarder, changed);
        thread = new("mirroring", Turn, view.Warn);
        shared = new(PeerTopics.Mirrors, ServiceJson.Default.ImmutableArrayMirrorStatus, static copy => copy.Node,
            view.Post);
    }

    public ImmutableArray<MirrorStatus> Status { get; private set; } = [];

    public IEnumerable<ServiceFinding> FindProblems() =>
        from entry in Volatile.Read(ref laggingSince)
        where LoopClocks.Monotonic - entry.Value >= Patience
        select new ServiceFinding(view.Node, entry.Key, ServiceFinding.MirrorLags,
            ForwardingMessages.MirrorLags(view.Node, entry.Key).Text,
            ForwardingMessages.MirrorLagsRemedy(entry.Key).Text);

    public void Wake() => thread.Wake();

    public void Receive(SideMessageReceived message)
    {
        if (view.Configuration().Forwarded.IsEmpty || inbox.Count >= MaxInbox) return;
        inbox.Enqueue(message);
        thread.Wake();
    }

    /// <inheritdoc cref="VirtualIps.TryAwaitTarget"/>
    public bool TryAwait(ManagedAddress vip, string target, Action proceed)
    {
        if (!thread.IsStarted || !vip.IsServing || vip.WaitsFor is { IsNone: false }
            || forwarder.Local?.Owned.Contains(RawSocketAddress.AddressOf(vip.Settings.Address)) != true) return false;
        moves.Enqueue(new(vip, target, LoopClocks.Monotonic, proceed));
        thread.Wake();
        return true;
    }

    /// <inheritdoc cref="VirtualIps.TryAwaitCopies"/>
    public bool TryAwaitCopies(ManagedAddress vip, Action<bool> proceed)
    {
        var address = RawSocketAddress.AddressOf(vip.Settings.Address);
        if (Volatile.Read(ref mirror)?.Known.Contains(address) == true
            || !view.Configuration().Forwarded.Any(service => service.IsMirrored
                && service.Listeners.Any(listener => listener.Address.Host == vip.AddressText))) return false;
        starts.Enqueue(new(address, LoopClocks.Monotonic + MaxStartDelay, proceed));
        thread.Wake();
        return true;
    }

    public void Dispose()
    {
        thread.Dispose();
        Interlocked.Exchange(ref mirror, null)?.Dispose();
    }

    private TimeSpan Turn()
    {
        try
        {
            if (view.Cluster() is { } cluster && forwarder.Local is { } local) return Mirror(cluster, local);
            mirror?.Dispose();
            (mirror, thread.Descriptors, laggingSince) = (null, [], []);
            Publish([]);
            return starts.IsEmpty ? TimeSpan.FromHours(1) : MaxMoveLag;
        }
        finally
        {
            for (var left = moves.Count; left > 0 && moves.TryDequeue(out var move); left--)
            {
                if (MustWait(move, LoopClocks.Monotonic)) moves.Enqueue(move);
                else move.Proceed();
            }

            for (var left = starts.Count; left > 0 && starts.TryDequeue(out var start); left--)
            {
                var isReady = IsReady(start);
                if (isReady || LoopClocks.Monotonic >= start.Deadline) start.Proceed(isReady);
                else starts.Enqueue(start);
            }
        }
    }

    private TimeSpan Mirror(ClusterSnapshot cluster, LocalFlows local)
    {
        mirror ??= new(message => !ClientWatch.HasFastLink(view.Cluster()) || view.Post(message),
            () => ((ulong)cluster.Generation << 32) | ++series);
        var now = LoopClocks.Monotonic;
        for (var count = 0; count < MaxAtOnce && inbox.TryDequeue(out var message); count++)
        {
            if (shared.Takes(message)) shared.Receive(message);
            else if (mirror.Receive(message, local, now) is { } id) forwarder.Follow(id);
        }

        foreach (var start in starts) mirror.Request(start.Address);
        var next = mirror.Advance(
            cluster.View, forwarder.Local ?? local, isAwaited: !moves.IsEmpty || !starts.IsEmpty, now);
        if (cluster.View is not null && now >= reportAt) Report(cluster, mirror, local, now);
        thread.Descriptors = mirror.Descriptors;
        return inbox.IsEmpty ? next - LoopClocks.Monotonic : TimeSpan.Zero;
    }

    private void Report(ClusterSnapshot cluster, FlowMirror copies, LocalFlows local, MonotonicTime now)
    {
        reportAt = now + MaxMoveLag;
        shared.Publish(cluster,
            from peer in cluster.View!.Members
            where peer != view.Node && local.Owned.Count > 0
            select new MirrorStatus(view.Node, peer, now - copies.SyncedUntil(peer) < MaxLag));
        laggingSince = shared.Own.Where(static copy => !copy.IsInSync)
            .ToDictionary(static copy => copy.Standby, copy => laggingSince.GetValueOrDefault(copy.Standby, now));
        Publish(shared.All(cluster));
    }

    private void Publish(ImmutableArray<MirrorStatus> next)
    {
        if (next.SequenceEqual(Status)) return;
        Status = next;
        changed();
    }

    private bool IsReady(Start start) => forwarder.Local is { IsReady: true } && view.Cluster()?.View is { } current
        && mirror?.HasCopies(start.Address, current.Members.Remove(view.Node)) == true;

    // A stop that fails would block the group, so the move proceeds in the end.
    private bool MustWait(Move move, MonotonicTime now)
    {
        if (mirror is null || view.Cluster()?.View?.Members.Contains(move.Target) != true
            || mirror.SyncedUntil(move.Target) >= MonotonicTime.Max(move.Since, now - MaxMoveLag)) return false;
        if (now - move.Since >= MaxLag && !move.IsReported)
        {
            move.IsReported = true;
            view.Report(EventKind.ClientsTold, EventSeverity.Info, move.Vip.Resource,
                ForwardingMessages.MirrorAwaited(move.Vip.AddressText, move.Target));
        }

        if (now - move.Since < Patience) return true;
        view.Report(EventKind.ClientsTold, EventSeverity.Warning, move.Vip.Resource,
            ForwardingMessages.MirrorNotAwaited(move.Vip.AddressText, move.Target, Patience));
        return false;
    }

    private sealed record Start(UInt128 Address, MonotonicTime Deadline, Action<bool> Proceed);

    private sealed record Move(ManagedAddress Vip, string Target, MonotonicTime Since, Action Proceed)
    {
        public bool IsReported { get; set; }
    }
}
