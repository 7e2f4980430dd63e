using Ha.Agent.Addresses.Vips;
using Ha.Agent.Linux.Netlink;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Tests.Resources;

/// <summary>When the holder of a virtual IP probes, and which responses are a conflict. In virtual time.</summary>
public sealed class DuplicateDetectorTests
{
    private const string Own = "02:00:00:00:00:01";
    private const string OwnSecond = "02:00:00:00:01:01";
    private const string Peer = "02:00:00:00:00:02";
    private const string Foreign = "02:00:00:00:00:99";

    private static readonly NetworkInterface Link = new(2, "eth0", true, true, false, Bytes(Own));

    private readonly List<ManagedAddress> managed = [Held(100)];
    private readonly List<ManagedAddress> probed = [];
    private readonly DuplicateDetector detector;
    private ClusterSnapshot cluster = ExampleCluster.Snapshot();
    private MonotonicTime now;

    public DuplicateDetectorTests() => detector = new DuplicateDetector(
        KeeperParts.Callbacks(() => true, _ => Assert.Fail("the engine must not be involved")) with
        {
            Peers = new(() => cluster with { Nodes = [cluster.Nodes[0], cluster.Nodes[1] with { Hardware = [Peer] }] }),
        },
        probed.AddRange, hardware => hardware is Own or OwnSecond);

    private ManagedAddress Vip => managed[0];

    [Fact]
    public void HealthyCluster_SendsNoProbe()
    {
        Run(seconds: 60);

        Assert.Empty(probed);
        Assert.Equal(MonotonicTime.Never, detector.Next);
    }

    [Theory]
    [InlineData(Peer, "s2")]
    [InlineData(Foreign, null)]
    public void HostAnnouncesAndResponds_IsListedWithin2Seconds_UntilItStops(string hardware, string? node)
    {
        Claim(hardware, ClaimKind.Announcement);
        Run(seconds: 2, hardware);
        for (var second = 0; second < 60; second++)
        {
            Assert.Equal(new("s1", Vip.Resource, "10.77.0.100", hardware, node), Assert.Single(detector.Found));
            Run(seconds: 1, second % 2 == 0 ? [] : [hardware]);
        }

        Run(seconds: 2.5);
        Assert.Empty(detector.Found);
        probed.Clear();
        Run(seconds: 10);
        Assert.Empty(probed);
    }

    [Fact]
    public void UnreachablePeerKeepsTheAddress_IsListedOnlyAfterItsLeaseWouldHaveExpired()
    {
        LosePeer();

        Run(Vip.Settings.LeaseSeconds + 1, Peer);
        Assert.Empty(detector.Found);

        Run(seconds: 1, Peer);
        Assert.Equal("s2", Assert.Single(detector.Found).OtherNode);
    }

    [Fact]
    public void BriefOverlap_IsNoConflict()
    {
        Claim(Peer, ClaimKind.Announcement);
        Run(seconds: 1, Peer, Peer);
        Run(seconds: 1);

        Assert.Empty(detector.Found);
    }

    [Fact]
    public void OwnInterfacesAndADrainingPeer_AreNoConflict()
    {
        Vip.PassedOn = new PassedOn("s2", Link, Peer);
        LosePeer();

        Run(seconds: 30, Own, OwnSecond, Peer);

        Assert.Empty(detector.Found);
    }

    [Fact]
    public void ConflictProbesAreDisabled_OnlyNodesCount()
    {
        managed[0] = Held(100, ("conflict_probes", "0"));
        LosePeer();

        Run(seconds: 10, Foreign, Peer);

        Assert.Equal(Peer, Assert.Single(detector.Found).Hardware);
    }

    [Fact]
    public void Conflict_SurvivesAStall_AndEndsWhenThisNodeReleasesTheAddress()
    {
        Claim(Foreign, ClaimKind.Traffic);
        Run(seconds: 2, Foreign);

        now += TimeSpan.FromMinutes(1);
        Run(seconds: 0.5);
        Assert.Single(detector.Found);

        Vip.Release(AddressPhase.Absent);
        Run(seconds: 0.5, Foreign);
        Assert.Empty(detector.Found);
    }

    [Fact]
    public void HungPeerKeepsTheAddressForTheStallTolerance_IsNoConflictWithinThatLease()
    {
        Vip.Claim = new(Link.Index, Vip.Settings.Address, 24, Label: null, Broadcast: null, LeaseSeconds: 10);
        LosePeer();

        Run(seconds: 11, Peer);
        Assert.Empty(detector.Found);

        Run(seconds: 1, Peer);
        Assert.Single(detector.Found);
    }

    [Fact]
    public void ManyAddresses_AreProbedInTurnAtALimitedRate()
    {
        managed.AddRange(Enumerable.Range(101, 39).Select(static host => Held(host)));
        LosePeer();

        Run(seconds: 5);

        Assert.Equal(managed, probed.OrderBy(static vip => vip.AddressText, StringComparer.Ordinal));
    }

    [Fact]
    public void Standby_ReportsAClaimOfAForeignHost_ButNotOfAPeer()
    {
        Vip.Release(AddressPhase.Absent);

        Claim(Peer, ClaimKind.Traffic);
        Assert.False(detector.TakeForeignClaim());

        Claim(Foreign, ClaimKind.Traffic);
        Assert.True(detector.TakeForeignClaim());
        Assert.False(detector.TakeForeignClaim());
    }

    /// <summary>An address that this node holds.</summary>
    internal static ManagedAddress Held(int host, params (string Name, string Value)[] parameters)
    {
        var resource = VirtualIpSettingsTests.Resource([("address", $"10.77.0.{host}"), .. parameters]);
        return new($"vip{host}", VirtualIpSettings.Read(resource, out _)!) { Phase = AddressPhase.Held, Link = Link };
    }

    private static byte[] Bytes(string hardware) =>
        Convert.FromHexString(hardware.Replace(":", "", StringComparison.Ordinal));

    private void LosePeer() =>
        cluster = cluster with { Nodes = [cluster.Nodes[0], cluster.Nodes[1] with { State = NodeState.Dead }] };

    private void Claim(string hardware, ClaimKind kind) =>
        detector.Observe(Vip, new NeighbourClaim(Link.Index, Vip.Settings.Address, Bytes(hardware), kind));

    private void Run(double seconds, params string[] responders)
    {
        for (var end = now + TimeSpan.FromSeconds(seconds); now < end; now += DuplicateDetector.Interval)
        {
            var before = probed.Count;
            detector.Advance(managed, now);
            foreach (var hardware in probed.Count > before ? responders : []) Claim(hardware, ClaimKind.Response);
        }
    }
}
