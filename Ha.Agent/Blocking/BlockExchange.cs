using Ha.Core.Primitives;

namespace Ha.Agent.Blocking;

/// <summary>A message about blocks between two agents.</summary>
/// <param name="Version">Changes with each command on the sender, and with the membership.</param>
/// <param name="Confirms">The receiver's version that the sender has stored and applied.</param>
/// <param name="Asks">Whether the sender awaits the confirmation of its version.</param>
internal sealed record BlockMessage(long Version, long Confirms, bool Asks)
{
    /// <summary>The entries that have changed since the version before.</summary>
    public byte[]? Change { get; init; }

    /// <summary>A request for entries, or the request that <see cref="Page"/> answers.</summary>
    public BlockCursor? Cursor { get; init; }

    public ImmutableArray<ulong>? Digests { get; init; }

    public byte[]? Page { get; init; }

    public bool? HasMore { get; init; }
}

/// <param name="Version">The version that the reader has when it has read all pages.</param>
/// <param name="After">The last network that it has read.</param>
internal sealed record BlockCursor(long Version, string? After = null);

[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(BlockMessage))]
internal sealed partial class BlockJson : JsonSerializerContext;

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
            send(name, Status(peer) with { Change = hasMore ? null : page });
            if (peer.Cursor is null) (peer.Attempts, peer.Due) = (1, now + FirstRetry);
        }
    }

    public void Receive(string from, BlockMessage message, MonotonicTime now)
    {
        if (!peers.TryGetValue(from, out var peer)) return;
        (peer.Version, peer.Asks) = (message.Version, message.Asks);
        if (message.Confirms <= version) peer.Confirmed = message.Confirms;
        if (message.Change is { } change && BlockPages.Read(change) is { } changed)
        {
            changed.ForEach(table.Merge);
            if (peer.Merged == message.Version - 1) peer.Merged = message.Version;
        }

        if (message is { Cursor: { } asked, Digests: { Length: BlockTable.Buckets } digests })
        {
            var after = BlockNetwork.TryParse(asked.After);
            var (page, hasMore) = BlockPages.Write(table.Differing(digests, after)).First();
            send(from, Status(peer) with { Cursor = asked, Page = page, HasMore = hasMore });
        }
        else if (message is { Cursor: { } cursor, Page: { } page } && cursor == peer.Cursor
            && BlockPages.Read(page) is { } entries)
        {
            entries.ForEach(table.Merge);
            peer.Cursor = message.HasMore == true && entries is [.., var last]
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
            var status = Status(peer);
            send(name, peer.Cursor is null ? status : status with { Cursor = peer.Cursor, Digests = table.Digests });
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

    private BlockMessage Status(Peer peer) => new(version, peer.Applied, IsUnconfirmed(peer));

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
