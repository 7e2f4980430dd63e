using Ha.Simulation.World;

namespace Ha.Simulation.Oracle;

/// <summary>A rule of the oracle: it reads the books of the cluster, and ends the run when it is broken.</summary>
public abstract class SafetyRule(ClusterRecords cluster)
{
    /// <summary>What happened to the cluster.</summary>
    protected ClusterRecords Cluster { get; } = cluster;

    /// <summary>The cluster as it was drawn.</summary>
    protected SimulationProfile Profile { get; } = cluster.Profile;

    /// <summary>Who could hear whom.</summary>
    protected Hearing Hearing { get; } = cluster.Hearing;

    /// <summary>Told what was reached.</summary>
    protected Coverage Coverage { get; } = cluster.Coverage;

    /// <summary>The resources of all groups.</summary>
    protected ImmutableArray<Place> Places { get; } = cluster.Places;

    /// <summary>The machines and their agents.</summary>
    protected ImmutableArray<NodeRecords> Nodes { get; } = cluster.Nodes;

    /// <summary>Name of a node.</summary>
    protected static string Name(int node) => SimulationProfile.NodeName(node);

    /// <summary>The rule is broken.</summary>
    protected static void Fail(string rule, long now, string text) => throw Broken(rule, now, text);

    /// <summary>The same, for where the compiler must know that nothing follows.</summary>
    protected static ViolationException Broken(string rule, long now, string text) =>
        new(new Violation(rule, now, text));
}
