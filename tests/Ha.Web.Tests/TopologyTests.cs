using Ha.Core.Monitoring.Health;
using Ha.Web.Model;
using static Ha.Web.Tests.SampleCluster;

namespace Ha.Web.Tests;

/// <summary>The cards and wires of the overview's topology.</summary>
public sealed class TopologyTests
{
    private const string Vip = "group:192.168.1.100";

    private static readonly ImmutableArray<ServiceStatus> One = SampleTopology.Services(1);
    private static readonly ClusterSnapshot Warm = SampleTopology.Cluster(Then);

    [Theory]
    [InlineData("s1")]
    [InlineData("s2")]
    public void Traffic_PassesOnlyTheOwnerAlthoughHaproxyRunsEverywhere(string owner)
    {
        var topology = Of(SampleTopology.Cluster(Then, owner: owner), One, Both(One));

        Assert.Equal([(Vip, $"node:{owner}"), ($"node:{owner}", "service:service-1")], Wires(topology));
        Assert.Single(Wires(topology, WireKind.Standby));
        Assert.Equal("192.168.1.100", Assert.Single(topology.Groups).Group.Id);
    }

    [Fact]
    public void MovingAddress_PointsAtItsTargetAndCarriesNoTraffic()
    {
        var moving = Warm.Groups[1] with { State = GroupState.Moving, ActiveOn = [], PlacedOn = "s2" };

        var topology = Of(Warm with { Groups = [Warm.Groups[0], moving] }, One, Both(One));

        Assert.Equal([(Vip, "node:s2")], Wires(topology, WireKind.Moving));
        Assert.Empty(Wires(topology));
    }

    [Fact]
    public void Partition_WiresTheAddressToBothOwnersInRed() => Assert.Equal(
        [("node:s1", WireKind.Active, "tone-bad"), ("node:s2", WireKind.Active, "tone-bad")],
        Of(SampleTopology.Partition(Then), One, Both(One)).Wires().Where(wire => wire.From == Vip)
            .Select(wire => (wire.To, wire.Kind, wire.ToneClass)));

    [Fact]
    public void Maintenance_ShowsNoHealthyWire() =>
        Assert.All(Of(InMaintenance(Then), [], []).Wires(), wire => Assert.Equal("tone-neutral", wire.ToneClass));

    [Fact]
    public void ClusterWithoutBuiltinHaproxy_LeadsToItsResources() =>
        Assert.Equal(("node:s1", "resource:haproxy"), Wires(Of(AtRest(), [], []))[^1]);

    [Fact]
    public void GroupsWithoutAddress_FollowTheAddressesAndAFailedCloneComesFirst()
    {
        var onS2 = Group("s2", Then);
        var jobs = onS2 with { Id = "jobs", Resources = [onS2.Resources[1] with { Id = "j" }] };
        var failed = Warm.Groups[0] with { State = GroupState.Failed };

        var topology = Of(Warm with { Groups = [jobs, Warm.Groups[1], failed] }, [], []);

        Assert.Equal(["haproxy-clone", "192.168.1.100", "jobs"], topology.Groups.Select(status => status.Group.Id));
        Assert.Contains(("node:s2", "resource:j"), Wires(topology));
        Assert.False(topology.IsServing(Warm.Nodes[1]));
    }

    [Fact]
    public void FiftyServices_TheFailedOneKeepsItsRowAndTheRestShareOneWire()
    {
        var services = SampleTopology.Services(50);

        var topology = Of(Warm, services, [SampleTopology.Haproxy("s1", services, down: "service-42")]);

        Assert.Equal(("service-42", Tone.Bad), (topology.Services[0].Name, topology.Services[0].Appearance.Tone));
        Assert.Equal((4, 46), (topology.Services.Count, topology.MoreServices.Count));
        Assert.Single(Wires(topology), wire => wire.To == ClusterTopology.MoreAnchor);
    }

    [Fact]
    public void SingleHandWrittenFrontend_IsJoinedWithItsBackend()
    {
        var status = SampleHaproxy.On("s1");
        var stopped = status with { Frontends = [status.Frontends[0] with { Status = "STOP" }] };

        var service = Assert.Single(Of(Warm, [], [status]).Services);

        Assert.Equal(("backend:haproxy/app", Tone.Good), (service.Subject?.Id, service.Appearance.Tone));
        Assert.Contains("www", service.Detail, StringComparison.Ordinal);
        Assert.Equal(Tone.Bad, Assert.Single(Of(Warm, [], [stopped]).Services).Appearance.Tone);
    }

    [Fact]
    public void SeveralHandWrittenFrontends_HaveTheirOwnRowsExceptAListenSection()
    {
        var status = SampleHaproxy.On("s1");
        status = status with
        {
            Frontends = [.. new[] { "www", "admin", "db" }.Select(name => status.Frontends[0] with { Name = name })],
            Backends = [.. status.Backends, status.Backends[0] with { Name = "db" }],
        };

        Assert.Equal(["frontend:haproxy/www", "frontend:haproxy/admin", "backend:haproxy/app", "backend:haproxy/db"],
            Of(Warm, [], [status]).Services.Select(ClusterTopology.Anchor));
    }

    [Fact]
    public void OwnerDoesNotReport_TheStandbysServersAreNotShownAsItsOwn() => Assert.All(
        Of(Warm, One, [SampleHaproxy.On("s2")]).Services,
        service => Assert.Equal((Tone.Unknown, null), (service.Appearance.Tone, service.Backend)));

    [Fact]
    public void ListOfServicesIsUnavailable_TheirBackendsStillAppear() =>
        Assert.Equal(["service:service-1"], Of(Warm, [], Both(One)).Services.Select(ClusterTopology.Anchor));

    private static ImmutableArray<HaproxyStatus> Both(ImmutableArray<ServiceStatus> services) =>
        [SampleTopology.Haproxy("s1", services), SampleTopology.Haproxy("s2", services)];

    private static ClusterTopology Of(
        ClusterSnapshot cluster, ImmutableArray<ServiceStatus> services, ImmutableArray<HaproxyStatus> statuses) =>
        new(cluster, VerdictRules.Of(cluster, Then), TopologyService.Of(cluster, services, statuses));

    private static List<(string From, string To)> Wires(ClusterTopology topology, WireKind kind = WireKind.Active) =>
        [.. topology.Wires().Where(wire => wire.Kind == kind).Select(wire => (wire.From, wire.To))];
}
