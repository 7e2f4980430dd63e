using Ha.Core.Policy.Model;

namespace Ha.Core.Engine.Executor;

/// <summary>A resource runs one operation at a time. An action that arrives meanwhile waits until it is idle.</summary>
internal enum ResourceActivity
{
    Idle = 0,
    Executing = 1,
    AwaitingRetry = 2,
}

/// <summary>One resource as it is on this node.</summary>
internal sealed class LocalResource(string group, ResourceDefinition definition)
{
    /// <summary>The number of action results in a report.</summary>
    private const int MaxEnded = 4;

    private ImmutableArray<EndedAction> ended = [];

    public string Group { get; set; } = group;

    public ResourceDefinition Definition { get; set; } = definition;

    /// <summary>The definition at its start, which its monitors and its stop use.</summary>
    public ResourceDefinition RunsAs { get; set; } = definition;

    /// <summary>True when it is no longer configured, and kept only until it has stopped.</summary>
    public bool IsOrphan { get; set; }

    /// <summary>The same service under its former id, which does not go on under this one; null: none.</summary>
    public LocalResource? Replaces { get; set; }

    /// <summary>Also true in maintenance mode.</summary>
    public bool IsUnmanaged { get; set; }

    /// <summary>Its state; Unknown before the first probe.</summary>
    public ResourcePhase Phase { get; set; }

    public ResourceState State => Phase.OnHost();

    /// <summary>Whether the kernel's gate lets it accept clients only with a majority, so it needs no authority.
    /// </summary>
    public bool IsGated { get; set; }

    public bool IsGatedClaim => IsGated && Phase.IsClaim();

    public LocalOperation? Busy { get; private set; }

    /// <summary>The action that waits for the current operation. A newer one replaces it.</summary>
    public PendingOrder? Next { get; set; }

    /// <summary>When a failed stop or a deferred operation is retried.</summary>
    public MonotonicTime RetryAt { get; private set; } = MonotonicTime.Never;

    public LocalOperation? InRetry { get; private set; }

    /// <summary>When to check whether a resource whose stop has failed is still running.</summary>
    public MonotonicTime RecheckAt { get; set; } = MonotonicTime.Never;

    /// <summary>Whether the last such check queried or stopped it.</summary>
    public OperationKind RecheckKind { get; set; }

    /// <summary>Recurring monitors.</summary>
    public List<Watch> Watches { get; } = [];

    public OperationHistory History { get; } = new();

    /// <summary>The output of the last operation, if it failed.</summary>
    public string Detail { get; set; } = "";

    public MonotonicTime ActiveSince { get; set; }

    /// <summary>What this node observed during the last partition; see <see cref="ResourceReport.ClientTraffic"/>.
    /// </summary>
    public (int ClientTraffic, bool WasCutOff) Split { get; set; }

    /// <summary>The error of a stop whose retries are exhausted, until a cleanup.</summary>
    public string? StopFailure { get; set; }

    public AwaitedCondition Condition { get; } = new();

    public string WaitsFor => Condition.Current.Description.Text;

    /// <summary>The connections that remain after the address has moved.</summary>
    public ClientDrain? Drain { get; set; }

    public bool MayRun => State != ResourceState.Stopped || Busy is { Kind: OperationKind.Start };

    public bool IsActive => MayRun || Busy is { Kind: not OperationKind.Monitor };

    /// <summary>Whether nothing is left of it here: not even clients that it has left behind.</summary>
    public bool IsOver => !MayRun && Busy is null && Drain is null;

    public bool IsIdle => Activity == ResourceActivity.Idle;

    public ResourceActivity Activity => Busy is not null ? ResourceActivity.Executing
        : InRetry is not null ? ResourceActivity.AwaitingRetry : ResourceActivity.Idle;

    public void BeginOperation(LocalOperation operation)
    {
        Invariant.Holds(Activity != ResourceActivity.Executing);
        Busy = operation;
        Phase = (operation.Kind, Phase) switch
        {
            (OperationKind.Start, ResourcePhase.Claiming) => ResourcePhase.Claiming,
            (OperationKind.Start, ResourcePhase.Claimed) => ResourcePhase.Confirming,
            (OperationKind.Start, _) => ResourcePhase.Starting,
            (OperationKind.Stop, _) => ResourcePhase.Stopping,
            (OperationKind.Probe, ResourcePhase.Claimed) => ResourcePhase.Started,
            // A probe or monitor leaves the state as it is until its result is known.
            _ => Phase,
        };
        if (operation.Kind == OperationKind.Stop) Watches.Clear();
    }

    public void EndOperation()
    {
        Invariant.Holds(Activity == ResourceActivity.Executing);
        Busy = null;
    }

    public void ScheduleRetry(LocalOperation operation, MonotonicTime at) => (InRetry, RetryAt) = (operation, at);

    public LocalOperation TakeRetry()
    {
        var operation = Invariant.NotNull(InRetry);
        (InRetry, RetryAt) = (null, MonotonicTime.Never);
        return operation;
    }

    public bool HasEnded(string token)
    {
        foreach (var one in ended)
        {
            if (one.Token == token) return true;
        }

        return false;
    }

    public void End(string token, OperationOutcome outcome) =>
        ended = [.. ended.TakeLast(MaxEnded - 1), new EndedAction(token, outcome)];

    /// <summary>When the next recurring monitor is due; Never when it is busy: they wait.</summary>
    public MonotonicTime NextWatch
    {
        get
        {
            var next = MonotonicTime.Never;
            if (!IsIdle) return next;
            foreach (var watch in Watches) next = MonotonicTime.Min(next, watch.Due);
            return next;
        }
    }

    public ResourceReport Report(MonotonicTime now) => new ResourceReport
    {
        Id = Definition.Id,
        State = State,
        // For peers, an operation is in progress until its last retry. A monitor changes no state.
        Busy = RetryAt != MonotonicTime.Never ? InRetry?.Kind
            : Busy is { Kind: not (OperationKind.Monitor or OperationKind.Announce) } ? Busy.Kind : null,
        Ended = ended,
        Detail = Detail,
        ActiveForMs = State == ResourceState.Started ? (long)(now - ActiveSince).TotalMilliseconds : 0,
        ClientTraffic = Split.ClientTraffic,
        WasCutOff = Split.WasCutOff,
        History = History.Report(now),
        Failures = ReportFailures(now),
        StopFailure = StopFailure,
        WaitsFor = WaitsFor,
        FormerGroup = IsOrphan ? Group : "",
        Replaces = Replaces is { MayRun: true } ? Replaces.Definition.Id : "",
        Drain = Drain,
    }.InPhase(Phase);

    // The coordinator plans again when the number of entries changes, and quotes this one when it refuses a move.
    private ImmutableArray<FailureReport> ReportFailures(MonotonicTime now)
    {
        var failures = History.ReportFailures(now);
        if (Condition.Current.IsNone || (State == ResourceState.Started && !Definition.IsVip)) return failures;
        var detail = WaitMessages.WaitAsFailure(Condition.Current).Text;
        return failures.Add(new FailureReport("start_0", Score.Infinity, 0, detail) { IsCondition = true });
    }
}

/// <summary>A recurring monitor of one resource on this node.</summary>
internal sealed class Watch(MonitorDefinition definition)
{
    public MonitorDefinition Definition { get; } = definition;

    public long IntervalMs { get; } = (long)definition.Interval.TotalMilliseconds;

    /// <summary>When it is due; Never before its first run has ended.</summary>
    public MonotonicTime Due { get; set; } = MonotonicTime.Never;
}

/// <param name="IntervalMs">Interval of a recurring monitor, ms; 0 otherwise.</param>
/// <param name="Token">Token of the order; null when the node acts on its own.</param>
/// <param name="Attempt">From 1; a failed stop is tried again.</param>
internal sealed record LocalOperation(long Number, OperationKind Kind, long IntervalMs, string? Token, int Attempt);

internal sealed record PendingOrder(OperationKind Kind, long IntervalMs, string Token, bool Urgent)
{
    /// <summary>As <see cref="Driver.RunOperation.Counterpart"/>.</summary>
    public string? Counterpart { get; init; }

    /// <summary>As <see cref="Driver.RunOperation.IsUnplanned"/>.</summary>
    public bool IsUnplanned { get; init; }
}

/// <param name="IsChange">False for a monitor that found what it had found before.</param>
internal sealed record EndedOperation(
    LocalResource Resource, LocalOperation Operation, OperationOutcome Outcome, TimeSpan Duration, bool WillRetry,
    bool IsChange)
{
    public bool IsClaim { get; init; }
}
