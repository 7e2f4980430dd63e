using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>Reads files from the disk of a member into this node's store, for add, adopt and diff.</summary>
internal sealed class DiskQueries(RolloutContext context, BlobTransfer transfer)
{
    private const int MaxServed = 16;
    private static readonly TimeSpan ResendInterval = TimeSpan.FromMilliseconds(100);

    private readonly ConcurrentDictionary<string, Pending> _pending = new();
    private readonly OrderedDictionary<string, Task<string>> _served = [];

    /// <summary>Reads this node's disk. Without <see cref="DiskQuery.WithLoaded"/>, absent files are omitted.</summary>
    public static ImportResult Read(ILocalFiles local, DiskQuery query)
    {
        var files = new List<ManagedFile>();
        foreach (var path in query.Paths)
        {
            var result = local.Import(query.Definition, path, query.WithLoaded);
            if (result.Rejection is null) files.AddRange(result.Files);
            else if (query.WithLoaded || result.Rejection.Kind != ChangeRejectionKind.NotFound) return result;
        }

        return new ImportResult([.. files]);
    }

    public static ImportResult Failed(string node, string cause) => new([], new ChangeRejection
    {
        Kind = ChangeRejectionKind.Unavailable, Detail = $"the files on {node} cannot be read: {cause}",
    });

    /// <summary>Queries a peer until <see cref="End"/> is called. Thread-safe.</summary>
    public Task<ImportResult> Begin(string peer, DiskQuery query) =>
        _pending.GetOrAdd(query.Id, new Pending(peer, query)).Result.Task;

    /// <summary>Thread-safe.</summary>
    public void End(DiskQuery query) => _pending.TryRemove(query.Id, out _);

    /// <summary>The peer repeats its query until the response is ready.</summary>
    public void Receive(string peer, DiskQuery query)
    {
        if (!_served.TryGetValue(query.Id, out var task))
        {
            if (_served.Count == MaxServed && !_served.GetAt(0).Value.IsCompleted) return;
            if (_served.Count == MaxServed) _served.RemoveAt(0);
            _served[query.Id] = task =
                context.Run(() => context.Store.Add(Read(context.Local, query), RolloutJson.Default.ImportResult));
        }

        if (!task.IsCompleted) return;
        context.Effects.Send(peer, new AnswerPacket(task.Exception is { } failure
            ? new(query.Id, null, context.Error(failure).Message) : new(query.Id, task.Result, null)));
    }

    public void Receive(DiskResponse response)
    {
        if (_pending.TryGetValue(response.Id, out var pending)) pending.Response = response;
    }

    /// <summary>Repeats the queries, and fetches the files of the answers.</summary>
    public void Step()
    {
        foreach (var (_, pending) in _pending)
        {
            try
            {
                if (Advance(pending) is { } result) pending.Result.TrySetResult(result);
            }
            catch (Exception error) when (RevisionStore.IsFailure(error))
            {
                pending.Result.TrySetResult(Failed(pending.Peer, error.Message));
            }
        }
    }

    private ImportResult? Advance(Pending pending)
    {
        if (!context.Peers.Contains(pending.Peer))
            return Failed(pending.Peer, context.Cluster.Obstacle ?? "the node is offline");
        if (pending.Response?.Error is { } error) return Failed(pending.Peer, error);
        if (pending.Response?.Result is { } hash)
        {
            return transfer.Fetch(pending.Peer, pending.Query.Id, BlobsOf(hash))
                ? context.Store.Read(hash, RolloutJson.Default.ImportResult) : null;
        }

        if (!context.IsDue(pending.ResendAt)) return null;
        context.Effects.Send(pending.Peer, new QueryPacket(pending.Query));
        context.StepBy(pending.ResendAt = context.Now + ResendInterval);
        return null;
    }

    private IEnumerable<IEnumerable<string>> BlobsOf(string result)
    {
        yield return [result];
        yield return context.Store.Read(result, RolloutJson.Default.ImportResult).Files
            .Select(static file => file.Hash);
    }

    private sealed record Pending(string Peer, DiskQuery Query)
    {
        public TaskCompletionSource<ImportResult> Result { get; } = new();

        public DiskResponse? Response { get; set; }

        public MonotonicTime ResendAt { get; set; } = MonotonicTime.LongAgo;
    }
}
