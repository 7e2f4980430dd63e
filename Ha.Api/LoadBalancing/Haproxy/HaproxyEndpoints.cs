using Ha.Api.Access.Audit;
using Ha.Api.Cluster.Operations;
using Ha.Api.Cluster.Status;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;
using Microsoft.AspNetCore.Mvc;

namespace Ha.Api.LoadBalancing.Haproxy;

/// <summary>The local HAProxy's status, and the desired state of its backend servers.</summary>
internal static class HaproxyEndpoints
{
    public const string Type = "builtin:haproxy";

    private static readonly KnownQuery OneOfThem =
        new([new KnownParameter("resource", "The id of the builtin:haproxy resource. Required if there are several.")]);

    public static void MapHaproxy(this RouteGroupBuilder api)
    {
        var haproxy = api.MapGroup("/haproxy").WithTags("HAProxy").WithProblems(ProblemType.NoState,
            ProblemType.AgentRefused, ProblemType.AgentNotRunning, ProblemType.AgentNoAnswer);
        haproxy.MapGet("", All).WithName("getHaproxy")
            .WithSummary("Get the status of all HAProxy resources")
            .WithDescription(
                "'live' is read from the HAProxy on this node. 'resources' contains the states, configurations and " +
                "configuration drift on all nodes, and the server overrides that operators have set.");
        haproxy.MapGet("/info", Info).WithName("getHaproxyInfo")
            .WithSummary("Get HAProxy process information")
            .WithDescription(
                "Returns the local HAProxy's process, version and configuration, as in 'show info', without " +
                "frontends and backends.")
            .WithMetadata(OneOfThem).WithProblems(ProblemType.UnknownResource, ProblemType.MalformedRequest);
        haproxy.MapGet("/frontends", Frontends).WithName("listHaproxyFrontends")
            .WithSummary("List HAProxy frontends")
            .WithDescription("Read from the local HAProxy, in haproxy.cfg order. Empty if it is not running.")
            .WithMetadata(OneOfThem).WithProblems(ProblemType.UnknownResource, ProblemType.MalformedRequest);
        haproxy.MapGet("/backends", Backends).WithName("listHaproxyBackends")
            .WithSummary("List HAProxy backends and their servers")
            .WithDescription("Read from the local HAProxy, in haproxy.cfg order. Empty if it is not running.")
            .WithMetadata(OneOfThem).WithProblems(ProblemType.UnknownResource, ProblemType.MalformedRequest);
        haproxy.MapGet("/servers/{backend}/{server}", Server).WithName("getHaproxyServer")
            .WithSummary("Get an HAProxy server")
            .WithDescription("Returns the server's state, weight, health checks and traffic on this node.")
            .WithMetadata(OneOfThem).WithProblems(ProblemType.UnknownResource, ProblemType.UnknownServer,
                ProblemType.MalformedRequest);
        haproxy.MapDifferences();
        haproxy.MapPost("/reload", Reload).WithName("reloadHaproxy")
            .WithSummary("Reload HAProxy on this node")
            .WithDescription(
                "Validates the files, then reloads HAProxy without dropping connections. Returns when the reload is " +
                "complete. Send the request to each node that should reload.")
            .WithMetadata(OneOfThem)
            .WithProblems(ProblemType.UnknownResource, ProblemType.MalformedRequest, ProblemType.NotReloaded);
        haproxy.MapPut("/servers/{backend}/{server}/state", SetState).WithName("setHaproxyServerState")
            .WithSummary("Set an HAProxy server's state or weight")
            .WithDescription(
                "Drains, disables or enables a server, or changes its weight. The cluster reapplies the override on " +
                "every node after each start, failover and switchover, until you remove it or 'until' is reached. " +
                "A service's name stands for its backend. Returns 202 with an operation to poll, which ends when " +
                "each HAProxy has the change. With 'graceful', a drain ends when the server is safe to restart.")
            .WithMetadata(TakesIdempotencyKey.Yes)
            .WithProblems(CommandSender.Problems)
            .WithProblems(ProblemType.UnknownResource, ProblemType.WrongResourceType, ProblemType.TooManyIntents,
                ProblemType.UnknownServer, ProblemType.ServiceWouldStop, ProblemType.KeyReused);
    }

    private static async Task<Results<Ok<HaproxyOverview>, ProblemResult>> All(
        AgentClient agent, CancellationToken cancel) => agent.State.Snapshot is { } snapshot
        ? TypedResults.Ok(new HaproxyOverview(await ReadAsync(agent, cancel), Resources(snapshot)))
        : StateReading.NoState;

    private static async Task<Results<Ok<HaproxyStatus>, ProblemResult>> Info(
        [FromQuery] string? resource, AgentClient agent, CancellationToken cancel) =>
        await FindAsync(resource, agent, cancel) switch
        {
            { Status: { } found } => TypedResults.Ok(found with { Frontends = [], Backends = [] }),
            { Problem: var problem } => problem!,
        };

    private static async Task<Results<Ok<Page<HaproxyFrontend>>, ProblemResult>> Frontends(
        [FromQuery] string? resource, AgentClient agent, CancellationToken cancel) =>
        await FindAsync(resource, agent, cancel) switch
        {
            { Status: { } found } => TypedResults.Ok(new Page<HaproxyFrontend>(found.Frontends, null)),
            { Problem: var problem } => problem!,
        };

    private static async Task<Results<Ok<Page<HaproxyBackend>>, ProblemResult>> Backends(
        [FromQuery] string? resource, AgentClient agent, CancellationToken cancel) =>
        await FindAsync(resource, agent, cancel) switch
        {
            { Status: { } found } => TypedResults.Ok(new Page<HaproxyBackend>(found.Backends, null)),
            { Problem: var problem } => problem!,
        };

    private static async Task<Results<Ok<HaproxyServer>, ProblemResult>> Server(
        string backend, string server, [FromQuery] string? resource, AgentClient agent, CancellationToken cancel)
    {
        var (status, problem) = await FindAsync(resource, agent, cancel);
        if (status is null) return problem!;
        if (!status.IsRunning)
        {
            return new ProblemResult(ProblemType.UnknownServer,
                $"{status.Resource} is not running on {status.Node}, so this node cannot report its servers.");
        }

        return status.Backends.FirstOrDefault(other => other.Name == backend)?.Servers
            .FirstOrDefault(other => other.Name == server) is { } found
            ? TypedResults.Ok(found)
            : new ProblemResult(ProblemType.UnknownServer, $"{status.Resource} has no server {backend}/{server}.");
    }

    private static async Task<Results<Ok<HaproxyStatus>, ProblemResult>> Reload(
        [FromQuery] string? resource, AgentClient agent, HttpContext context)
    {
        var (status, problem) = await FindAsync(resource, agent, context.RequestAborted);
        if (status is null) return problem!;
        AuditNote.Of(context).Target = AuditTargets.Resource(status.Resource);
        try
        {
            await agent.RequestAsync(new(ControlMethod.HaproxyReload)
            {
                Resource = status.Resource,
                Actor = context.User.Identity?.Name,
            }, context.RequestAborted);
        }
        catch (AgentUnavailableException error) when (error.Fault == AgentFault.Refused)
        {
            return new ProblemResult(ProblemType.NotReloaded, error.Message);
        }

        return await FindAsync(status.Resource, agent, context.RequestAborted) switch
        {
            { Status: { } now } => TypedResults.Ok(now with { Frontends = [], Backends = [] }),
            { Problem: var gone } => gone!,
        };
    }

    private static async Task<Results<AcceptedOperation, ProblemResult>> SetState(
        string backend, string server, ServerStateChange change, CommandSender commands, HttpContext context)
    {
        var errors = Text.Collect(
            Text.CheckId(change.Resource, "/resource"), Text.CheckReason(change.Reason, "/reason"));
        if (!errors.IsEmpty) return ProblemResult.Malformed(errors);
        var command = CommandSender.Command(context, CommandKind.SetServer, change.Reason) with
        {
            Server = new ServerChange
            {
                Resource = change.Resource, Backend = backend, Server = server, State = change.State,
                Weight = change.Weight, ConfiguredWeight = change.ConfiguredWeight == true, Until = change.Until,
                Graceful = change.Graceful, AllServices = change.AllServices,
            },
            Force = change.Force == true,
        };
        var fingerprint = $"server {backend}/{server} "
            + JsonSerializer.Serialize(change, HaJson.Default.ServerStateChange);
        return await commands.SendAsync(context, command, fingerprint);
    }

    private static ImmutableArray<ResourceSnapshot> Resources(ClusterSnapshot snapshot) =>
        [.. snapshot.Groups.SelectMany(group => group.Resources).Where(resource => resource.Type == Type)];

    private static async Task<ImmutableArray<HaproxyStatus>> ReadAsync(AgentClient agent, CancellationToken cancel) =>
        (await agent.RequestAsync(new(ControlMethod.Haproxy), cancel)).Haproxy ?? [];

    private static async Task<(HaproxyStatus? Status, ProblemResult? Problem)> FindAsync(
        string? resource, AgentClient agent, CancellationToken cancel)
    {
        var live = await ReadAsync(agent, cancel);
        var known = live.IsEmpty ? "this node has no HAProxy resource"
            : $"this node has {string.Join(", ", live.Select(status => status.Resource))}";
        if (resource is null && live.Length > 1)
            return (null, ProblemResult.Malformed([new("?resource",
                $"Required if there are several HAProxy resources; {known}.")]));
        return live.FirstOrDefault(status => resource is null || status.Resource == resource) is { } found
            ? (found, null)
            : (null, new ProblemResult(ProblemType.UnknownResource,
                $"No {Type}{(resource is null ? "" : $" '{resource}'")} was found; {known}."));
    }
}
