using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Drills;

namespace Ha.Agent.Monitoring.Drills;

/// <summary>A drill's callbacks into the agent that leads it.</summary>
/// <param name="Send">Sends a step to the active node.</param>
internal sealed record DrillCallbacks(
    Func<ClusterSnapshot> Cluster, Func<OperatorCommand, Task<CommandAnswer>> Submit, Action<DrillStep> Send);

/// <summary>
/// Runs one drill on the node that would take over: measures client connections, triggers the fault, waits for recovery
/// and restores the placement.
/// </summary>
internal sealed class DrillRun(DrillRequest request, DrillRoles parts, DrillReport begun, DrillCallbacks callbacks)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan Calm = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan ResponseTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan MaxDuration = TimeSpan.FromMinutes(3);

    private readonly TaskCompletionSource<string?> response = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public string Id => begun.Id;

    /// <summary>Whether the drill has acted on the cluster, successfully or not.</summary>
    public bool HasActed { get; private set; }

    /// <summary>Records whether the active node accepts the drill.</summary>
    public void RecordResponse(string? refusal) => response.TrySetResult(refusal);

    /// <param name="min">The minimum duration of the fault.</param>
    /// <param name="end">Cancelled when the agent stops.</param>
    /// <returns>The complete report, also after a failure.</returns>
    public async Task<DrillReport> RunAsync(TimeSpan min, CancellationToken end)
    {
        using var clients = new ConnectionProber(IPEndPoint.Parse(begun.Address));
        string? problem;
        try
        {
            problem = await WatchAsync(clients, min, end);
        }
        catch (Exception broken)
        {
            // The task is not awaited, so a failure must go into the report.
            problem = DrillMessages.DrillAborted(broken.Message).Text;
        }

        if (!HasActed) return begun with { Problem = problem };
        var seen = clients.Take();
        return begun with
        {
            Tried = seen.Tried, Failed = seen.Failed, LongestMs = Math.Round(seen.Longest.TotalMilliseconds, 1),
            ServedBy = ServedBy(parts.Group), Problem = problem,
        };
    }

    private async Task<string?> WatchAsync(ConnectionProber clients, TimeSpan min, CancellationToken end)
    {
        await Task.Delay(Calm, end);
        if (clients.Take().LetIn == 0) return DrillMessages.DrillPortClosed(begun.Address).Text;
        var failure = await DoAsync(end);
        if (!HasActed) return failure;
        await Task.Delay(min, end);
        // After a failed switchover the other node is ineligible for a while, so do not wait for it.
        var left = await UntilAsync(
                cluster => failure is null ? DrillRules.IsOver(cluster, parts) : cluster.Transition is null, end)
            ? await GiveBackAsync(end)
            : DrillMessages.DrillRecoveryTimedOut((int)MaxDuration.TotalMinutes).Text;
        await Task.Delay(Calm, end);
        return failure is not null && left is not null ? $"{failure}; {left}" : failure ?? left;
    }

    private async Task<string?> DoAsync(CancellationToken end)
    {
        if (request.Kind == DrillKind.Move) return await MoveAsync(parts.Group, parts.From, end);
        callbacks.Send(DrillStep.Ask);
        try
        {
            if (await response.Task.WaitAsync(ResponseTimeout, end) is { } refusal) return refusal;
        }
        catch (TimeoutException)
        {
            return DrillMessages.DrillNodeNotResponding(parts.On).Text;
        }

        HasActed = true;
        callbacks.Send(DrillStep.Do);
        return null;
    }

    // Without failback a group stays on its new node.
    private async Task<string?> GiveBackAsync(CancellationToken end)
    {
        string? first = null;
        foreach (var group in parts.Groups)
        {
            if (ServedBy(group) is not { } now || now == parts.On) continue;
            if (await MoveAsync(group, parts.On, end) is { } problem)
                first ??= DrillMessages.DrillGroupNotReturned(group, now, problem).Text;
        }

        return first;
    }

    private async Task<string?> MoveAsync(string group, string to, CancellationToken end)
    {
        var submitted = await callbacks.Submit(new OperatorCommand
        {
            Id = Guid.NewGuid().ToString("N"), Kind = CommandKind.Move, Group = group, To = to, Actor = begun.Actor,
            Reason = $"drill {begun.Id}",
        });
        if (submitted.Rejection is { } rejection) return rejection.Detail;
        HasActed = true;
        CommandSnapshot? seen = null;
        var isOver = await UntilAsync(cluster =>
        {
            seen = cluster.Operations.FirstOrDefault(command => command.Id == submitted.OperationId);
            return seen is { State: CommandState.Succeeded or CommandState.Failed };
        }, end);
        if (!isOver) return DrillMessages.DrillSwitchoverTimedOut(to).Text;
        return seen!.State == CommandState.Failed ? DrillMessages.DrillSwitchoverFailed(to, seen.Detail).Text : null;
    }

    private async Task<bool> UntilAsync(Func<ClusterSnapshot, bool> condition, CancellationToken end)
    {
        var begin = Stopwatch.GetTimestamp();
        while (!condition(callbacks.Cluster()))
        {
            if (Stopwatch.GetElapsedTime(begin) > MaxDuration) return false;
            await Task.Delay(PollInterval, end);
        }

        return true;
    }

    private string? ServedBy(string group) =>
        callbacks.Cluster().Groups.FirstOrDefault(other => other.Id == group) is { ActiveOn: [var node] } ? node : null;
}
