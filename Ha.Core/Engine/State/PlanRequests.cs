namespace Ha.Core.Engine.State;

internal enum PlanRequest
{
    /// <summary>An action has gone as planned, so the next ones may be ready.</summary>
    Proceed,

    /// <summary>The last plan is outdated, but the next one can wait for another request.</summary>
    Invalidate,

    InputChanged,
}

/// <summary>The controller's inbox. Requests coalesce, so it needs no bound and allocates nothing.</summary>
internal sealed class PlanRequests
{
    public bool IsDue { get; private set; }

    /// <summary>Whether anything has happened that the last plan did not expect.</summary>
    public bool HasChanges { get; private set; }

    public TransitionCause Cause { get; private set; } = TransitionCause.None;

    public MonotonicTime NextDeadline { get; private set; } = MonotonicTime.Never;

    public void Post(PlanRequest request)
    {
        IsDue |= request != PlanRequest.Invalidate;
        HasChanges |= request != PlanRequest.Proceed;
    }

    public void Post(TransitionCause cause) => (Cause, HasChanges) = (cause, true);

    public void Post(MonotonicTime deadline) => NextDeadline = MonotonicTime.Min(NextDeadline, deadline);

    public void Take() => IsDue = false;

    public void NotePlanned() => HasChanges = false;

    public void Reschedule(MonotonicTime deadline) => NextDeadline = deadline;
}
