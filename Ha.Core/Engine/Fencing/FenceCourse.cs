namespace Ha.Core.Engine.Fencing;

/// <summary>A device call that is in progress or has timed out.</summary>
internal sealed record FenceCall(long Number, string Target, uint Generation, FenceReason Reason, FenceStage Stage,
    FenceDevice Device, FenceAction Action, ClusterTime Started, MonotonicTime TimesOutAt);

/// <summary>Confirms that one generation of a node is fenced.</summary>
internal sealed record FenceConfirmation(uint Generation, MonotonicTime At, bool IsManual, string By,
    ImmutableArray<string> Devices)
{
    /// <summary>Whether recovery has been begun on the strength of it.</summary>
    public bool IsConsumed { get; set; }

    /// <summary>Whether the node was only cut off, and may still run.</summary>
    public bool IsIsolation { get; init; }
}

/// <summary>The fencing state of one node: the attempt in progress and earlier results.</summary>
internal sealed class FenceCourse(string target)
{
    public string Target { get; } = target;

    public ImmutableArray<FenceStage> Levels { get; set; } = [];

    public FencePhase Phase { get; private set; }

    public uint Generation { get; set; }

    public FenceReason Reason { get; set; }

    /// <summary>When the phase ends by itself.</summary>
    public MonotonicTime Due { get; set; } = MonotonicTime.Never;

    public int Attempts { get; set; }

    public bool LastAttemptFailed { get; set; }

    /// <summary>The levels of the current attempt: a new configuration does not change them.</summary>
    public ImmutableArray<FenceStage> Attempt { get; set; } = [];

    public FenceAction Action { get; set; }

    /// <summary>What an operator wants instead of what is configured; null: nothing else.</summary>
    public FenceAction? Ordered { get; set; }

    public int LevelAt { get; set; }

    public int DeviceAt { get; set; }

    /// <summary>How many devices of the level are to be switched on again.</summary>
    public int ToPowerOn { get; set; }

    /// <summary>Ids of the devices of the level that have fenced the node and are not switched on again.</summary>
    public HashSet<string> LeftOff { get; } = new(StringComparer.Ordinal);

    /// <summary>The generation that sent heartbeats after it was isolated; null when there is none.</summary>
    public uint? IsolatedGeneration { get; set; }

    public FenceCall? Call { get; set; }

    /// <summary>Why fencing is canceled once the current call completes.</summary>
    public Message? CalledOff { get; set; }

    public FenceConfirmation? Confirmation { get; set; }

    public bool IsFrozen { get; set; }

    public bool IsQuarantined { get; set; }

    /// <summary>When it was fenced, newest last; at most <see cref="Fencer.QuarantineAfter"/>.</summary>
    public List<MonotonicTime> FencedAt { get; } = [];

    public bool IsActive => Phase is FencePhase.Delayed or FencePhase.Firing or FencePhase.Retrying
        or FencePhase.PoweringOn;

    public FenceStage? Stage => LevelAt < Attempt.Length ? Attempt[LevelAt] : null;

    public MonotonicTime NextDeadline => Call?.TimesOutAt ?? Due;

    public void Enter(FencePhase next)
    {
        var isAllowed = next switch
        {
            FencePhase.Idle => Confirmation is null,
            FencePhase.Delayed => Phase == FencePhase.Idle,
            FencePhase.Firing or FencePhase.Retrying =>
                Phase is FencePhase.Delayed or FencePhase.Firing or FencePhase.Retrying,
            FencePhase.PoweringOn => Phase == FencePhase.Firing,
            FencePhase.Fenced => Confirmation is not null,
        };
        if (!isAllowed) throw new InvariantBrokenException($"fencing of {Target} cannot go from {Phase} to {next}");
        Phase = next;
    }

    /// <summary>Ends the course and keeps the confirmation.</summary>
    public void Rest()
    {
        Enter(Confirmation is null ? FencePhase.Idle : FencePhase.Fenced);
        Due = MonotonicTime.Never;
        CalledOff = null;
        Attempts = 0;
        LastAttemptFailed = false;
        ToPowerOn = 0;
        Ordered = null;
    }

    public int FencedSince(MonotonicTime since) => FencedAt.Count(at => at >= since);

    /// <summary>Whether the reason lapses when the same generation is a healthy member.</summary>
    public static bool EndsWithHealth(FenceReason reason) => reason switch
    {
        FenceReason.Silent or FenceReason.NeverSeen or FenceReason.Pending => true,
        FenceReason.StopFailed or FenceReason.Operator => false,
    };

    public FenceTargetState Read() => new(Target, Phase, Generation, Reason, Attempts,
        Confirmation is { } confirmation ? string.Join(" and ", confirmation.Devices)
            : IsActive && Stage is { } stage ? stage.Names : "",
        IsQuarantined, IsFrozen, Describe());

    private string Describe()
    {
        var text = Phase switch
        {
            FencePhase.Idle => "",
            FencePhase.Delayed => $"fencing of {Target} is delayed to avoid a fence race",
            FencePhase.Firing => $"{Target} is being fenced by {Call?.Device.Id} (attempt {Attempts})",
            FencePhase.Retrying => $"fencing of {Target} failed on every level (attempt {Attempts}): its resources "
                + "cannot be recovered until a device succeeds or an operator confirms that it is off",
            FencePhase.PoweringOn when Confirmation is null => $"{Target} is being powered back on",
            FencePhase.PoweringOn => $"{Target} is fenced and is being powered back on",
            FencePhase.Fenced when Confirmation is { IsIsolation: true } =>
                $"{Target} was isolated by {Confirmation.By} and may still be running",
            FencePhase.Fenced => $"{Target} is off, confirmed by {Confirmation?.By}",
        };
        if (IsQuarantined)
            text = Join(text, $"{Target} was fenced too often and stays off until an operator clears the quarantine");
        if (IsolatedGeneration is not null)
            return Join(text, $"{Target} is isolated but still running: reboot it, then restore its connection");
        return IsFrozen
            ? Join(text, $"a fence device reported false success for {Target}: automatic actions on the node are "
                + "suspended until an operator fences it manually")
            : text;
    }

    private static string Join(string first, string second) => first.Length == 0 ? second : $"{first}; {second}";
}
