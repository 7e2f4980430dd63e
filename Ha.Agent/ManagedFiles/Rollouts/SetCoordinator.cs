using Ha.Core.Catalog;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>
/// Chooses the next rollout of one set: a merge first, then a changed configuration, then the submitted changes.
/// Each membership has a new instance, which repeats the changes that the members still have queued.
/// </summary>
internal sealed class SetCoordinator(
    SetReplica replica, RolloutContext context, NoticeBoard board, BlobTransfer transfer, RecentRollouts recent)
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(30);

    private readonly MergeSchedule _merges = new(context, RetryInterval);
    private RolloutRun? _run;
    private ConfigurationFailure? _failure;

    // The last configuration that was rolled out, and the last that succeeded.
    private ConfigurationVersion? _attempted, _live;
    private MonotonicTime _retryAt = MonotonicTime.Never;

    public RolloutOrder? Order => _run?.Order;

    public bool IsIdle => _run is null;

    /// <summary>Whether the generated files are not those of the last configuration, whose rollout failed.</summary>
    public bool HasFailedConfiguration => _attempted != _live;

    public bool HasTriedMerge => _merges.HasTried;

    // A coordinator that has just returned must not generate files from its outdated configuration.
    private ConfigurationDocument? Configuration => context.Cluster.Configuration is { } own
        && context.Cluster.ImplicitSets.Contains(replica.Name)
        && !context.Peers.Any(peer => board.StatusOf(peer)?.Configuration > own.Version) ? own : null;

    /// <summary>Advances the current rollout, or begins the next.</summary>
    public void Step()
    {
        // A member that has missed the failure may confirm the change after a partition.
        if (_failure is { } failure && board.IsDelivered)
        {
            _failure = null;
            if (failure.Failed == Configuration?.Version && HasFailedConfiguration)
                context.Effects.ConfigurationFailed(failure);
        }

        if (_run is { IsOvertaken: true }) _run = null;
        if (_run is null && replica.IsCurrent) _run = NextMerge() ?? NextOfConfiguration() ?? NextSubmitted();
        if (_run is null)
        {
            if (replica.Problem is { } problem) Waiting().ForEach(waiting => Interrupt(waiting, problem.Message));
            return;
        }

        _run.Step();
        var rollout = _run.Rollout;
        board.Publish(new Notice(Rollout: rollout));
        if (rollout.State == RolloutState.Running) return;
        _run = null;
        context.StepBy(context.Now);
        if (rollout.Id == _merges.Last?.Id) EndMerge(rollout);
        else if (RecentRollouts.ConfigurationOf(rollout.Id) is { } version) EndConfiguration(rollout, version);
        else if (rollout.State != RolloutState.Succeeded) ReportFailure(rollout);
    }

    private RolloutRun? NextMerge()
    {
        // A member's configuration may be about to turn out as diverged.
        var document = board.AgreesOnConfiguration ? Configuration : null;
        if (context.Cluster.Obstacle is not null || _merges.Next(replica.Head, document?.Version) is not { } attempt)
            return null;
        var builder = NewBuilder();
        return Begin(RecentRollouts.Queued(attempt.Id, replica.Name),
            () => () => builder.BuildMerge(attempt.Id, document, attempt.WithUserFiles));
    }

    private void EndMerge(Rollout rollout)
    {
        if (rollout.State != RolloutState.Succeeded && !_merges.Last!.IsRepeat) ReportFailure(rollout);
        _merges.End(rollout.State, replica.Head!);
        // The merged files may be what a failed configuration has lacked.
        _retryAt = context.Now;
    }

    private RolloutRun? NextOfConfiguration()
    {
        if (context.Cluster.Obstacle is not null || Configuration is not { } document
            || (document.Version == _attempted && !context.IsDue(_retryAt))) return null;
        var id = RecentRollouts.IdOf(replica.Name, document.Version);
        var change = new FileChange(
            replica.Name, Revision.ClusterAuthor, $"generated from configuration {document.Version}", []);
        var builder = NewBuilder();
        return Begin(RecentRollouts.Queued(id, replica.Name),
            () => () => builder.BuildConfiguration(id, document, change));
    }

    private RolloutRun? NextSubmitted()
    {
        foreach (var rollout in Waiting())
        {
            var (node, submission) = board.Submissions.FirstOrDefault(queued => queued.Submission.Id == rollout.Id);
            if (replica.Head?.Committed(rollout.Id) is not null) return Begin(rollout, static () => null);
            if (context.Cluster.Obstacle is { } obstacle) Interrupt(rollout, obstacle);
            else if (submission is not null) return Begin(rollout, () => Prepare(node, submission));
            // A change that was submitted here during this step is not on the board yet.
            else if (!recent.Queue.Any(own => own.Id == rollout.Id))
                Interrupt(rollout, "the node on which it was submitted has left or restarted");
        }

        return null;
    }

    private List<Rollout> Waiting() => recent.Where(rollout => rollout.State == RolloutState.Running
        && rollout.Set == replica.Name && RecentRollouts.ConfigurationOf(rollout.Id) is null);

    private void Interrupt(Rollout rollout, string cause) =>
        board.Publish(new Notice(Rollout: RecentRollouts.Interrupted(rollout, context.Node, cause)));

    private RolloutRun Begin(Rollout rollout, Func<Func<Proposal>?> prepare) =>
        new(rollout, context.NewId(), prepare, replica, context, board);

    private Func<Proposal>? Prepare(string node, Submission submission)
    {
        if (!transfer.Fetch(node, submission.Id, BlobsOf(submission))) return null;
        // A configuration that fails must not block other changes. It is tried again after each, which may repair it.
        var document = Configuration is { } active && active.Version == _live ? active : null;
        if (document is null) _retryAt = context.Now;
        var (builder, change) = (NewBuilder(), context.Store.Read(submission.Change, RolloutJson.Default.FileChange));
        return () => builder.Build(submission.Id, change, document);
    }

    private IEnumerable<IEnumerable<string>> BlobsOf(Submission submission)
    {
        yield return [submission.Change];
        var change = context.Store.Read(submission.Change, RolloutJson.Default.FileChange);
        yield return change.Edits.Select(static edit => edit.File).OfType<ManagedFile>().Concat(change.Originals)
            .Select(static file => file.Hash);
    }

    private ProposalBuilder NewBuilder() => new(context, replica.Head, replica.Content, context.Time.Wall);

    private void EndConfiguration(Rollout rollout, ConfigurationVersion version)
    {
        var isRetry = version == _attempted;
        // Only validation is retried automatically, because it disturbs no service.
        _retryAt = rollout.State == RolloutState.Rejected ? context.Now + RetryInterval : MonotonicTime.Never;
        _attempted = version;
        if (rollout.State == RolloutState.Succeeded)
        {
            _live = version;
            return;
        }

        if (!isRetry) ReportFailure(rollout);
        // Otherwise the cause may be that this node lacks files which an absent node has, such as a certificate.
        var isAtFault = _live is not null || context.Cluster.Members.Length == context.Cluster.Nodes.Length;
        // During a merge, the services may need files that are not in use yet.
        if (isAtFault && replica.Head?.IsMerging != true)
            _failure = new(replica.Name, version, _live ?? replica.Head?.Configuration, rollout.Errors);
    }

    private void ReportFailure(Rollout rollout)
    {
        var error = rollout.Errors[0];
        var location = error.Path is null ? $"rollout {rollout.Id}"
            : error.Line is null ? error.Path : $"{error.Path}:{error.Line}";
        context.Report(EventKind.CommandFailed, EventSeverity.Warning, replica.Name,
            rollout.State == RolloutState.Rejected
                ? RolloutMessages.RolloutRejected(replica.Name, error.Node, location)
                : RolloutMessages.RolloutRolledBack(replica.Name, error.Node, location));
    }
}
