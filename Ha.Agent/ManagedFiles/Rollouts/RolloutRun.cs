using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>One rollout on the coordinator. It lives within one membership, and nothing of it is stored.</summary>
/// <param name="orderId">A unique id for its order.</param>
/// <param name="prepare">Returns the work that builds the proposal; null while the change is being fetched.</param>
internal sealed class RolloutRun(Rollout queued, string orderId, Func<Func<Proposal>?> prepare, SetReplica replica,
    RolloutContext context, NoticeBoard board)
{
    /// <summary>How long the members may take for one step.</summary>
    public static readonly TimeSpan StepLimit = TimeSpan.FromMinutes(3);

    private readonly string? _base = replica.Head?.Hash;
    private readonly ImmutableArray<string> _members = context.Cluster.Members;
    private readonly OrderedDictionary<(string Node, RolloutAction Action), StepState> _steps = [];
    private ImmutableArray<string> _standbys = [];
    private Phase _phase;
    private MonotonicTime _deadline = context.Now + StepLimit;
    private Task<Proposal>? _proposal;
    private Rollout _outcome = queued with { Errors = [] };

    private enum Phase
    {
        Preparing,
        Validating,
        Applying,
        Confirming,
        Restoring,
    }

    /// <summary>The order for the members; null before and after the trial of the proposal.</summary>
    public RolloutOrder? Order { get; private set; }

    public Rollout Rollout => _outcome with
    {
        Steps = [.. _steps.Select(static step =>
            new RolloutStep { Node = step.Key.Node, Action = step.Key.Action, State = step.Value })],
    };

    /// <summary>Whether another revision was committed meanwhile, so that the rollout must begin again.</summary>
    public bool IsOvertaken => _phase < Phase.Confirming && _base != replica.Head?.Hash;

    /// <summary>Whether all members run the proposal, and this node has stored it.</summary>
    public bool IsCommitted => _phase == Phase.Confirming;

    private bool IsDryRun => RecentRollouts.IsCheck(_outcome.Id);

    /// <summary>Fails the rollout, unless it is committed or has failed.</summary>
    public void Cancel(string cause)
    {
        if (_phase < Phase.Confirming) Withdraw([context.Error(cause)]);
    }

    /// <summary>Advances as far as the members' states allow.</summary>
    public void Step()
    {
        try
        {
            if (_phase == Phase.Preparing) Prepare();
            if (_phase == Phase.Validating && HaveFinished(RolloutAction.Validate)) PlanApplication();
            if (_phase == Phase.Applying && HaveFinished(RolloutAction.Apply)) ApplyNext();
        }
        catch (Exception error) when (error is AggregateException || RevisionStore.IsFailure(error))
        {
            Withdraw([context.Error(error)]);
        }

        if (_phase == Phase.Confirming) Confirm();
        if (_phase == Phase.Restoring) AwaitRestore();
    }

    private void Enter(Phase phase)
    {
        _phase = phase;
        context.StepBy(_deadline = context.Now + StepLimit);
    }

    private void Prepare()
    {
        // A previous coordinator may have committed the change without reporting it.
        if (RecentRollouts.IsSubmitted(_outcome.Id) && replica.Head?.Committed(_outcome.Id) is not null)
        {
            Enter(Phase.Confirming);
            return;
        }

        if (_proposal is null && prepare() is { } build) _proposal = context.Run(build);
        if (_proposal is not { IsCompleted: true })
        {
            if (context.IsDue(_deadline)) Withdraw([TimedOut(context.Node)]);
        }
        else if (_proposal.Result is { Revision: { } revision } proposal)
        {
            Order = new RolloutOrder(orderId, _base, revision.Hash, proposal.Change, []);
            foreach (var node in _members) _steps[(node, RolloutAction.Validate)] = StepState.Running;
            Enter(Phase.Validating);
        }
        else if (_proposal.Result.Errors.IsEmpty) Enter(Phase.Confirming);
        else Withdraw(_proposal.Result.Errors);
    }

    private bool HaveFinished(RolloutAction action)
    {
        foreach (var node in NodesIn(action, StepState.Running))
        {
            if (ProgressOf(node) is { } progress && progress.Action == action) End(node, action, progress.Errors);
            else if (context.IsDue(_deadline)) End(node, action, [TimedOut(node)]);
        }

        if (NodesIn(action, StepState.Running).Count > 0) return false;
        if (!_outcome.Errors.IsEmpty) Withdraw([]);
        return _outcome.Errors.IsEmpty;
    }

    private void PlanApplication()
    {
        _standbys = [.. _members.Where(node => ProgressOf(node) is { IsActive: false })];
        // A dry run is installed only to be asked, and only where no client is.
        var appliers = !IsDryRun ? _standbys.Union(_members) : _standbys.Take(_proposal!.Result.SendsRequests ? 1 : 0);
        foreach (var node in appliers) _steps[(node, RolloutAction.Apply)] = StepState.Pending;
        Enter(Phase.Applying);
    }

    // One node at a time, so that a change that breaks the service breaks it on one node only.
    private void ApplyNext()
    {
        if (NodesIn(RolloutAction.Apply, StepState.Pending) is [var node, ..])
        {
            _steps[(node, RolloutAction.Apply)] = StepState.Running;
            Order = Order! with { Appliers = Order.Appliers.Add(node) };
            Enter(Phase.Applying);
            return;
        }

        if (IsDryRun)
        {
            Withdraw([]);
            return;
        }

        var revision = _proposal!.Result.Revision!;
        replica.Commit(revision);
        Order = null;
        Enter(Phase.Confirming);
        context.Report(EventKind.ServiceReloaded, EventSeverity.Info, replica.Name, RolloutMessages.RolloutCommitted(
            replica.Name, revision.Version, revision.History[0].Summary.Author, _members));
    }

    // Success is reported when every member has stored the commit, so that it survives the loss of this node.
    private void Confirm()
    {
        var isStored = replica.Head is null || _members.All(node => board.StatusOf(node, replica.Name) is { } status
            && status.Head == replica.Head.Hash && (status.IsSettled || status.Problem is not null));
        if (!isStored && !context.IsDue(_deadline)) return;
        _outcome = _outcome with
        {
            State = RolloutState.Succeeded, Version = replica.Head?.Version ?? 0,
            Changed = replica.Head?.Committed(_outcome.Id) is not null,
        };
    }

    private void Withdraw(ImmutableArray<FileError> errors)
    {
        AddErrors(errors);
        foreach (var node in NodesIn(RolloutAction.Apply, StepState.Pending))
            _steps[(node, RolloutAction.Apply)] = StepState.Cancelled;
        foreach (var node in Order?.Appliers ?? []) _steps[(node, RolloutAction.Restore)] = StepState.Running;
        Order = null;
        Enter(Phase.Restoring);
    }

    private void AwaitRestore()
    {
        foreach (var node in NodesIn(RolloutAction.Restore, StepState.Running))
        {
            var status = ProgressOf(node) is null ? board.StatusOf(node, replica.Name) : null;
            if (status is { IsSettled: true }) End(node, RolloutAction.Restore, []);
            else if (status?.Problem is { } problem) End(node, RolloutAction.Restore, [problem]);
            else if (context.IsDue(_deadline)) End(node, RolloutAction.Restore, [TimedOut(node)]);
        }

        if (NodesIn(RolloutAction.Restore, StepState.Running).Count > 0) return;
        if (_outcome.Errors.IsEmpty)
        {
            Enter(Phase.Confirming);
            Confirm();
            return;
        }

        var isRehearsal = _outcome.Errors.All(static error => error.IsRegression == true);
        var wasApplied = _steps.Keys.Any(step =>
            step.Action == RolloutAction.Restore && !(isRehearsal && _standbys.Contains(step.Node)));
        _outcome = _outcome with
        {
            State = wasApplied ? RolloutState.RolledBack : RolloutState.Rejected,
            Changed = NodesIn(RolloutAction.Restore, StepState.Failed).Count == 0 ? false : null,
        };
    }

    private void End(string node, RolloutAction action, ImmutableArray<FileError> errors)
    {
        _steps[(node, action)] = errors.IsEmpty ? StepState.Succeeded : StepState.Failed;
        AddErrors(errors);
    }

    private void AddErrors(ImmutableArray<FileError> errors) =>
        _outcome = _outcome with { Errors = RolloutContext.Bounded(_outcome.Errors.Union(errors)) };

    private List<string> NodesIn(RolloutAction action, StepState state) =>
        [.. _steps.Where(step => step.Key.Action == action && step.Value == state)
            .Select(static step => step.Key.Node)];

    private OrderProgress? ProgressOf(string node) =>
        board.StatusOf(node, replica.Name)?.Progress is { } progress && progress.Order == orderId ? progress : null;

    private static FileError TimedOut(string node) => new()
    {
        Node = node,
        Message = $"the step did not finish within {StepLimit.TotalMinutes} minutes; check the node's disk and links",
    };
}
