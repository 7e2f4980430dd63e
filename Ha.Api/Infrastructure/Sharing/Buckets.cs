using System.Text.Json.Serialization.Metadata;

namespace Ha.Api.Infrastructure.Sharing;

/// <summary>
/// A replica divided by the hashes of its ids. Nodes compare one digest a bucket and send only the buckets that differ,
/// so a replica may be larger than any message.
/// </summary>
internal sealed class Buckets<T> where T : class, IReplicated
{
    public const int Count = 64;
    private const int DigestBytes = 12;
    private const int MaxPartCharacters = 48 * 1024;

    // A mailbox holds 64 messages. The next round continues with the buckets that still differ.
    private const int MaxPartsPerReply = 8;

    private readonly ILookup<int, Item> items;
    private readonly JsonTypeInfo<T> shape;

    public Buckets(Replica<T> replica, JsonTypeInfo<T> shape)
    {
        this.shape = shape;
        items = replica.Records.Select(static record => new Item(record.Id, record))
            .Concat(replica.Removed.Select(static id => new Item(id, null)))
            .OrderBy(static item => item.Id, StringComparer.Ordinal).ToLookup(static item => Hash(item.Id)[0] % Count);
        Digests = [.. Enumerable.Range(0, Count).Select(bucket => Convert.ToBase64String(
            Hash(string.Concat(items[bucket].Select(Text))), 0, DigestBytes))];
    }

    public ImmutableArray<string> Digests { get; }

    /// <summary>The content of the buckets that differ from another node's, in parts that each fit a message.</summary>
    public List<Replica<T>> Differing(ImmutableArray<string> theirs)
    {
        List<List<Item>> parts = [];
        var room = 0;
        for (var bucket = 0; bucket < Count && parts.Count < MaxPartsPerReply; bucket++)
        {
            if (Digests[bucket] == theirs[bucket]) continue;
            foreach (var item in items[bucket])
            {
                var length = Text(item).Length;
                if (length > room)
                {
                    parts.Add([]);
                    room = MaxPartCharacters;
                }

                parts[^1].Add(item);
                room -= length;
            }
        }

        return [.. parts.Select(static part => new Replica<T>([.. part.Select(static item => item.Record).OfType<T>()],
            [.. part.Where(static item => item.Record is null).Select(static item => item.Id)]))];
    }

    private static byte[] Hash(string text) => SHA256.HashData(Encoding.UTF8.GetBytes(text));

    // Not kept, because that would double the memory of a large replica.
    private string Text(Item item) =>
        item.Record is { } record ? JsonSerializer.Serialize(record, shape) : $"\"{item.Id}\",";

    private sealed record Item(string Id, T? Record);
}
