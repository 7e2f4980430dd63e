using Ha.Api.Cluster.Operations;
using Ha.Api.Cluster.Status;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;

namespace Ha.Api.Cluster.Nodes;

internal static class NodeEndpoints
{
    public static void MapNodes(this RouteGroupBuilder api)
    {
        var nodes = api.MapGroup("/nodes").WithTags("Nodes").WithProblems(ProblemType.NoState);
        nodes.MapGet("", List).WithName("listNodes")
            .WithSummary("List nodes")
            .WithDescription("Returns the nodes in ha.cf order, each with its heartbeat links.");
        nodes.MapGet("/{name}", Find).WithName("getNode")
            .WithSummary("Get a node")
            .WithDescription("Returns the node's state, mode, software and links, as seen by the local node.")
            .WithProblems(ProblemType.UnknownNode);
        nodes.MapPut("/{name}/mode", SetMode).WithName("setNodeMode")
            .WithSummary("Put a node in standby or bring it online")
            .WithDescription(
                "Standby moves all resources off the node and keeps them off. Returns 202 with an operation to poll, " +
                "or 200 with the node if it is already in that mode.")
            .WithMetadata(TakesIdempotencyKey.Yes)
            .WithProblems(CommandSender.Problems)
            .WithProblems(ProblemType.UnknownNode, ProblemType.NoOtherNode, ProblemType.ConfigurationDrift,
                ProblemType.KeyReused);
    }

    private static Results<Ok<Page<NodeSnapshot>>, ProblemResult> List(AgentClient agent) =>
        agent.State.Snapshot is { } snapshot
            ? TypedResults.Ok(new Page<NodeSnapshot>(snapshot.Nodes, null))
            : StateReading.NoState;

    private static Results<Ok<NodeSnapshot>, ProblemResult> Find(string name, AgentClient agent)
    {
        if (agent.State.Snapshot is not { } snapshot) return StateReading.NoState;
        return snapshot.Nodes.FirstOrDefault(node => node.Name == name) is { } found
            ? TypedResults.Ok(found) : Unknown(name, snapshot);
    }

    private static async Task<Results<Ok<NodeSnapshot>, AcceptedOperation, ProblemResult>> SetMode(
        string name, ModeChange change, AgentClient agent, OperationLog operations, CommandSender commands,
        HttpContext context, TimeProvider clock)
    {
        var errors = Text.Collect(Text.CheckNode(name, "name"), Text.CheckReason(change.Reason, "/reason"));
        if (change is { Mode: NodeMode.Active, Until: not null })
            errors = errors.Add(new("/until", "Allowed only with the mode 'standby'."));
        if (!errors.IsEmpty) return ProblemResult.Malformed(errors);
        if (agent.State is not { Snapshot: { } snapshot } state) return StateReading.NoState;
        if (snapshot.Nodes.FirstOrDefault(node => node.Name == name) is not { } node) return Unknown(name, snapshot);
        // Only while no operation is pending: a standby that was just accepted is not in the mode yet.
        var isSo = node.Mode == change.Mode && node.StandbyUntil == change.Until;
        if (isSo && state.IsFresh(clock) && !operations.AnyUnderWay) return TypedResults.Ok(node);
        var kind = change.Mode switch
        {
            NodeMode.Active => CommandKind.Online,
            NodeMode.Standby => CommandKind.Standby,
        };
        var command = CommandSender.Command(context, kind, change.Reason) with
        {
            Node = name, Force = change.Force == true, Until = change.Until,
        };
        var fingerprint = $"mode {name} {change.Mode} {change.Force == true} {change.Until:O} {change.Reason}";
        var result = (await commands.SendAsync(context, command, fingerprint)).Result;
        return result is AcceptedOperation accepted ? accepted : (ProblemResult)result;
    }

    private static ProblemResult Unknown(string name, ClusterSnapshot snapshot) => new(ProblemType.UnknownNode,
        $"Unknown node '{name}'. The nodes are {string.Join(", ", snapshot.Nodes.Select(node => node.Name))}.");
}
