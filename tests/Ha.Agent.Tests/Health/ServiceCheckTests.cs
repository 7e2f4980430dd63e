using Ha.Agent.Checks;
using Ha.Core.Contracts;
using Ha.Core.Model;

namespace Ha.Agent.Tests.Health;

/// <summary>How the agent turns the comparison of the nodes into the result of a check.</summary>
public sealed class ServiceCheckTests
{
    private const string Address = "192.0.2.100";

    private static readonly CheckAttempt Inspect =
        new(new CheckDefinition { Id = "service", Kind = CheckKind.Service, Group = "vip" }, static _ => { });

    private static readonly ClusterSnapshot FailsOnlyHere = new()
    {
        Version = 1, Node = "s1", Generation = 1, Cluster = "", TakenAt = default, Promise = "", Operations = [],
        Warnings = [], Nodes = [Node("s1"), Node("s2")],
        Groups =
        [
            new GroupSnapshot
            {
                Id = "vip", State = GroupState.Active, ActiveOn = ["s1"], Since = default, Reason = "", Resources = [],
            },
        ],
        ServiceProbes =
        [
            new("s1", "vip", "s1", Address, 80, "timed out"),
            new("s2", "vip", "s2", Address, 80, null) { IsStandby = true },
        ],
    };

    [Theory]
    [InlineData(null, 0L, 0L, false)]
    [InlineData(null, null, null, false)]
    [InlineData("HAProxy is busy", 0L, 0L, true)]
    [InlineData("HAProxy is busy", 400L, 400L, true)]
    [InlineData("HAProxy is busy", null, 400L, true)]
    [InlineData("HAProxy is busy", 0L, 400L, false)]
    public void PortFailsOnlyOnThisNode_CheckFailsUnlessHaproxyIsBusyAndReachesItsServers(
        string? busy, long? firstCount, long? lastCount, bool isGood)
    {
        var counts = new Queue<long?>([firstCount, null, lastCount]);
        var check = new ServiceCheck(() => FailsOnlyHere, () => busy, counts.Dequeue);

        Assert.Equal(busy is not null, check.Probe(Inspect).IsGood);
        Assert.Equal(busy is not null, check.Probe(Inspect).IsGood);
        Assert.Equal(isGood, check.Probe(Inspect).IsGood);
    }

    [Theory]
    [InlineData("vip", true)]
    [InlineData("other", false)]
    public void ConnectFailuresBetweenTwoFaultsOfTheGroup_DoNotCount(string healthyGroup, bool isGood)
    {
        var (cluster, count) = (FailsOnlyHere, 0L);
        var check = new ServiceCheck(() => cluster, () => "HAProxy is busy", () => count);
        check.Probe(Inspect);
        cluster = FailsOnlyHere with { ServiceProbes = [] };
        check.Probe(new(Inspect.Check with { Group = healthyGroup }, static _ => { }));

        (cluster, count) = (FailsOnlyHere, 400);

        Assert.Equal(isGood, check.Probe(Inspect).IsGood);
    }

    [Fact]
    public void WithoutASnapshotOrTheGroup_CheckPasses()
    {
        Assert.True(new ServiceCheck(() => null, () => null, () => 0).Probe(Inspect).IsGood);
        Assert.True(new ServiceCheck(() => FailsOnlyHere with { Groups = [] }, () => null, () => 0).Probe(Inspect)
            .IsGood);
    }

    private static NodeSnapshot Node(string name) => new()
    {
        Name = name, State = NodeState.Online, Mode = NodeMode.Active, IsLocal = name == "s1", IsCoordinator = false,
        Product = NodeProduct.HaAppliance, HeartbeatStatus = "active", Generation = 1, DeadtimeMs = 2000, Reason = "",
        Links = [],
    };
}
