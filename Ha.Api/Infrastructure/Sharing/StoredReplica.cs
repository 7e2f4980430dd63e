using System.Text.Json.Serialization.Metadata;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Infrastructure.Sharing;

/// <summary>A record that merges with another node's copy of itself.</summary>
internal interface IMergeable<T> : IReplicated
{
    T Merge(T other);
}

/// <summary>Replicated records, held in memory and stored in one private file. A deletion always wins.</summary>
internal abstract class StoredReplica<T> : RecordReplicator<T> where T : class, IMergeable<T>
{
    private static readonly JsonTypeInfo<Replica<T>> Shape =
        (JsonTypeInfo<Replica<T>>)ApiJson.Shared.GetTypeInfo(typeof(Replica<T>))!;

    private readonly Lock gate = new();
    private readonly AgentClient agent;
    private readonly string path;
    private readonly ILogger log;
    private volatile Replica<T> known = new([], []);
    private bool unsaved;

    protected StoredReplica(PeerTopic topic, string path, AgentClient agent, TimeProvider clock, ILogger log)
        : base(agent, topic, clock)
    {
        (this.agent, this.path, this.log) = (agent, path, log);
        try
        {
            known = ReadFile(path);
        }
        catch (Exception damaged) when (damaged is IOException or UnauthorizedAccessException or JsonException)
        {
            log.ReplicaNotStored(path, damaged.Message);
        }
    }

    public Replica<T> All => known;

    /// <summary>The name under which this node records its revocations.</summary>
    public string Node => agent.State.Snapshot?.Node ?? Environment.MachineName;

    /// <summary>The current time as a stamp.</summary>
    public long Now => Clock.GetUtcNow().ToMicroseconds();

    /// <summary>The stored records. After a restore, the file has the backup's and the host's copy of each.</summary>
    /// <exception cref="JsonException">The file is damaged.</exception>
    public static Replica<T> ReadFile(string path) => !File.Exists(path) ? new([], [])
        : JsonSerializer.Deserialize(File.ReadAllBytes(path), Shape)
            is { Records.IsDefault: false, Removed.IsDefault: false } stored
            ? Union(stored, new([], [])) : throw new JsonException("The file contains no list of records.");

    /// <summary>Merges two replicas, in the order of the ids.</summary>
    public static Replica<T> Union(Replica<T> own, Replica<T> theirs)
    {
        var removed = own.Removed.Union(theirs.Removed).ToHashSet();
        return new(
        [
            .. own.Records.Concat(theirs.Records).Where(record => !removed.Contains(record.Id))
                .GroupBy(static record => record.Id).OrderBy(static copies => copies.Key, StringComparer.Ordinal)
                .Select(static copies => copies.Aggregate(static (first, second) => first.Merge(second))),
        ], [.. removed.Order(StringComparer.Ordinal)]);
    }

    public T? Find(string id) => known.Records.FirstOrDefault(record => record.Id == id);

    /// <summary>Stores and replicates a local change. If the write fails, it throws and changes nothing.</summary>
    /// <param name="change">Returns the changed records and deleted ids, or null. It runs under the lock.</param>
    public void Change(Func<Replica<T>?> change)
    {
        lock (gate)
        {
            if (change() is not { } part) return;
            var next = Resolve(Union(known, part));
            OwnerOnly.WriteFile(path, Serialize(next));
            (known, unsaved) = (next, false);
        }

        Announce();
    }

    /// <summary>Applies and replicates records even if the disk is full; false if they are not stored yet.</summary>
    public bool Apply(Replica<T> part)
    {
        if (Merge(part)) Announce();
        lock (gate) return !unsaved;
    }

    /// <summary>Resolves conflicts between different records, with the same result on every node.</summary>
    protected abstract Replica<T> Resolve(Replica<T> merged);

    protected override Replica<T> Read() => known;

    protected override bool Merge(Replica<T> theirs)
    {
        lock (gate)
        {
            var next = Resolve(Union(known, theirs));
            var content = Serialize(next);
            var changed = !content.AsSpan().SequenceEqual(Serialize(known));
            try
            {
                if (changed || unsaved) OwnerOnly.WriteFile(path, content);
                unsaved = false;
            }
            catch (Exception error) when (SqliteFault.IsStorageFault(error))
            {
                if (!unsaved) HeldUp(error.Message);
                unsaved = true;
            }

            // After the write, because root's commands read the file.
            if (changed) known = next;
            return changed;
        }
    }

    protected override void RetryWrite()
    {
        lock (gate)
        {
            if (unsaved) Merge(new([], []));
        }
    }

    protected override void HeldUp(string reason) => log.ReplicaNotStored(path, reason);

    private static byte[] Serialize(Replica<T> replica) => JsonSerializer.SerializeToUtf8Bytes(replica, Shape);
}
