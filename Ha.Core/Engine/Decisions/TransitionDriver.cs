using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Engine.Execution;
using Ha.Core.Engine.Intents;
using Ha.Core.Engine.Membership;
using Ha.Core.Engine.Shared;
using Ha.Core.Inputs;
using Ha.Core.LocalResources;
using Ha.Core.Messages;
using Ha.Core.Resources;
using Ha.Core.Transitions;

namespace Ha.Core.Engine.Decisions;

/// <summary>
/// How the coordinator gets there: it begins a transition, orders what is ready, takes results from the members'
/// reports, and calls it off when something failed or the decision changed.
/// </summary>
internal sealed class TransitionDriver(EngineOptions options, EngineStep step, PeerTable peers, EventLog events,
    RunningConfiguration running, LocalResourceSet local, ViewAgreement views, IntentStore intents, TransitionWalk walk,
    KnownCluster cluster, CommandTracker book, Orders orders, ServiceGuard guard, GroupStateReporter reporter)
{
    // The last cause that was more than a replanning. It classifies the follow-up transitions too.
    private TransitionCause rootCause = TransitionCause.None;

    private bool HasNewCause => step.Cause != walk.BegunBy;

    /// <summary>Goes on with the present transition, or begins one that leads where everything belongs.</summary>
    public void Walk(TransitionPlan decided, ImmutableArray<GroupPlacement> placements, ClusterState state)
    {
        var wasBound = !walk.Settled.IsEmpty;
        if (walk.Current is not null)
        {
            TakeResults();
            if (walk.Current.Failed) walk.Abort(step.Cause.Description);
            else if (!walk.Current.StillFits(decided.Graph))
                walk.Abort(HasNewCause ? step.Cause.Description : TransitionMessages.TransitionPlanOutdated());
            else if (walk.Current.Finished) Complete();
        }

        if (walk.Current is null && walk.RecallIsAnswered())
        {
            if (decided.Graph.IsEmpty) Rest(placements, wasBound);
            else Begin(decided, placements, state);
        }

        if (walk.Current is not null) orders.Issue();
    }

    /// <summary>Goes on with the present transition without a new plan: what has succeeded lets the next begin.
    /// </summary>
    /// <returns>False when there is nothing to go on with.</returns>
    public bool GoOn()
    {
        if (walk.Current is null) return false;
        TakeResults();
        if (walk.Current.Failed || walk.Current.Finished) return false;
        orders.Issue();
        return true;
    }

    /// <summary>
    /// Whether each group of the present transition is well, and on one node at most. How one that has failed or runs
    /// twice is put right depends on what is left of it after each stop.
    /// </summary>
    public bool IsPlain()
    {
        var groups = (walk.Current?.Graph.Actions ?? []).Select(static action => action.Group).ToHashSet();
        return running.Active.Groups.All(group => !groups.Contains(group.Id) || IsPlain(group));
    }

    private bool IsPlain(ResourceGroup group)
    {
        int? holder = null;
        foreach (var member in views.Current!.Members)
        {
            foreach (var resource in group.Resources)
            {
                var state = cluster.ReportOf(member.Node, resource.Id)?.State;
                if (state is null or ResourceState.Unknown or ResourceState.Failed) return false;
                if (state != ResourceState.Stopped && !group.IsClone && (holder ??= member.Node) != member.Node)
                    return false;
            }
        }

        return true;
    }

    // A plan that was bound by an earlier decision has not heeded what came after that: the next one does.
    private void Rest(ImmutableArray<GroupPlacement> placements, bool wasBound)
    {
        walk.Rest();
        if (wasBound) step.Decide();
        else if (IsSettled()) book.Evaluate(placements);
    }

    private void Begin(TransitionPlan decided, ImmutableArray<GroupPlacement> placements, ClusterState state)
    {
        var (graph, cause) = (decided.Graph, step.Cause);
        RememberRootCause();
        var move = MoveClassifier.Classify(running.Active, state, graph, rootCause);
        var message = TransitionMessages.TransitionStarted(
            move, PlanSummary.Of(running.Active, placements, decided, cause), cause.Description);
        var begun = walk.Begin(graph, placements, message, running.Active.BatchLimit);
        step.Show();
        step.Report();
        walk.IsRoutine = reporter.Retries.IsRoutine(
            [.. graph.Actions.Where(PlanSummary.Changes).Select(action => action.Group).Distinct()]);
        if (walk.IsRoutine) return;
        var data = ImmutableSortedDictionary<string, string>.Empty.Add("trigger", Trigger(cause))
            .Add("plan", graph.ToString()).Add("cause", Message.CodeOf(cause.Kind.ToString()));
        if (cause.Subject.Length > 0) data = data.Add("causeSubject", cause.Subject);
        if (move != MoveKind.None) data = data.Add("move", Message.CodeOf(move.ToString()));
        if (guard.Without.Length > 0) data = data.Add(ServiceGuard.WithoutNodes, guard.Without);
        events.Emit(EventKind.TransitionStarted, EventSeverity.Info, "cluster", message, begun.Id, data);
    }

    // Nodes of 0.1.0 search the trigger for these words to write Heartbeat's log line about a takeover.
    private static string Trigger(TransitionCause cause) =>
        cause.Kind == CauseKind.NodeDead ? $"{cause.Subject} is dead: {cause.Description}" : cause.Description.Text;

    private void RememberRootCause()
    {
        if (step.Cause.Kind != CauseKind.Replanned) rootCause = step.Cause;
    }

    // Nothing is under way anywhere, and everybody knows what operators want.
    private bool IsSettled()
    {
        foreach (var peer in peers)
        {
            if (views.Has(peer) && peer.Report is { } report
                && (report.Intents.Version != intents.Current.Version
                    || report.Resources.Any(one => one.Busy is not null)))
                return false;
        }

        return local.All.All(one => one.Report(step.At).Busy is null);
    }

    private void Complete()
    {
        var took = step.At - walk.Current!.Begun;
        if (!walk.IsRoutine)
        {
            events.Emit(EventKind.TransitionCompleted, EventSeverity.Info, "cluster",
                TransitionMessages.TransitionCompleted(took, walk.Current.Graph.Actions.Length), walk.Current.Id);
        }

        ReportGroups(walk.Current);
        walk.Complete();
        // What has happened meanwhile is the reason of the next one.
        if (!HasNewCause) step.Cause = TransitionMessages.TransitionFollowUpCause();
    }

    private void ReportGroups(TransitionEngine ended)
    {
        foreach (var placement in walk.Placements)
        {
            // A group that is being retried is reported once it stays up.
            if (reporter.Retries.Contains(placement.Group) || !ended.Graph.Actions.Any(action =>
                action.Group == placement.Group && PlanSummary.Changes(action))) continue;
            // A configuration that came meanwhile may have it no more.
            if (running.Active.Groups.FirstOrDefault(one => one.Id == placement.Group) is not { } group) continue;
            var missing = Missing(group, placement);
            if (placement.Node is not null && missing.Length > 0)
            {
                events.Emit(EventKind.GroupFailed, EventSeverity.Critical, placement.Group,
                    GroupStateMessages.GroupPartlyActive(placement.Group, placement.Node, missing), ended.Id);
            }
            else if (placement.Node is not null)
            {
                events.Emit(EventKind.GroupActive, EventSeverity.Info, placement.Group,
                    GroupStateMessages.GroupActive(placement.Group, placement.Nodes), ended.Id);
            }
            else
            {
                events.Emit(EventKind.GroupStopped, EventSeverity.Warning, placement.Group,
                    GroupStateMessages.GroupStopped(placement.Group), ended.Id);
            }
        }
    }

    // The resources that should run on the group's node and do not. Clones are not checked.
    private string[] Missing(ResourceGroup group, GroupPlacement placement)
    {
        if (group.IsClone || placement.Node is not { } node) return [];
        var index = options.Nodes.IndexOf(node);
        return [.. group.Resources.Select(static resource => resource.Id)
            .Where(id => cluster.ReportOf(index, id) is not { State: ResourceState.Started })];
    }

    private void TakeResults()
    {
        foreach (var action in walk.Current!.Graph.Actions)
        {
            if (walk.Current.StateOf(action.Number) != StepState.Running
                || action.Kind == OperationKind.Fence) continue;
            var node = options.Nodes.IndexOf(action.Node);
            var report = cluster.ReportOf(node, action.Resource);
            var result = report is null ? ResultOfUnknown(action, node) : ResultOf(action, report);
            if (result is not { } succeeded || !walk.Current.Complete(action.Number, succeeded)) continue;
            step.Show();
            step.Report();
            var detail = report?.Detail ?? "";
            RememberRootCause();
            // A failure has a detail; an action without one was recalled, for example by a new configuration.
            if (!succeeded && detail.Length > 0)
                step.Cause = ResourceMessages.ResourceFailureCause(action.Resource, action.Node, detail);
            else if (!succeeded)
                step.Cause = TransitionMessages.TransitionActionSkippedCause(action.Title);
            else if (EndsDetour(action, report))
                step.Cause = TransitionMessages.TransitionResourceRecoveredCause(action.Resource, action.Node);
            book.NoteStepEnd(action, succeeded, detail.Length > 0 ? detail
                : report is { WaitsFor.Length: > 0 } ? $"{action.Node} is waiting for {report.WaitsFor}"
                : report?.Failures.MinBy(static failure => failure.AgeMs)?.Detail ?? "the action was canceled");
        }
    }

    // Addresses return because of this start, not because of the failure before it.
    private bool EndsDetour(TransitionAction action, ResourceReport? report) =>
        action.Kind == OperationKind.Start && Detours.HasFailed(report)
        && running.Active.GroupOf(action.Resource)?.FindWarmHaproxy() is not null;

    // A node no longer knows what a new configuration has taken away once that has ended there: what was under way has,
    // and so has what the node gave up by itself although it was ordered to end it. Of a member that has started again
    // nothing is known before its first report.
    private bool? ResultOfUnknown(TransitionAction action, int node)
    {
        if (node != peers.LocalIndex && peers.Find(node)?.Report is null) return null;
        if (action.UnderWay) return action.Kind != OperationKind.Start;
        return action.Kind is OperationKind.Stop or OperationKind.Cancel
            && orders.HasOrdersOf(node, walk.Current!.Number)
            ? true : null;
    }

    private bool? ResultOf(TransitionAction action, ResourceReport report)
    {
        if (!action.UnderWay)
        {
            var token = new ActionToken(views.Current!.Id, walk.Current!.Number, action.Number).ToString();
            foreach (var ended in report.Ended)
            {
                if (ended.Token == token) return IsGood(action.Kind, ended.Outcome);
            }

            return null;
        }

        if (report.Busy == action.Kind) return null;
        return action.Kind switch
        {
            OperationKind.Start => report.State == ResourceState.Started,
            OperationKind.Stop => report.State == ResourceState.Stopped,
            OperationKind.Probe or OperationKind.Announce or OperationKind.Monitor or OperationKind.Cancel
                or OperationKind.Fence => true,
        };
    }

    // What cannot be announced is there all the same; an answer of a probe is an answer, whatever it says.
    private static bool IsGood(OperationKind kind, OperationOutcome outcome) =>
        kind is OperationKind.Announce or OperationKind.Probe || !OperationText.IsFailure(kind, outcome);
}
