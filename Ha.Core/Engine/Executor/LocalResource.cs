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
    /// <summary>How many ends of ordered actions are told to the peers.</summary>
    private const int MaxEnded = 4;

    private ImmutableArray<EndedAction> ended = [];

    /// <summary>The group it belongs to; nothing is known of other groups here.</summary>
    public string Group { get; set; } = group;

    /// <summary>What it is configured to be.</summary>
    public ResourceDefinition Definition { get; set; } = definition;

    /// <summary>What it was when it was started or found: it is stopped and watched as that.</summary>
    public ResourceDefinition RunsAs { get; set; } = definition;

    /// <summary>True when it is no longer configured, and kept only until it has stopped.</summary>
    public bool IsOrphan { get; set; }

    /// <summary>The same service under its former id, which does not go on under this one; null: none.</summary>
    public LocalResource? Replaces { get; set; }

    /// <summary>True while nobody but an operator may touch it: maintenance, or it is not managed.</summary>
    public bool IsUnmanaged { get; set; }

    /// <summary>Its state; Unknown before the first probe.</summary>
    public ResourceState State { get; set; }

    /// <summary>The operation under way; null when none.</summary>
    public LocalOperation? Busy { get; private set; }

    /// <summary>An order that waits for the operation under way; a newer one replaces it.</summary>
    public PendingOrder? Next { get; set; }

    /// <summary>When a failed stop, or what could not be carried out, is tried again; Never when none waits.</summary>
    public MonotonicTime RetryAt { get; private set; } = MonotonicTime.Never;

    /// <summary>The stop or probe that is tried again then.</summary>
    public LocalOperation? InRetry { get; private set; }

    /// <summary>When it is looked whether what could not be stopped runs still.</summary>
    public MonotonicTime RecheckAt { get; set; } = MonotonicTime.Never;

    /// <summary>How it was done last: it was asked, or told to stop.</summary>
    public OperationKind RecheckKind { get; set; }

    /// <summary>Recurring monitors.</summary>
    public List<Watch> Watches { get; } = [];

    /// <summary>What was done to it, and what failed.</summary>
    public OperationHistory History { get; } = new();

    /// <summary>Output of the last failure; empty when the last operation was well.</summary>
    public string Detail { get; set; } = "";

    /// <summary>Since when it runs here.</summary>
    public MonotonicTime ActiveSince { get; set; }

    /// <summary>What this node observed during the last partition; see <see cref="ResourceReport.ClientTraffic"/>.
    /// </summary>
    public (int ClientTraffic, bool WasCutOff) Split { get; set; }

    /// <summary>What went wrong with a stop that was given up; null when nothing did, or it was cleaned up.</summary>
    public string? StopFailure { get; set; }

    /// <summary>The condition that its start waits for on this node.</summary>
    public AwaitedCondition Condition { get; } = new();

    /// <summary>The text of that condition, for reports; empty if there is none.</summary>
    public string WaitsFor => Condition.Current.Description.Text;

    /// <summary>Clients that are served on here although the address has moved away; null: none.</summary>
    public ClientDrain? Drain { get; set; }

    /// <summary>Whether it runs or may run here.</summary>
    public bool MayRun => State != ResourceState.Stopped || Busy is { Kind: OperationKind.Start };

    /// <summary>Whether it runs, may run, or is being started, stopped or probed here.</summary>
    public bool IsActive => MayRun || Busy is { Kind: not OperationKind.Monitor };

    /// <summary>Whether nothing is left of it here: not even clients that it has left behind.</summary>
    public bool IsOver => !MayRun && Busy is null && Drain is null;

    /// <summary>Whether an order can be carried out at once.</summary>
    public bool IsIdle => Activity == ResourceActivity.Idle;

    public ResourceActivity Activity => Busy is not null ? ResourceActivity.Executing
        : InRetry is not null ? ResourceActivity.AwaitingRetry : ResourceActivity.Idle;

    public void BeginOperation(LocalOperation operation)
    {
        Invariant.Holds(Activity != ResourceActivity.Executing);
        Busy = operation;
        // A probe or monitor leaves the state as it is until its result is known.
        if (operation.Kind == OperationKind.Start) State = ResourceState.Starting;
        if (operation.Kind != OperationKind.Stop) return;
        State = ResourceState.Stopping;
        Watches.Clear();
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

    /// <summary>Whether the ordered action has ended here.</summary>
    public bool HasEnded(string token)
    {
        foreach (var one in ended)
        {
            if (one.Token == token) return true;
        }

        return false;
    }

    /// <summary>An ordered action has ended.</summary>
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

    /// <summary>What the peers are told of it.</summary>
    public ResourceReport Report(MonotonicTime now) => new()
    {
        Id = Definition.Id,
        State = State,
        // What is between two attempts is still under way for everybody else; a monitor changes nothing.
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
    };

    // A coordinator that does not know conditions would order the same start again and again: to it this is a failure.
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
    /// <summary>How often and how thoroughly.</summary>
    public MonitorDefinition Definition { get; } = definition;

    /// <summary>Interval, ms.</summary>
    public long IntervalMs { get; } = (long)definition.Interval.TotalMilliseconds;

    /// <summary>When it is due; Never before its first run has ended.</summary>
    public MonotonicTime Due { get; set; } = MonotonicTime.Never;
}

/// <summary>An operation under way on this node.</summary>
/// <param name="Number">Its number, for the answer.</param>
/// <param name="Kind">What is done.</param>
/// <param name="IntervalMs">Interval of a recurring monitor, ms; 0 otherwise.</param>
/// <param name="Token">Token of the order; null when the node acts on its own.</param>
/// <param name="Attempt">From 1; a failed stop is tried again.</param>
internal sealed record LocalOperation(long Number, OperationKind Kind, long IntervalMs, string? Token, int Attempt);

/// <summary>An order that waits.</summary>
internal sealed record PendingOrder(OperationKind Kind, long IntervalMs, string Token, bool Urgent)
{
    /// <summary>As <see cref="Driver.RunOperation.Counterpart"/>.</summary>
    public string? Counterpart { get; init; }
}

/// <summary>The end of an operation on this node, for events.</summary>
/// <param name="Resource">The resource.</param>
/// <param name="Operation">The operation.</param>
/// <param name="Outcome">How it ended.</param>
/// <param name="Duration">How long it took.</param>
/// <param name="WillRetry">True when it is a stop that is tried again.</param>
/// <param name="IsNews">False for a monitor that found what it had found before.</param>
internal sealed record EndedOperation(
    LocalResource Resource, LocalOperation Operation, OperationOutcome Outcome, TimeSpan Duration, bool WillRetry,
    bool IsNews);
