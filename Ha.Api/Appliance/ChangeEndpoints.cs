using Ha.Api.Access.Audit;
using Ha.Api.Access.Users;
using Ha.Api.Cluster.Operations;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.LoadBalancing.Services;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;

namespace Ha.Api.Appliance;

/// <summary>The changes that users have made, and their undo.</summary>
internal static class ChangeEndpoints
{
    private const string Latest = "latest";

    private static readonly KnownParameter Mine = new("mine", "Only the caller's own changes.", ["true", "false"]);

    private static readonly KnownQuery Query = new(
    [
        new("preview", "Validate on all nodes and list the differences; change nothing.", ["true", "false"]),
        new("force", "Proceed even if running groups would stop, or a site stops responding.", ["true", "false"]),
        ConfirmationQuery.Confirm, ConfirmationQuery.BaseVersion,
        new(ChangeQuery.ReasonName, "The reason, stored with the new versions. At most 512 characters."),
    ]);

    public static void MapChanges(this RouteGroupBuilder api)
    {
        var routes = api.MapGroup("/changes").WithTags("Configuration").AddEndpointFilter(RequestValidation.FilterAsync)
            .WithProblems(ProblemType.MalformedRequest, ProblemType.ChangeUnavailable, ProblemType.AgentRefused,
                ProblemType.AgentNotRunning, ProblemType.AgentNoAnswer);
        routes.MapGet("", ListAsync).WithName("listChanges").WithSummary("List changes")
            .WithDescription(
                "Returns the latest 50 changes of services, access lists, certificates, managed files and the rest " +
                "of the cluster configuration, newest first. One 'apply' is one change.")
            .WithMetadata(new KnownQuery([Mine])).Produces<Page<ChangeRecord>>();
        routes.MapPost("/{id}/undo", UndoAsync).WithName("undoChange").WithSummary("Undo a change")
            .WithDescription(
                $"Reverses a change of listChanges, or with the id '{Latest}' the newest, and responds when that is " +
                "done. Later changes of other objects stay. The undo is a new change with the usual checks, and " +
                "repeating it with the same id changes nothing. Without the permission 'configure', it may only do " +
                "what one request to /services could.")
            .WithMetadata(Query).Produces<ApplyResult>()
            .WithProblems(ProblemType.NotFound, ProblemType.Conflict, ProblemType.InvalidChange,
                ProblemType.PreconditionFailed, ProblemType.ConfirmationNeeded);
    }

    private static async Task<IResult> ListAsync(string? mine, AgentQueues queues, HttpContext context)
    {
        var reply = await queues.ReadAsync(new(ControlMethod.Changes), context.RequestAborted);
        return reply.ToPage(
            reply.Changes?.RemoveAll(change => mine == "true" && change.Author != context.User.Identity!.Name));
    }

    private static async Task<IResult> UndoAsync(string id, string? preview, string? force, string? reason,
        AgentQueues queues, AgentClient agent, HttpContext context)
    {
        if (id == Latest)
        {
            var listed = await queues.ReadAsync(new(ControlMethod.Changes), context.RequestAborted);
            if (listed.Changes is not { } changes) return AgentQueues.ProblemOf(listed);
            if (changes.IsEmpty) return new ProblemResult(ProblemType.NotFound, "There is no change to undo.");
            id = changes[0].Id;
        }

        var options = new ApplyOptions(preview == "true", Force: force == "true", Reason: reason)
        {
            Confirmation = ConfirmationQuery.Of(context.Request),
        };
        var note = AuditNote.Of(context);
        (note.IsDryRun, note.Reason, note.Target) =
            (options.DryRun, reason, AuditTargets.Cluster(agent.State.Snapshot));
        note.Set("change", id);
        if (options.Confirmation is not null) note.Set("confirm", AuditNote.Word(true));
        var reply = await queues.UndoAsync(new(ControlMethod.Appliance)
        {
            Appliance = new(Options: options) { Undo = new(id, !Rights.Has(context.User, Right.Configure)) },
            Actor = context.User.Identity!.Name,
        }, context.RequestAborted);
        return reply.Applied is { } result ? TypedResults.Ok(result) : AgentQueues.ProblemOf(reply);
    }
}
