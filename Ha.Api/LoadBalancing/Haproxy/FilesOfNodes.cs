using System.Collections.Concurrent;
using System.IO.Compression;
using Ha.Api.Infrastructure.Agent;
using Ha.Core.Contracts;

namespace Ha.Api.LoadBalancing.Haproxy;

/// <summary>Exchanges HAProxy files with the APIs on other nodes, through the agents.</summary>
internal sealed class FilesOfNodes(AgentClient agent, HaproxyFiles own, TimeProvider clock) : BackgroundService
{
    private const int MaxPacked = 180_000; // in base64 it fits into one message
    private const int MaxUnpacked = 8 * 1024 * 1024;
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(2);

    private readonly ConcurrentDictionary<string, PendingRequest> open = new(StringComparer.Ordinal);

    /// <summary>Returns the responses that arrive within two seconds.</summary>
    public async Task<ImmutableArray<FilesOfNode>> CollectAsync(IEnumerable<string> nodes, CancellationToken cancel)
    {
        var request = new PendingRequest([.. nodes]);
        if (request.Awaited.IsEmpty) return [];
        var id = Guid.NewGuid().ToString("N");
        open[id] = request;
        try
        {
            await SendAsync(null, new FilesMessage(id, null), cancel);
            await request.Done.Task.WaitAsync(WaitTimeout, clock, cancel);
        }
        catch (Exception error) when (error is TimeoutException or AgentUnavailableException)
        {
            // Nodes that did not respond are reported as missing.
        }
        finally
        {
            open.TryRemove(id, out _);
        }

        return [.. request.Reported.Values.SelectMany(static one => one)];
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        agent.ServePeersAsync(PeerTopics.HaproxyFiles, ReceiveAsync, poll: null, stoppingToken);

    private async Task ReceiveAsync(PeerMessage message, CancellationToken cancel)
    {
        if (message.Node is not { } from
            || JsonSerializer.Deserialize(message.Text, ApiJson.Shared.FilesMessage) is not { } received) return;
        if (received.Files is null)
            await SendAsync(from, received with { Files = Pack(await own.ReadAsync(cancel)) }, cancel);
        else if (open.TryGetValue(received.Question, out var request)) request.Receive(from, Unpack(received.Files));
    }

    private async Task SendAsync(string? node, FilesMessage message, CancellationToken cancel)
    {
        var text = JsonSerializer.Serialize(message, ApiJson.Shared.FilesMessage);
        await agent.SendToPeersAsync(PeerTopics.HaproxyFiles.Message(text, node), cancel);
    }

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

    private static ImmutableArray<FilesOfNode> Unpack(byte[] packed)
    {
        var text = new byte[MaxUnpacked];
        return BrotliDecoder.TryDecompress(packed, text, out var length)
            ? JsonSerializer.Deserialize(text.AsSpan(0, length), ApiJson.Shared.ImmutableArrayFilesOfNode)
            : throw new InvalidDataException("The message is damaged, or exceeds the size limit.");
    }

    // Written only by the receive loop.
    private sealed record PendingRequest(ImmutableHashSet<string> Awaited)
    {
        public ConcurrentDictionary<string,
            ImmutableArray<FilesOfNode>> Reported { get; } = new(StringComparer.Ordinal);

        public TaskCompletionSource Done { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public void Receive(string node, ImmutableArray<FilesOfNode> files)
        {
            if (!Awaited.Contains(node) || files.IsDefault) return;
            Reported[node] = [.. files.Select(other => other with { Node = node })];
            if (Reported.Count == Awaited.Count) Done.TrySetResult();
        }
    }
}

/// <param name="Files">The compressed response; null in a request.</param>
internal sealed record FilesMessage(string Question, byte[]? Files);
