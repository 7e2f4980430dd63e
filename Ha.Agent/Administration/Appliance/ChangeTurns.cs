using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Agent.Node.Features;
using Ha.Core.Contracts;

namespace Ha.Agent.Administration.Appliance;

/// <summary>
/// Lets a change run only while all members store it, and takes it up again after an interruption: on its node, or on
/// the coordinator if that node is gone.
/// </summary>
internal sealed class ChangeTurns(ChangeSteps steps)
{
    private SharedPlans Plans => steps.Sets.Plans;

    /// <summary>The oldest open plan that this node must end; null if none, or if a member may know better.</summary>
    public PlanState? Due => steps.Sets.Overview.Cluster is not { View: not null } cluster || !Plans.IsShared ? null
        : Plans.Open.LastOrDefault(
            plan => (cluster.Members.Contains(plan.Node) ? plan.Node : cluster.Coordinator) == steps.Sets.Node);

    /// <exception cref="RejectedException">The change has failed.</exception>
    public (BegunApply Begun, RiskReview? Review) Begin(BegunChange change, ControlCall call)
    {
        steps.Share(null, call.Cancellation);
        var number = (Plans.All.FirstOrDefault()?.Number ?? 0) + 1;
        var plan = new PlanState(change.AddTo(steps.Sets.Store), number, steps.Sets.Node, Turn: 0, PlanStage.Offered);
        steps.Share(plan, call.Cancellation);
        return (Describe(plan, change), Take(plan, change, call).Review);
    }

    /// <summary>The reply names a change only if its outcome is known.</summary>
    public ControlReply Resume(ControlCall call)
    {
        // What the lost node has submitted may still take effect.
        if (Due is not { } plan || steps.IsChanging) return call.Reply;
        var reply = call.Reply with { Begun = new(plan.Id, plan.Node) };
        try
        {
            var change = BegunChange.Read(plan, steps.Sets.Store);
            reply = reply with { Begun = Describe(plan, change) };
            if (plan.Stage == PlanStage.Applied) return reply;
            if (new ApplianceChange(steps, change, call).Obstacle is not null) return call.Reply;

            var skipped = Take(plan, change, call with { User = change.User }).Skipped;
            return reply with
            {
                Applied = new([], [], [.. skipped.Select(static set => $"the file set {set} has changed meanwhile")]),
            };
        }
        catch (RejectedException failure)
        {
            return Plans.Open.Any(open => open.Id == plan.Id) ? call.Reply
                : reply with { Rejection = failure.Rejection };
        }
        catch (Exception error) when (RevisionStore.IsFailure(error))
        {
            End(plan.Id, call.Cancellation);
            return reply with
            {
                Rejection = new()
                {
                    Kind = ChangeRejectionKind.Conflict, IsActive = true,
                    Detail = $"{steps.Sets.Node} cannot continue the change ({error.Message}); apply it again",
                },
            };
        }
    }

    public void End(string id, CancellationToken limit) => steps.Share(
        Plans.Open.FirstOrDefault(plan => plan.Id == id) is { } open ? open with { Stage = PlanStage.Ended } : null,
        limit);

    private static BegunApply Describe(PlanState plan, BegunChange change) =>
        new(plan.Id, change.Actor ?? change.User, change.Options.Reason, change.Rest);

    private (RiskReview? Review, List<string> Skipped) Take(PlanState plan, BegunChange change, ControlCall call)
    {
        var wasAvailable = steps.Sets.Unavailable() is null;
        // The first turn belongs to the request, also if it has not begun.
        var turn = call.Request.Appliance?.Resume == true ? Math.Max(plan.Turn, 1) + 1 : 1;
        plan = plan with { Node = steps.Sets.Node, Turn = turn, Stage = PlanStage.Running };
        steps.Share(plan, call.Cancellation);
        try
        {
            var outcome = new ApplianceChange(steps, change, call).Run(turn);
            var stage = change.Rest is null ? PlanStage.Ended : PlanStage.Applied;
            steps.Share(plan with { Stage = stage }, call.Cancellation);
            return outcome;
        }
        catch (RejectedException) when (wasAvailable && steps.Sets.Unavailable() is { } obstacle)
        {
            // This node can undo nothing, and the others may be completing the change.
            throw new RejectedException(obstacle with
            {
                IsActive = true, Detail = "the change was interrupted, and the cluster completes or undoes it as soon "
                    + $"as it can; the audit log will have the outcome. The cause: {obstacle.Detail}",
            });
        }
        catch (RejectedException)
        {
            End(plan.Id, call.Cancellation);
            throw;
        }
    }
}
