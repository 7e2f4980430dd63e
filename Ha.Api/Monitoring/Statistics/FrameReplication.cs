using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Api.Monitoring.Statistics;

/// <summary>Runs the <see cref="FrameExchange"/> over the heartbeat links, at a limited rate.</summary>
internal sealed class FrameReplication(AgentClient agent, FrameExchange exchange, StatisticsRecorder recorder,
    TimeProvider clock, ILogger<FrameReplication> log) : BackgroundService
{
    /// <summary>When in each step the peers have stored their samples.</summary>
    private static readonly TimeSpan PullOffset = TimeSpan.FromSeconds(3);

    /// <summary>The least time between two requests to a peer, which limits the transfer rate.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(150);

    private readonly HashSet<string> due = [];

    /// <summary>The peers that have a working network link. A serial line has no bandwidth to spare.</summary>
    public static IEnumerable<string> Sources(ClusterSnapshot cluster) => cluster.Nodes
        .Where(static node => node is { IsLocal: false, Product: NodeProduct.HaAppliance } && node.Links.Any(
            static link => link.State == LinkState.Up && !link.Medium.StartsWith("serial ", StringComparison.Ordinal)))
        .Select(static node => node.Name);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var listener = agent.Listen(eventCapacity: 0, PeerTopics.Statistics.Name);
        long lastRound = 0;
        while (!stoppingToken.IsCancellationRequested)
        {
            await listener.WaitAsync(Tier.Finest.UntilNext(clock.GetUtcNow() - PullOffset), stoppingToken);
            var messages = listener.Take().Messages;
            if (!recorder.IsRecording || agent.State.Snapshot is not { } cluster) continue;
            var round = Tier.Finest.Floor((clock.GetUtcNow() - PullOffset).ToUnixTimeSeconds());
            if (round != lastRound) due.AddRange(Sources(cluster));
            lastRound = round;
            try
            {
                await ExchangeAsync(cluster, messages, stoppingToken);
            }
            catch (Exception error) when (error is not OperationCanceledException)
            {
                // The next round retries. The recorder and the agent's client report the expected faults.
                if (error is not AgentUnavailableException && !SqliteFault.IsStorageFault(error))
                    log.StatisticsNotCopied(error);
            }

            due.Clear();
        }
    }

    private async Task ExchangeAsync(
        ClusterSnapshot cluster, ImmutableArray<PeerMessage> messages, CancellationToken cancel)
    {
        foreach (var message in messages)
        {
            if (message.Node is not { } peer) continue;
            var (response, hasProgressed) = exchange.Receive(cluster.Node, peer, message.Text);
            if (response is not null) await agent.SendToPeersAsync(response, cancel);
            if (hasProgressed) due.Add(peer);
        }

        if (due.Count == 0) return;
        foreach (var peer in Sources(cluster).Where(due.Contains))
            await agent.SendToPeersAsync(exchange.Request(peer), cancel);
        await Task.Delay(Pause, clock, cancel);
    }
}
