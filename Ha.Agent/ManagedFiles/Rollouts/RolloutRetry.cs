using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>
/// Decides when the coordinator repeats a failed rollout that no user has submitted: periodically while it fails
/// validation. A rollback may have a temporary cause too, but it disturbs the service, so it is retried only twice.
/// </summary>
internal sealed class RolloutRetry(RolloutContext context)
{
    private const int MaxRollbacks = 3;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(30);

    private int _rollbacks;
    private MonotonicTime _at = MonotonicTime.Never;

    public bool IsDue => context.IsDue(_at);

    public void MakeDue() => _at = context.Now;

    /// <param name="isRepeat">Whether the previous attempt was for the same change.</param>
    public void Record(RolloutState outcome, bool isRepeat)
    {
        if (!isRepeat || outcome == RolloutState.Succeeded) _rollbacks = 0;
        var isRetried =
            outcome == RolloutState.Rejected || (outcome == RolloutState.RolledBack && ++_rollbacks < MaxRollbacks);
        _at = isRetried ? context.Now + Interval : MonotonicTime.Never;
    }
}
