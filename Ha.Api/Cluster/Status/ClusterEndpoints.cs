using Ha.Api.Infrastructure.Agent;
using Ha.Api.Rest.Problems;
using Ha.Core.Contracts;

namespace Ha.Api.Cluster.Status;

internal static class ClusterEndpoints
{
    public static void MapCluster(this RouteGroupBuilder api)
    {
        api.MapGet("/cluster", Cluster).WithName("getCluster").WithTags("Cluster")
            .WithSummary("Get the cluster state")
            .WithDescription(
                "Returns the local node's view: nodes and links, groups and resources, the current transition and " +
                "operations. If the agent is not running, returns the last known state with the header " +
                "X-State-Stale. X-State-Age-Ms contains its age.")
            .WithProblems(ProblemType.NoState);
        api.MapGet("/vips", Vips).WithName("listVips").WithTags("Cluster")
            .WithSummary("List virtual IPs")
            .WithDescription(
                "Returns each virtual IP with the nodes that hold it. Several holders indicate a conflict that is " +
                "being resolved. An address without a holder is unreachable.")
            .WithProblems(ProblemType.NoState);
    }

    private static Results<Ok<ClusterSnapshot>, ProblemResult> Cluster(AgentClient agent) =>
        agent.State.Snapshot is { } snapshot ? TypedResults.Ok(snapshot) : StateReading.NoState;

    private static Results<Ok<Page<VipStatus>>, ProblemResult> Vips(AgentClient agent)
    {
        if (agent.State.Snapshot is not { } snapshot) return StateReading.NoState;
        var vips = ImmutableArray.CreateBuilder<VipStatus>();
        foreach (var owner in snapshot.Groups)
        {
            foreach (var resource in owner.Resources)
                if (resource.Vip is { } vip) vips.Add(ToStatus(owner, resource, vip));
        }
        return TypedResults.Ok(new Page<VipStatus>(vips.ToImmutable(), null));
    }

    private static VipStatus ToStatus(GroupSnapshot owner, ResourceSnapshot resource, VipSnapshot vip) => new()
    {
        Address = vip.Address,
        PrefixLength = vip.PrefixLength,
        Group = owner.Id,
        Resource = resource.Id,
        Holders =
        [
            .. resource.Nodes.Where(on => on.State is ResourceState.Started or ResourceState.Stopping)
                .Select(on => on.Node),
        ],
        Interface = vip.Interface,
        Label = vip.Label,
        Since = owner.Since,
    };
}
