using Ha.Api.Access.Users;
using Ha.Api.Cluster.Operations;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;

namespace Ha.Api.Cluster.Nodes;

internal static class RebootEndpoint
{
    public static void MapReboot(this RouteGroupBuilder api) =>
        api.MapPost("/nodes/{name}/reboot", BeginAsync).WithName("rebootNode").WithTags("Nodes").Need(Right.Configure)
            .WithSummary("Reboot a node")
            .WithDescription(
                "Drains the node, reboots it and returns it to service. Returns 409 unless all nodes are online and "
                + "a peer is ready. Otherwise it returns 202 with an operation that ends when the node is drained. "
                + "The node's mode is 'active' again after the reboot.")
            .WithMetadata(TakesIdempotencyKey.Yes)
            .WithProblems(CommandSender.Problems)
            .WithProblems(ProblemType.UnknownNode, ProblemType.NoOtherNode, ProblemType.ConfigurationDrift,
                ProblemType.ServiceWouldStop, ProblemType.KeyReused);

    private static async Task<Results<AcceptedOperation, ProblemResult>> BeginAsync(
        string name, RebootRequest? request, CommandSender commands, HttpContext context, TimeProvider clock)
    {
        var errors = Text.Collect(Text.CheckNode(name, "name"), Text.CheckReason(request?.Reason, "/reason"));
        if (!errors.IsEmpty) return ProblemResult.Malformed(errors);
        var standby = CommandSender.Command(context, CommandKind.Standby, request?.Reason) with { Node = name };
        return await commands.SendAsync(
            context, RebootRules.Request(standby, clock.GetUtcNow()), $"reboot {name} {request?.Reason}");
    }
}
