using System.IO.Compression;
using Ha.Api.Infrastructure.Agent;
using Ha.Core.Contracts;

namespace Ha.Api.LoadBalancing.Haproxy;

/// <summary>Exchanges HAProxy files with the APIs on other nodes, through the agents.</summary>
internal sealed class FilesOfNodes(AgentClient agent) : BackgroundService
{
    private const int MaxPacked = 180_000; // in base64 it fits into one message
    private const int MaxUnpacked = 8 * 1024 * 1024;
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(2);

    /// <exception cref="AgentUnavailableException">The agent did not supply them.</exception>
    public async Task<ImmutableArray<FilesOfNode>> ReadOwnAsync(CancellationToken cancel) =>
        [.. ((await agent.RequestAsync(new(ControlMethod.HaproxyTexts), cancel)).HaproxyTexts ?? [])
            .Select(FilesOfNode.Of)];

    /// <summary>Returns the responses that arrive within two seconds.</summary>
    public async Task<ImmutableArray<FilesOfNode>> CollectAsync(IEnumerable<string> nodes, CancellationToken cancel)
    {
        var id = Guid.NewGuid().ToString("N");
        var responses = new PeerResponses<FilesOfNode[]>(nodes, PeerTopics.HaproxyFiles,
            text => Parse(text) is { Files: { } packed } reply && reply.Question == id ? Unpack(packed) : null);
        try
        {
            await agent.QueryPeersAsync(Message(new(id, null)), responses, WaitTimeout, cancel);
        }
        catch (AgentUnavailableException)
        {
            // Nodes that did not respond are reported as missing.
        }

        return [.. responses.Received.SelectMany(
            static reply => reply.Value, static (reply, files) => files with { Node = reply.Key })];
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        agent.ServePeersAsync(PeerTopics.HaproxyFiles, RespondAsync, poll: null, stoppingToken);

    private async Task RespondAsync(PeerMessage message, CancellationToken cancel)
    {
        if (message.Node is not { } from || Parse(message.Text) is not { Files: null } request) return;
        await agent.SendToPeersAsync(Message(request with { Files = Pack(await ReadOwnAsync(cancel)) }, from), cancel);
    }

    private static FilesMessage? Parse(string text) => JsonSerializer.Deserialize(text, ApiJson.Shared.FilesMessage);

    private static PeerMessage Message(FilesMessage content, string? to = null) =>
        PeerTopics.HaproxyFiles.Message(JsonSerializer.Serialize(content, ApiJson.Shared.FilesMessage), to);

    private static byte[] Pack(ImmutableArray<FilesOfNode> files)
    {
        var packed = Compressed(files);
        return packed.Length <= MaxPacked ? packed : Compressed([.. files.Select(static other => other with
        {
            Text =
                new([], $"{other.Path} on {other.Node} is too large to transfer. Compare it on the nodes with diff."),
            Unread = [],
        })]);
    }

    private static byte[] Compressed(ImmutableArray<FilesOfNode> files)
    {
        using var packed = new MemoryStream();
        using (var stream = new BrotliStream(packed, CompressionLevel.Fastest))
            JsonSerializer.Serialize(stream, files, ApiJson.Shared.ImmutableArrayFilesOfNode);
        return packed.ToArray();
    }

    // Null if the message is damaged, or exceeds the size limit.
    private static FilesOfNode[]? Unpack(byte[] packed)
    {
        var text = new byte[MaxUnpacked];
        return BrotliDecoder.TryDecompress(packed, text, out var length)
            && JsonSerializer.Deserialize(text.AsSpan(0, length), ApiJson.Shared.ImmutableArrayFilesOfNode)
                is { IsDefault: false } files ? [.. files] : null;
    }
}

/// <param name="Files">The compressed response; null in a request.</param>
internal sealed record FilesMessage(string Question, byte[]? Files);
