using Ha.Agent.Linux.Hosting;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>
/// Decides what this node installs of one set: the coordinator's proposal while an order says so, and otherwise the
/// committed version. Rolling back, recovering from a crash and catching up all follow from that rule.
/// </summary>
internal sealed class SetParticipant(
    SetReplica replica, RolloutContext context, NoticeBoard board, BlobTransfer transfer)
{
    private const int MaxDriftCharacters = 4000;
    private static readonly TimeSpan FirstRetry = TimeSpan.FromSeconds(2), MaxRetry = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan DriftInterval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan DriftIntervalPerFile = TimeSpan.FromMilliseconds(10);

    private readonly SetInstaller _installer = new(replica.Name, context);
    private Task<OrderProgress>? _orderTask;
    private Task<ImmutableArray<FileError>>? _settleTask;
    private Task<ImmutableArray<string>>? _driftTask;
    private RolloutOrder? _order;
    private OrderProgress? _progress;
    private ImmutableArray<string> _drifted = [];
    private FileError? _problem;
    private MonotonicTime _retryAt = MonotonicTime.LongAgo, _driftAt = MonotonicTime.LongAgo;
    private TimeSpan _retryDelay = FirstRetry;
    private string? _lastHead;
    private bool _hasReadBlobs;

    public SetStatus Status => new(replica.Name, replica.Head?.Hash, _installer.State.Version, IsSettled, _drifted,
        _problem ?? replica.Problem, _progress, Order: null);

    /// <summary>The state for placement decisions; null if no resource depends on it.</summary>
    public InstalledFileSet? Installed =>
        replica.Content?.Definition.Resource is { } resource && _installer.State is var state
            ? new(replica.Name, resource, state.Changes, state.Version,
                (state.Attempt is { IsVerified: true } attempt ? attempt.After : state.Manifest) ?? "")
            : null;

    /// <summary>Whether no rollout or installation is in progress.</summary>
    public bool IsIdle => _order is null && _orderTask is null && _settleTask is null;

    private bool IsSettled => _orderTask is null && _installer.State is { Attempt: null } state
        && (replica.Head is not { } head
            || (state.Manifest == head.Manifest && state.Version == head.Version && !state.OverwritesAll));

    /// <summary>Runs before any resource starts, so that no service loads a damaged file.</summary>
    public void Load()
    {
        _installer.Load();
        _ = Guarded(() => _installer.Repair(reloads: false));
    }

    /// <summary>Takes finished work, and begins the next.</summary>
    public void Step()
    {
        _order = context.Cluster.Coordinator is { } leader ? board.StatusOf(leader, replica.Name)?.Order : null;
        TakeResults();
        if (_progress?.Order != _order?.Id) _progress = null;
        if (_lastHead != replica.Head?.Hash) (_lastHead, _retryAt) = (replica.Head?.Hash, MonotonicTime.LongAgo);
        if (_orderTask is not null || _settleTask is not null) return;
        if (_progress is { Action: RolloutAction.Apply, Errors.IsEmpty: true }) return;
        if (IsSettled) (_problem, _retryDelay, _retryAt) = (null, FirstRetry, MonotonicTime.LongAgo);
        // A node that cannot settle still takes part in a rollout, which may be the repair.
        if (_order is not null && _progress is not { Errors.IsEmpty: false } && (IsSettled || _problem is not null))
            Follow(_order);
        else if (IsSettled) CheckDrift();
        else if (context.IsDue(_retryAt)) Settle();
    }

    private void TakeResults()
    {
        if (_orderTask is { IsCompleted: true })
        {
            (_progress, _orderTask) = (_orderTask.Result, null);
            if (_progress.Action == RolloutAction.Apply) (_problem, _retryAt) = (null, MonotonicTime.LongAgo);
            if (!_progress.Errors.IsEmpty) replica.Repair();
        }

        if (_settleTask is { IsCompleted: true })
        {
            if (_settleTask.Result is [var error, ..]) Postpone(error);
            else _problem = null;
            _settleTask = null;
            // Scheduled here, so that a series of rollouts does not hide the drift.
            if (IsSettled) CheckDrift();
        }

        if (_driftTask is not { IsCompleted: true }) return;
        var length = 0;
        if (_driftTask.IsCompletedSuccessfully)
            _drifted = [.. _driftTask.Result.TakeWhile(path => (length += path.Length) <= MaxDriftCharacters)];
        if (!_hasReadBlobs || !_drifted.IsEmpty) replica.Repair();
        (_driftTask, _hasReadBlobs) = (null, true);
    }

    private void Postpone(FileError problem)
    {
        _problem = problem;
        context.StepBy(_retryAt = context.Now + _retryDelay);
        _retryDelay = _retryDelay * 2 < MaxRetry ? _retryDelay * 2 : MaxRetry;
    }

    private void Settle()
    {
        try
        {
            if (NextOperation() is not { } operation) return;
            _settleTask = context.Run(() => Guarded(operation));
            (_drifted, _driftTask, _driftAt) = ([], null, MonotonicTime.LongAgo);
        }
        catch (Exception error) when (RevisionStore.IsFailure(error))
        {
            Postpone(context.Error(error));
        }
    }

    private Func<ImmutableArray<FileError>>? NextOperation()
    {
        var (state, head, content) = (_installer.State, replica.Head, replica.Content);
        if (state.Attempt is { } attempt)
        {
            if (!attempt.IsVerified) return _installer.Undo;
            if (head is not null
                && (attempt.RolloutId is null || head.Committed(attempt.RolloutId)?.Manifest == attempt.After))
                return () => _installer.Keep(head);
            // The files stay until it is known that no member has committed them.
            return replica.IsCurrent ? _installer.Undo : null;
        }

        if (state.Manifest == head!.Manifest && !state.OverwritesAll) return () => _installer.Keep(head);
        // A store from a backup is installed at once, so that the service finds its files when the cluster forms.
        var isRestored = state.Manifest is null && context.Cluster.View is null && _problem is null;
        if (context.Cluster.Maintenance || !(replica.IsCurrent || isRestored)) return null;
        var source = replica.EqualPeers.FirstOrDefault(context.Node);
        return transfer.Fetch(source, head.Manifest, context.Store.BlobsOf(head.Manifest))
            ? () => _installer.CatchUp(head, content!) : null;
    }

    private void Follow(RolloutOrder order)
    {
        var committed = replica.Content;
        try
        {
            if (order.Base != replica.Head?.Hash)
            {
                if (replica.Problem is { } problem) Reject(problem);
            }
            else if (_installer.State.Attempt is { IsVerified: true })
            {
                // The files of the previous rollout could be neither kept nor undone.
                Reject(_problem!);
            }
            else if (_progress is not null)
            {
                if (order.Appliers.Contains(context.Node)) _orderTask = context.Run(Apply);
            }
            else if (transfer.Fetch(context.Cluster.Coordinator!, order.Id, BlobsOf(order)))
            {
                _orderTask = context.Run(Validate);
            }
        }
        catch (Exception error) when (RevisionStore.IsFailure(error))
        {
            Reject(context.Error(error));
        }

        void Reject(FileError error)
        {
            _progress = new(order.Id, RolloutAction.Validate, IsActive: false, [error]);
            replica.Repair();
        }

        OrderProgress Apply() =>
            new(order.Id, RolloutAction.Apply, IsActive: false, Guarded(() => _installer.Apply(order, committed)));

        OrderProgress Validate()
        {
            var isActive = false;
            var errors = Guarded(() => _installer.Validate(order, committed, out isActive));
            return new(order.Id, RolloutAction.Validate, isActive, errors);
        }
    }

    private IEnumerable<IEnumerable<string>> BlobsOf(RolloutOrder order)
    {
        yield return [order.Revision, order.Change];
        foreach (var stage in context.Store.BlobsOf(context.Store.ReadRevision(order.Revision).Manifest))
            yield return stage;
    }

    private void CheckDrift()
    {
        if (_driftTask is not null || replica.Content is not { Files.IsEmpty: false } content
            || !context.IsDue(_driftAt)) return;
        var (mayRepair, isFirst) = (!context.Cluster.Maintenance, !_hasReadBlobs);
        _driftTask = context.Run(() =>
        {
            // The store discards a damaged blob when it is read.
            foreach (var file in isFirst ? content.Files : [])
                FileErrors.Ignore(() => context.Store.Disk.ReadBlob(file.Hash));
            var drifted = context.Local.FindDrift(content);
            if (drifted.IsEmpty || !mayRepair) return drifted;
            _ = Guarded(() => _installer.Repair(reloads: true));
            return context.Local.FindDrift(content);
        });
        _driftAt = context.Now + DriftInterval + (DriftIntervalPerFile * content.Files.Length);
    }

    // Whatever goes wrong must fail the step, so that the rollout ends and is undone.
    private ImmutableArray<FileError> Guarded(Func<ImmutableArray<FileError>> operation)
    {
        try
        {
            return RolloutContext.Bounded(operation());
        }
        catch (Exception error)
        {
            return RolloutContext.Bounded([context.Error(error)]);
        }
    }
}
