using System.Collections.Immutable;
using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Model.Safety;
using Ha.Core.Policy.Model;
using static Ha.Core.Tests.Engine.ScenarioCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>An operator confirms that a lost node is off, because no fence device can say so.</summary>
public sealed class ConfirmationScenarios
{
    private static readonly TimeSpan Long = TimeSpan.FromSeconds(60);

    [Fact]
    public void UnreachableNodeCannotBeFenced_FailoverFollowsAnOperatorsConfirmation()
    {
        var cluster = Lost();
        Assert.Empty(cluster.HoldersOf(Proxy));

        Confirm(cluster, generation: null);
        cluster.RunUntil(() => cluster["s2"].Runs(Proxy), Long);

        Assert.Contains(cluster["s2"].Events, one => one is
            { Kind: EventKind.FencingNeedsAttention, Severity: EventSeverity.Critical }
            && one.Is(nameof(FenceMessages.FenceConfirmedManually))
            && (one.Fact("actor"), one.Fact("node"), one.Fact("generation")) == ("anna", "s1", "101"));
    }

    [Fact]
    public void WrongGeneration_IsRejected()
    {
        var cluster = Lost();

        Confirm(cluster, generation: 99);

        AssertRejected(cluster, "s1", "101", "99");
        Assert.Empty(cluster.HoldersOf(Proxy));
    }

    [Fact]
    public void ReachableNode_CannotBeConfirmedOff()
    {
        var cluster = Running();

        Confirm(cluster, generation: null);

        AssertRejected(cluster, "s1", "heartbeats");
    }

    [Fact]
    public void NoGenerationNamed_IsRefused()
    {
        var cluster = Lost();

        cluster["s2"].Ask(Ask() with { Generation = null });

        Assert.Equal(RejectionCode.Malformed, cluster["s2"].LastAnswer!.Rejection!.Code);
    }

    [Fact]
    public void FencingIsNotConfigured_TheConfirmationIsRejected()
    {
        var cluster = new ScenarioCluster();
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s2"].Snapshot.View?.Members.Length == 2, Long);

        Confirm(cluster, generation: null);

        AssertRejected(cluster, "not configured");
    }

    [Fact]
    public void ConfirmedGenerationSendsHeartbeatsAgain_TheConfirmationIsRevoked()
    {
        var cluster = Running();
        cluster.FenceFate = (_, _) => FenceOutcome.Failed;
        cluster.CutBoth("s1", "s2");
        cluster.RunUntil(() => cluster["s2"].Snapshot.Nodes[0].State == NodeState.Dead, Long);
        Confirm(cluster, generation: null);
        Assert.Null(cluster["s2"].LastAnswer!.Rejection);

        cluster.HealAll();
        cluster.RunUntil(() => cluster["s2"].Events.Any(one => one.Kind == EventKind.FencingNeedsAttention
            && one.Is(nameof(FenceMessages.FenceConfirmationRevoked))), Long);
    }

    private static void AssertRejected(ScenarioCluster cluster, params string[] terms)
    {
        var rejection = cluster["s2"].LastAnswer!.Rejection!;
        Assert.Equal(RejectionCode.WrongBelief, rejection.Code);
        Assert.All(terms, term => Assert.Contains(term, rejection.Detail, StringComparison.Ordinal));
    }

    // Its machine is off, and its fence device does not answer.
    private static ScenarioCluster Lost()
    {
        var cluster = Running();
        cluster.FenceFate = (_, _) => FenceOutcome.Failed;
        cluster["s1"].PowerOff();
        cluster.RunUntil(() => cluster["s2"].Snapshot.Nodes[0].State == NodeState.Dead, Long);
        cluster.Run(TimeSpan.FromSeconds(20));
        return cluster;
    }

    private static ScenarioCluster Running()
    {
        var cluster = new ScenarioCluster { Reconfigure = Fenced };
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Runs(Proxy), Long);
        cluster.Run(TimeSpan.FromSeconds(1));
        return cluster;
    }

    private static void Confirm(ScenarioCluster cluster, uint? generation) => cluster["s2"].Ask(Ask() with
    {
        Generation = generation ?? (uint)cluster["s2"].Snapshot.Nodes[0].Generation,
    });

    private static OperatorCommand Ask() => new()
    {
        Id = Guid.NewGuid().ToString("N"), Kind = CommandKind.ConfirmOff, Node = "s1", Actor = "anna",
    };

    private static ActiveConfiguration Fenced(ActiveConfiguration configuration) => configuration with
    {
        Model = configuration.Model with
        {
            Options = configuration.Model.Options with
            {
                FencingEnabled = true, NoQuorumPolicy = NoQuorumPolicy.Ignore,
            },
        },
        Safety = new SafetySettings
        {
            WaitForAll = true,
            Devices =
            [
                new FenceDevice
                {
                    Id = "bmc", Agent = "fence_dummy", Timeout = TimeSpan.FromSeconds(5),
                    Plugs = configuration.Model.Nodes.ToImmutableSortedDictionary(node => node.Name, node => node.Name),
                },
            ],
        },
    };
}
