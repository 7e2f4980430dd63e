using Ha.Api.Access.Users;
using Ha.Api.Cluster.Operations;
using Ha.Api.Cluster.Status;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;

namespace Ha.Api.Cluster.Fencing;

/// <summary>Fencing and its manual confirmation, which need a separate permission.</summary>
internal static class FencingEndpoints
{
    public static void MapFencing(this RouteGroupBuilder api)
    {
        api.MapGet("/fencing", Find).WithTags("Fencing").WithName("getFencing")
            .WithSummary("Get the fencing status")
            .WithDescription(
                "Returns the fencing state of each peer, the reachability of the fence devices, and the fencing " +
                "history, newest first.")
            .WithProblems(ProblemType.NoState, ProblemType.NotFound);
        api.MapFenceDeviceTest();
        var node = api.MapGroup("/nodes/{name}").WithTags("Fencing").Need(Right.Fence)
            .WithProblems(ProblemType.UnknownNode, ProblemType.NoState);
        node.MapGet("/power", QueryDevices).WithName("getNodePower")
            .WithSummary("Get a node's power state")
            .WithDescription(
                "The local node queries each fence device of the target, which takes up to ten seconds. Nothing is " +
                "changed.")
            .WithProblems(ProblemType.MalformedRequest, ProblemType.AgentRefused, ProblemType.AgentNotRunning,
                ProblemType.AgentNoAnswer);
        node.MapPost("/fence", Fence).WithName("fenceNode")
            .WithSummary("Fence a node")
            .WithDescription(
                "Powers the node off or reboots it, even if it is healthy. Its resources are recovered as soon as a " +
                "fence device confirms that it is off. Send the request to a node other than the target. Returns 202 " +
                "with an operation to poll on the node that received the request.")
            .WithMetadata(TakesIdempotencyKey.Yes).WithProblems(CommandSender.Problems)
            .WithProblems(ProblemType.CannotBeFenced, ProblemType.KeyReused);
        node.MapPost("/confirm-off", Confirm).WithName("confirmNodeOff")
            .WithSummary("Confirm that a lost node is off")
            .WithDescription(
                "Use this if the node's fence devices do not respond and you have verified that it is powered off or " +
                "cannot access the resources. Its resources start elsewhere immediately, so a false confirmation " +
                "causes split-brain. The confirmation is rejected while the node sends heartbeats, and becomes void " +
                "when they resume.")
            .WithMetadata(TakesIdempotencyKey.Yes).WithProblems(CommandSender.Problems)
            .WithProblems(ProblemType.WrongBelief, ProblemType.KeyReused);
        node.MapPost("/start-alone", StartAlone).WithName("startNodeAlone")
            .WithSummary("Start a node without its peers")
            .WithDescription(
                "Lets a node serve that waits for all peers, has no quorum, or reaches neither its peer nor the " +
                "arbiter. Send the request to that node. If a missing node is running the services, this causes " +
                "split-brain unless fence devices prevent it.")
            .WithMetadata(TakesIdempotencyKey.Yes).WithProblems(CommandSender.Problems)
            .WithProblems(ProblemType.WrongBelief, ProblemType.KeyReused);
    }

    private static Results<Ok<FencingSnapshot>, ProblemResult> Find(AgentClient agent)
    {
        if (agent.State.Snapshot is not { } snapshot) return StateReading.NoState;
        return snapshot.Fencing is { } fencing ? TypedResults.Ok(fencing)
            : new ProblemResult(ProblemType.NotFound, "Fencing is disabled: no fence device is configured.");
    }

    private static async Task<Results<Ok<Page<FenceDeviceState>>, ProblemResult>> QueryDevices(
        string name, AgentClient agent, HttpContext context)
    {
        if (Refuse(name, null, agent) is { } refusal) return refusal;
        var reply = await agent.RequestAsync(new(ControlMethod.Power) { Node = name }, context.RequestAborted);
        return TypedResults.Ok(new Page<FenceDeviceState>(reply.Power ?? [], null));
    }

    private static async Task<Results<AcceptedOperation, ProblemResult>> Fence(
        string name, FenceRequest request, AgentClient agent, CommandSender commands, HttpContext context)
    {
        if (Refuse(name, request.Reason, agent) is { } refusal) return refusal;
        return await SendAsync(commands, context, CommandSender.Command(context, CommandKind.Fence, request.Reason) with
        {
            Node = name, Fence = request.Action,
        }, $"fence {name} {JsonSerializer.Serialize(request, HaJson.Default.FenceRequest)}");
    }

    private static async Task<Results<AcceptedOperation, ProblemResult>> Confirm(
        string name, OffConfirmation request, AgentClient agent, CommandSender commands, HttpContext context)
    {
        if (Refuse(name, request.Reason, agent) is { } refusal) return refusal;
        var command = CommandSender.Command(context, CommandKind.ConfirmOff, request.Reason);
        return await SendAsync(commands, context, command with
        {
            Node = name, Generation = request.Generation,
        }, $"off {name} {JsonSerializer.Serialize(request, HaJson.Default.OffConfirmation)}");
    }

    private static async Task<Results<AcceptedOperation, ProblemResult>> StartAlone(
        string name, StartAloneRequest request, AgentClient agent, CommandSender commands, HttpContext context)
    {
        if (Refuse(name, request.Reason, agent) is { } refusal) return refusal;
        return await SendAsync(commands, context,
            CommandSender.Command(context, CommandKind.StartAlone, request.Reason) with { Node = name },
            $"alone {name} {JsonSerializer.Serialize(request, HaJson.Default.StartAloneRequest)}");
    }

    private static async Task<Results<AcceptedOperation, ProblemResult>> SendAsync(
        CommandSender commands, HttpContext context, OperatorCommand command, string fingerprint) =>
        await commands.SendAsync(context, command, fingerprint);

    private static ProblemResult? Refuse(string name, string? reason, AgentClient agent)
    {
        var errors = Text.Collect(Text.CheckNode(name, "name"), Text.CheckReason(reason, "/reason"),
            reason is not null && string.IsNullOrWhiteSpace(reason)
                ? new ProblemError("/reason", "A reason is required. It appears in the events of all nodes.") : null);
        if (!errors.IsEmpty) return ProblemResult.Malformed(errors);
        if (agent.State.Snapshot is not { } snapshot) return StateReading.NoState;
        return snapshot.Nodes.Any(node => node.Name == name) ? null : new ProblemResult(ProblemType.UnknownNode,
            $"Unknown node '{name}'. The nodes are {string.Join(", ", snapshot.Nodes.Select(node => node.Name))}.");
    }
}
