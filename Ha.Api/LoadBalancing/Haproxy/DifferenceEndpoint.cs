using Ha.Api.Cluster.Status;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Rest.Problems;
using Ha.Core.Contracts;

namespace Ha.Api.LoadBalancing.Haproxy;

/// <summary>Where the files of HAProxy differ, line by line.</summary>
internal static class DifferenceEndpoint
{
    public static void AddTo(IServiceCollection parts) => parts.AddRunning<FilesOfNodes>();

    public static void MapDifferences(this RouteGroupBuilder haproxy) =>
        haproxy.MapGet("/differences", Differences).WithName("compareHaproxyFiles")
            .WithSummary("Compare HAProxy configuration files")
            .WithDescription(
                "Compares each node's files line by line with the configuration that its HAProxy has loaded, and " +
                "with the files of the active node. Identical files are omitted, and secrets are masked as ***. " +
                "Certificates, maps and lists are not shown.");

    private static async Task<Results<Ok<Page<HaproxyDifference>>, ProblemResult>> Differences(
        AgentClient agent, FilesOfNodes nodes, CancellationToken cancel)
    {
        if (agent.State.Snapshot is not { } cluster) return StateReading.NoState;
        var request = nodes.CollectAsync(cluster.View?.Members.Where(node => node != cluster.Node) ?? [], cancel);
        ImmutableArray<FilesOfNode> all = [.. await nodes.ReadOwnAsync(cancel), .. await request];
        return TypedResults.Ok(new Page<HaproxyDifference>([.. Resources(cluster).SelectMany(resource =>
            Of(resource, [.. all.Where(files => files.Resource == resource.Id)], cluster))], null));
    }

    private static IEnumerable<ResourceSnapshot> Resources(ClusterSnapshot cluster) =>
        cluster.Groups.SelectMany(static group => group.Resources)
            .Where(static resource => resource.Type == HaproxyEndpoints.Type);

    private static IEnumerable<HaproxyDifference> Of(
        ResourceSnapshot resource, ImmutableArray<FilesOfNode> files, ClusterSnapshot cluster)
    {
        if (files.IsEmpty) return [];
        var first = files.FirstOrDefault(other => ClientsComeTo(other.Node, cluster)) ?? files[0];
        var missing = resource.ConfigurationDrift is null ? []
            : cluster.Nodes.Select(static node => node.Name).Except(files.Select(static other => other.Node));
        return files.SelectMany(static other => other.Unread)
            .Concat(files.Where(other => other != first).SelectMany(other => other.ComparedWith(first)))
            .Concat(missing.Select(node => new HaproxyDifference
            {
                Resource = resource.Id, Node = node, Path = first.Path, ComparedWith = first.Node,
                Remark = $"{node} did not send its files. Check that ha-api is running there.",
            }));
    }

    private static bool ClientsComeTo(string node, ClusterSnapshot cluster) => cluster.Groups.Any(group =>
        group.ActiveOn.Contains(node) && group.Resources.Any(static resource => resource.Vip is not null));
}
