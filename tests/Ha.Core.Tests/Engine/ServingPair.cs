using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using static Ha.Core.Tests.Engine.ScenarioCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>Two nodes of which one serves, as most stories begin.</summary>
internal static class ServingPair
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    /// <summary>It has just begun to serve.</summary>
    public static ScenarioCluster Running(AutoFailback failback = AutoFailback.On)
    {
        var cluster = new ScenarioCluster(failback);
        cluster.StartAll();
        cluster.RunUntil(() => Serves(cluster, "s1") && AtRest(cluster), Second);
        return cluster;
    }

    public static bool AtRest(ScenarioCluster cluster) => cluster.Names.All(name =>
        cluster[name].Snapshot is { Transition: null, Groups: [{ State: GroupState.Active }] });

    /// <summary>It has served for a while.</summary>
    public static ScenarioCluster Serving()
    {
        var cluster = new ScenarioCluster();
        cluster.StartAll();
        cluster.RunUntil(() => Serves(cluster, "s1"), 5 * Second);
        cluster.Run(2 * Second);
        return cluster;
    }

    /// <summary>Whether all of the group runs on this node, and on no other.</summary>
    public static bool Serves(ScenarioCluster cluster, string node) => cluster.HoldersOf(Group).SequenceEqual([node])
        && cluster.HoldersOf(Proxy).SequenceEqual([node]);

    /// <summary>What a node does that fails at one kind of operation.</summary>
    public static Func<RunOperation, OperationOutcome?> Failing(OperationKind kind) =>
        run => run.Kind == kind && run.Resource.Id == Proxy ? OperationOutcome.Failed : null;
}
