namespace Ha.Core.Model;

/// <summary>
/// The state machine of one check on one node: counts probe results and damps flapping. It has no I/O or clock: timed
/// results go in, state changes and the next deadline come out.
/// </summary>
/// <remarks>
/// A check flaps if it becomes unhealthy within twice its hold-down after recovering. Each flap doubles the hold-down
/// and that window, at most <see cref="MaxLevel"/> times; staying stable for one window undoes one doubling. Successful
/// probes do not end a hold-down.
/// </remarks>
public sealed class HealthCheck
{
    /// <summary>Maximum number of doublings of the hold-down and the flap window.</summary>
    public const int MaxLevel = 5;

    /// <summary>Limit for the stored probe output, in JSON-encoded bytes.</summary>
    public const int MaxDetailLength = 160;

    private const string Plain = " .,:;-_/()[]{}=%#@!*?|~$^";
    private const int EscapedLength = 6;

    private readonly CheckDefinition definition;
    private int rises;
    private int falls;
    private int level;
    private bool hasRecovered;
    private bool onDuty;
    private bool isProbing;
    private bool isVoid;
    private MonotonicTime begun;
    private MonotonicTime nextProbe;
    private MonotonicTime heldUntil = new(0);
    private MonotonicTime stableSince = new(0);

    public HealthCheck(CheckDefinition definition, MonotonicTime firstProbe)
    {
        this.definition = definition;
        nextProbe = firstProbe;
        onDuty = definition.Where == CheckPlace.Everywhere;
        State = onDuty ? StartState : CheckState.Unknown;
    }

    public CheckState State { get; private set; }

    public CheckVerdict Verdict => CheckReport.VerdictOf(State);

    /// <inheritdoc cref="CheckReport.IsRepaired"/>
    public bool IsRepaired => Verdict == CheckVerdict.Unhealthy && rises > 0;

    /// <summary>Output of the last relevant probe; initially empty.</summary>
    public string Detail { get; private set; } = "";

    /// <summary>When the next probe is due, or the unhealthy state of an inactive check expires.</summary>
    public MonotonicTime NextDeadline => !onDuty
        ? Verdict == CheckVerdict.Unhealthy ? heldUntil : MonotonicTime.Never
        : isProbing ? MonotonicTime.Never : nextProbe;

    private CheckState StartState => definition.StartAs switch
    {
        CheckStart.Unknown => CheckState.Unknown,
        CheckStart.Healthy => CheckState.Healthy,
        CheckStart.Unhealthy => CheckState.Unhealthy,
    };

    public bool IsDue(MonotonicTime now) => onDuty && !isProbing && now >= nextProbe;

    public void Begin(MonotonicTime now)
    {
        isProbing = true;
        isVoid = false;
        begun = now;
    }

    /// <summary>Call after a stall of this node, which invalidates a failure of the probe in progress.</summary>
    public void IgnoreProbeAfterStall() => isVoid = isProbing;

    public CheckChange? Complete(bool isGood, string output, MonotonicTime now, bool isConclusive = false)
    {
        isProbing = false;
        nextProbe = MonotonicTime.Max(begun + definition.Interval, now);
        if (!onDuty || (isVoid && !isGood)) return null;
        if (!isGood || State != CheckState.Healthy) Detail = Truncate(output);
        return isGood ? Rise(now) : Fall(now, isConclusive);
    }

    /// <summary>Sets whether the target should be running on this node (<see cref="CheckPlace.Active"/>).</summary>
    /// <param name="duty">False stops probing; only an unhealthy state is kept, for the hold-down.</param>
    public CheckChange? SetDuty(bool duty, MonotonicTime now)
    {
        if (duty == onDuty) return duty ? null : Forget(now);
        onDuty = duty;
        isVoid = isProbing;
        rises = falls = 0;
        if (duty)
        {
            nextProbe = now;
            return Verdict == CheckVerdict.Unhealthy ? null
                : Become(StartState, static _ => HealthCheckMessages.HealthCheckResumed());
        }

        if (Verdict != CheckVerdict.Unhealthy)
            return Become(CheckState.Unknown, static _ => HealthCheckMessages.HealthCheckSuspended());
        heldUntil = MonotonicTime.Max(heldUntil, now + Hold(Math.Max(1, level)));
        return Forget(now);
    }

    private CheckChange? Forget(MonotonicTime now)
    {
        if (Verdict != CheckVerdict.Unhealthy || now < heldUntil) return null;
        Recover(now);
        return Become(CheckState.Unknown, static _ => HealthCheckMessages.HealthCheckExpired());
    }

    private CheckChange? Rise(MonotonicTime now)
    {
        falls = 0;
        rises = Math.Min(rises + 1, definition.Rise);
        Decay(now);
        if (State == CheckState.Unknown)
            return Become(CheckState.Healthy, static check => HealthCheckMessages.HealthCheckPassed(check.Detail));
        if (Verdict == CheckVerdict.Healthy)
        {
            return Become(CheckState.Healthy,
                static check => HealthCheckMessages.HealthCheckPassingAgain(check.Detail));
        }

        if (now < heldUntil) return Become(CheckState.Flapping, static _ => HealthCheckMessages.HealthCheckHeldDown());
        if (rises < definition.Rise)
        {
            return Become(CheckState.Recovering,
                static check => HealthCheckMessages.HealthCheckRecovering(check.Detail));
        }

        Recover(now);
        return Become(CheckState.Healthy,
            static check => HealthCheckMessages.HealthCheckRecovered(check.rises, check.Detail));
    }

    private CheckChange? Fall(MonotonicTime now, bool isConclusive)
    {
        rises = 0;
        falls = Math.Min(falls + 1, definition.Fall);
        Decay(now);
        if (Verdict == CheckVerdict.Unhealthy)
        {
            return Become(now < heldUntil ? CheckState.Flapping : CheckState.Unhealthy,
                static check => HealthCheckMessages.HealthCheckFailingAgain(check.Detail));
        }

        if (falls >= definition.Fall || isConclusive) return Collapse(now);
        return State == CheckState.Unknown ? null
            : Become(CheckState.Failing, static check => HealthCheckMessages.HealthCheckFailing(check.Detail));
    }

    private CheckChange? Collapse(MonotonicTime now)
    {
        if (!IsFlap(now))
            return Become(CheckState.Unhealthy, _ => HealthCheckMessages.HealthCheckFailed(falls, Detail));
        level = Math.Min(level + 1, MaxLevel);
        heldUntil = now + Hold(level);
        return Become(CheckState.Flapping,
            _ => HealthCheckMessages.HealthCheckFlapping(falls, now - stableSince, Hold(level), Detail));
    }

    private bool IsFlap(MonotonicTime now) =>
        definition.HoldDown > TimeSpan.Zero && hasRecovered && now - stableSince < Window;

    private void Recover(MonotonicTime now)
    {
        hasRecovered = true;
        stableSince = now;
    }

    private void Decay(MonotonicTime now)
    {
        while (Verdict != CheckVerdict.Unhealthy && level > 0 && now - stableSince >= Window)
        {
            stableSince += Window;
            level--;
        }
    }

    private TimeSpan Window => TimeSpan.FromTicks(definition.HoldDown.Ticks << (level + 1));

    private TimeSpan Hold(int atLevel) => TimeSpan.FromTicks(definition.HoldDown.Ticks << (atLevel - 1));

    // Most probes change nothing, so the message is built only for a change.
    private CheckChange? Become(CheckState state, Func<HealthCheck, Message> describe)
    {
        if (State == state) return null;
        var before = State;
        State = state;
        return new CheckChange(before, state, describe(this));
    }

    // The output must fit on one log line, and that of all checks in one report to the peers.
    private static string Truncate(string output)
    {
        var shown = new StringBuilder();
        var left = MaxDetailLength;
        foreach (var c in output.Trim())
        {
            var one = char.IsControl(c) || char.IsSurrogate(c) ? ' ' : c;
            left -= char.IsAsciiLetterOrDigit(one) || Plain.Contains(one, StringComparison.Ordinal) ? 1 : EscapedLength;
            if (left < 0) return shown.Append("...").ToString();
            shown.Append(one);
        }

        return shown.ToString();
    }
}
