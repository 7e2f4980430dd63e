using Ha.Core.Contracts;
using static Ha.Core.Tests.Engine.HaproxyCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>The switch restarts: no node hears anybody, and what was not heard meanwhile proves nothing.</summary>
public sealed class DarkScenarios
{
    private static readonly TimeSpan Deadtime = TimeSpan.FromMilliseconds(400);

    private static ScenarioCluster Dark()
    {
        var cluster = Warm();
        // Without a carrier no address can be started; the driver says so.
        cluster["s2"].Fate = run => run.Resource.Id == Address && run.Kind == OperationKind.Start
            ? OperationOutcome.Failed : null;
        cluster.CutBoth("s1", "s2");
        foreach (var name in cluster.Names) cluster[name].HasCarrier(false);
        cluster.Run(10 * Second);
        cluster["s2"].Fate = _ => null;
        return cluster;
    }

    [Fact]
    public void CarrierReturns_TheStandbyStartsNothingBeforeItHasReceivedTheHolder()
    {
        var cluster = Dark();
        var before = cluster["s2"].Operations.Count;
        foreach (var name in cluster.Names) cluster[name].HasCarrier(true);
        cluster.Run(Deadtime / 2);
        cluster.HealAll();
        cluster.Run(5 * Second);

        Assert.Equal(["s1"], cluster.HoldersOf(Address));
        Assert.DoesNotContain(cluster["s2"].Operations.Skip(before), one => one.Text == $"Start {Address}");
    }

    [Fact]
    public void CarrierReturnsAndThePeerStaysSilent_TheSurvivorStartsAfterADeadtime()
    {
        var cluster = Dark();
        cluster["s1"].PowerOff();
        cluster["s2"].HasCarrier(true);
        cluster["s2"].Ask(Ask(CommandKind.Cleanup) with { Group = Address });
        cluster.Run(Deadtime * 3 / 4);
        Assert.False(cluster["s2"].Runs(Address));
        cluster.RunUntil(() => cluster["s2"].Runs(Address), Deadtime);
    }

    // Found by the simulator, seed 1277:
    // two owners were left side by side while a node was waited for that had died before.
    [Fact]
    public void AThirdNodeWasDeadBefore_ItIsNotWaitedFor()
    {
        var cluster = new ScenarioCluster(names: ["s1", "s2", "s3"]);
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Runs(ScenarioCluster.Proxy), 5 * Second);
        cluster["s3"].PowerOff();
        cluster.Run(2 * Second);
        cluster.CutBoth("s1", "s2");
        cluster["s1"].HasCarrier(false);
        cluster.Run(Second);
        cluster["s1"].HasCarrier(true);
        cluster.HealAll();
        cluster.RunUntil(() => cluster.HoldersOf(ScenarioCluster.Proxy).Count() == 1, Deadtime * 3 / 4);
    }

    // A cable from node to node: the survivor's end is dark as well.
    [Fact]
    public void PeerDiesAndTakesTheCarrierWithIt_TheSurvivorTakesOverAtTheUsualTime()
    {
        var cluster = Warm();
        cluster["s1"].PowerOff();
        cluster["s2"].HasCarrier(false);
        var took = cluster.RunUntil(() => cluster["s2"].Runs(Address), Second);
        Assert.True(took <= TimeSpan.FromMilliseconds(420), $"took {took}");
    }

    [Fact]
    public void CarrierOfADeadPeerComesAndGoes_TheTakeoverIsNotPutOffForEver()
    {
        var cluster = Warm();
        cluster["s1"].PowerOff();
        for (var flap = 0; flap < 20; flap++)
        {
            cluster["s2"].HasCarrier(false);
            cluster.Run(Deadtime / 4);
            cluster["s2"].HasCarrier(true);
            cluster.Run(Deadtime / 4);
        }

        Assert.True(cluster["s2"].Runs(Address));
    }
}
