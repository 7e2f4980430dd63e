using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Contracts;

namespace Ha.Agent.Administration.Backups;

/// <summary>Fetches the other nodes' parts of a backup or support bundle through the local agent.</summary>
internal static class PeerArchives
{
    private static readonly TimeSpan ReplyTimeout = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan TransferTimeout = TimeSpan.FromMinutes(2);
    private const int MaxAttempts = 5;

    /// <summary>Adds the files of each other node below <c>nodes/NAME</c>.</summary>
    /// <returns>The nodes whose files are missing, each with the reason.</returns>
    public static SortedDictionary<string, string> Fetch(
        AgentPaths paths, IEnumerable<string> nodes, string kind, Staging into)
    {
        var missing = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var node in nodes)
        {
            try
            {
                using var part = new Staging();
                Archive.Read(Download(paths, node, kind), part);
                foreach (var name in part.Entries.Keys) into.Copy(part, name, $"{BackupLayout.Nodes}/{node}/{name}");
            }
            catch (NotRunningException)
            {
                missing[node] = "ha-agent is not running on this node, so the other nodes cannot be reached";
            }
            catch (Exception e) when (e is BackupException or RequestFailedException or JsonException)
            {
                missing[node] = e.Message;
            }
        }

        return missing;
    }

    /// <param name="exchange">Sends a request; returns its reply, or null if none came in time.</param>
    public static MemoryStream Pull(string kind, Func<ChunkRequest, ChunkReply?> exchange)
    {
        var (id, clock, content) = (Guid.NewGuid().ToString("N"), Stopwatch.StartNew(), new MemoryStream());
        for (var attempts = 0; clock.Elapsed < TransferTimeout;)
        {
            var reply = exchange(new ChunkRequest(id, kind, content.Length));
            attempts = reply is null ? attempts + 1 : 0;
            if (attempts == MaxAttempts)
                throw new BackupException("it did not respond");
            if (reply?.Error is { } error) throw new BackupException(error);
            if (reply is { Data: null }) Thread.Sleep(PollInterval);
            if (reply is not { Data: { } data }) continue;
            content.Write(data);
            if (content.Length < Math.Min(reply.Length, PeerArchiveServer.MaxBytes)) continue;
            content.Position = 0;
            return content;
        }

        throw new BackupException($"its files did not arrive within {ValueText.Duration(TransferTimeout)}");
    }

    private static MemoryStream Download(AgentPaths paths, string node, string kind)
    {
        using var requests = ControlClient.Connect(paths.RuntimeDirectory);
        var peer = requests.ReadSnapshot().Nodes.FirstOrDefault(known => known.Name == node);
        if (peer?.Product is NodeProduct.Heartbeat or NodeProduct.Keepalived)
            throw new BackupException($"it runs {peer.Product}, not ha-agent");
        if (peer?.State is not (NodeState.Online or NodeState.Joining or NodeState.Leaving))
            throw new BackupException("it is unreachable");
        return Pull(kind, request =>
        {
            var responses = new PeerResponses<ChunkReply>([node], PeerTopics.ArchiveChunk, text =>
                JsonSerializer.Deserialize(text, BackupJson.Default.ChunkReply) is { } reply
                && (reply.Id, reply.Offset) == (request.Id, request.Offset) ? reply : null);
            var query = JsonSerializer.Serialize(request, BackupJson.Default.ChunkRequest);
            requests.QueryPeers(PeerTopics.ArchiveRequest.Message(query, node), responses, ReplyTimeout);
            return responses.Received.GetValueOrDefault(node);
        });
    }
}
