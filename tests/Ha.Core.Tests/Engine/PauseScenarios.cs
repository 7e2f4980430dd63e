using Ha.Core.Contracts;
using static Ha.Core.Tests.Engine.ScenarioCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>A member did not run for a while, and does not know what the others have done meanwhile.</summary>
public sealed class PauseScenarios
{
    private static readonly TimeSpan Soon = TimeSpan.FromSeconds(3);

    private static ScenarioCluster HeldByS1()
    {
        var cluster = new ScenarioCluster();
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"] is { Snapshot.Transition: null } s1 && s1.Runs(Proxy), Soon);
        return cluster;
    }

    // Found by the simulator, seed 2001291: it went on with its view of before, in which the group was its own.
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void FastProfile_OnlyAPauseThatWasAnnounced_IsNoDeath_AndOnlyThatOne(bool isAnnounced)
    {
        var fast = new ScenarioCluster { Keepalive = TimeSpan.FromMilliseconds(5) };
        fast.StartAll();
        fast.Run(TimeSpan.FromSeconds(1));

        if (isAnnounced) fast["s1"].ExpectPause();
        fast["s1"].Pause();
        fast.Run(TimeSpan.FromMilliseconds(80));
        fast["s1"].Resume();
        fast.Run(TimeSpan.FromMilliseconds(10));

        Assert.Equal(!isAnnounced, fast["s2"].Events.Any(one => one.Kind is EventKind.NodeDead or EventKind.NodeLate));
        Assert.Equal(20, fast["s2"].Snapshot.Nodes[0].DeadtimeMs);
    }

    [Theory]
    [InlineData(0, 4, false)]
    [InlineData(0, 6, true)]
    [InlineData(5, 1, true)]
    public void PlannedRestart_DelaysTheFailoverByItsGrace_UnlessItWasCancelled(int before, int down, bool failsOver)
    {
        var cluster = HeldByS1();
        cluster["s1"].ExpectRestart();
        cluster.Run(TimeSpan.FromSeconds(before) + TimeSpan.FromMilliseconds(10));

        cluster["s1"].KillAgent();
        cluster.Run(TimeSpan.FromSeconds(down));

        Assert.Equal(failsOver, cluster["s2"].Runs(Proxy));
    }

    [Fact]
    public void FrozenNodeWakesAndItsResourceIsGone_NothingIsStartedBeforeTheOtherWasReceivedAgain()
    {
        var cluster = HeldByS1();
        cluster["s1"].Pause();
        cluster.CutBoth("s1", "s2");
        cluster.RunUntil(() => cluster["s2"].Runs(Proxy), Soon);
        cluster.Run(TimeSpan.FromSeconds(1));
        var before = cluster["s1"].Operations.Count;
        cluster["s1"].Resume();
        cluster["s1"].TakeAway(Proxy);
        cluster.Run(TimeSpan.FromMilliseconds(300));

        Assert.Contains(cluster["s1"].Operations.Skip(before), one => one.Text == $"Monitor {Proxy}");
        Assert.DoesNotContain(cluster["s1"].Operations.Skip(before), one => one.Text == $"Start {Proxy}");

        cluster.HealAll();
        cluster.RunUntil(() => !cluster["s1"].Runs(Group) || !cluster["s2"].Runs(Group), Soon);
    }

    // Found by the simulator, seed 25946: each part was short; the other counted them together.
    [Fact]
    public void ShortPauseWithinALongSilence_NothingIsStartedByWhoMayBeHeldForDead()
    {
        var cluster = HeldByS1();
        cluster.CutBoth("s1", "s2");
        cluster.Run(TimeSpan.FromMilliseconds(250));
        cluster["s1"].Pause();
        cluster.RunUntil(() => cluster["s2"].Runs(Proxy), Soon);
        var before = cluster["s1"].Operations.Count;
        cluster["s1"].Resume();
        cluster["s1"].TakeAway(Proxy);
        cluster.Run(TimeSpan.FromMilliseconds(60));

        Assert.Equal(2, cluster["s1"].Snapshot.View!.Members.Length);
        Assert.Contains(cluster["s1"].Operations.Skip(before), one => one.Text == $"Monitor {Proxy}");
        Assert.DoesNotContain(cluster["s1"].Operations.Skip(before), one => one.Text == $"Start {Proxy}");
    }

    // Found by the simulator, seed 47965: it had never come in, so it was no double.
    [Fact]
    public void OrderOfBeforeThePauseIsPlayedAgain_NothingIsStarted()
    {
        var cluster = HeldByS1();
        var overheard = new List<byte[]>();
        cluster["s2"].Pause();
        cluster.CutBoth("s1", "s2");
        cluster.Overhears = (from, datagram) =>
        {
            if (from == "s1") overheard.Add(datagram);
        };
        cluster["s1"].Ask(new OperatorCommand { Id = "1", Kind = CommandKind.Standby, Node = "s1", Actor = "test" });
        cluster.Run(TimeSpan.FromMilliseconds(300));
        Assert.Empty(cluster.HoldersOf(Group));
        cluster.Overhears = (_, _) => { };
        cluster["s1"].Ask(new OperatorCommand { Id = "2", Kind = CommandKind.Online, Node = "s1", Actor = "test" });
        cluster.RunUntil(() => cluster["s1"].Runs(Proxy), Soon);

        cluster["s2"].Resume();
        foreach (var datagram in overheard) cluster["s2"].Receive(datagram);
        cluster.Run(TimeSpan.FromMilliseconds(300));
        Assert.Contains("ha_order", cluster["s1"].Carried);
        Assert.DoesNotContain(cluster["s2"].Operations, one => one.Text == $"Start {Group}");
    }

    // Found by the simulator, seed 208460: the good-bye was as old as the pause, and its sender had come back since.
    [Fact]
    public void GoodByeWaitedWhileTheNodeStoodStill_NothingIsStartedBeforeADeadtimeOfSilence()
    {
        var cluster = HeldByS1();
        cluster["s1"].Pause();
        cluster["s2"].Stop();
        cluster.RunUntil(() => cluster["s2"].Halted is not null, Soon);
        cluster.Run(TimeSpan.FromMilliseconds(5));
        cluster.CutBoth("s1", "s2");
        cluster["s2"].Start();
        cluster.RunUntil(() => cluster["s2"].Runs(Proxy), Soon);
        var before = cluster["s1"].Operations.Count;
        cluster["s1"].Resume();
        cluster["s1"].TakeAway(Proxy);
        cluster.Run(TimeSpan.FromMilliseconds(350));

        Assert.Contains(cluster["s1"].Events, one => one.Kind == EventKind.NodeLeft);
        Assert.Contains(cluster["s1"].Operations.Skip(before), one => one.Text == $"Monitor {Proxy}");
        Assert.DoesNotContain(cluster["s1"].Operations.Skip(before), one => one.Text == $"Start {Proxy}");

        cluster.RunUntil(() => cluster["s1"].Runs(Proxy), TimeSpan.FromMilliseconds(100));
    }
}
