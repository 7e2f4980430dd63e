using Ha.Core.Engine.Transport;
using Ha.Core.Scheduling;

namespace Ha.Core.Engine.Controller;

/// <summary>
/// Begins a transition, issues its ready actions, reads their results, and aborts it if it is outdated.
/// </summary>
internal sealed class TransitionDriver(EngineStep step, EventLog events, RunningConfiguration running,
    ActiveTransition transition, KnownCluster cluster, CommandTracker commands, ActionDispatcher orders,
    GroupStateReporter reporter)
{
    // The last cause that was more than a replanning. It classifies the follow-up transitions too.
    private TransitionCause rootCause = TransitionCause.None;

    private bool HasNewCause => step.Plans.Cause != transition.BegunBy;

    public void Run(
        TransitionPlan decided, ImmutableArray<GroupPlacement> placements, ClusterState state, string without)
    {
        var wasBound = !transition.Settled.IsEmpty;
        if (transition.Current is not null)
        {
            TakeResults();
            if (transition.Running.Failed) transition.Abort(step.Plans.Cause.Description);
            else if (!transition.Running.StillFits(decided.Graph))
                transition.Abort(
                    HasNewCause ? step.Plans.Cause.Description : TransitionMessages.TransitionPlanOutdated());
            else if (transition.Running.Finished) Complete();
        }

        if (transition.Current is null && transition.RecallIsAnswered())
        {
            if (decided.Graph.IsEmpty) Rest(placements, wasBound);
            else Begin(decided, placements, state, without);
        }

        if (transition.Current is not null) orders.Issue();
    }

    /// <summary>Issues the next actions without a new plan.</summary>
    /// <returns>False if a new plan is needed.</returns>
    public bool Continue()
    {
        if (transition.Current is null) return false;
        TakeResults();
        if (transition.Running.Failed || transition.Running.Finished) return false;
        orders.Issue();
        return true;
    }

    /// <summary>The recovery of a failed or duplicated group needs a new plan after each stop.</summary>
    public bool IsPlain()
    {
        var groups = (transition.Current?.Graph.Actions ?? []).Select(static action => action.Group).ToHashSet();
        return running.Active.Groups.All(group => !groups.Contains(group.Id) || cluster.IsPlain(group));
    }

    // A plan with a fixed placement has ignored later changes, so another one follows.
    private void Rest(ImmutableArray<GroupPlacement> placements, bool wasBound)
    {
        transition.Rest();
        if (wasBound) step.RequestPlan();
        else if (cluster.IsSettled()) commands.Evaluate(placements);
    }

    private void Begin(
        TransitionPlan decided, ImmutableArray<GroupPlacement> placements, ClusterState state, string without)
    {
        var (graph, cause) = (decided.Graph, step.Plans.Cause);
        RememberRootCause();
        commands.Trials.Begin(placements, rootCause, commands.All);
        var move = MoveClassifier.Classify(running.Active, state, graph, rootCause);
        var message = TransitionMessages.TransitionStarted(
            move, PlanSummary.Of(running.Active, placements, decided, cause), cause.Description);
        var begun = transition.Begin(graph, placements, message, running.Active.BatchLimit);
        step.RequestSnapshot();
        step.RequestReport();
        transition.IsRequested = rootCause.Kind is CauseKind.Command or CauseKind.NodeStopping
            or CauseKind.ConfigurationChanged or CauseKind.NodeOnline or CauseKind.IntentExpired;
        transition.IsRoutine = reporter.Retries.IsRoutine(
            [.. graph.Actions.Where(PlanSummary.Changes).Select(action => action.Group).Distinct()]);
        if (transition.IsRoutine) return;
        var data = ImmutableSortedDictionary<string, string>.Empty.Add("trigger", cause.Description.Text)
            .Add("plan", graph.ToString()).Add("cause", Message.CodeOf(cause.Kind.ToString()));
        if (cause.Subject.Length > 0) data = data.Add("causeSubject", cause.Subject);
        if (move != MoveKind.None) data = data.Add("move", Message.CodeOf(move.ToString()));
        if (without.Length > 0) data = data.Add(ServiceGuard.WithoutNodes, without);
        events.Emit(EventKind.TransitionStarted, EventSeverity.Info, "cluster", message, begun.Id, data);
    }

    private void RememberRootCause()
    {
        if (step.Plans.Cause.Kind != CauseKind.Replanned) rootCause = step.Plans.Cause;
    }

    private void Complete()
    {
        var took = step.At - transition.Running.Begun;
        if (!transition.IsRoutine)
        {
            events.Emit(EventKind.TransitionCompleted, EventSeverity.Info, "cluster",
                TransitionMessages.TransitionCompleted(took, transition.Running.Graph.Actions.Length),
                transition.Running.Id);
        }

        reporter.ReportGroups(transition.Running, transition.Placements);
        transition.Complete();
        // What has happened meanwhile is the reason of the next one.
        if (!HasNewCause) step.NoteCause(TransitionMessages.TransitionFollowUpCause());
    }

    private void TakeResults()
    {
        foreach (var action in transition.Running.Graph.Actions)
        {
            if (transition.Running.StateOf(action.Number) != StepState.Running
                || action.Kind == OperationKind.Fence) continue;
            var report = cluster.ReportOf(action.Node, action.Resource);
            var result = orders.FindResult(action, report);
            if (result is not { } succeeded || !transition.Running.Complete(action.Number, succeeded)) continue;
            step.RequestSnapshot();
            step.RequestReport();
            var detail = report?.Detail ?? "";
            RememberRootCause();
            // A failure has a detail; an action without one was recalled, for example by a new configuration.
            if (!succeeded && detail.Length > 0)
                step.NoteCause(ResourceMessages.ResourceFailureCause(action.Resource, action.Node, detail));
            else if (!succeeded)
                step.NoteCause(TransitionMessages.TransitionActionSkippedCause(action.Title));
            else if (EndsDetour(action, report))
                step.NoteCause(TransitionMessages.TransitionResourceRecoveredCause(action.Resource, action.Node));
            commands.NoteStepEnd(action, succeeded, detail.Length > 0 ? detail
                : report is { WaitsFor.Length: > 0 } ? $"{action.Node} is waiting for {report.WaitsFor}"
                : report?.Failures.MinBy(static failure => failure.AgeMs)?.Detail ?? "the action was canceled");
        }
    }

    // Addresses return because of this start, not because of the failure before it.
    private bool EndsDetour(TransitionAction action, ResourceReport? report) =>
        action.Kind == OperationKind.Start && Detours.HasFailed(report)
        && running.Active.GroupOf(action.Resource)?.FindWarmHaproxy() is not null;
}
