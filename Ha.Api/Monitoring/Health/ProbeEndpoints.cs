using Ha.Api.Infrastructure.Agent;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;

namespace Ha.Api.Monitoring.Health;

/// <summary>
/// Anonymous probes without details, for load balancers and monitors. Role probes require fresh state.
/// </summary>
internal static class ProbeEndpoints
{
    private static readonly string[] Head = ["HEAD"];
    private static readonly ProblemResult Not = new(ProblemType.NotInRole, ProblemType.NotInRole.Help);

    public static void MapProbes(this WebApplication app)
    {
        var probes = app.MapGroup("").WithTags("Probes").AllowAnonymous();
        probes.MapGet("/health/live", Live).Describe("probeLive", "Check that ha-api responds");
        probes.MapGet("/health/ready", Ready).Describe("probeReady",
            "Check that the local agent is running and reporting");
        probes.MapGet("/primary", Primary).Describe("probePrimary",
            "Check that at least one group is active on this node");
        probes.MapGet("/standby", Standby).Describe("probeStandby",
            "Check that this node is online and has no active group");
        probes.MapGet("/groups/{id}/active", GroupActive).Describe("probeGroupActive",
            "Check that a group is active on this node");

        // The request delegate generator needs each handler to be named where it is mapped.
        var heads = probes.MapGroup("").ExcludeFromDescription();
        heads.MapMethods("/health/live", Head, Live);
        heads.MapMethods("/health/ready", Head, Ready);
        heads.MapMethods("/primary", Head, Primary);
        heads.MapMethods("/standby", Head, Standby);
        heads.MapMethods("/groups/{id}/active", Head, GroupActive);
    }

    private static void Describe(this RouteHandlerBuilder probe, string name, string summary) =>
        probe.WithName(name).WithSummary(summary)
            .WithDescription(
                "Returns 200 if so and 503 otherwise, without details. Needs no token, and also accepts HEAD.")
            .Produces(StatusCodes.Status200OK).WithProblems(ProblemType.NotInRole, ProblemType.TooManyRequests);

    private static Ok Live() => TypedResults.Ok();

    private static IResult Ready(AgentClient agent, TimeProvider clock) => ToResponse(Fresh(agent, clock) is not null);

    private static IResult Primary(AgentClient agent, TimeProvider clock) =>
        ToResponse(Fresh(agent, clock) is { } here && here.Groups.Any(candidate => IsActive(candidate, here.Node)));

    private static IResult Standby(AgentClient agent, TimeProvider clock) =>
        ToResponse(Fresh(agent, clock) is { } here
            && here.Nodes.Any(node => node is { IsLocal: true, State: NodeState.Online })
            && !here.Groups.Any(candidate => candidate.ActiveOn.Contains(here.Node)));

    private static IResult GroupActive(string id, AgentClient agent, TimeProvider clock)
    {
        var groupId = PathId.Decode(id);
        return ToResponse(Fresh(agent, clock) is { } here
            && here.Groups.Any(candidate => candidate.Id == groupId && IsActive(candidate, here.Node)));
    }

    private static bool IsActive(GroupSnapshot candidate, string node) =>
        candidate.State == GroupState.Active && candidate.ActiveOn.Contains(node);

    private static ClusterSnapshot? Fresh(AgentClient agent, TimeProvider clock) =>
        agent.State is var state && state.IsFresh(clock) ? state.Snapshot : null;

    private static IResult ToResponse(bool yes) => yes ? TypedResults.Ok() : Not;
}
