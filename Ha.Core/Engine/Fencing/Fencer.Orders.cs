namespace Ha.Core.Engine.Fencing;

public sealed partial class Fencer
{
    /// <summary>
    /// Fences a node at an operator's request, and clears a false success, a quarantine and the backoff. Call it once;
    /// <see cref="Request"/> with <see cref="FenceReason.Operator"/> keeps it going.
    /// </summary>
    /// <param name="generation">The generation to fence; 0 if never seen.</param>
    public FenceResponse Order(string target, uint generation, FenceAction action, string actor, ClusterTime now,
        EffectList effects)
    {
        Clear(target, actor);
        if (Find(target) is { } course)
        {
            course.Ordered = action;
            course.LastAttemptFailed = false;
            if (course.Phase == FencePhase.Retrying) course.Due = now.Monotonic;
        }

        var response = Request(target, generation, FenceReason.Operator, TimeSpan.Zero, now, effects);
        AdvanceTime(now, effects);
        return response;
    }

    /// <summary>Whether the last attempt has failed on every level, and none is in progress.</summary>
    public bool HasFailed(string target) =>
        Find(target) is { Phase: FencePhase.Retrying, LastAttemptFailed: true, Call: null };
}
