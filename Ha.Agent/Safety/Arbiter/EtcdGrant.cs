using Ha.Agent.Node.Loop;
using Ha.Core.Primitives;

namespace Ha.Agent.Safety.Arbiter;

/// <summary>The grant record in etcd.</summary>
/// <param name="place">Key of the record.</param>
internal sealed class EtcdGrant(EtcdGateway gateway, string place) : IGrantStore
{
    /// <summary>The key prefix for all clusters.</summary>
    public const string Folder = "/ha-appliance/";

    private static readonly TimeSpan BetweenCompactions = TimeSpan.FromHours(1);

    private readonly byte[] key = Encoding.UTF8.GetBytes(place);
    private MonotonicTime nextCompaction = LoopClocks.Monotonic + BetweenCompactions;
    private byte[]? text;

    public GrantRecord? Known { get; private set; }

    public GrantRecord? Read(MonotonicTime until)
    {
        var response = gateway.Request("/v3/kv/range", new EtcdRange(key), EtcdJson.Default.EtcdRange,
            EtcdJson.Default.EtcdRangeResponse, until);
        return Take(response.Kvs is [{ Value: { } value }, ..] ? value : null);
    }

    public void Forget() => Known = null;

    public bool Replace(GrantRecord next, MonotonicTime until)
    {
        var value = JsonSerializer.SerializeToUtf8Bytes(next, ArbiterJson.Default.GrantRecord);
        var response = gateway.Request("/v3/kv/txn", new EtcdTransaction(
            [text is null ? new(key, "VERSION") { Version = 0 } : new(key, "VALUE") { Value = text }],
            [new() { RequestPut = new(key, value) }], [new() { RequestRange = new(key) }]),
            EtcdJson.Default.EtcdTransaction, EtcdJson.Default.EtcdTransactionResponse, until);
        if (response.Succeeded)
        {
            Take(value);
            return true;
        }

        var stands = response.Responses is [{ ResponseRange.Kvs: [{ Value: { } found }, ..] }, ..] ? found : null;
        Take(stands);
        // An endpoint that timed out may have committed this write.
        return stands is not null && value.AsSpan().SequenceEqual(stands);
    }

    /// <summary>
    /// etcd keeps every renewal until it is compacted, and stops when it is full. Compacts it hourly, but only if it
    /// contains nothing but HaAppliance records, so that other users keep their history.
    /// </summary>
    /// <exception cref="ArbiterException">etcd did not respond, or rejected the request.</exception>
    public void CompactWhenDue(MonotonicTime until)
    {
        if (LoopClocks.Monotonic < nextCompaction) return;
        nextCompaction = LoopClocks.Monotonic + BetweenCompactions;
        Compact(until);
    }

    /// <summary>Compacts immediately; returns whether it did.</summary>
    public bool Compact(MonotonicTime until)
    {
        var all = Count([0], [0], until);
        var folder = Encoding.UTF8.GetBytes(Folder);
        byte[] end = [.. folder[..^1], (byte)(folder[^1] + 1)];
        if (all.Count != Count(folder, end, until).Count || all.Header is not { Revision: > 0 } header) return false;
        gateway.Request("/v3/kv/compaction", new EtcdCompaction(header.Revision), EtcdJson.Default.EtcdCompaction,
            EtcdJson.Default.EtcdCompactionResponse, until);
        return true;
    }

    private EtcdRangeResponse Count(byte[] from, byte[] to, MonotonicTime until) => gateway.Request("/v3/kv/range",
        new EtcdRange(from) { RangeEnd = to, CountOnly = true }, EtcdJson.Default.EtcdRange,
        EtcdJson.Default.EtcdRangeResponse, until);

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
            throw new ArbiterException($"etcd key {place} does not contain a grant: remove it "
                + $"(`etcdctl del {place}`), or give this cluster another /fencing/arbiter/name");
        }
    }
}
