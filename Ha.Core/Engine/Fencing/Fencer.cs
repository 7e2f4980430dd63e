namespace Ha.Core.Engine.Fencing;

/// <summary>
/// Fences nodes: from a request through delays, levels and retries to a confirmation for one generation of the target
/// (docs/internals/partition-handling.md). The decision table and the policy decide whether to fence.
/// </summary>
/// <remarks>
/// What its owner does in each step, in this order:
/// <list type="number">
/// <item><see cref="NoteHeartbeat"/> for each peer whose status came in;</item>
/// <item><see cref="Complete"/> when the input is a <see cref="FenceCompleted"/>;</item>
/// <item>after membership has settled: <see cref="Request"/> for each node that must be fenced, and
/// <see cref="CallOff"/> for each that need not or may not be;</item>
/// <item><see cref="AdvanceTime"/>, unless the node has been stalled and not yet drained what waited
/// (<see cref="DiscountStall"/>);</item>
/// <item><see cref="EvidenceFor"/> for the table, <see cref="TryConsume"/> when recovery begins;</item>
/// <item><see cref="TryTakeNote"/> until it is empty, for events; <see cref="NextDeadline"/> for the driver.</item>
/// </list>
/// None of these allocates while no fencing is in progress. Each target has at most one call in progress, and its
/// liveness is read again immediately before each level.
/// </remarks>
public sealed partial class Fencer
{
    /// <summary>So many attempts follow each other closely; then the pause doubles.</summary>
    public const int AttemptsInARow = 10;

    /// <summary>This many fencings within <see cref="QuarantineWindow"/> leave a node powered off.</summary>
    public const int QuarantineAfter = 3;

    public const int MaxHistory = 64;

    /// <summary>
    /// Notes that wait to be taken, and calls that were given up and may still answer; the oldest go first.
    /// </summary>
    public const int MaxWaiting = 64;

    /// <summary>Pause between close attempts, and the first of those that double.</summary>
    public static readonly TimeSpan RetryPause = TimeSpan.FromSeconds(1);

    public static readonly TimeSpan MaxRetryPause = TimeSpan.FromHours(1);

    public static readonly TimeSpan QuarantineWindow = TimeSpan.FromHours(1);

    /// <summary>Packets that a node sent before it went off come in for so long after the confirmation.</summary>
    public static readonly TimeSpan InFlight = TimeSpan.FromSeconds(2);

    private readonly string localNode;
    private readonly uint localGeneration;
    private readonly Func<string, PeerLiveness> liveness;
    private readonly ImmutableArray<FenceCourse> courses;
    private readonly Queue<FenceRecord> history = [];
    private readonly Queue<FenceNote> notes = [];
    private readonly List<FenceCall> timedOutCalls = [];
    private readonly SortedSet<string> untrustedDevices = new(StringComparer.Ordinal);
    private FenceAction configuredAction;
    private long lastNumber;

    /// <summary>Creates the fencer of a node; it has no devices before <see cref="Configure"/>.</summary>
    /// <param name="liveness">Reads what is known of a peer now; asked immediately before a device is called.</param>
    public Fencer(string localNode, uint localGeneration, ImmutableArray<string> nodes,
        Func<string, PeerLiveness> liveness)
    {
        this.localNode = localNode;
        this.localGeneration = localGeneration;
        this.liveness = liveness;
        courses = [.. nodes.Where(node => node != localNode).Select(node => new FenceCourse(node))];
    }

    public MonotonicTime NextDeadline { get; private set; } = MonotonicTime.Never;

    /// <summary>Longest successful call so far; for <see cref="FenceDelay.RaceMargin"/>.</summary>
    public TimeSpan LongestCall { get; private set; }

    /// <summary>What was done, oldest first, at most <see cref="MaxHistory"/>.</summary>
    public ImmutableArray<FenceRecord> History => [.. history];

    /// <summary>The fencing state of each peer, in the order of ha.cf.</summary>
    public ImmutableArray<FenceTargetState> States => [.. courses.Select(course => course.Read())];

    /// <summary>Devices that reported false success; no level uses them.</summary>
    public ImmutableArray<string> UnreliableDevices => [.. untrustedDevices];

    /// <summary>Takes devices and levels from a configuration; calls in progress continue.</summary>
    /// <param name="action">What fencing does: <see cref="FenceAction.Reboot"/> or
    /// <see cref="FenceAction.Off"/>.</param>
    public void Configure(SafetySettings safety, FenceAction action)
    {
        configuredAction = action switch
        {
            FenceAction.Reboot or FenceAction.Off => action,
            FenceAction.On or FenceAction.Monitor =>
                throw new ArgumentException($"{action} does not fence a node", nameof(action)),
        };
        foreach (var course in courses) course.Levels = FenceTopology.Of(safety, course.Target);
    }

    /// <summary>Requests fencing of a node. Repeated requests fence it only once.</summary>
    /// <param name="generation">The generation to fence; 0 if never seen.</param>
    /// <param name="extraDelay">What comes on top of the devices' own delay: <see cref="FenceDelay.Extra"/>.</param>
    public FenceResponse Request(string target, uint generation, FenceReason reason, TimeSpan extraDelay,
        ClusterTime now,
        EffectList effects)
    {
        var course = Find(target);
        if (course is null) return FenceResponse.NotAPeer;
        if (course.Confirmation?.Generation == generation) return FenceResponse.AlreadyFenced;
        if (course.IsFrozen) return FenceResponse.Frozen;
        if (course.Levels.IsEmpty) return FenceResponse.NoDevice;
        if (WhyNotNeeded(target, generation, reason) is not null) return FenceResponse.NotNeeded;
        if (course.IsActive)
        {
            if (course.Phase == FencePhase.PoweringOn
                || (generation <= course.Generation && reason <= course.Reason && course.CalledOff is null))
                return FenceResponse.UnderWay;
            Strengthen(course, generation, reason, extraDelay, now);
        }
        else
        {
            Begin(course, generation, reason, extraDelay, now);
        }

        AdvanceTime(now, effects);
        return FenceResponse.Accepted;
    }

    /// <summary>
    /// Cancels fencing that is no longer required or permitted. A call in progress continues, and its result counts.
    /// </summary>
    public void CallOff(string target, Message why)
    {
        var course = Find(target);
        if (course is null || !course.IsActive || course.Phase == FencePhase.PoweringOn) return;
        if (course.Call is not null)
        {
            course.CalledOff ??= why;
            return;
        }

        End(course, why);
        Schedule();
    }

    /// <param name="completed">How; numbers that are not of this fencer change nothing.</param>
    public void Complete(FenceCompleted completed, ClusterTime now, EffectList effects)
    {
        foreach (var course in courses)
        {
            if (course.Call is not { } call || call.Number != completed.Number) continue;
            course.Call = null;
            if (completed.Outcome == FenceOutcome.Succeeded && completed.Duration > LongestCall)
                LongestCall = completed.Duration;
            call = AsPerformed(course, call, completed.Effect);
            Continue(course, call, completed.Outcome, completed.Output, now, effects);
            Schedule();
            return;
        }

        CompleteLate(completed, now);
        Schedule();
    }

    /// <summary>Extends the delays and call timeouts by a stall of this node.</summary>
    public void DiscountStall(TimeSpan gap)
    {
        foreach (var course in courses)
        {
            if (course.Phase == FencePhase.Delayed) course.Due += gap;
            if (course.Call is { } call) course.Call = call with { TimesOutAt = call.TimesOutAt + gap };
        }

        Schedule();
    }

    /// <summary>Starts the calls that are due and times out those that do not respond.</summary>
    public void AdvanceTime(ClusterTime now, EffectList effects)
    {
        if (NextDeadline > now.Monotonic) return;
        foreach (var course in courses)
        {
            if (course.Call is { } call && call.TimesOutAt <= now.Monotonic)
            {
                course.Call = null;
                if (timedOutCalls.Count == MaxWaiting) timedOutCalls.RemoveAt(0);
                timedOutCalls.Add(call);
                Continue(course, call, FenceOutcome.TimedOut, "no response", now, effects);
            }
            else if (course.Call is null && course.Due <= now.Monotonic)
            {
                FireAttempt(course, now, effects);
            }
        }

        Schedule();
    }

    public bool TryTakeNote([System.Diagnostics.CodeAnalysis.NotNullWhen(true)] out FenceNote? note) =>
        notes.TryDequeue(out note);

    private FenceCourse? Find(string target)
    {
        foreach (var course in courses)
        {
            if (course.Target == target) return course;
        }

        return null;
    }

    private void Schedule()
    {
        NextDeadline = MonotonicTime.Never;
        foreach (var course in courses) NextDeadline = MonotonicTime.Min(NextDeadline, course.NextDeadline);
    }

    private void Note(FenceNoteKind kind, EventSeverity severity, FenceCourse course, Message message)
    {
        if (notes.Count == MaxWaiting) notes.Dequeue();
        notes.Enqueue(new FenceNote(kind, severity, course.Target, message));
    }

    private void Keep(FenceRecord record)
    {
        if (history.Count == MaxHistory) history.Dequeue();
        history.Enqueue(record);
    }
}
