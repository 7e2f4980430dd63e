using static Ha.Core.Catalog.DuplicateNodeMessages;

namespace Ha.Core.Monitoring.Health;

/// <summary>Machines that use the name of a node, as the real nodes see them, and as such a machine sees itself.
/// </summary>
internal static class CopyProblems
{
    public static VerdictProblem? OfLocalMachine(ClusterSnapshot cluster) =>
        cluster.Nodes.FirstOrDefault(static node => node.IsRejected) is { Name: var name } local
            ? Problems.Unknown(name, HealthNodeRejected(name, local.Reason), RemedyRejectedNode(name)) : null;

    public static IEnumerable<VerdictProblem> OfOtherMachines(ClusterSnapshot cluster) =>
        from node in cluster.Nodes
        where node.CopyAddress is not null
        select Problems.Warning(
            node.Name, HealthNodeCopy(node.Name, node.CopyAddress!), RemedyRemoveCopy(node.Name, node.CopyAddress!))
            with { Topic = "copy" };
}
