using Ha.Api.Cluster.Operations;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;

namespace Ha.Api.LoadBalancing.Services;

/// <summary>What the routes of files, services and certificates have in common.</summary>
internal static class LoadBalancerRoutes
{
    /// <summary>The size limit of a service or certificate. Even fully escaped, it fits in a control request.</summary>
    public const int MaxBodyBytes = 512 * 1024;

    public static void AddTo(IServiceCollection parts) =>
        parts.AddSingleton<AgentQueues>().AddSingleton<ChangeSender>();

    public static void MapLoadBalancer(this RouteGroupBuilder api)
    {
        var routes = api.MapGroup("").AddEndpointFilter(RequestValidation.FilterAsync)
            .WithProblems(ProblemType.MalformedRequest, ProblemType.NotFound, ProblemType.ChangeUnavailable,
                ProblemType.AgentRefused, ProblemType.AgentNotRunning, ProblemType.AgentNoAnswer);
        routes.MapFiles();
        routes.MapServices();
        routes.MapUrlTest();
        routes.MapSentUrlTest();
        routes.MapAccessLists();
        routes.MapBlocks();
        routes.MapCertificates();
        routes.MapGet("/rollouts/{id}", GetRolloutAsync).WithName("getRollout").WithTags("Files")
            .WithSummary("Get a rollout")
            .WithDescription(
                "Returns the progress of a change of files, services or certificates. Poll it on any node until its " +
                "state is no longer 'running'. Error messages are masked without the permission 'configure'.")
            .Produces<Rollout>();
    }

    /// <summary>Describes an endpoint that responds through <see cref="ChangeSender"/>.</summary>
    public static RouteHandlerBuilder StartsRollout(
        this RouteHandlerBuilder route, params ReadOnlySpan<KnownParameter> parameters) => route
        .WithMetadata(new KnownQuery([.. parameters, .. ChangeQuery.Parameters]), TakesIdempotencyKey.Yes)
        .Produces<Rollout>().Produces<Rollout>(StatusCodes.Status202Accepted)
        .WithProblems(ProblemType.InvalidChange, ProblemType.Conflict, ProblemType.TooLarge, ProblemType.KeyReused,
            ProblemType.UnsupportedMediaType, ProblemType.RolloutRejected, ProblemType.RolledBack,
            ProblemType.PreconditionFailed);

    /// <summary>The list of a reply as one page, or the reply's problem.</summary>
    public static IResult ToPage<T>(this ControlReply reply, ImmutableArray<T>? items) =>
        items is { } all ? TypedResults.Ok(new Page<T>(all, null)) : AgentQueues.ProblemOf(reply);

    private static async Task<IResult> GetRolloutAsync(string id, AgentQueues agent, CancellationToken cancel)
    {
        var reply = await agent.FindRolloutAsync(PathId.Decode(id), cancel);
        return reply.Rollout is { } rollout ? TypedResults.Ok(rollout) : AgentQueues.ProblemOf(reply);
    }
}
