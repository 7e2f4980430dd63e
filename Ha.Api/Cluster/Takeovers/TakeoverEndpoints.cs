using Ha.Api.Cluster.Operations;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;

namespace Ha.Api.Cluster.Takeovers;

internal static class TakeoverEndpoints
{
    public static void MapTakeovers(this RouteGroupBuilder api)
    {
        var takeovers = api.MapGroup("/takeovers").WithTags("Takeovers");
        takeovers.MapPost("", Start).WithName("startTakeover")
            .WithSummary("Start a switchover")
            .WithDescription(
                "With 'group', moves that group to the node 'to'. If 'from' is set and the group is not running " +
                "there, the request is rejected. Without 'group', the node 'to' takes over the groups selected by " +
                "'kind' (default: all). With only 'kind', the local node takes over. Returns 202 with an operation " +
                "to poll.")
            .WithMetadata(TakesIdempotencyKey.Yes)
            .WithProblems(CommandSender.Problems)
            .WithProblems(ProblemType.UnknownNode, ProblemType.UnknownGroup, ProblemType.WrongBelief,
                ProblemType.Blocked, ProblemType.NodeInStandby, ProblemType.ConfigurationDrift, ProblemType.KeyReused);
        takeovers.MapGet("/{**id}", OperationEndpoints.Find).WithName("getTakeover")
            .WithSummary("Get the progress of a switchover").WithDescription("Returns the same result as getOperation.")
            .WithProblems(ProblemType.NotFound, ProblemType.StorageUnavailable);
    }

    private static async Task<Results<AcceptedOperation, ProblemResult>> Start(
        TakeoverRequest request, CommandSender commands, HttpContext context)
    {
        var errors = Check(request);
        if (errors.IsEmpty && request is { Group: null, To: null, Kind: null })
        {
            errors =
                [new("/to",
                    "Required: the node that takes over all groups. To move one group, send 'group' and 'to'.")];
        }

        if (!errors.IsEmpty) return ProblemResult.Malformed(errors);
        var command = request.Group is { } moved
            ? CommandSender.Command(context, CommandKind.Move, request.Reason) with
            {
                Group = moved, To = request.To, From = request.From, Force = request.Force == true,
            }
            : CommandSender.Command(context, CommandKind.Takeover, request.Reason) with
            {
                Node = request.To, Set = request.Kind ?? GroupSet.All, Force = request.Force == true,
            };
        var fingerprint = "takeover " + JsonSerializer.Serialize(request, HaJson.Default.TakeoverRequest);
        return await commands.SendAsync(context, command, fingerprint);
    }

    private static ImmutableArray<ProblemError> Check(TakeoverRequest request) => Text.Collect(
        Text.CheckId(request.Group, "/group"),
        Text.CheckNode(request.To, "/to"),
        Text.CheckNode(request.From, "/from"),
        Text.CheckReason(request.Reason, "/reason"),
        request is { Group: not null, To: null } ? new("/to", "Required with 'group': the target node.") : null,
        request is { Group: not null, Kind: not null } ? new("/kind", "Cannot be combined with 'group'.") : null,
        request is { Group: null, From: not null } ? new("/from", "Allowed only with 'group'.") : null);
}
