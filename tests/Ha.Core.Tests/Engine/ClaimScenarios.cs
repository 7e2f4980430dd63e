using Ha.Core.Catalog;
using Ha.Core.Contracts;
using static Ha.Core.Tests.Engine.ScenarioCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>Whether the others see on the link who holds a virtual IP.</summary>
public sealed class ClaimScenarios
{
    private const string Own = "02:00:00:00:00:01";
    private const string Stranger = "02:00:00:00:00:99";
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private static ScenarioCluster Serving(params string[] names)
    {
        var cluster = new ScenarioCluster(names: names);
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Runs(Proxy), 5 * Second);
        cluster.Run(Second);
        cluster["s1"].Sees(Group, Own, own: true);
        return cluster;
    }

    private static int Announcements(ScenarioCluster cluster) =>
        cluster["s1"].Operations.Count(one => one.Text == $"Announce {Group}");

    private static ClusterEvent? Reported(ScenarioCluster cluster, EventKind kind) =>
        cluster["s1"].Events.SingleOrDefault(one => one.Kind == kind);

    [Fact]
    public void PeerSeesTheClaim_NothingHappens()
    {
        var cluster = Serving();
        cluster["s2"].Sees(Group, Own);
        cluster.Run(60 * Second);
        Assert.Equal(0, Announcements(cluster));
        Assert.Null(Reported(cluster, EventKind.AddressUnconfirmed));
    }

    [Theory]
    [InlineData(Stranger)]
    [InlineData("")]
    public void NoPeerSeesTheVirtualIp_ItIsAnnouncedThreeMoreTimes_AndReportedOnce(string seen)
    {
        var cluster = Serving();
        cluster["s2"].Sees(Group, seen);
        cluster.Run(Second);
        Assert.Equal(0, Announcements(cluster));
        cluster.Run(2 * Second);
        Assert.Equal(1, Announcements(cluster));
        var alarm = Reported(cluster, EventKind.AddressUnconfirmed);
        Assert.Equal((EventSeverity.Error, Group), (alarm!.Severity, alarm.Subject));
        var sighting = seen.Length > 0
            ? VirtualIpMessages.VipSighting("s2", seen) : VirtualIpMessages.VipNoSighting("s2");
        Assert.Contains(sighting.Text, alarm.Sentence, StringComparison.Ordinal);

        cluster.Run(120 * Second);
        Assert.Equal(3, Announcements(cluster));
        Assert.NotNull(Reported(cluster, EventKind.AddressUnconfirmed));

        cluster["s2"].Sees(Group, Own);
        cluster.Run(Second);
        Assert.NotNull(Reported(cluster, EventKind.AddressConfirmed));
    }

    [Fact]
    public void OneOfTwoPeersSeesTheClaim_ItIsConfirmed()
    {
        var cluster = Serving("s1", "s2", "s3");
        cluster["s2"].Sees(Group, Stranger);
        cluster["s3"].Sees(Group, Own);
        cluster.Run(30 * Second);
        Assert.Equal(0, Announcements(cluster));
        Assert.Null(Reported(cluster, EventKind.AddressUnconfirmed));
    }

    [Fact]
    public void NobodyIsThereWhoCouldSeeIt_NoAlarm()
    {
        var cluster = Serving();
        // It shares no link with the address.
        cluster["s2"].Sees(Group, null);
        cluster.Run(10 * Second);
        cluster["s2"].Sees(Group, Stranger);
        cluster.Run(Second);
        cluster["s2"].PowerOff();
        cluster.Run(60 * Second);
        Assert.Null(Reported(cluster, EventKind.AddressUnconfirmed));
        Assert.Equal(0, Announcements(cluster));
    }

    [Fact]
    public void AddressMovesToTheOtherNode_TheFormerHoldersClaimIsForgotten()
    {
        var cluster = Serving();
        cluster["s2"].Sees(Group, Stranger);
        cluster.Run(Second);
        cluster["s1"].Ask(new OperatorCommand
        {
            Id = "1", Kind = CommandKind.Standby, Node = "s1", Actor = "test", Reason = "test",
        });
        cluster.RunUntil(() => cluster["s2"].Runs(Proxy), 5 * Second);
        cluster["s2"].Sees(Group, "02:00:00:00:00:02", own: true);
        cluster["s1"].Sees(Group, "02:00:00:00:00:02");
        cluster.Run(60 * Second);
        Assert.Null(Reported(cluster, EventKind.AddressUnconfirmed));
        Assert.DoesNotContain(cluster["s2"].Events, one => one.Kind == EventKind.AddressUnconfirmed);
    }
}
