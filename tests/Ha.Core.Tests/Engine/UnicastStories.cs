using Ha.Core.ClusterConfiguration;
using Ha.Core.Contracts;

namespace Ha.Core.Tests.Engine;

/// <summary>A unicast medium leads to one node, so no other node is expected on it.</summary>
public sealed class UnicastStories
{
    [Theory]
    [InlineData("ucast eth0 10.0.0.2", false)]
    [InlineData("ucast6 eth0 fd00::2", false)]
    [InlineData("bcast eth0", true)]
    public void ThirdNodeIsNeverReceivedOnAMedium_OnlyABroadcastLinkIsDead(string medium, bool isDead)
    {
        var cluster = new StoryCluster(AutoFailback.On, "s1", "s2", "s3") { Medium = medium };
        cluster.CutBoth("s1", "s3");
        cluster.CutBoth("s2", "s3");
        cluster.StartAll();

        cluster.Run(TimeSpan.FromSeconds(30));

        var third = cluster["s1"].Snapshot.Nodes.Single(static node => node.Name == "s3");
        Assert.Equal(isDead, third.Links.Any(static link => link.State == LinkState.Dead));
    }
}
