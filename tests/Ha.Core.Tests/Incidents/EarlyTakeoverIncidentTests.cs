using Ha.Core.Contracts;
using Ha.Core.Tests.Engine;

namespace Ha.Core.Tests.Incidents;

public sealed class EarlyTakeoverIncidentTests
{
    [Theory]
    [InlineData("s1", 0.8)]
    [InlineData("s1", 1.7)]
    [InlineData("s1", 5)]
    [InlineData("s2", 0.8)]
    [InlineData("s2", 5)]
    [Trait(Category.Name, Category.Ci)]
    public void Pause_IsOneOutageUntilTheEarlyTakeover(string owner, double seconds)
    {
        var tracked = new TrackedCluster(EarlyPair.New());
        tracked.Cluster[owner].Ask(ConfiguredCluster.Ask(CommandKind.Takeover) with { Node = owner });
        tracked.Run(30);
        tracked.ClientOutages.Clear();

        tracked.Freeze(owner);
        tracked.Cluster[owner].AnswersProbes = false;
        tracked.Run(seconds);
        tracked.Cluster[owner].AnswersProbes = true;
        tracked.Heal();
        tracked.Run(40);

        Assert.All(tracked.Cluster.Names, name =>
        {
            var isOne = tracked.IncidentsOf(name, TrackedCluster.Address) is [{ IsClosed: true, Outages.Length: 1 }];
            Assert.True(isOne, tracked.ToString());
            var seen = Assert.Single(tracked.ClientOutages);
            var outage = tracked.IncidentsOf(name, TrackedCluster.Address)[0].Outages[0];
            Assert.Equal((seen.To - seen.From).TotalSeconds, (outage.To!.Value - outage.From).TotalSeconds, 0.15);
        });
    }
}
