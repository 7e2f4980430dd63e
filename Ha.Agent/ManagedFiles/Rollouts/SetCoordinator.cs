using Ha.Core.Catalog;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>
/// Chooses the next rollout of one set: a merge, the active configuration, a proposed one, then submitted changes.
/// Each membership has a new instance, which repeats the changes that the members still have queued.
/// </summary>
internal sealed class SetCoordinator(
    SetReplica replica, RolloutContext context, NoticeBoard board, BlobTransfer transfer, RecentRollouts recent)
{
    private const string NotAdopted = "another part of the change has failed; 'ha-agent events' names it";

    private static readonly TimeSpan ReplicationLimit = TimeSpan.FromSeconds(15);

    private readonly MergeSchedule _merges = new(context);
    private readonly RolloutRetry _configurationRetry = new(context);
    private RolloutRun? _run;

    // Set while the run is that of a proposed configuration.
    private ConfigurationTrial? _trial;

    // The last configuration that was rolled out, and the last that succeeded.
    private ConfigurationVersion? _attempted, _live;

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
    public void Step(ConfigurationTrial? open)
    {
        if (_run is { IsOvertaken: true }) (_run, _trial) = (null, null);
        if (_run is null && replica.IsCurrent)
            _run = NextMerge() ?? NextOfConfiguration() ?? NextTrial(open) ?? NextSubmitted();
        else if (_run is null && replica.Problem is not null) _run = NextTrial(open);
        if (_run is null)
        {
            if (replica.Problem is { } problem) Waiting().ForEach(waiting => Interrupt(waiting, problem.Message));
            return;
        }

        if (_trial is { IsAdopted: false }) _run.Cancel(NotAdopted);
        _run.Step();
        var rollout = _trial is null ? _run.Rollout : FollowTrial(_trial, _run);
        board.Publish(new RolloutNotice(rollout));
        if (rollout.State == RolloutState.Running) return;
        (_run, _trial) = (null, null);
        context.StepBy(context.Now);
        if (rollout.Id == _merges.Last?.Id) EndMerge(rollout);
        else if (RecentRollouts.ConfigurationOf(rollout.Id) is { } version) EndConfiguration(rollout, version);
        else if (rollout.State != RolloutState.Succeeded && !RecentRollouts.IsCheck(rollout.Id)
            && !RecentRollouts.IsTrial(rollout.Id)) ReportFailure(rollout);
    }

    private RolloutRun? NextTrial(ConfigurationTrial? open)
    {
        if (open is null || !open.Sets.Contains(replica.Name) || open.Results.ContainsKey(replica.Name)) return null;
        var (request, queued) = ((_trial = open).Request, open.Queued(replica.Name));
        var builder = NewBuilder(request.Active);
        var staged = request.Command.Files?.FirstOrDefault(files => files.Set == replica.Name);
        var run = Begin(queued, () =>
        {
            if (staged is not null && !transfer.Fetch(staged.Node, queued.Id, BlobsOf(staged.Change))) return null;

            var change = staged is null ? Generating(request.Proposed) : ChangeOf(staged.Change);
            change = change with { IsRehearsed = !request.Command.Force };
            // Unlike a merge, a rollback must not bring a deleted certificate back.
            return request.Command.Kind == CommandKind.RollBack
                ? () => builder.Build(queued.Id, change, request.Proposed)
                : () => builder.BuildConfiguration(queued.Id, request.Proposed, change);
        });
        if ((context.Cluster.Obstacle ?? replica.Problem?.Message) is { } obstacle) run.Cancel(obstacle);
        return run;
    }

    // The run lasts until the engine has decided, because any other would generate the previous services again.
    private Rollout FollowTrial(ConfigurationTrial trial, RolloutRun run)
    {
        var rollout = run.Rollout;
        if (run.IsCommitted || rollout.State != RolloutState.Running) trial.Results[replica.Name] = rollout;
        if (rollout.State != RolloutState.Succeeded) return rollout;
        if (trial.IsAdopted == false)
        {
            _configurationRetry.MakeDue();
            return RecentRollouts.Interrupted(trial.Queued(replica.Name) with { Steps = rollout.Steps }, context.Node,
                NotAdopted);
        }

        // A member that rejects the configuration never gets its version; the operation reports that.
        var lagging = context.Cluster.Members
            .Where(node => !(board.StatusOf(node)?.Configuration >= trial.Request.Proposed.Version));
        return trial.IsAdopted == true
            && (!lagging.Any() || context.IsDue(trial.ReportAt ??= context.Now + ReplicationLimit))
            ? rollout with { Changed = true }
            : rollout with { State = RolloutState.Running, Version = null, Changed = null };
    }

    private FileChange Generating(ConfigurationDocument document) =>
        new(replica.Name, Revision.ClusterAuthor, $"generated from configuration {document.Version}", []);

    private RolloutRun? NextMerge()
    {
        // A member's configuration may be about to turn out as diverged.
        var document = board.AgreesOnConfiguration ? Configuration : null;
        if (context.Cluster.Obstacle is not null || _merges.Next(replica.Head, document?.Version) is not { } attempt)
            return null;
        // The files may still be those of the configuration before the other side's changes.
        var generated = document is null ? null : replica.Head!.Configuration;
        var builder = NewBuilder(context.Effects.FindConfiguration(generated));
        return Begin(RecentRollouts.Queued(attempt.Id, replica.Name),
            () => () => builder.BuildMerge(attempt.Id, document, attempt.Scope));
    }

    private void EndMerge(Rollout rollout)
    {
        var (attempt, worse) = (_merges.Last!, rollout.Errors.FirstOrDefault(static one => one.IsRegression == true));
        if (worse is not null && (attempt.Scope == MergeScope.FirstReplacement || !attempt.IsRepeat))
        {
            context.Report(EventKind.CommandFailed, EventSeverity.Warning, replica.Name, attempt.Scope == MergeScope.All
                ? MergeMessages.MergeMakesWorse(replica.Name, worse.Message)
                : MergeMessages.MergeDiscardsCertificate(replica.Name, worse.Message));
        }
        else if (rollout.State != RolloutState.Succeeded && !attempt.IsRepeat) ReportFailure(rollout);

        _merges.End(rollout, worse is not null, replica.Head!);
        // The merged files may be what a failed configuration has lacked.
        _configurationRetry.MakeDue();
    }

    private RolloutRun? NextOfConfiguration()
    {
        if (context.Cluster.Obstacle is not null || Configuration is not { } document
            || (document.Version == _attempted && !_configurationRetry.IsDue)) return null;
        var id = RecentRollouts.IdOf(replica.Name, document.Version);
        var builder = NewBuilder();
        return Begin(RecentRollouts.Queued(id, replica.Name),
            () => () => builder.BuildConfiguration(id, document, Generating(document)));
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
        && rollout.Set == replica.Name && RecentRollouts.IsSubmitted(rollout.Id));

    private void Interrupt(Rollout rollout, string cause) =>
        board.Publish(new RolloutNotice(RecentRollouts.Interrupted(rollout, context.Node, cause)));

    private RolloutRun Begin(Rollout rollout, Func<Func<Proposal>?> prepare) =>
        new(rollout, context.NewId(), prepare, replica, context, board);

    private Func<Proposal>? Prepare(string node, Submission submission)
    {
        if (!transfer.Fetch(node, submission.Id, BlobsOf(submission.Change))) return null;
        // A configuration that fails must not block other changes. It is tried again after each, which may repair it.
        var document = Configuration is { } active && active.Version == _live ? active : null;
        var (builder, change) = (NewBuilder(), ChangeOf(submission.Change));
        if (document is null && !RecentRollouts.IsCheck(submission.Id)) _configurationRetry.MakeDue();
        return () => change.Configuration is not { } proposed ? builder.Build(submission.Id, change, document)
            : builder.BuildConfiguration(
                submission.Id, ConfigurationText.Read(context.Store.Disk.ReadBlob(proposed)), change);
    }

    private FileChange ChangeOf(string blob)
    {
        var change = context.Store.Read(blob, RolloutJson.Default.FileChange);
        return change.Checked ?? change;
    }

    private IEnumerable<IEnumerable<string>> BlobsOf(string blob)
    {
        yield return [blob];
        var change = ChangeOf(blob);
        if (change.Configuration is { } proposed) yield return [proposed];
        yield return change.Edits.Select(static edit => edit.File).OfType<ManagedFile>().Concat(change.Originals)
            .Select(static file => file.Hash);
    }

    private ProposalBuilder NewBuilder(ConfigurationDocument? active = null) => new(context, replica.Head,
        replica.Content, context.Time.Wall,
        active ?? context.Cluster.Configuration ?? context.Effects.FindConfiguration(null));

    private void EndConfiguration(Rollout rollout, ConfigurationVersion version)
    {
        var isRetry = version == _attempted;
        _configurationRetry.Record(rollout.State, isRetry);
        _attempted = version;
        if (rollout.State == RolloutState.Succeeded) _live = version;
        else if (!isRetry) ReportFailure(rollout);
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
