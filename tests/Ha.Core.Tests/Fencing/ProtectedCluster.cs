using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using Ha.Core.Policy.Model;
using Ha.Core.Primitives;
using Ha.Core.Tests.ClusterConfiguration;
using Ha.Core.Tests.Engine;
using static Ha.Core.Tests.Engine.HaproxyCluster;

namespace Ha.Core.Tests.Fencing;

/// <summary>A pair with a witness, or three nodes: HAProxy on all, the timers of setup, and no failback.</summary>
internal static class ProtectedCluster
{
    public static ScenarioCluster Serving(int nodes, string owner)
    {
        var cluster = new ScenarioCluster(names: [.. Enumerable.Range(1, nodes).Select(static number => $"s{number}")])
        {
            Keepalive = Second / 2,
        };
        var document = Documents.Good(File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "examples", "warm.json")))
            with
            {
                Version = new ConfigurationVersion(2, 0),
                Options = new()
                {
                    Failback = false, NoQuorumPolicy = nodes > 2 ? NoQuorumPolicy.Stop : NoQuorumPolicy.Ignore,
                },
                Fencing = nodes > 2 ? null : new() { Witness = new() { Address = "w1", SharedKey = new('a', 64) } },
            };
        foreach (var name in cluster.Names)
            cluster[name].History = ConfigurationHistory.Empty.Adopt(document, "setup", cluster.Clock.Wall, "");
        cluster.Arbitrate(2 * Second);
        cluster.StartAll();
        cluster.Run(3 * Second);

        // A move would pin the address, and so hide a wrong placement.
        foreach (var kind in (CommandKind[])[CommandKind.Standby, CommandKind.Online])
        {
            foreach (var name in cluster.Names.TakeWhile(name => name != owner)) cluster[name].Ask(Ask(kind));
            cluster.Run(3 * Second);
        }

        Assert.Equal([owner], cluster.HoldersOf(Address));
        foreach (var name in cluster.Names) cluster[name].Operations.Clear();
        return cluster;
    }

    public static void Arbitrate(this ScenarioCluster cluster, TimeSpan lease)
    {
        var (holder, until) = ("", default(MonotonicTime));
        cluster.Arbiter = (node, wants) =>
        {
            if (node != holder && cluster.Now < until) return ArbiterGrant.Others;
            (holder, until) = (node, wants ? cluster.Now + lease : default);
            return wants ? ArbiterGrant.Mine : ArbiterGrant.Unknown;
        };
    }

    public static void StopWitness(this ScenarioCluster cluster) => cluster.ArbiterProblem = static _ => "timeout";

    public static void Isolate(this ScenarioCluster cluster, params string[] names)
    {
        foreach (var name in names)
        {
            foreach (var other in cluster.Names.Remove(name)) cluster.CutBoth(name, other);
        }

        cluster.ArbiterProblem = name => names.Contains(name) ? "timeout" : null;
    }

    public static void Reconnect(this ScenarioCluster cluster)
    {
        cluster.HealAll();
        cluster.ArbiterProblem = static _ => null;
    }

    /// <summary>Runs the cluster, and fails if the address ever has two owners.</summary>
    public static void RunSafely(this ScenarioCluster cluster, double seconds)
    {
        for (var end = cluster.Now + (seconds * Second); cluster.Now < end; cluster.Run(Second / 50))
            Assert.InRange(cluster.HoldersOf(Address).Count(), 0, 1);
    }

    public static IEnumerable<string> NodesThat(this ScenarioCluster cluster, OperationKind kind, string resource) =>
        cluster.Names.Where(name => cluster[name].Operations.Exists(done => done.Text == $"{kind} {resource}"));

    public static ClusterVerdict Health(this ScenarioNode node) => VerdictRules.Of(node.Snapshot, node.Clock.Wall);

    public static RejectionCode? Submit(this ScenarioNode node, OperatorCommand command)
    {
        node.Ask(command);
        return node.LastAnswer!.Rejection?.Code;
    }
}
