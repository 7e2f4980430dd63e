using Ha.Api.Infrastructure.Agent;
using Ha.Api.LoadBalancing.Requests;
using Ha.Core.Contracts;

namespace Ha.Api.Monitoring.Statistics;

/// <summary>Stores a sample of the local node at the end of each step.</summary>
internal sealed class StatisticsRecorder(
    AgentClient agent, FrameStore store, ResponseTimes times, TimeProvider clock, ILogger<StatisticsRecorder> log)
    : BackgroundService
{
    private Sampler sampler = new();
    private long lastEnd;
    private bool hasFailed;
    private volatile bool isRecording;

    /// <summary>Whether the agent has supplied counters.</summary>
    public bool IsRecording => isRecording;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            await Task.Delay(Tier.Finest.UntilNext(clock.GetUtcNow()), clock, stoppingToken);
            try
            {
                await RecordAsync(Tier.Finest.Floor(clock.GetUtcNow().ToUnixTimeSeconds()), stoppingToken);
                hasFailed = false;
            }
            catch (AgentUnavailableException)
            {
                sampler = new();
            }
            catch (Exception error) when (error is not OperationCanceledException)
            {
                // Undetected damage can cause any exception, and none may stop the API or its alerts.
                if (!hasFailed) log.StatisticsNotStored(error.GetBaseException().Message);
                hasFailed = true;
            }
        }
    }

    private async Task RecordAsync(long end, CancellationToken cancel)
    {
        if (end == lastEnd) return; // the timer fired early
        lastEnd = end;
        var reply = await agent.RequestAsync(new(ControlMethod.Counters), cancel);
        if (reply.Counters is not { } counters || agent.State.Snapshot is not { } cluster) return;
        isRecording = true;
        if (sampler.Next(counters, cluster) is { Count: > 0 } table)
        {
            Percentiles.Record(table, times);
            store.Write(new(cluster.Node, Tier.Finest.Step, end - Tier.Finest.Step, Coverage: 1), Blocks.Encode(table));
        }

        Downsampling.Run(store, cluster.Node, end);
    }
}

internal static partial class StatisticsLog
{
    [LoggerMessage(140, LogLevel.Warning,
        "Cannot store statistics; retrying: {Reason} Charts will have a gap. Check the disk.")]
    public static partial void StatisticsNotStored(this ILogger log, string reason);

    [LoggerMessage(141, LogLevel.Warning,
        "Cannot exchange statistics with the other nodes; retrying. If this persists, delete statistics.db.")]
    public static partial void StatisticsNotCopied(this ILogger log, Exception error);
}
