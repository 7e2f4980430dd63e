using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>Which of the other side's changes a rollout takes.</summary>
internal enum MergeScope
{
    All,
    Certificates,

    /// <summary>The certificates, but only the first of those that replace one.</summary>
    FirstReplacement,

    /// <summary>The same, but it decides against that replacement.</summary>
    WithoutReplacement,
}

/// <summary>One rollout of the other side's changes.</summary>
/// <param name="IsRepeat">Whether nothing has changed since an earlier attempt.</param>
internal sealed record MergeAttempt(string Id, MergeScope Scope, bool IsRepeat);

/// <summary>
/// Decides when the coordinator tries a merge: once for each revision and configuration, and for each retry. The
/// certificates alone follow a failure, so that no service loses one. If they make a site worse, they are decided one
/// by one.
/// </summary>
internal sealed class MergeSchedule(RolloutContext context)
{
    private readonly RolloutRetry _retry = new(context);
    private (string Head, ConfigurationVersion? Version) _basis;
    private MergeScope _next;

    public MergeAttempt? Last { get; private set; }

    /// <summary>Whether an attempt has ended for the present revision and configuration.</summary>
    public bool HasTried { get; private set; }

    /// <summary>The attempt that is due; null if none is.</summary>
    public MergeAttempt? Next(Revision? head, ConfigurationVersion? version)
    {
        HasTried &= head is { IsMerging: true } && _basis == (head.Hash, version);
        if (head is not { IsMerging: true } || (HasTried && _next == MergeScope.All && !_retry.IsDue)) return null;
        _basis = (head.Hash, version);
        return Last = new(context.NewId(), HasTried ? _next : MergeScope.All, IsRepeat: HasTried);
    }

    /// <param name="isWorse">Whether its rehearsal has failed.</param>
    /// <param name="head">The revision that the attempt has left.</param>
    public void End(Rollout rollout, bool isWorse, Revision head)
    {
        (HasTried, _basis.Head) = (true, head.Hash);
        var scope = Last!.Scope;
        _next = scope switch
        {
            MergeScope.All => rollout.State == RolloutState.Succeeded ? MergeScope.All : MergeScope.Certificates,
            MergeScope.Certificates => isWorse ? MergeScope.FirstReplacement : MergeScope.All,
            MergeScope.FirstReplacement when isWorse => MergeScope.WithoutReplacement,
            _ => rollout is { State: RolloutState.Succeeded, Changed: true } ? MergeScope.FirstReplacement
                : MergeScope.All,
        };
        // Like a rollback, a rehearsal reloads the service.
        if (scope == MergeScope.All) _retry.Record(isWorse ? RolloutState.RolledBack : rollout.State, Last.IsRepeat);
        else if (scope == MergeScope.WithoutReplacement && _next != MergeScope.All) _retry.MakeDue();
    }
}
