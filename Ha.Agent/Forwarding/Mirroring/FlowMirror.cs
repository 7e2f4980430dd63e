using Ha.Agent.Linux.Netlink;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.Forwarding.Mirroring;

/// <summary>Runs both sides of mirroring, and knows how current each peer's copy is. Belongs to one thread.</summary>
internal sealed class FlowMirror : IDisposable
{
    /// <summary>Changes are collected for this long. The first after a pause is sent at once.</summary>
    private static readonly TimeSpan Batch = TimeSpan.FromMilliseconds(5);

    private static readonly TimeSpan CheckpointInterval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan UrgentCheckpointInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>When a partition heals, the node that has just lost an address has connections of its own.</summary>
    private static readonly TimeSpan FormerOwnerTime = TimeSpan.FromSeconds(5);

    private readonly FlowTable table = new();
    private readonly FlowChannel channel;
    private readonly FlowPublisher publisher;
    private readonly FlowReplica replica;
    private readonly Func<ulong> nextSeries;
    private readonly Dictionary<string, MonotonicTime> synced = new(StringComparer.Ordinal);
    private readonly Dictionary<UInt128, MonotonicTime> ownedAt = [], returnedAt = [];
    private readonly HashSet<UInt128> requested = [];
    private HashSet<UInt128> owned = [];
    private List<uint> announced = [];
    private string publishedIn = "";
    private MonotonicTime seriesAt, repeatAt, refreshedAt, checkpointAt, readAt;

    /// <param name="nextSeries">Exceeds every earlier series, also those of earlier generations.</param>
    public FlowMirror(Func<ClusterInput, bool> post, Func<ulong> nextSeries)
    {
        (channel, this.nextSeries) = (new(post), nextSeries);
        replica = new(channel, table);
        try
        {
            publisher = new(channel, table);
        }
        catch (NetlinkException)
        {
            table.Dispose();
            throw;
        }
    }

    /// <summary>Becomes readable when <see cref="Advance"/> is due early; none during a batch.</summary>
    public int[] Descriptors => readAt == default ? [publisher.Descriptor] : [];

    /// <summary>Any thread: the virtual IPs whose connections this agent has had.</summary>
    public ImmutableHashSet<UInt128> Known { get; private set; } = [];

    /// <summary>Requests the peers' copies for an address, once in each series.</summary>
    public void Request(UInt128 address)
    {
        if (requested.Add(address)) channel.Publish(FlowMessage.Lacks, ClientConnection.Show(address));
    }

    /// <summary>Whether this node has all that the peers know of an address. Some of them may know nothing.</summary>
    public bool HasCopies(UInt128 address, IEnumerable<string> peers) =>
        Known.Contains(address) || peers.All(peer => replica.HasReturned(peer, address));

    /// <summary>The time up to which a peer has all of this node's connections.</summary>
    public MonotonicTime SyncedUntil(string peer) => synced.GetValueOrDefault(peer, MonotonicTime.LongAgo);

    /// <returns>The id of a server that the peer has in use, if the message names one.</returns>
    public uint? Receive(SideMessageReceived received, LocalFlows local, MonotonicTime now)
    {
        if (channel.Receive(received) is not { } message) return null;
        if (message is { Kind: FlowMessage.Lacks, Address: { } lacked })
            (returnedAt[lacked], seriesAt) = (now, MonotonicTime.LongAgo);
        else if (message is { Kind: FlowMessage.Owns, Address: { } started }) returnedAt.Remove(started);
        if (message.Kind != FlowMessage.Synced) replica.Receive(received.Peer, message, local, now);
        else if (message.Series == channel.Series && Unsigned.TryParse(message.Value, out long micros))
            synced[received.Peer] = MonotonicTime.Max(SyncedUntil(received.Peer), new(micros));
        return message.Kind == FlowMessage.Uses ? Unsigned.Parse<uint>(message.Value) : null;
    }

    /// <param name="isAwaited">Whether a move waits for a peer's confirmation.</param>
    /// <returns>When it is due again.</returns>
    public MonotonicTime Advance(ViewSnapshot? view, LocalFlows local, bool isAwaited, MonotonicTime now)
    {
        if (now >= readAt)
            readAt = !publisher.PublishChanges(local.Owned) ? default : publisher.IsCurrent ? now + Batch : now;
        if (publisher.HasLostCopies || !owned.IsSubsetOf(local.Owned)) replica.Invalidate();
        publisher.HasLostCopies = false;
        Publish(view, local, now);
        var interval = isAwaited ? UrgentCheckpointInterval : CheckpointInterval;
        if (now - checkpointAt >= interval)
        {
            checkpointAt = now;
            if (owned.Count + returnedAt.Count > 0 && publisher is { IsCurrent: true, HasGap: false })
                channel.Publish(FlowMessage.Checkpoint, $"{now.Microseconds}");
        }

        replica.Advance(local, now);
        Known = Known.Union(owned).Union(replica.Copied);
        channel.Send(now);
        return MonotonicTime.Min(
            channel.Next, checkpointAt + interval, readAt == default ? MonotonicTime.Never : readAt);
    }

    public void Dispose()
    {
        publisher.Dispose();
        table.Dispose();
    }

    private static void Expire(Dictionary<UInt128, MonotonicTime> times, MonotonicTime now)
    {
        foreach (var (address, time) in times)
        {
            if (now - time > FormerOwnerTime) times.Remove(address);
        }
    }

    private void Publish(ViewSnapshot? view, LocalFlows local, MonotonicTime now)
    {
        foreach (var address in local.Owned) ownedAt[address] = now;
        Expire(ownedAt, now);
        Expire(returnedAt, now);
        if ((view is not null && view.Id != publishedIn) || !local.Owned.IsSubsetOf(owned))
        {
            synced.Clear();
            if (view is not null) replica.KeepOnly(view.Members);
            StartSeries(local, now);
        }
        else if ((publisher.HasGap && now >= repeatAt) || now - seriesAt >= FlowPublisher.TcpRefresh)
            StartSeries(local, now);
        else if (now - refreshedAt >= FlowPublisher.UdpRefresh)
        {
            refreshedAt = now;
            if (owned.Count > 0 && local.Services.Values.Any(static service => service.Listeners[0].UsesUdp))
                publisher.PublishTable(flow => flow.IsUdp && owned.Contains(flow.Original.Target));
        }

        (publishedIn, owned) = (view?.Id ?? publishedIn, local.Owned);
        var inUse = local.InUse.Where(used => owned.Contains(used.Address)).Select(static used => used.Id).ToList();
        if (announced.SequenceEqual(inUse)) return;
        foreach (var id in announced = inUse) channel.Publish(FlowMessage.Uses, $"{id}");
    }

    private void StartSeries(LocalFlows local, MonotonicTime now)
    {
        requested.Clear();

        // A listing that fails is repeated.
        (seriesAt, announced) = (MonotonicTime.LongAgo, []);
        publisher.StartSeries(nextSeries(), local.Owned, ownedAt.Keys.Concat(returnedAt.Keys).ToHashSet());
        foreach (var address in returnedAt.Keys) channel.Publish(FlowMessage.Returns, ClientConnection.Show(address));
        foreach (var (id, _) in local.InUse.Where(used => returnedAt.ContainsKey(used.Address)))
            channel.Publish(FlowMessage.Uses, $"{id}");
        (seriesAt, refreshedAt, checkpointAt) = (now, now, MonotonicTime.LongAgo);

        // Under overload, each table must still be sent whole.
        repeatAt = now + CheckpointInterval + (Batch * channel.Backlog / FlowChannel.MaxAtOnce * 2);
    }
}
