namespace Ha.Core.Tests.Incidents;

public sealed class LostUpdateTests
{
    [Fact]
    public void LastUpdatesOfAnIncidentAreLost_TheFollowersHaveThemWithinSeconds()
    {
        var tracked = new TrackedCluster("s1", "s2", "s3");
        tracked.PowerOff("s3");
        tracked.Run(10);
        tracked.Heal();
        tracked.Run(1);

        tracked.LosesMessages = true;
        for (var second = 0; second < 30 && !tracked.IncidentsOf("s1").Single().IsClosed; second++) tracked.Run(1);
        tracked.LosesMessages = false;
        Assert.False(tracked.IncidentsOf("s2").Single().IsClosed);
        tracked.Run(6);

        Assert.All(tracked.Cluster.Names, name => Assert.True(tracked.IncidentsOf(name).Single().IsClosed));
    }
}
