using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>One rollout of the other side's changes.</summary>
/// <param name="WithUserFiles">False if it has only the certificates.</param>
/// <param name="IsRepeat">Whether nothing has changed since an earlier attempt.</param>
internal sealed record MergeAttempt(string Id, bool WithUserFiles, bool IsRepeat);

/// <summary>
/// Decides when the coordinator tries a merge: once for each revision and configuration, and for each retry. The
/// certificates alone follow a failure, so that no service loses one.
/// </summary>
internal sealed class MergeSchedule(RolloutContext context)
{
    private readonly RolloutRetry _retry = new(context);
    private (string Head, ConfigurationVersion? Version) _basis;
    private bool _needsCertificates;

    public MergeAttempt? Last { get; private set; }

    /// <summary>Whether an attempt has ended for the present revision and configuration.</summary>
    public bool HasTried { get; private set; }

    /// <summary>The attempt that is due; null if none is.</summary>
    public MergeAttempt? Next(Revision? head, ConfigurationVersion? version)
    {
        HasTried &= head is { IsMerging: true } && _basis == (head.Hash, version);
        if (head is not { IsMerging: true } || (HasTried && !_needsCertificates && !_retry.IsDue)) return null;
        _basis = (head.Hash, version);
        return Last = new(context.NewId(), WithUserFiles: !(HasTried && _needsCertificates), IsRepeat: HasTried);
    }

    /// <param name="head">The revision that the attempt has left.</param>
    public void End(RolloutState state, Revision head)
    {
        (HasTried, _basis.Head) = (true, head.Hash);
        _needsCertificates = Last!.WithUserFiles && state != RolloutState.Succeeded;
        if (Last.WithUserFiles) _retry.Record(state, Last.IsRepeat);
    }
}
