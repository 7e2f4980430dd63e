namespace Ha.Core.Engine.State;

/// <summary>
/// The current step: the driver's clocks, the effects so far, and the work that the step has made necessary.
/// </summary>
/// <remarks>
/// Any component may request a plan, a report or a snapshot. Only the controller reads <see cref="Plans"/>, and only
/// the report exchange reads <see cref="Reports"/>.
/// </remarks>
internal sealed class EngineStep
{
    private int firstEffect;

    public ClusterTime Now { get; private set; }

    /// <summary>Decisions use only the monotonic clock.</summary>
    public MonotonicTime At => Now.Monotonic;

    public EffectList Effects { get; private set; } = new();

    public ReadOnlySpan<ClusterEffect> NewEffects => Effects.Items[firstEffect..];

    public long Number { get; private set; }

    /// <summary>Whether the inputs that queued up during a stall of this node are still being read.</summary>
    public bool IsStalled { get; private set; }

    public PlanRequests Plans { get; } = new();

    public ReportRequests Reports { get; } = new();

    public long SnapshotVersion { get; private set; } = 1;

    public void Begin(ClusterTime now, ClusterInput input, EffectList effects)
    {
        if (Number > 0 && now.Monotonic < At)
            throw new InvariantBrokenException($"the monotonic clock went back from {At} to {now.Monotonic}");
        (Now, Effects, firstEffect) = (now, effects, effects.Count);
        IsStalled = input is LoopStalled || (IsStalled && input is not StallDrained);
        Number++;
    }

    /// <summary>An input of the placement has changed.</summary>
    public void RequestPlan() => Plans.Post(PlanRequest.InputChanged);

    public void RequestPlanBy(MonotonicTime time) => Plans.Post(time);

    /// <summary>An action has gone as planned, so the next ones may be ready.</summary>
    public void Proceed() => Plans.Post(PlanRequest.Proceed);

    /// <summary>The next transition names the latest cause.</summary>
    public void NoteCause(TransitionCause cause) => Plans.Post(cause);

    public void RequestReport() => Reports.Post(ReportRequest.Changes);

    public void RequestFullReport() => Reports.Post(ReportRequest.Full);

    public void RequestSnapshot() => SnapshotVersion++;
}
