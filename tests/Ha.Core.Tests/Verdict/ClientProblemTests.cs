using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using static Ha.Core.Catalog.ClusterHealthMessages;
using static Ha.Core.Tests.Verdict.ExampleSnapshot;

namespace Ha.Core.Tests.Verdict;

/// <summary>Cluster health follows what clients experience.</summary>
public sealed class ClientProblemTests
{
    private static readonly ServiceProbe Http = new("s2", Web, "s1", Vip, 80, null);
    private static readonly ServiceProbe RefusedTls = Http with { Port = 443, Problem = "refused" };

    [Fact]
    public void OneOfSeveralPortsFails_IsCritical() => AssertOnly(VerdictLevel.Down,
        HealthServiceProbeFailed(Vip, ["s1"], "refused"), Cluster() with { ServiceProbes = [Http, RefusedTls] });

    [Fact]
    public void PortThatAFirewallHidesFromThePeer_IsNoProblem() => Assert.Empty(
        Of(Cluster() with { ServiceProbes = [Http, RefusedTls with { IsNeverReached = true }] }).Problems);

    [Fact]
    public void PortFailsOnlyForOneOfTwoProbingNodes_IsNoProblem() => Assert.Empty(
        Of(Cluster() with { ServiceProbes = [RefusedTls, RefusedTls with { From = "s3", Problem = null }] }).Problems);

    [Fact]
    public void PortRespondsLocallyButNotToThePeer_IsCritical() => Assert.Equal(VerdictLevel.Down,
        Of(Cluster() with { ServiceProbes = [RefusedTls, RefusedTls with { From = "s1", Problem = null }] }).Level);

    [Theory]
    [InlineData(null, VerdictLevel.Well)]
    [InlineData("refused", VerdictLevel.Warning)]
    public void HolderAnswersClientsButNotThePeer_IsNotCritical(string? locally, VerdictLevel level) =>
        Assert.Equal(level, Of(Cluster() with
        {
            ServiceProbes = [RefusedTls, RefusedTls with { From = "s1", Problem = locally, HasClients = true }],
        }).Level);

    [Fact]
    public void PortAcceptsThePeer_ButTheHoldersRequestGetsNoResponse_IsCritical() => AssertOnly(VerdictLevel.Down,
        HealthServiceProbeFailed(Vip, ["s1"], "silent"), Cluster() with
        {
            ServiceProbes = [Http, Http with { From = "s1", Protocol = "http", Problem = "silent", IsSilent = true }],
        });

    [Fact]
    public void StandbyWouldRefuseAPort_IsNotReady() => AssertOnly(VerdictLevel.Warning,
        HealthNodeNotReady("s2", FailoverCandidateMessages.CandidatePortFailing("s2", ["443"], "refused")),
        Cluster() with { ServiceProbes = [Http, RefusedTls with { On = "s2", IsStandby = true }] });

    [Fact]
    public void BothNodesReportADuplicateAddress_IsOneCriticalProblem() => AssertOnly(VerdictLevel.Down,
        HealthAddressDuplicate(Vip, ["s1", "s2"]),
        Cluster() with { Duplicates = [new("s2", Web, Vip, "02:01", "s1"), new("s1", Web, Vip, "02:02", "s2")] });

    [Fact]
    public void ServersAreDown_OnlyThoseOfTheActiveNodeAreAWarning() => AssertOnly(VerdictLevel.Warning,
        HealthServersDown("app", service: null, ["app1"], 1, unresolved: null),
        Cluster() with { DownServers = [new("s1", "haproxy", "app", "app1"), new("s2", "haproxy", "app", "app2")] });

    [Fact]
    public void IsolatedNode_IsCritical() => AssertOnly(VerdictLevel.Down, HealthNodeIsolated("s1", null),
        Cluster() with { Nodes = [Node("s1") with { Loss = NodeLoss.Isolated }, Node("s2")] });

    [Theory]
    [InlineData(1, VerdictLevel.Down)]
    [InlineData(2, VerdictLevel.Well)]
    public void GatewayIsLost_IsCriticalOnlyWithoutPeers(int members, VerdictLevel level) => Assert.Equal(level,
        Of(Cluster() with
        {
            View = new("1.0", "s1", [.. Cluster().View!.Members.Take(members)]), GatewayLoss = new("192.168.1.2", Now),
        }).Level);

    [Fact]
    public void DeliveryFailsOnAnyNode_IsAWarning() => AssertOnly(VerdictLevel.Warning, HealthAlertsFailing(["chat"]),
        Cluster() with { AlertSenders = [Sender("s1"), Sender("s2") with { Failing = ["chat"] }] });

    [Theory]
    [InlineData(1, false, VerdictLevel.Warning)]
    [InlineData(1, true, VerdictLevel.Well)]
    [InlineData(0, false, VerdictLevel.Well)]
    public void ApiIsStopped_IsAWarningIfReceiversHaveNoOtherSender(int receivers, bool other, VerdictLevel level) =>
        Assert.Equal(level, Of(Cluster() with
        {
            AlertSenders = [new("s1", receivers, []), new("s2", receivers, []) { IsRunning = other }],
        }).Level);

    [Theory]
    [InlineData(false, VerdictLevel.Warning)]
    [InlineData(true, VerdictLevel.Down)]
    public void ServiceIsStarting_BecomesCriticalWhenClientsHaveWaited(bool hasOutage, VerdictLevel level)
    {
        var group = Cluster().Groups[0];
        var starting = group.Resources[1] with { Nodes = [new("s1", ResourceState.Starting, "")] };
        group = group with { State = GroupState.Moving, Resources = [group.Resources[0], starting] };

        Assert.Equal(level,
            Of(Cluster() with { Groups = [group], Outages = hasOutage ? [new(Web, Now, To: null)] : [] }).Level);
    }

    [Fact]
    public void Problem_KeepsItsIdWhenItsTextChanges_AndGetsItsStartFromTheSnapshot()
    {
        var id = Of(Cluster() with { ServiceProbes = [RefusedTls] }).Problems[0].Id!;

        var problem = Assert.Single(Of(Cluster() with
        {
            ServiceProbes = [RefusedTls with { Problem = "timeout" }], ProblemStarts = [new(id, Now, "i1")],
        }).Problems);

        Assert.Equal((Now, "i1"), (problem.Since, problem.Incident));
    }

    private static AlertSender Sender(string node) => new(node, 1, []) { IsRunning = true };

    private static ClusterVerdict Of(ClusterSnapshot cluster) => VerdictRules.Of(cluster, Now);

    private static void AssertOnly(VerdictLevel level, Message expected, ClusterSnapshot cluster)
    {
        var verdict = Of(cluster);
        AssertProblem(expected, Assert.Single(verdict.Problems));
        Assert.Equal(level, verdict.Level);
    }
}
