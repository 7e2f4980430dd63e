using Ha.Core.Contracts;
using Ha.Core.Tests.Engine;
using static Ha.Core.Tests.Engine.ScenarioCluster;

namespace Ha.Core.Tests.Incidents;

/// <summary>The owner s1 receives no heartbeats after a change of its interface, but still serves clients.</summary>
public sealed class OneWayIncidentTests
{
    [Theory]
    [InlineData(2, 2)]
    [InlineData(2, 10)]
    [InlineData(6, 10)]
    public void OwnerCannotProbeItself_ThePeersProbesRefuteItsOutage(double deadtime, double age)
    {
        var tracked = FailOwnersProbe(deadtime, age, isPeerProbingItself: false);

        Assert.Empty(tracked.ClientOutages);
        Assert.True(tracked.IncidentsOf("s2").All(static incident => incident.Outages.IsEmpty), tracked.ToString());
    }

    [Fact]
    public void PeerProbesOnlyItself_TheOwnersOutageRemains()
    {
        var tracked = FailOwnersProbe(deadtime: 6, age: 10, isPeerProbingItself: true);

        Assert.Contains(tracked.IncidentsOf("s2"), static incident => !incident.Outages.IsEmpty);
    }

    [Fact]
    public void UnheardPeerFails_AGroupThatNeverRanHasNoOutage()
    {
        var tracked = new TrackedCluster();
        tracked.PowerOff("s2");
        tracked.Run(5);

        foreach (var obstacle in (AuthorityObstacle[])[AuthorityObstacle.PeerHoldsAddress, AuthorityObstacle.None])
        {
            tracked.Observations = snapshot => snapshot with
            {
                View = snapshot.View! with { Authority = new() { Obstacle = obstacle } },
                Groups = snapshot.Groups.Add(snapshot.Groups.Single(IsAddress) with
                {
                    Id = "unused", State = GroupState.Stopped, ActiveOn = [],
                }),
            };
            tracked.Run(2);
        }

        Assert.Empty(tracked["s1"].State.Timelines[0].Gaps);
    }

    private static TrackedCluster FailOwnersProbe(double deadtime, double age, bool isPeerProbingItself)
    {
        var cluster = new ScenarioCluster();
        foreach (var name in cluster.Names) cluster[name].Deadtime = TimeSpan.FromSeconds(deadtime);
        var tracked = new TrackedCluster(cluster, age);
        var lastSuccess = tracked.Now.AddSeconds(-1);

        cluster.Cut("s2", "s1");
        tracked.Observations = snapshot => snapshot with
        {
            ServiceProbes = [new(snapshot.Node, Group, snapshot.Groups.Single(IsAddress).ActiveOn.FirstOrDefault(),
                TrackedCluster.Vip, 80, snapshot.Node == "s1" ? "timeout" : null)
            {
                Since = lastSuccess, IsStandby = isPeerProbingItself && snapshot.Node == "s2",
            }],
        };
        tracked.Run(deadtime + 5);
        tracked.Observations = static snapshot => snapshot;
        tracked.Heal();
        tracked.Run(20);
        return tracked;
    }

    private static bool IsAddress(GroupSnapshot group) => group.Id == Group;
}
