namespace Ha.Web.Model;

/// <summary>Finds the outcome of a change that was confirmed before the page was reloaded.</summary>
public sealed class OutcomeInquiry(
    Submission submission, ApiReader reader, Fingerprints fingerprints, TimeProvider time)
{
    /// <summary>The time for a change that was in progress to reach the remaining nodes.</summary>
    public static readonly TimeSpan SettlingTime = TimeSpan.FromSeconds(5);

    /// <summary>The time for which the API may fail to answer.</summary>
    public static readonly TimeSpan SilenceTimeout = TimeSpan.FromSeconds(30);

    public static readonly TimeSpan Timeout = TimeSpan.FromMinutes(5);

    private readonly long began = time.GetTimestamp();
    private long answered = time.GetTimestamp();
    private long unsettled = time.GetTimestamp();

    /// <summary>Asks the cluster once. Repeat it until the outcome is final.</summary>
    public async Task<SubmissionOutcome> AskAsync(ClusterSnapshot cluster, CancellationToken cancel)
    {
        var outcome = await JudgeAsync(cluster, cancel);
        if (outcome is null) unsettled = time.GetTimestamp();
        else answered = time.GetTimestamp();
        return outcome is { IsFinal: true } ? outcome
            : time.GetElapsedTime(began) >= Timeout || time.GetElapsedTime(answered) >= SilenceTimeout
                ? new(SubmissionState.Unknown) : outcome ?? new(SubmissionState.Checking);
    }

    private static bool IsConfiguring(CommandSnapshot operation) =>
        operation.Kind is CommandKind.Configure or CommandKind.RollBack
        && ProgressAppearance.IsInProgress(operation.State);

    // Null if the API does not answer.
    private async Task<SubmissionOutcome?> JudgeAsync(ClusterSnapshot cluster, CancellationToken cancel)
    {
        if (await ReadReportAsync(cancel) is not { } report) return null;
        // A node also reports a rollout without steps for a configuration that it has never received.
        if (report is { IsRunning: true, Rollout: null or { Steps.IsEmpty: false } })
        {
            unsettled = time.GetTimestamp();
            return new(SubmissionState.Running, report);
        }

        bool? isApplied = null;
        if (submission.Baseline is { } baseline)
        {
            if (await baseline.Probe.ReadAsync(reader, fingerprints, cancel) is not { } sighting) return null;
            isApplied = baseline.IsAppliedIn(sighting);
        }

        if (report.Succeeded && isApplied != false) return new(SubmissionState.Applied, report);

        // A definition is visible before its rollout has ended, and an interrupted rollout may be taken up again.
        if (await IsRollingOutAsync(cluster, cancel) is not { } isRollingOut) return null;
        if (isRollingOut) unsettled = time.GetTimestamp();
        if (time.GetElapsedTime(unsettled) < SettlingTime) return new(SubmissionState.Checking);

        var hasFailed = report is { HasBegun: true, IsRunning: false, Succeeded: false };
        return isApplied switch
        {
            true => new(SubmissionState.Applied, hasFailed ? report : null),
            _ when hasFailed => new(SubmissionState.Failed, report),
            false => new(SubmissionState.NotReceived),
            null => new(report.IsRunning ? SubmissionState.Running : SubmissionState.Unknown),
        };
    }

    private async Task<ChangeOutcome?> ReadReportAsync(CancellationToken cancel)
    {
        var rollout = await ReadAsync<Rollout>("rollouts", submission.RolloutId, cancel);
        var operation = await ReadAsync<CommandSnapshot>("operations", submission.OperationId, cancel);
        return (rollout?.Fault ?? operation?.Fault) is { Status: not HttpStatusCode.NotFound } ? null
            : new(rollout?.Value, null) { Operation = operation?.Value };
    }

    private async Task<ApiResponse<T>?> ReadAsync<T>(string collection, string? id, CancellationToken cancel)
        where T : class =>
        id is null ? null : await reader.OfAnyAsync<T>($"api/v1/{collection}/{Uri.EscapeDataString(id)}", cancel);

    private async Task<bool?> IsRollingOutAsync(ClusterSnapshot cluster, CancellationToken cancel) =>
        !submission.RollsOut ? false
        : cluster.Operations.Any(IsConfiguring) ? true
        : (await reader.OfAnyAsync<Page<FileSet>>(FilePlan.SetsPath, cancel)).Value?.Items
            .Any(static set => set.Rollout?.State == RolloutState.Running);
}

/// <param name="Report">The rollout or operation, if the cluster knows it and it explains the state.</param>
public sealed record SubmissionOutcome(SubmissionState State, ChangeOutcome? Report = null)
{
    public bool IsFinal => State is not (SubmissionState.Checking or SubmissionState.Running);
}

public enum SubmissionState
{
    Checking,
    Running,
    Applied,

    /// <summary>It was rejected or rolled back, or its operation failed.</summary>
    Failed,

    /// <summary>The cluster reports no failure, and its state is as it was before.</summary>
    NotReceived,

    Unknown,
}
