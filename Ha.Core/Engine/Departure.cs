namespace Ha.Core.Engine;

internal enum DeparturePhase
{
    Staying = 0,

    /// <summary>The coordinator moves this node's resources to others.</summary>
    HandingOver = 1,

    /// <summary>The handover has timed out, so this node stops its resources by itself.</summary>
    OutOfTime = 2,

    /// <summary>The leave message is sent, and the node lingers for retransmissions.</summary>
    Left = 3,

    /// <summary>A Heartbeat starts what ran here.</summary>
    LettingTakeOver = 4,

    Halted = 5,
}

/// <summary>The phase of a graceful shutdown, and its timeout.</summary>
internal sealed class Departure(EngineStep step)
{
    private static readonly TimeSpan HandOverTimeout = TimeSpan.FromSeconds(150);

    private MonotonicTime unorderedSince;

    public DeparturePhase Phase { get; private set; }

    public bool HasLeft => Phase >= DeparturePhase.Left;

    public bool IsHalted => Phase == DeparturePhase.Halted;

    public MonotonicTime NextDeadline { get; private set; } = MonotonicTime.Never;

    public bool IsTimeUp => step.At >= NextDeadline;

    public void Begin() => Enter(DeparturePhase.HandingOver, HandOverTimeout);

    /// <summary>This node stops waiting for others; its own stops get as much time.</summary>
    public void StopWaitingForOthers() => Enter(DeparturePhase.OutOfTime, HandOverTimeout);

    /// <param name="onAir">How long the node lingers, so that peers receive the leave message.</param>
    public void Leave(TimeSpan onAir) => Enter(DeparturePhase.Left, onAir);

    /// <summary>The node lingers until a Heartbeat peer has taken over.</summary>
    public void LetTakeOver(TimeSpan longest) => Enter(DeparturePhase.LettingTakeOver, longest);

    public void Halt()
    {
        Phase = DeparturePhase.Halted;
        NextDeadline = MonotonicTime.Never;
    }

    /// <summary>Whether no action or operation has been in progress for the whole timeout.</summary>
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
