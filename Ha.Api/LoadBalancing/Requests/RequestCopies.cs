using System.Buffers;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Sharing;
using Ha.Core.Contracts;

namespace Ha.Api.LoadBalancing.Requests;

/// <summary>
/// Sends this node's newest requests to its peers, and stores theirs, so that the log of a failed node stays readable.
/// The copies share the heartbeat links: their rate is limited, and nothing is sent again.
/// </summary>
internal sealed class RequestCopies(AgentClient agent, RequestStore store, TimeProvider clock) : BackgroundService
{
    private const int MaxBytesPerInterval = 16 << 10;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan PruneInterval = TimeSpan.FromHours(1);

    private readonly Lock gate = new();
    private readonly Signal waiting = new();
    private readonly ArrayBufferWriter<byte> pending = new();
    private long skipped, lastMicros;

    /// <summary>Queues lines. Those beyond the limit are only counted.</summary>
    public void Offer(ReadOnlySpan<byte> lines)
    {
        lock (gate)
        {
            foreach (var range in lines[..^1].Split((byte)'\n'))
            {
                var line = new RequestLine(lines[range]);
                lastMicros = line.Micros;
                if (pending.WrittenCount >= MaxBytesPerInterval) skipped += Math.Max(1, line.Skipped);
                else pending.Write(lines[range.Start..(range.End.Value + 1)]);
            }
        }

        waiting.Raise();
    }

    public override void Dispose()
    {
        base.Dispose();
        waiting.Dispose();
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) => Task.WhenAll(SendAsync(stoppingToken),
        PruneAsync(stoppingToken), agent.ServePeersAsync(PeerTopics.RequestCopies, Store, poll: null, stoppingToken));

    private Task Store(PeerMessage message, CancellationToken cancel)
    {
        if (message is { Node: { } peer, Text: [.., '\n'] }) store.Append(peer, Encoding.ASCII.GetBytes(message.Text));
        return Task.CompletedTask;
    }

    private async Task PruneAsync(CancellationToken cancel)
    {
        while (!cancel.IsCancellationRequested)
        {
            store.Prune();
            await Task.Delay(PruneInterval, clock, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task SendAsync(CancellationToken cancel)
    {
        while (true)
        {
            await waiting.WaitAsync(Timeout.InfiniteTimeSpan, cancel);
            try
            {
                if (Take() is { Length: > 0 } lines && agent.State.Snapshot?.Nodes is { } nodes
                    && !nodes.SelectMany(static node => node.Links).Any(static link => link.IsSerial()))
                    await agent.SendToPeersAsync(PeerTopics.RequestCopies.Message(lines), cancel);
            }
            catch (AgentUnavailableException)
            {
                // A search says that a copy may be incomplete.
            }

            await Task.Delay(Interval, clock, cancel);
        }
    }

    private string Take()
    {
        lock (gate)
        {
            if (skipped > 0) RequestLine.WriteSkipped(pending, lastMicros, skipped);
            var lines = Encoding.ASCII.GetString(pending.WrittenSpan);
            pending.ResetWrittenCount();
            skipped = 0;
            return lines;
        }
    }
}
