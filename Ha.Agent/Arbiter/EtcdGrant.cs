using System.Text.Json;
using Ha.Agent.Loop;

namespace Ha.Agent.Arbiter;

/// <summary>
/// The record of the grant in etcd. It is replaced only by whoever knows what stands there: two that write at the same
/// time, and a write that was under way for long, cannot undo each other.
/// </summary>
/// <param name="gateway">etcd.</param>
/// <param name="place">Key of the record.</param>
internal sealed class EtcdGrant(EtcdGateway gateway, string place)
{
    /// <summary>Below this all clusters have their records.</summary>
    public const string Folder = "/ha-appliance/";

    private static readonly TimeSpan BetweenCompactions = TimeSpan.FromHours(1);

    private readonly byte[] key = Encoding.UTF8.GetBytes(place);
    private MonotonicTime nextCompaction = LoopClocks.Monotonic + BetweenCompactions;
    private byte[]? text;

    /// <summary>What stood there when it was read or written last; null: nothing.</summary>
    public GrantRecord? Known { get; private set; }

    /// <summary>Reads it.</summary>
    /// <exception cref="EtcdException">etcd does not answer.</exception>
    public GrantRecord? Read(MonotonicTime until)
    {
        var answer = gateway.Ask("/v3/kv/range", new EtcdRange(key), EtcdJson.Default.EtcdRange,
            EtcdJson.Default.EtcdRangeAnswer, until);
        return Take(answer.Kvs is [{ Value: { } value }, ..] ? value : null);
    }

    /// <summary>What is known may no longer be so.</summary>
    public void Forget() => Known = null;

    /// <summary>
    /// Puts a record in the place of <see cref="Known"/>; false when something else stands there, which is known then.
    /// </summary>
    /// <exception cref="EtcdException">etcd does not answer; whether it was written is not known.</exception>
    public bool Replace(GrantRecord next, MonotonicTime until)
    {
        var value = JsonSerializer.SerializeToUtf8Bytes(next, ArbiterJson.Default.GrantRecord);
        var answer = gateway.Ask("/v3/kv/txn", new EtcdTransaction(
            [text is null ? new(key, "VERSION") { Version = 0 } : new(key, "VALUE") { Value = text }],
            [new() { RequestPut = new(key, value) }], [new() { RequestRange = new(key) }]),
            EtcdJson.Default.EtcdTransaction, EtcdJson.Default.EtcdTransactionAnswer, until);
        if (answer.Succeeded)
        {
            Take(value);
            return true;
        }

        var stands = answer.Responses is [{ ResponseRange.Kvs: [{ Value: { } found }, ..] }, ..] ? found : null;
        Take(stands);
        // An endpoint that did not answer in time had written it already.
        return stands is not null && value.AsSpan().SequenceEqual(stands);
    }

    /// <summary>
    /// etcd keeps each renewal until somebody compacts it, and stops when it is full. Where it holds nothing but
    /// records of this product, that is done here, once an hour; another user's history is left alone.
    /// </summary>
    /// <exception cref="EtcdException">etcd does not answer, or refuses.</exception>
    public void CompactWhenDue(MonotonicTime until)
    {
        if (LoopClocks.Monotonic < nextCompaction) return;
        nextCompaction = LoopClocks.Monotonic + BetweenCompactions;
        Compact(until);
    }

    /// <summary>The same now; whether it was done.</summary>
    public bool Compact(MonotonicTime until)
    {
        var all = Count([0], [0], until);
        var folder = Encoding.UTF8.GetBytes(Folder);
        byte[] end = [.. folder[..^1], (byte)(folder[^1] + 1)];
        if (all.Count != Count(folder, end, until).Count || all.Header is not { Revision: > 0 } header) return false;
        gateway.Ask("/v3/kv/compaction", new EtcdCompaction(header.Revision), EtcdJson.Default.EtcdCompaction,
            EtcdJson.Default.EtcdCompactionAnswer, until);
        return true;
    }

    private EtcdRangeAnswer Count(byte[] from, byte[] to, MonotonicTime until) => gateway.Ask("/v3/kv/range",
        new EtcdRange(from) { RangeEnd = to, CountOnly = true }, EtcdJson.Default.EtcdRange,
        EtcdJson.Default.EtcdRangeAnswer, until);

    private GrantRecord? Take(byte[]? found)
    {
        text = found;
        Known = null;
        if (found is null) return null;
        try
        {
            return Known = JsonSerializer.Deserialize(found, ArbiterJson.Default.GrantRecord);
        }
        catch (JsonException)
        {
            throw new EtcdException($"etcd key {place} does not contain a grant: remove it "
                + $"(`etcdctl del {place}`), or give this cluster another /fencing/arbiter/name");
        }
    }
}
