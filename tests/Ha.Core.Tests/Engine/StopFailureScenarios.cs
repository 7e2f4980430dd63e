using Ha.Core.Contracts;
using static Ha.Core.Tests.Engine.HaproxyCluster;
using static Ha.Core.Tests.Engine.ServingPair;
using static Ha.Core.Tests.Engine.ScenarioCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>What cannot be stopped is started nowhere else, until it has ended after all.</summary>
public sealed class StopFailureScenarios
{
    [Fact]
    public void StopHasFailed_TheServiceEndsByItself_TheGroupIsFree()
    {
        var cluster = Serving();
        cluster["s1"].Fate = Failing(OperationKind.Stop);
        cluster["s1"].Ask(Ask(CommandKind.Standby) with { Node = "s1" });
        cluster.Run(20 * Second);
        Assert.Equal(["s1"], cluster.HoldersOf(Proxy));
        Assert.Equal(GroupState.Blocked, cluster["s1"].Snapshot.Groups[0].State);

        cluster["s1"].Ends(Proxy);
        cluster.RunUntil(() => Serves(cluster, "s2"), 10 * Second);
    }

    [Fact]
    public void StopFailsForAWhile_ItIsOrderedToStopAgain_AndTheGroupGoesOnElsewhere()
    {
        var cluster = Serving();
        cluster["s1"].Fate = Failing(OperationKind.Stop);
        cluster["s1"].Ask(Ask(CommandKind.Standby) with { Node = "s1" });
        cluster.Run(60 * Second);
        Assert.Equal(GroupState.Blocked, cluster["s1"].Snapshot.Groups[0].State);

        cluster["s1"].Fate = _ => null;
        cluster.RunUntil(() => Serves(cluster, "s2"), 6 * Second);
    }

    // Found by the simulator, seed 387: both went on until the next look.
    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void StopFailsBeforeTheOtherTakesOverInASplit_OneOwnerAtOnceWhenItHeals()
    {
        for (var phase = 0; phase < 11; phase++)
        {
            var cluster = Serving();
            cluster["s1"].Fate = Failing(OperationKind.Stop);
            cluster["s1"].Ask(Ask(CommandKind.Standby) with { Node = "s1" });
            cluster.Run(5 * Second);
            cluster.CutBoth("s1", "s2");
            cluster.Run(TimeSpan.FromMilliseconds(10_000 + (phase * 970)));
            Assert.Equal(["s1", "s2"], cluster.HoldersOf(Proxy));

            cluster["s1"].Fate = _ => null;
            cluster.HealAll();
            cluster.RunUntil(() => Serves(cluster, "s2"), Second);
        }
    }
}
