using System.IO.Compression;
using Ha.Core.Primitives;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>
/// Pulls blobs from peers and serves their requests. A download has one chunk in flight, and all downloads share a rate
/// limit, because the chunks travel on the heartbeat links.
/// </summary>
internal sealed class BlobTransfer(RolloutContext context)
{
    public const int ChunkBytes = 16 * 1024;

    public const int MaxBlobsPerChunk = 24;

    private const int PackQuality = 1, PackWindow = 22;

    private static readonly TimeSpan ChunkInterval = TimeSpan.FromMilliseconds(8);
    private static readonly TimeSpan ResendInterval = TimeSpan.FromMilliseconds(400);

    private readonly OrderedDictionary<(string Peer, string Key), Download> _downloads = [];

    // The blob that each peer is in the middle of, so that it is not read and hashed again for each chunk.
    private readonly Dictionary<string, BlobPart> _serving = [];
    private MonotonicTime _nextRequest = MonotonicTime.LongAgo;

    public bool IsIdle => _downloads.Count == 0;

    /// <summary>Whether blobs are stored. Missing ones are fetched as long as each step repeats the call.</summary>
    /// <param name="peer">The node that has them.</param>
    /// <param name="key">Identifies the download.</param>
    /// <param name="stages">The hashes. A stage is listed only when the previous one is stored.</param>
    /// <param name="isOptional">Whether the download yields to others, and skips what the peer lacks.</param>
    /// <exception cref="IOException">The peer lacks a blob, or it cannot be stored.</exception>
    public bool Fetch(string peer, string key, IEnumerable<IEnumerable<string>> stages, bool isOptional = false)
    {
        if (!_downloads.TryGetValue((peer, key), out var download))
            _downloads[(peer, key)] = download = new Download(context.Store.Disk, peer, stages, isOptional);
        var isDone = download.Advance();
        if (!isDone && peer == context.Node) throw new IOException(Download.Lacks(peer));
        download.IsWanted = true;
        return isDone;
    }

    /// <summary>Drops the downloads that this step has not asked for, and sends the requests that are due.</summary>
    public void Send()
    {
        foreach (var (key, download) in _downloads.ToList())
        {
            if (!download.IsWanted) _downloads.Remove(key);
            download.IsWanted = false;
        }

        var isUrgent = _downloads.Values.Any(static download => download is { IsOptional: false, IsDone: false });
        foreach (var ((peer, _), download) in _downloads)
        {
            if (download.IsDone || (download.IsOptional && isUrgent)
                || !context.IsDue(MonotonicTime.Max(download.RequestAt, _nextRequest))) continue;
            context.Effects.Send(peer, new FetchPacket(download.NextRequest()));
            context.StepBy(download.RequestAt = context.Now + ResendInterval);
            // All peers may be pulling from the same node.
            _nextRequest = context.Now + (ChunkInterval * context.Peers.Count() * (download.IsOptional ? 4 : 1));
        }
    }

    public void Receive(string peer, ImmutableArray<BlobPart> parts)
    {
        foreach (var (key, download) in _downloads)
        {
            if (key.Peer != peer) continue;
            foreach (var part in parts) download.Receive(part);
        }
    }

    public void Receive(string peer, BlobRequest request)
    {
        var (parts, room) = (new List<BlobPart>(), ChunkBytes);
        foreach (var hash in request.Hashes.Take(MaxBlobsPerChunk))
        {
            var whole = _serving.Remove(peer, out var open) && open.Hash == hash && request.Offset > 0
                ? open : Open(hash);
            var offset = parts.Count == 0 ? Math.Clamp(request.Offset, 0, whole.Length) : 0;
            var end = Math.Min(whole.Length, offset + room);
            parts.Add(whole with { Offset = offset, Data = whole.Data?[offset..end] });
            if (end < whole.Length) _serving[peer] = whole;
            room -= end - offset;
            if (room == 0) break;
        }

        context.Effects.Send(peer, new PartsPacket([.. parts]));
    }

    private BlobPart Open(string hash)
    {
        var content = Read(hash);
        return content is { Length: > ChunkBytes } && new byte[content.Length] is var packed
            && BrotliEncoder.TryCompress(content, packed, out var length, PackQuality, PackWindow)
            ? new(hash, 0, length, packed[..length], content.Length) : new(hash, 0, content?.Length ?? 0, content);
    }

    private byte[]? Read(string hash)
    {
        try
        {
            return context.Store.Disk.ReadBlob(hash);
        }
        catch (Exception error) when (RevisionStore.IsFailure(error))
        {
            return null;
        }
    }
}
