using Ha.Core.Contracts;
using static Ha.Core.Tests.Engine.HaproxyCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>A node with outdated managed files serves only if no other node can.</summary>
public sealed class OutdatedFilesScenarios
{
    [Theory]
    [InlineData(true, 0)]
    [InlineData(true, 1)]
    [InlineData(false, 1)]
    public void ReturningPreferredNode_GetsTheAddressOnlyAfterItHasCaughtUp(bool isWarm, int version)
    {
        var cluster = Returned(isWarm ? Warm() : Cold(), version);
        Assert.Equal(["s2"], cluster.HoldersOf(Address));

        cluster["s1"].Installs(Version(2));
        cluster.Run(2 * Second);

        Assert.Equal(["s1"], cluster.HoldersOf(Address));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void OutdatedNode_ServesWhenTheOtherCannot(bool isOff)
    {
        var cluster = Returned(Warm(), version: 1);

        if (isOff) cluster["s2"].PowerOff();
        else cluster["s2"].Ask(Ask(CommandKind.Standby) with { Node = "s2", Force = true });
        cluster.Run(5 * Second);

        Assert.Equal(["s1"], cluster.HoldersOf(Address));
    }

    [Fact]
    public void ServingNode_KeepsServingWhileItIsOutdated_AlsoAcrossARestartOfItsAgent()
    {
        var cluster = Warm();
        cluster["s2"].Installs(Version(2));
        cluster["s1"].Stepped = _ => Assert.True(cluster["s1"].Runs(Address));
        cluster.Run(Second);

        cluster["s1"].KillAgent();
        cluster["s1"].Start();
        cluster.Run(5 * Second);

        Assert.Equal(["s1"], cluster.HoldersOf(Address));
    }

    [Fact]
    public void StandbyCatchesUp_ItsOwnReasonNoLongerSaysThatItWaits()
    {
        var cluster = Warm();
        string Reason() => cluster["s2"].Snapshot.Groups.First(static group => group.Id == Address).Reason;
        var before = Reason();
        cluster["s1"].Installs(Version(2));
        cluster.Run(Second);
        Assert.NotEqual(before, Reason());

        cluster["s2"].Installs(Version(2));
        cluster.Run(Second);

        Assert.Equal(before, Reason());
    }

    [Fact]
    public void NodeThatHasTheFilesButNotYetTheCommit_IsNotOutdated() =>
        Assert.False(Version(2).Supersedes(Version(1) with { Hash = Version(2).Hash }));

    private static InstalledFileSet Version(int number) => new(Haproxy, Haproxy, number, number, $"hash{number}");

    private static ScenarioCluster Returned(ScenarioCluster cluster, int version)
    {
        cluster["s1"].PowerOff();
        cluster.Run(5 * Second);
        cluster["s2"].Installs(Version(2));
        cluster["s2"].Stepped = _ => Assert.True(cluster["s2"].Runs(Address));
        cluster["s1"].Start();
        if (version > 0) cluster["s1"].Installs(Version(version));
        cluster.Run(Long);
        cluster["s2"].Stepped = static _ => { };
        return cluster;
    }
}
