using System.Text.Json;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Configuration.Versions;
using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine.Configuration;

/// <summary>
/// Transfers configurations between members in chunks. The driver parses a complete configuration, whichever node
/// sent it: that takes longer than a heartbeat may wait.
/// </summary>
internal sealed class DocumentExchange(EngineOptions options, EngineStep step, NodeTable nodes, MessageSender sender)
{
    private long lastReading;

    public ClusterFacts Facts => new(nodes.Names, options.Deadtime, options.Keepalive, options.HasWatchdog);

    public void SendRequest(ConfigurationFetch wanted)
    {
        var request = wanted.NextRequest(step.At, options.RepeatPause);
        if (nodes.Peers.FirstOrDefault(peer => peer.Name == wanted.Peer) is not { } holder) return;
        sender.Begin(ClusterMessageTypes.ConfigurationRequest);
        sender.Encoder.Add(ClusterFields.Body,
            JsonSerializer.SerializeToUtf8Bytes(request, EngineJson.Default.ConfigurationRequest));
        sender.Send(holder);
    }

    public void Serve(
        Peer to, ConfigurationRequest request, ConfigurationVersion version, string hash, ReadOnlyMemory<byte> document)
    {
        var few = request with { Missing = [.. request.Missing.Take(ConfigurationFetch.Window)] };
        foreach (var chunk in ConfigurationTransfer.GetRequestedChunks(few, version, hash, document))
        {
            sender.Begin(ClusterMessageTypes.ConfigurationChunk);
            sender.Encoder.Add(ClusterFields.Body, JsonSerializer.SerializeToUtf8Bytes(
                new ChunkMessage(version, hash, chunk.Index, chunk.Count), EngineJson.Default.ChunkMessage));
            sender.Encoder.AddBinary(ClusterFields.Piece, chunk.Data.Span);
            sender.Send(to);
        }
    }

    /// <returns>All of the document, when it is here.</returns>
    public ReadOnlyMemory<byte>? Take(ConfigurationFetch wanted, ConfigurationChunk chunk)
    {
        var result = wanted.Take(chunk, step.At);
        switch (result.Outcome)
        {
            case ChunkOutcome.Kept when wanted.IsAnswered:
                SendRequest(wanted);
                break;
            case ChunkOutcome.Complete:
                return result.Text;
            case ChunkOutcome.Kept or ChunkOutcome.Repeated or ChunkOutcome.Corrupt or ChunkOutcome.Refused:
                // The retry timer requests the missing chunks.
                break;
        }

        return null;
    }

    /// <summary>Has the driver parse a document. A <see cref="DocumentRead"/> returns the result.</summary>
    /// <param name="heldBefore">A document that has been active may name a node that has been removed.</param>
    public void Read(ConfigurationFetch document, ReadOnlyMemory<byte> text, bool heldBefore,
        ConfigurationDocument? present, bool isRollback = false)
    {
        document.BeginReading(++lastReading);
        step.Effects.Add(new ReadDocument
        {
            Number = lastReading, Text = text, Facts = Facts with { HeldBefore = heldBefore }, Present = present,
            IsRollback = isRollback,
        });
    }
}
