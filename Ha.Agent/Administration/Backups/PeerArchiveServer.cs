using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Administration.Backups;

/// <summary>Requests one chunk of an archive. The first request with an id starts writing it.</summary>
internal sealed record ChunkRequest(string Id, string Kind, long Offset);

/// <summary>A chunk, or an error. With neither, the archive is still being written.</summary>
internal sealed record ChunkReply(string Id, long Offset, long Length, byte[]? Data, string? Error);

/// <summary>
/// Serves this node's part of a backup or support bundle to another node. The requester pulls one chunk at a time, so a
/// transfer never floods the heartbeat links.
/// </summary>
internal sealed class PeerArchiveServer(Func<string, Stream> write, Func<PeerMessage, string?> send)
{
    /// <summary>The hidden command that writes such an archive.</summary>
    public const string Verb = "node-archive";

    public const int MaxBytes = 16 << 20;

    private const int ChunkBytes = 16 * 1024;
    private const int MaxQueued = 16;
    private const int MaxArchives = 8;

    private readonly Lock gate = new();
    private readonly List<(string Id, Task<Stream> Archive)> archives = [];
    private int queued;

    /// <summary>Whether the cluster key encrypts. If not, only the masked files of a support bundle are sent.</summary>
    public bool CanEncrypt { get; init; } = true;

    /// <summary>Called by the loop. A request is dropped while too many are queued; the requester repeats it.</summary>
    public void Receive(SideMessageReceived message)
    {
        if (Interlocked.Increment(ref queued) > MaxQueued) Interlocked.Decrement(ref queued);
        else _ = Task.Run(() => Respond(message));
    }

    public ChunkReply Reply(ChunkRequest request)
    {
        var pending = new ChunkReply(request.Id, request.Offset, 0, null, null);
        if (request.Kind is not (Manifest.NodeFiles or Manifest.SupportBundle))
            return pending with { Error = "its version cannot write this kind of archive" };
        if (request.Kind == Manifest.NodeFiles && !CanEncrypt)
            return pending with { Error = "its key in authkeys uses crc, which cannot encrypt ('ha-agent key renew')" };
        lock (gate)
        {
            var archive = archives.Find(known => known.Id == request.Id).Archive;
            if (archive is null && request.Offset != 0) return pending with { Error = "its agent has restarted" };
            if (archive is null) Begin(request);
            if (archive is not { IsCompleted: true }) return pending;
            if (archive.Exception is { } failure) return pending with { Error = failure.GetBaseException().Message };
            var content = archive.Result;
            if (content.Length > MaxBytes) return pending with { Error = $"its files exceed {MaxBytes >> 20} MiB" };
            content.Position = Math.Clamp(request.Offset, 0, content.Length);
            var data = new byte[Math.Min(ChunkBytes, content.Length - content.Position)];
            content.ReadExactly(data);
            return pending with { Length = content.Length, Data = data };
        }
    }

    // One at a time, because each occupies a thread of the fixed pool. Other requesters poll until it is their turn.
    private void Begin(ChunkRequest request)
    {
        if (archives.Exists(static known => !known.Archive.IsCompleted)) return;
        if (archives.Count == MaxArchives)
        {
            if (archives[0].Archive.IsCompletedSuccessfully) archives[0].Archive.Result.Dispose();
            archives.RemoveAt(0);
        }

        archives.Add((request.Id, Task.Run(() => write(request.Kind))));
    }

    private void Respond(SideMessageReceived message)
    {
        try
        {
            if (JsonSerializer.Deserialize(message.Text, BackupJson.Default.ChunkRequest) is not { } request) return;
            var reply = JsonSerializer.Serialize(Reply(request), BackupJson.Default.ChunkReply);
            send(PeerTopics.ArchiveChunk.Message(reply, message.Peer));
        }
        catch (Exception e) when (e is JsonException or IOException)
        {
            // The requester repeats its request, and reports this node when no reply comes.
        }
        finally
        {
            Interlocked.Decrement(ref queued);
        }
    }
}
