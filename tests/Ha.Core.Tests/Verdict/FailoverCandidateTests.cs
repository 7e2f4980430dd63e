using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using static Ha.Core.Catalog.ClusterHealthMessages;
using static Ha.Core.Catalog.FailoverCandidateMessages;
using static Ha.Core.Tests.Verdict.ExampleSnapshot;

namespace Ha.Core.Tests.Verdict;

/// <summary>The service runs: could another node take over?</summary>
public sealed class FailoverCandidateTests
{
    [Fact]
    public void ActiveServiceAndReadyPeer_AreHealthy()
    {
        var verdict = VerdictRules.Of(Cluster(), Now);

        Assert.Equal(VerdictLevel.Well, verdict.Level);
        Assert.Equal(HealthOk(ActiveOnS1(), ["s2"]).Text, verdict.Sentence);
        Assert.Empty(verdict.Problems);
    }

    [Fact]
    public void DeadNodeWithoutAConfirmation_IsUnreachable()
    {
        var verdict = VerdictRules.Of(Cluster() with { Nodes = [Node("s1"), Node("s2", NodeState.Dead)] }, Now);

        Assert.Equal(VerdictLevel.Warning, verdict.Level);
        AssertNoFailover(CandidateUnreachable("s2"), verdict);
    }

    [Fact]
    public void InvalidHaproxyConfiguration_PreventsFailover()
    {
        var problem = HaproxyFileMessages.HaproxyValidationFailed("/etc/haproxy/haproxy.cfg",
            "parsing [/etc/haproxy/haproxy.cfg:24] : unknown keyword 'bnd' in 'frontend' section");
        var broken = new ServiceConfiguration("haproxy", "", problem.Text);
        var verdict = VerdictRules.Of(Cluster(onS2: new ResourceOnNode("s2", ResourceState.Stopped, "")
        {
            Configuration = broken,
        }), Now);

        AssertNoFailover(CandidateConfigurationInvalid(
            "s2", "HAProxy", "line 24 of /etc/haproxy/haproxy.cfg: unknown keyword 'bnd' in 'frontend' section"),
            verdict);
        Assert.Equal((VerdictAction.TryAgain, Web), (verdict.Problems[0].Action, verdict.Problems[0].Target));
    }

    [Fact]
    public void InvalidConfigurationOnActiveNode_IsReportedBeforeARestart()
    {
        var cluster = Cluster();
        var haproxy = cluster.Groups[0].Resources[1];
        var verdict = VerdictRules.Of(cluster with
        {
            Groups =
            [
                cluster.Groups[0] with
                {
                    Resources =
                    [
                        haproxy with
                        {
                            Nodes =
                            [
                                haproxy.Nodes[0] with { Configuration = new("haproxy", "", "there is no such file") },
                                haproxy.Nodes[1],
                            ],
                        },
                    ],
                },
            ],
        }, Now);

        Assert.Equal(VerdictLevel.Warning, verdict.Level);
        var problem = HealthRestartWouldFail("HAProxy", "s1", "there is no such file");
        AssertProblem(problem, verdict.Problems[0]);
        Assert.EndsWith(problem.Text, verdict.Sentence, StringComparison.Ordinal);
    }

    [Fact]
    public void PartitionedNode_IsUnreachableAndReportedOnce()
    {
        var unreachable = Node("s2", NodeState.Dead) with { MayStillServe = true };
        var verdict = VerdictRules.Of(Cluster() with { Nodes = [Node("s1"), unreachable] }, Now);

        AssertNoFailover(CandidateUnreachable("s2"), verdict);
    }

    [Fact]
    public void NodeConfirmedOff_IsFenced()
    {
        var fenced = Node("s2", NodeState.Dead) with { Loss = NodeLoss.Dead };

        AssertNoFailover(CandidateFenced("s2"), VerdictRules.Of(Cluster() with { Nodes = [Node("s1"), fenced] }, Now));
        Assert.Equal("fenced", NodeStates.Name(fenced));
        Assert.Equal("unreachable", NodeStates.Name(fenced with { MayStillServe = true }));
    }

    [Fact]
    public void NodeWhoseNameEndsAnotherName_IsReportedSeparately()
    {
        var verdict = VerdictRules.Of(Cluster() with
        {
            Nodes = [Node("s1"), Node("s2"), Node("ws3", NodeState.Dead), Node("s3", NodeState.Dead)],
        }, Now);

        Assert.Equal(["ws3", "s3"], verdict.Problems.Select(static problem => problem.Subject));
    }

    [Fact]
    public void OneOfThreeNodesIsUnreachable_IsAWarningAlthoughFailoverIsPossible()
    {
        var verdict = VerdictRules.Of(Cluster() with
        {
            Nodes = [Node("s1"), Node("s2"), Node("s3", NodeState.Dead)],
        }, Now);

        Assert.Equal("s3", Assert.Single(verdict.Problems).Subject);
        AssertProblem(CandidateUnreachable("s3"), verdict.Problems[0]);
    }

    [Fact]
    public void EmptyBackendOnPassiveNode_OnlyPreventsFailover()
    {
        var verdict = VerdictRules.Of(
            Cluster() with { EmptyBackends = [new EmptyBackend("s2", "haproxy", "web")] }, Now);

        AssertNoFailover(CandidateBackendEmpty("s2", "haproxy", "web"), verdict);
    }

    [Fact]
    public void FailedCheckOnPassiveNode_OnlyPreventsFailover()
    {
        var verdict = VerdictRules.Of(Cluster() with
        {
            Checks = [Check("gateway", CheckState.Healthy, CheckState.Flapping, "")],
        }, Now);

        AssertNoFailover(CandidateCheckFailing("s2", "gateway"), verdict);
    }

    [Fact]
    public void HaproxyRunsOnBothNodes_OnlyTheVirtualIpFailsOver()
    {
        var cluster = Cluster();
        var warm = cluster.Groups[0] with { Id = "haproxy", ActiveOn = ["s1", "s2"], Resources = [] };
        var verdict = VerdictRules.Of(cluster with { Groups = [warm, cluster.Groups[0]] }, Now);

        Assert.Equal(HealthOk(ActiveOnS1(), ["s2"]).Text, verdict.Sentence);
    }

    private static void AssertNoFailover(Message obstacle, ClusterVerdict verdict)
    {
        var problem = HealthNoFailover([obstacle]);
        AssertProblem(problem, Assert.Single(verdict.Problems));
        Assert.Equal(HealthWarning(ActiveOnS1(), problem.Text).Text, verdict.Sentence);
    }
}
