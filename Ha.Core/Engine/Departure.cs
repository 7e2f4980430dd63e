namespace Ha.Core.Engine;

/// <summary>How far the graceful stop of this node has come.</summary>
internal enum DeparturePhase
{
    /// <summary>It stays.</summary>
    Staying = 0,

    /// <summary>Others take over what runs here; the coordinator orders it.</summary>
    HandingOver = 1,

    /// <summary>That took too long: it stops everything by itself.</summary>
    OutOfTime = 2,

    /// <summary>It has said good-bye, and stays on the air for a moment.</summary>
    Left = 3,

    /// <summary>A Heartbeat starts what ran here.</summary>
    LettingTakeOver = 4,

    /// <summary>Nothing is done any more.</summary>
    Halted = 5,
}

/// <summary>
/// Graceful stop: resources are handed over while this node is still a member, then it says good-bye, so that nobody
/// waits for a deadtime. This is the state of it; the engine does what each phase asks for.
/// </summary>
internal sealed class Departure(EngineStep step)
{
    private static readonly TimeSpan HandOverTimeout = TimeSpan.FromSeconds(150);

    private MonotonicTime unorderedSince;

    /// <summary>How far it has come.</summary>
    public DeparturePhase Phase { get; private set; }

    /// <summary>Whether the others have been told that this node is gone.</summary>
    public bool HasLeft => Phase >= DeparturePhase.Left;

    /// <summary>Whether it has ended.</summary>
    public bool IsHalted => Phase == DeparturePhase.Halted;

    /// <summary>When the present phase has lasted long enough.</summary>
    public MonotonicTime NextDeadline { get; private set; } = MonotonicTime.Never;

    /// <summary>Whether it has.</summary>
    public bool IsTimeUp => step.At >= NextDeadline;

    /// <summary>This node is to be stopped.</summary>
    public void Begin() => Enter(DeparturePhase.HandingOver, HandOverTimeout);

    /// <summary>This node stops waiting for others; its own stops get as much time.</summary>
    public void StopWaitingForOthers() => Enter(DeparturePhase.OutOfTime, HandOverTimeout);

    /// <summary>Nothing runs here any more, or nothing that could be stopped.</summary>
    /// <param name="onAir">How long this node stays on the air, so that the others read the good-bye.</param>
    public void Leave(TimeSpan onAir) => Enter(DeparturePhase.Left, onAir);

    /// <summary>This node stays on the air until a Heartbeat has taken over.</summary>
    /// <param name="longest">How long at most.</param>
    public void LetTakeOver(TimeSpan longest) => Enter(DeparturePhase.LettingTakeOver, longest);

    /// <summary>It has ended.</summary>
    public void Halt()
    {
        Phase = DeparturePhase.Halted;
        NextDeadline = MonotonicTime.Never;
    }

    /// <summary>Whether nobody has ordered or done anything here for so long. Asked after each change.</summary>
    /// <param name="isOrdered">Whether something is ordered or under way.</param>
    /// <param name="timeout">How long.</param>
    public bool IsLeftAlone(bool isOrdered, TimeSpan timeout)
    {
        if (isOrdered || unorderedSince == default) unorderedSince = step.At;
        return step.At - unorderedSince >= timeout;
    }

    private void Enter(DeparturePhase phase, TimeSpan longest)
    {
        Invariant.Holds(phase > Phase);
        Phase = phase;
        NextDeadline = step.At + longest;
    }
}
