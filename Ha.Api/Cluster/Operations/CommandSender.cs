using System.Reflection;
using Ha.Api.Access.Audit;
using Ha.Api.Access.Masking;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;
using Microsoft.AspNetCore.Http.Metadata;

namespace Ha.Api.Cluster.Operations;

/// <summary>Sends a validated command to the agent, and maps its reply to an HTTP response.</summary>
internal sealed class CommandSender(
    AgentClient agent, OperationLog operations, IdempotencyKeys keys, TimeProvider clock, ILogger<CommandSender> log)
{
    /// <summary>The problems that any command can return.</summary>
    public static readonly ImmutableArray<ProblemType> Problems =
    [
        ProblemType.MalformedRequest, ProblemType.UnsupportedMediaType, ProblemType.TooLarge, ProblemType.NodeNotOnline,
        ProblemType.NotReady, ProblemType.Busy, ProblemType.AgentRefused, ProblemType.AgentNotRunning,
        ProblemType.AgentNoAnswer,
    ];

    public static OperatorCommand Command(HttpContext context, CommandKind kind, string? reason) => new()
    {
        Id = $"api-{Guid.NewGuid():N}",
        Kind = kind,
        Actor = context.User.Identity?.Name
            ?? throw new InvalidOperationException("A command without a signed-in actor."),
        Reason = reason ?? "",
    };

    /// <param name="fingerprint">The path and body, to which an idempotency key is bound.</param>
    public async Task<Results<AcceptedOperation, ProblemResult>> SendAsync(
        HttpContext context, OperatorCommand command, string fingerprint)
    {
        await AuditCommands.RecordAsync(context, command, Describe(command), agent);
        var key = KeyReading.From(context.Request, command.Actor, fingerprint);
        if (key.Error is { } error) return ProblemResult.Malformed([error]);
        if (key.Hash is not null)
        {
            command = command with { Id = "key-" + key.Hash[..40] }; // the agent executes each id only once
            var earlier = keys.Remember(key.Hash, key.Fingerprint!);
            if (earlier.OtherRequest)
                return new ProblemResult(ProblemType.KeyReused, ProblemType.KeyReused.Help);
            if (earlier.ResultId is not null && operations.Find(earlier.ResultId) is { } made)
                return new AcceptedOperation(made);
        }
        var confirmation = ConfirmationQuery.Of(context.Request);
        if (confirmation is not null) AuditNote.Of(context).Set("confirm", AuditNote.Word(true));
        var reply = await agent.RequestAsync(
            new(ControlMethod.Command) { Command = command, Confirmation = confirmation }, context.RequestAborted);
        var response = reply.Answer ?? throw new AgentUnavailableException(
            AgentFault.Refused, "The agent neither accepted nor rejected the command.");
        if (response.Rejection is { } rejection)
        {
            log.CommandAnswered(command.Actor, Describe(command), $"rejected: {rejection.Detail}");
            return rejection.ToProblem() with { Review = reply.Review };
        }
        var accepted = operations.Accept(Queued(response.OperationId!, command));
        if (key.Hash is not null) keys.Complete(key.Hash, accepted.Id);
        log.CommandAnswered(command.Actor, Describe(command), $"operation {accepted.Id}");
        return new AcceptedOperation(accepted);
    }

    private CommandSnapshot Queued(string id, OperatorCommand command) => new()
    {
        Id = id,
        Kind = command.Kind,
        Title = Describe(command),
        State = CommandState.Queued,
        Actor = command.Actor,
        Reason = command.Reason,
        RequestedAt = clock.GetUtcNow(),
        Detail = "",
        Steps = [],
    };

    // A null node means the agent's own.
    private static string Describe(OperatorCommand command) =>
        CommandText.Title(command with { Node = command.Node ?? "this node" });
}

/// <summary>202 Accepted, with the location of the pending operation.</summary>
internal sealed record AcceptedOperation(CommandSnapshot Operation)
    : IResult, IEndpointMetadataProvider, IStatusCodeHttpResult
{
    public int? StatusCode => StatusCodes.Status202Accepted;

    public static void PopulateMetadata(MethodInfo method, EndpointBuilder builder) => builder.Metadata.Add(
        new ProducesResponseTypeMetadata(StatusCodes.Status202Accepted, typeof(CommandSnapshot),
            ["application/json"]));

    public Task ExecuteAsync(HttpContext httpContext)
    {
        var location = OperationEndpoints.Path + PathId.Encode(Operation.Id);
        httpContext.Response.Headers.Location = location;
        httpContext.Response.Headers["Operation-Location"] = location;
        httpContext.Response.Headers.RetryAfter = "1";
        httpContext.Response.StatusCode = StatusCodes.Status202Accepted;
        return httpContext.Response.WriteAsJsonAsync(
            MaskFilter.MaskOf(httpContext)?.Apply(Operation) ?? Operation, ApiJson.Readable.CommandSnapshot);
    }
}
