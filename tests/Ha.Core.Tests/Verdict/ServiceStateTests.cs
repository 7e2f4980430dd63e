using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using static Ha.Core.Contracts.ServiceState;
using static Ha.Core.Tests.Verdict.ExampleSnapshot;

namespace Ha.Core.Tests.Verdict;

/// <summary>Each service has its own state. Shop and blog share port 80; db has a port of its own.</summary>
public sealed class ServiceStateTests
{
    private static readonly ServiceProbe Http = new("s2", Web, "s1", Vip, 80, null)
    {
        Protocol = "http", IsGenerated = true,
    };

    private static readonly ServiceProbe Database = Http with { Port = 5432, Protocol = "tcp" };
    private static readonly EmptyBackend EmptyShop = new("s1", "haproxy", "ha.shop") { IsPartial = true };

    private static readonly ClusterSnapshot Healthy = Cluster() with
    {
        Services = [Service("shop", 80), Service("blog", 80), Service("db", 5432)], ServiceProbes = [Http, Database],
    };

    [Fact]
    public void AllServersOfOneServiceAreDown_OnlyThatServiceIsDown_AndTheStandbyStaysReady()
    {
        var cluster = Healthy with { EmptyBackends = [EmptyShop, EmptyShop with { Node = "s2" }] };

        AssertStates([Down, Online, Online], cluster);
        var problem = Assert.Single(Of(cluster).Problems);
        Assert.Equal((VerdictLevel.Down, "shop", null), (problem.Level, problem.Service, problem.Group));
    }

    [Fact]
    public void OnlyTheStandbyReachesNoServer_AllServicesAreOnline_AndItIsNotReady()
    {
        var cluster = Healthy with { EmptyBackends = [EmptyShop with { Node = "s2" }] };

        AssertStates([Online, Online, Online], cluster);
        Assert.NotNull(Assert.Single(FailoverCandidates.Of(cluster, cluster.Groups[0])).Obstacle);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void OneOfTwoServersIsDownOrHasNoAddress_TheServiceIsDegraded(bool isUnresolved)
    {
        var cluster = Healthy with
        {
            DownServers = [new("s1", "haproxy", "ha.blog", "web1") { IsUnresolved = isUnresolved }],
        };

        AssertStates([Online, Degraded, Online], cluster);
        AssertProblem(
            ClusterHealthMessages.HealthServersDown("ha.blog", "blog", ["web1"], 1, isUnresolved ? "web1" : null),
            Assert.Single(Of(cluster).Problems));
    }

    [Fact]
    public void OnePortIsBlocked_OnlyItsServicesAreDown()
    {
        var cluster = Healthy with { ServiceProbes = [Http with { Problem = "refused" }, Database] };

        AssertStates([Down, Down, Online], cluster);
        Assert.Null(Assert.Single(Of(cluster).Problems).Group);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("timeout")]
    public void TimelineHasAnOutageOfTheAddress_AllServicesAreDown_WithOneProblem(string? problem)
    {
        var probe = Http with { Problem = problem, IsSilent = problem is not null };
        var cluster = Healthy with { ServiceProbes = [probe, Database] };
        AssertStates([.. Enumerable.Repeat(problem is null ? Online : Unknown, 3)], cluster);

        cluster = cluster with { Outages = [new(Web, Now.AddSeconds(-2), To: null) { Addresses = [Vip] }] };

        AssertStates([Down, Down, Down], cluster);
        Assert.Equal(VerdictLevel.Down, Assert.Single(Of(cluster).Problems).Level);
    }

    [Theory]
    [InlineData("s1", Unknown)]
    [InlineData("s2", Online)]
    public void NothingHasSucceededSinceAServiceWasDown_ItIsUnknownOnThatNode(string node, ServiceState shop) =>
        AssertStates([shop, Online, Online], Healthy with { UnprovenBackends = [EmptyShop with { Node = node }] });

    [Fact]
    public void FirstCertificateIsAwaited_ItsServicesAreDegraded_AndHealthIsAPlannedWarning()
    {
        var cluster = Healthy with
        {
            ServiceFindings = [new("s1", "haproxy", ServiceFinding.CertificatePending, "", "") { Services = ["blog"] }],
        };

        AssertStates([Online, Degraded, Online], cluster);
        Assert.True(Of(cluster).Problems is [{ Level: VerdictLevel.Warning, IsPlanned: true }]);
    }

    [Fact]
    public void CertificateIsRejected_ItsServicesAreDown() => AssertStates([Down, Down, Online], Healthy with
    {
        ServiceFindings =
            [new("s1", "haproxy", ServiceFinding.CertificateRejected, "expired", "") { Services = ["shop", "blog"] }],
    });

    [Theory]
    [InlineData("s1", VerdictLevel.Down)]
    [InlineData("s2", VerdictLevel.Warning)]
    public void CertificateOfTheUsersOwnFilesHasExpired_IsCriticalOnTheActiveNode(string node, VerdictLevel level) =>
        Assert.Equal(level, Of(Healthy with
        {
            ServiceFindings = [new(node, "haproxy", ServiceFinding.CertificateExpiry, "", "") { HasExpired = true }],
        }).Level);

    [Fact]
    public void FindingOfAKindThatOnlyAnotherReleaseReports_IsAWarning()
    {
        var problem = Assert.Single(
            Of(Healthy with { ServiceFindings = [new("s2", "services", "earlierDefaults", "", "")] }).Problems);

        Assert.Equal((VerdictLevel.Warning, "earlierDefaults"), (problem.Level, problem.RemedyCode));
    }

    [Fact]
    public void LoneNodeHasLostItsConfiguration_IsCritical() => Assert.Equal(VerdictLevel.Down, Of(Healthy with
    {
        Groups = [], Services = [], View = Healthy.View! with { Members = ["s1"] },
        ServiceFindings = [new("s1", "s1", ServiceFinding.ConfigurationLost, "", "")],
    }).Level);

    [Fact]
    public void ServiceInMaintenanceHasNoServer_IsNoProblem()
    {
        var cluster = Healthy with
        {
            Services = [Service("shop", 80) with { IsInMaintenance = true }], EmptyBackends = [EmptyShop],
            DownServers = [new("s1", "haproxy", "ha.shop", "a")],
        };

        AssertStates([Maintenance], cluster);
        Assert.Empty(Of(cluster).Problems);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    public void ServiceIsRemoved_ItsClosedPortAndEmptyBackendAreNoProblem_AlsoIfItWasTheLast(int remaining) =>
        Assert.Empty(Of(Healthy with
        {
            Services = Healthy.Services[..remaining], ServiceProbes = [Database with { Problem = "refused" }],
            EmptyBackends = [EmptyShop with { Backend = "ha.db" }],
        }).Problems);

    [Theory]
    [InlineData(5432, Online)]
    [InlineData(80, Down)]
    public void ChangeClosesAPort_OnlyThatPortMayFail(int closing, ServiceState database) =>
        AssertStates([Online, Online, database], Healthy with
        {
            ServiceProbes = [Http, Database with { Problem = "refused" }],
            Operations =
            [
                new()
                {
                    Id = "1", Kind = CommandKind.Configure, State = CommandState.Queued, RequestedAt = Now, Title = "",
                    Actor = "", Reason = "", Detail = "", Steps = [], ClosingPorts = Service("old", closing).Listen,
                },
            ],
        });

    [Fact]
    public void NodeCannotReportAllFailures_TheOtherServicesAreUnknown() => AssertStates([Down, Unknown, Unknown],
        Healthy with { EmptyBackends = [EmptyShop], IncompleteReports = [EmptyShop.Node] });

    [Fact]
    public void ThousandServicesFail_EachIsDown_AndTheOthersAreOnline()
    {
        var failed = Enumerable.Range(0, 1000).Select(number => Healthy.Services[0] with { Id = $"site{number}" });

        AssertStates([Online, Online, Online, .. failed.Select(static _ => Down)], Healthy with
        {
            Services = [.. Healthy.Services, .. failed],
            EmptyBackends = [.. failed.Select(static service => EmptyShop with { Backend = $"ha.{service.Id}" })],
        });
    }

    [Fact]
    public void StateIsStale_AllServicesAreUnknown() =>
        AssertStates([Unknown, Unknown, Unknown], Healthy with { TakenAt = Now.AddMinutes(-1) });

    [Fact]
    public void ConntrackTableIsFullAndProbesFail_TheNodeIsBlamedAndNotTheServers()
    {
        var problem = Assert.Single(Of(Healthy with
        {
            ServiceProbes = [Http with { Problem = "timeout" }, Database], EmptyBackends = [EmptyShop],
            ServiceFindings = [new("s1", "s1", ServiceFinding.ConntrackFull, "full", "")],
        }).Problems);

        Assert.Equal((VerdictLevel.Down, "full"), (problem.Level, problem.Sentence));
    }

    [Theory]
    [InlineData(null, VerdictLevel.Warning)]
    [InlineData("timeout", VerdictLevel.Down)]
    public void ActiveAgentStopsInMaintenanceMode_TheProbesDecide(string? problem, VerdictLevel level)
    {
        var group = Healthy.Groups[0];
        Assert.Equal(level, Of(Healthy with
        {
            Maintenance = true, Groups = [group with { State = GroupState.Stopped, ActiveOn = [] }],
            ServiceProbes = [Http with { On = null, Problem = problem }],
        }).Level);
    }

    private static ServiceSnapshot Service(string id, int port) => new(id, "haproxy", [new(Vip, port, Web)], 2);

    private static ClusterVerdict Of(ClusterSnapshot cluster) => VerdictRules.Of(cluster, Now);

    private static void AssertStates(ServiceState[] expected, ClusterSnapshot cluster) =>
        Assert.Equal(expected, Of(cluster).Services.Select(static service => service.State));
}
