using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;
using Ha.Core.Tests.ClusterConfiguration;

namespace Ha.Core.Tests.Engine;

/// <summary>
/// The reference cluster with this product's own HAProxy, as the examples of packaging/ configure it.
/// </summary>
internal static class HaproxyCluster
{
    public const string Address = "address";
    public const string Haproxy = "haproxy";
    public const string Haproxies = "haproxies";

    public static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    public static readonly TimeSpan Long = TimeSpan.FromSeconds(30);

    /// <summary>HAProxy on both nodes, the address on one.</summary>
    /// <param name="onFail">What follows the failure of an operation.</param>
    public static ScenarioCluster Warm(FailurePolicy onFail = FailurePolicy.Restart) => Started("warm.json", onFail);

    /// <summary>The same with a document that was changed.</summary>
    public static ScenarioCluster Warm(Func<ConfigurationDocument, ConfigurationDocument> change) =>
        Started("warm.json", change: change);

    /// <summary>The same, where a command for servers runs until the test reports its end.</summary>
    public static ScenarioCluster ObservingServers() => Started("warm.json", observesServers: true);

    /// <summary>Both move together.</summary>
    public static ScenarioCluster Cold() => Started("cold.json");

    /// <summary>Whether nothing is left to be done.</summary>
    public static bool IsAtRest(this ScenarioCluster cluster) => cluster["s1"].Snapshot.Transition is null
        && cluster["s2"].Snapshot.Transition is null;

    /// <summary>Monitors of HAProxy on a node find it dead from now on.</summary>
    public static void BreakHaproxy(this ScenarioNode node) =>
        node.Fate = run => run.Resource.Id == Haproxy && run.Kind is OperationKind.Monitor or OperationKind.Start
            ? OperationOutcome.Failed : null;

    public static OperatorCommand Ask(CommandKind kind) =>
        new() { Id = Guid.NewGuid().ToString("N"), Kind = kind, Actor = "anna", Reason = "tried out" };

    private static ScenarioCluster Started(string example, FailurePolicy onFail = FailurePolicy.Restart,
        Func<ConfigurationDocument, ConfigurationDocument>? change = null, bool observesServers = false)
    {
        var cluster = new ScenarioCluster { ObservesServers = observesServers };
        var document = Documents.Good(File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "examples", example)))
            with
            {
                Version = new ConfigurationVersion(2, 0), OperationDefaults = new OperationDefaults { OnFail = onFail },
            };
        document = change?.Invoke(document) ?? document;
        foreach (var name in cluster.Names)
            cluster[name].History = ConfigurationHistory.Empty.Adopt(document, "setup", cluster.Clock.Wall, "");
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Runs(Address) && cluster["s1"].Runs(Haproxy), Long);
        cluster.RunUntil(cluster.IsAtRest, Long);
        cluster.Run(2 * Second);
        return cluster;
    }
}
