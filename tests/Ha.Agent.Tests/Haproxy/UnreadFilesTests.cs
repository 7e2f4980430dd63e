using System.Text;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Tests.Haproxy;

/// <summary>When an HAProxy reads changed files by itself, in virtual time.</summary>
public sealed class UnreadFilesTests
{
    private readonly UnreadFiles unread = new();
    private double seconds = 100;

    [Fact]
    public void WhereItWaits_AsSoonAsTheyAreAtRest_AndLessOftenWhenTheyChangeAllTheTime()
    {
        Assert.Equal(UnreadFilesAdvice.None, Inspect(0, isUnread: false));
        Assert.Equal(UnreadFilesAdvice.None, Inspect(1, isAtRest: false));
        Assert.Equal(UnreadFilesAdvice.Read, Inspect(1));

        var readings = 0;
        for (var i = 0; i < 3600; i++)
        {
            if (Inspect(1) != UnreadFilesAdvice.Read) continue;
            readings++;
            unread.Tried(Now);
        }

        Assert.InRange(readings, 12, 20);
    }

    [Fact]
    public void AddressComesFirst_AtOnce_AndOnce()
    {
        Inspect(0, isUnread: false);
        Inspect(1, isAtRest: false);
        Assert.Equal(UnreadFilesAdvice.Read, Inspect(0.1, HaproxyTurn.Serves, isAtRest: false));
        Assert.Equal(UnreadFilesAdvice.None, Inspect(1, HaproxyTurn.Serves));
    }

    [Fact]
    public void ChangeIsNoticedOnlyAfterTheAddressHasCome_AtOnce()
    {
        Inspect(0, isUnread: false);
        Assert.Equal(UnreadFilesAdvice.Read, Inspect(1, HaproxyTurn.Serves, isAtRest: false));
    }

    [Fact]
    public void WhereClientsCome_ItsOperatorsAreNotifiedOnceWhenItLasts()
    {
        Inspect(0, HaproxyTurn.Serves, isUnread: false);
        var advice = Enumerable.Range(0, 600).Select(_ => Inspect(1, HaproxyTurn.Serves)).ToList();
        Assert.Equal([60],
            advice.Index().Where(static one => one.Item != UnreadFilesAdvice.None).Select(static one => one.Index));
        Assert.Equal(UnreadFilesAdvice.Report, advice[60]);
    }

    [Fact]
    public void NobodyKnowsWhoseTurnItIs_NothingIsTouched()
    {
        Inspect(0, isUnread: false);
        for (var i = 0; i < 600; i++) Assert.Equal(UnreadFilesAdvice.None, Inspect(1, HaproxyTurn.Unknown));
    }

    [Theory]
    [InlineData("address", ResourceState.Stopped, nameof(HaproxyTurn.Waits))]
    [InlineData("address", ResourceState.Starting, nameof(HaproxyTurn.Serves))]
    [InlineData("address", ResourceState.Started, nameof(HaproxyTurn.Serves))]
    [InlineData("address", ResourceState.Unknown, nameof(HaproxyTurn.Unknown))]
    [InlineData("database", ResourceState.Started, nameof(HaproxyTurn.Waits))]
    public void ItWaits_WhenNoAddressThatLeadsToItIsHere(string resource, ResourceState state, string turn)
    {
        var configuration = Configuration(
            """ "colocations": [ { "id": "c", "resource": "address", "with": "haproxies" } ], """);
        Assert.Equal(turn, HaproxyTurns.Of("haproxy", configuration, Cluster(resource, state)).ToString());
        Assert.Equal(HaproxyTurn.Unknown,
            HaproxyTurns.Of("haproxy", configuration, Cluster(resource, state) with { Maintenance = true }));
    }

    [Fact]
    public void NothingTiesAnAddressToIt_EachMayLeadToIt() => Assert.Equal(HaproxyTurn.Serves,
        HaproxyTurns.Of("haproxy", Configuration(""), Cluster("database", ResourceState.Started)));

    private MonotonicTime Now => new((long)(seconds * 1_000_000));

    private UnreadFilesAdvice Inspect(
        double later, HaproxyTurn turn = HaproxyTurn.Waits, bool isUnread = true, bool isAtRest = true)
    {
        seconds += later;
        return unread.Advise(isUnread, isAtRest, turn, Now);
    }

    private static ActiveConfiguration Configuration(string more)
    {
        var facts = new ClusterFacts(
            ["s1", "s2"], TimeSpan.FromSeconds(30), TimeSpan.FromSeconds(2), HasWatchdog: false);
        var reading = ConfigurationReader.Read(Encoding.UTF8.GetBytes($$"""
            {
              "resources": [
                { "id": "haproxy", "type": "builtin:haproxy" },
                { "id": "address", "type": "builtin:vip",
                  "parameters": { "address": "192.168.1.100", "prefix": "24", "interface": "eth0" } },
                { "id": "database", "type": "systemd:database" }
              ],
              {{more}}
              "clones": [ { "id": "haproxies", "resource": "haproxy" } ]
            }
            """), facts);
        return reading.Active ?? throw new InvalidOperationException(string.Join("\n", reading.Findings));
    }

    private static ClusterSnapshot Cluster(string started, ResourceState state)
    {
        var example = ExampleCluster.Snapshot();
        return example with
        {
            Groups =
            [
                .. new[] { "haproxy", "address", "database" }.Select(id => example.Groups[0] with
                {
                    Id = id,
                    Resources =
                    [
                        new ResourceSnapshot
                        {
                            Id = id, Type = "any:type",
                            Nodes =
                            [
                                new ResourceOnNode("s1", id == started ? state : ResourceState.Stopped, ""),
                                new ResourceOnNode("s2", ResourceState.Started, ""),
                            ],
                        },
                    ],
                }),
            ],
        };
    }
}
