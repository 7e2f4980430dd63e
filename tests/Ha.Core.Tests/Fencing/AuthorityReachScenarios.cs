using System.Collections.Immutable;
using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Engine.Fencing;
using Ha.Core.Model.Safety;
using Ha.Core.Tests.Connectivity;
using Ha.Core.Tests.Engine;
using static Ha.Core.Tests.Engine.ScenarioCluster;

namespace Ha.Core.Tests.Fencing;

/// <summary>Each row of the authority table is what an engine comes to decide by: none is there for nobody.</summary>
public sealed class AuthorityReachScenarios
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    /// <summary>What leads to a row. s1 holds the group, s2 does not.</summary>
    private sealed record Way(string Row, Action<ScenarioCluster, PingRounds> Happens)
    {
        public Func<ActiveConfiguration, ActiveConfiguration> Configured { get; init; } = static one => one;

        public bool HasClone { get; init; }

        public ScenarioCluster? Cluster { get; init; }
    }

    private static readonly ImmutableArray<Way> Ways =
    [
        new("1", (cluster, _) =>
        {
            Cut(cluster);
            cluster.Run(2 * Second);
            cluster.HealAll();
        }),
        new("2", (cluster, _) => cluster["s1"].Stop()),
        new("3", (cluster, _) => cluster["s1"].PowerOff()) { Configured = Fenced },
        new("4", (cluster, _) =>
        {
            cluster["s1"].PowerOff();
            cluster["s2"].PowerOff();
            cluster["s2"].Start();
        }) { Configured = Fenced },
        new("lease", (cluster, _) =>
        {
            cluster["s1"].PowerOff();
            cluster.Arbiter = static (_, _) => ArbiterGrant.Others;
        }) { Cluster = Witnessed() },
        new("5", (cluster, _) => Cut(cluster, granted: "s2")) { Configured = Arbitrated },
        new("6", (cluster, _) => Cut(cluster, granted: "s1")) { Configured = Arbitrated },
        new("5 ceded", (cluster, pings) =>
        {
            cluster.Arbitrate(10 * Second);
            cluster.Run(5 * Second);
            Cut(cluster);
            pings.Lose("s1");
        }) { Configured = Arbitrated },
        new("6 ceded", (cluster, _) =>
        {
            cluster["s2"].KillAgent();
            cluster["s2"].HasCededGrant = true;
            Cut(cluster);
            cluster["s2"].Start();
        }) { Configured = Arbitrated },
        new("7 clones", (cluster, pings) =>
        {
            pings.Lose("s2");
            cluster["s1"].PowerOff();
        }) { Configured = Fenced, HasClone = true },
        new("7", (cluster, _) => Cut(cluster)) { Configured = Fenced },
        new("8", (cluster, pings) =>
        {
            cluster.FenceFate = static (_, _) => FenceOutcome.TimedOut;
            pings.Lose("s2");
            cluster.Run(3 * Second);
            Cut(cluster);
        }) { Configured = Fenced },
        new("9", (cluster, _) => cluster["s1"].PowerOff()) { Configured = Fenced },
        new("10", (cluster, _) =>
        {
            cluster.FenceFate = static (_, _) => FenceOutcome.Failed;
            Cut(cluster);
        }) { Configured = Fenced },
        new("11", (cluster, _) =>
        {
            cluster.FenceFate = static (_, _) => FenceOutcome.Failed;
            cluster["s1"].PowerOff();
        }) { Configured = Fenced },
        new("12", (cluster, _) => Cut(cluster, granted: "s1")) { Configured = Arbitrated },
        new("13", (cluster, _) => Die(cluster)) { Configured = Arbitrated },
        new("14", (cluster, _) => Die(cluster))
        {
            Configured = static one => Arbitrated(one) with
            {
                Safety = Arbitrated(one).Safety with { Watchdog = null },
            },
        },
        new("15", (cluster, _) => Cut(cluster)) { Configured = Arbitrated },
        new("16", (cluster, _) => Cut(cluster)) { Configured = Arbitrated },
        new("17 veto", (cluster, pings) => CutOff("s1", cluster, pings)) { Configured = Veto },
        new("17", (cluster, pings) => CutOff("s1", cluster, pings)),
        new("17 unreached", (cluster, _) =>
        {
            Cut(cluster);
            cluster["s1"].Observes(new(HaproxyCluster.Address, "s1", Sight.Failed, Sight.Blind),
                new(HaproxyCluster.Address, "s2", Sight.Served, Sight.Served));
        }) { HasClone = true },
        new("18 served", (cluster, _) =>
        {
            cluster["s1"].ServesWithoutHeartbeats = true;
            Cut(cluster);
        }) { HasClone = true },
        new("18 veto", (cluster, pings) => CutOff("s2", cluster, pings)) { Configured = Veto },
        new("19", (cluster, _) => Cut(cluster)),
        new("20", (cluster, _) => Cut(cluster)),
    ];

    public static TheoryData<string> Rows => new(AuthorityTable.Rows.Select(row => row.Id));

    [Theory]
    [MemberData(nameof(Rows))]
    public void Row_IsReached(string row)
    {
        var way = Ways.Single(one => one.Row == row);
        var cluster = way.Cluster ?? new(AutoFailback.Off) { Reconfigure = way.Configured, PingNodes = ["gateway"] };
        if (way.HasClone) cluster["s1"].History = cluster["s2"].History = HaproxyCluster.Warm()["s1"].History;
        var pings = new PingRounds(cluster);
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Runs(Proxy), 5 * Second);
        cluster.Run(3 * Second);

        way.Happens(cluster, pings);

        cluster.RunUntil(() => cluster.Names.Any(name => cluster[name].Events.Any(one =>
            one.Kind == EventKind.AuthorityDecided
                && one.Data.GetValueOrDefault("row") == row)), 120 * Second);
    }

    private static ScenarioCluster Witnessed()
    {
        var cluster = EarlyPair.New(EarlyPair.Document with
        {
            Fencing = new() { Witness = new() { Address = "w1", SharedKey = new('a', 64) } },
        });
        cluster.Voter = new(cluster.Now);
        cluster.Arbitrate(EarlyPair.Deadtime);
        return cluster;
    }

    private static void Cut(ScenarioCluster cluster, string granted = "")
    {
        if (granted.Length > 0)
            cluster.Arbiter = (name, _) => name == granted ? ArbiterGrant.Mine : ArbiterGrant.Others;
        cluster.CutBoth("s1", "s2");
    }

    private static void Die(ScenarioCluster cluster)
    {
        cluster.Arbiter = static (_, wanted) => wanted ? ArbiterGrant.Mine : ArbiterGrant.Unknown;
        cluster["s1"].PowerOff();
    }

    private static void CutOff(string node, ScenarioCluster cluster, PingRounds pings)
    {
        Cut(cluster);
        pings.Lose(node);
    }

    private static ActiveConfiguration Veto(ActiveConfiguration configuration) => configuration with
    {
        Safety = new SafetySettings { Unprotected = UnprotectedTakeover.Veto },
    };

    private static ActiveConfiguration Arbitrated(ActiveConfiguration configuration) =>
        SafetyScenarios.Arbitrated(configuration);

    private static ActiveConfiguration Fenced(ActiveConfiguration configuration) =>
        SafetyScenarios.Fenced(configuration);
}
