using Ha.Core.Primitives;

namespace Ha.Agent.Blocking;

/// <summary>
/// Keeps the members' tables equal. A node repeats its version until each member has confirmed it. A small change
/// travels with the version; a member that lacks more pulls the differing buckets, one page at a time. Pure.
/// </summary>
/// <param name="firstVersion">Differs from all versions of earlier runs.</param>
internal sealed class BlockExchange(BlockTable table, long firstVersion, Action<string, BlockMessage> send)
{
    private static readonly TimeSpan PageInterval = TimeSpan.FromMilliseconds(8);
    private static readonly TimeSpan FirstRetry = TimeSpan.FromMilliseconds(400), MaxRetry = TimeSpan.FromSeconds(10);

    private Dictionary<string, Peer> peers = [];
    private string membership = "";
    private long version = firstVersion;

    public long Version => version;

    /// <summary>When <see cref="Send"/> has more to do.</summary>
    public MonotonicTime Next => peers.Values.Where(IsWaiting)
        .Aggregate(MonotonicTime.Never, static (at, peer) => MonotonicTime.Min(at, peer.Due));

    /// <summary>Whether pages are arriving, which are better applied together.</summary>
    public bool IsCatchingUp => peers.Values.Any(static peer => peer is { Cursor.After: not null, Attempts: <= 1 });

    public IEnumerable<string> Lacking(long change) =>
        peers.Where(peer => table.Count > 0 && peer.Value.Confirmed < change).Select(static peer => peer.Key);

    /// <param name="id">Changes with the view, and when a member restarts.</param>
    public void SetMembers(string id, IEnumerable<string> others)
    {
        if (id == membership) return;
        (membership, peers) = (id, others.ToDictionary(static name => name, static _ => new Peer()));
        version++;
    }

    /// <summary>Merges the entries of a local command, and announces them.</summary>
    public void Change(List<BlockEntry> entries, MonotonicTime now)
    {
        if (entries.Count == 0) return;
        entries.ForEach(table.Merge);
        version++;
        var (page, hasMore) = BlockPages.Write(entries).First();
        foreach (var (name, peer) in peers)
        {
            send(name, hasMore ? Status(peer) : new BlockChange(version, peer.Applied, IsUnconfirmed(peer), page));
            if (peer.Cursor is null) (peer.Attempts, peer.Due) = (1, now + FirstRetry);
        }
    }

    public void Receive(string from, BlockMessage message, MonotonicTime now)
    {
        if (!peers.TryGetValue(from, out var peer)) return;
        (peer.Version, peer.Asks) = (message.Header.Version, message.Header.Asks);
        if (message.Header.Confirms <= version) peer.Confirmed = message.Header.Confirms;
        if (message is BlockChange change && BlockPages.Read(change.Change) is { } changed)
        {
            changed.ForEach(table.Merge);
            if (peer.Merged == change.Version - 1) peer.Merged = change.Version;
        }
        else if (message is PageRequest { Cursor: var asked, Digests: { Length: BlockTable.Buckets } digests })
        {
            var after = BlockNetwork.TryParse(asked.After);
            var (page, hasMore) = BlockPages.Write(table.Differing(digests, after)).First();
            send(from, new PageResponse(version, peer.Applied, IsUnconfirmed(peer), asked, page, hasMore));
        }
        else if (message is PageResponse { Cursor: var cursor } response && cursor == peer.Cursor
            && BlockPages.Read(response.Page) is { } entries)
        {
            entries.ForEach(table.Merge);
            peer.Cursor = response.HasMore && entries is [.., var last]
                ? cursor with { After = $"{last.Network}" } : null;
            if (peer.Cursor is null) peer.Merged = cursor.Version;
            // All members may be pulling from the same node.
            (peer.Attempts, peer.Due) = (0, now + (PageInterval * peers.Count));
        }

        if (peer.Cursor is null && peer.Asks && peer.Merged != peer.Version)
            (peer.Cursor, peer.Attempts, peer.Due) = (new(peer.Version), 0, now);
    }

    /// <summary>Sends the requests that are due.</summary>
    public void Send(MonotonicTime now)
    {
        foreach (var (name, peer) in peers.Where(peer => IsWaiting(peer.Value) && peer.Value.Due <= now))
        {
            send(name, peer.Cursor is not { } cursor ? Status(peer)
                : new PageRequest(version, peer.Applied, IsUnconfirmed(peer), cursor, table.Digests));
            var delay = FirstRetry * Math.Pow(2, Math.Min(peer.Attempts++, 8));
            peer.Due = now + (delay < MaxRetry ? delay : MaxRetry);
        }
    }

    /// <summary>The table as it is now has been stored and applied.</summary>
    public void Confirm()
    {
        foreach (var (name, peer) in peers)
        {
            peer.Applied = peer.Merged;
            if (!peer.Asks || peer.Applied != peer.Version) continue;
            peer.Asks = false;
            send(name, Status(peer));
        }
    }

    private bool IsUnconfirmed(Peer peer) => table.Count > 0 && peer.Confirmed != version;

    private bool IsWaiting(Peer peer) => peer.Cursor is not null || IsUnconfirmed(peer);

    private BlockStatus Status(Peer peer) => new(version, peer.Applied, IsUnconfirmed(peer));

    private sealed class Peer
    {
        /// <summary>Its latest version, and how far this node has followed.</summary>
        public long Version { get; set; }

        public long Merged { get; set; }

        public long Applied { get; set; }

        /// <summary>This node's version that it has confirmed.</summary>
        public long Confirmed { get; set; }

        public bool Asks { get; set; }

        public BlockCursor? Cursor { get; set; }

        public int Attempts { get; set; }

        public MonotonicTime Due { get; set; } = MonotonicTime.LongAgo;
    }
}
