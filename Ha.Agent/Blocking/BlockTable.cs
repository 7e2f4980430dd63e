using Ha.Core.Contracts;

namespace Ha.Agent.Blocking;

/// <summary>What one command has decided. Its networks share the object. Times are microseconds since 1970.</summary>
/// <param name="Stamp">The time of the command; of two entries for one network, the later one wins.</param>
/// <param name="Until">0 if the block is lifted.</param>
/// <param name="KeptUntil">The entry stays for as long as another node could return with one that it replaced.</param>
internal sealed record BlockTerms(long Stamp, long Until, long KeptUntil, string Actor, string Reason)
{
    public const long Forever = long.MaxValue;

    public static long TimeOf(DateTimeOffset at) =>
        (at - DateTimeOffset.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond;

    public static DateTimeOffset DateOf(long time) =>
        DateTimeOffset.UnixEpoch.AddTicks(time * TimeSpan.TicksPerMicrosecond);
}

internal readonly record struct BlockEntry(BlockNetwork Network, BlockTerms Terms)
{
    public ulong Hash =>
        unchecked(BlockNetwork.Mix(BlockNetwork.Mix(Network.Hash ^ (ulong)Terms.Stamp) ^ (ulong)Terms.Until));
}

/// <summary>
/// The latest entry of each network, in buckets whose digests the nodes compare. Merging gives the same result in any
/// order. Pure.
/// </summary>
internal sealed class BlockTable
{
    public const int Buckets = 256;

    private readonly List<BlockEntry>[] buckets =
        [.. Enumerable.Range(0, Buckets).Select(static _ => new List<BlockEntry>())];

    private readonly ulong[] digests = new ulong[Buckets];
    private List<BlockEntry> changes = [];
    private long nextEnd = BlockTerms.Forever, expiredAt;

    /// <summary>The number of entries, including the blocks that have ended.</summary>
    public int Count { get; private set; }

    public IEnumerable<BlockEntry> All => buckets.SelectMany(static bucket => bucket);

    public ImmutableArray<ulong> Digests => [.. digests];

    public BlockTerms? Find(BlockNetwork network) =>
        IndexOf(network) is >= 0 and var index ? buckets[BucketOf(network)][index].Terms : null;

    public void Merge(BlockEntry entry)
    {
        var (number, index, terms) = (BucketOf(entry.Network), IndexOf(entry.Network), entry.Terms);
        var bucket = buckets[number];
        if (index < 0)
        {
            bucket.Insert(~index, entry);
            Count++;
        }
        else
        {
            var known = bucket[index];
            if ((terms.Stamp, terms.Until).CompareTo((known.Terms.Stamp, known.Terms.Until)) <= 0) return;
            digests[number] ^= known.Hash;
            bucket[index] = entry;
        }

        digests[number] ^= entry.Hash;
        changes.Add(entry);
        nextEnd = Math.Min(nextEnd, terms.Until > expiredAt ? terms.Until : terms.KeptUntil);
    }

    /// <summary>The entries that have been merged since the last call.</summary>
    public List<BlockEntry> TakeChanges()
    {
        var taken = changes;
        changes = [];
        return taken;
    }

    /// <summary>Forgets what no node still needs, and returns whether a block may have ended.</summary>
    public bool Expire(long now)
    {
        var isFull = Count > 2 * ClientBlock.MaxCount;
        if (now < nextEnd && !isFull) return false;
        (nextEnd, expiredAt) = (BlockTerms.Forever, now);
        foreach (var (number, bucket) in buckets.Index())
        {
            Count -= bucket.RemoveAll(entry => (isFull ? entry.Terms.Until : entry.Terms.KeptUntil) <= now);
            digests[number] = 0;
            foreach (var entry in bucket)
            {
                digests[number] ^= entry.Hash;
                nextEnd = Math.Min(nextEnd, entry.Terms.Until > now ? entry.Terms.Until : entry.Terms.KeptUntil);
            }
        }

        return true;
    }

    /// <summary>The entries of the buckets that differ from another node's, in a fixed order.</summary>
    /// <param name="after">The last network of the previous page.</param>
    public IEnumerable<BlockEntry> Differing(ImmutableArray<ulong> theirs, BlockNetwork? after)
    {
        var first = after is { } last ? BucketOf(last) : 0;
        return Enumerable.Range(first, Buckets - first).Where(number => digests[number] != theirs[number])
            .SelectMany(number => buckets[number].SkipWhile(entry =>
                number == first && after is { } sent && BlockNetwork.Compare(entry.Network, sent) <= 0));
    }

    private static int BucketOf(BlockNetwork network) => (int)(network.Hash % Buckets);

    private int IndexOf(BlockNetwork network) =>
        CollectionsMarshal.AsSpan(buckets[BucketOf(network)]).BinarySearch(new Key(network));

    private readonly struct Key(BlockNetwork network) : IComparable<BlockEntry>
    {
        public int CompareTo(BlockEntry other) => BlockNetwork.Compare(network, other.Network);
    }
}
