using Ha.Api.Alerts.Settings;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.CheckIns;

/// <summary>
/// Calls the URL of the dead man's switch while this node is the caller and the cluster is healthy. Each node counts
/// only its own calls, so a node that takes over calls at once.
/// </summary>
internal sealed class CheckInSender(
    AlertSettingsStore settings, LastCheckIn last, CheckInRequest request, AgentClient agent, TimeProvider clock,
    ILogger<CheckInSender> log) : BackgroundService
{
    // Slightly less than a minute, so that a monitor that expects a call every 60 s never finds one late.
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(58);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Tick = TimeSpan.FromSeconds(1);

    // Healthchecks.io ignores more than five calls a minute.
    private const int MaxAttempts = 3;

    private Round? round;

    public async Task CallIfDueAsync(AgentState state, CancellationToken cancel)
    {
        var setting = settings.DeadMansSwitch;
        if (setting.Url is null) return;
        var current = round?.Setting == setting && clock.GetElapsedTime(round.StartedAt) < Interval ? round : null;
        if ((current is not null && !IsRetryDue(current))
            || state.Snapshot is not { } cluster || CheckInRules.CallerOf(cluster) != cluster.Node
            || CheckInRules.PauseReason(state, clock) is not null) return;

        current ??= new(setting, clock.GetTimestamp());
        var call = await CallAsync(setting, cluster.Node, cancel);
        if (call.Error is { } error && round?.FailedAt is null) log.CheckInFailed(error);
        round = current with
        {
            Attempts = current.Attempts + 1, FailedAt = call.Error is null ? null : clock.GetTimestamp(),
        };
    }

    /// <summary>Calls the URL of a setting that has one, and shares the result with the other nodes.</summary>
    public async Task<CheckIn> CallAsync(SettingRecord setting, string node, CancellationToken cancel)
    {
        var (status, error) = await request.SendAsync(setting.Url!, cancel);
        var call = new CheckIn(clock.GetUtcNow(), node, status, error);
        last.Record(setting, call);
        return call;
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        try
        {
            while (true)
            {
                await Task.Delay(Polling.UntilNext(Tick), clock, stoppingToken);
                await CallIfDueAsync(agent.State, stoppingToken);
            }
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // ha-api is stopping.
        }
    }

    private bool IsRetryDue(Round current) =>
        current is { FailedAt: { } failedAt, Attempts: < MaxAttempts } && clock.GetElapsedTime(failedAt) >= RetryDelay;

    /// <summary>The attempts of one interval. Times are timestamps of the monotonic clock.</summary>
    private sealed record Round(SettingRecord Setting, long StartedAt, int Attempts = 0, long? FailedAt = null);
}
