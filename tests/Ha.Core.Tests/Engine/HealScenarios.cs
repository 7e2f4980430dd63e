using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Policy.Model;
using static Ha.Core.Tests.Engine.ScenarioCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>How soon two halves find each other again: keepalive 100 ms, deadtime 400 ms.</summary>
public sealed class HealScenarios
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private static ScenarioCluster Running()
    {
        var cluster = new ScenarioCluster();
        cluster.StartAll();
        cluster.RunUntil(() => cluster.HoldersOf(Proxy).SequenceEqual(["s1"]), Second);
        return cluster;
    }

    private static int StatusesWithin(ScenarioCluster cluster, TimeSpan time)
    {
        var before = cluster["s1"].Carried.Count;
        cluster.Run(time);
        return cluster["s1"].Carried.Skip(before).Count(type => type == "status");
    }

    [Fact]
    public void CutHealsAtAnyMomentBetweenTwoHeartbeats_OneOwnerWithinFiftyMilliseconds()
    {
        for (var phase = 0; phase < 100; phase += 9)
        {
            var cluster = Running();
            cluster.CutBoth("s1", "s2");
            cluster.Run((8 * Second) + TimeSpan.FromMilliseconds(phase));
            Assert.Equal(["s1", "s2"], cluster.HoldersOf(Group));
            cluster.HealAll();
            var took = cluster.RunUntil(() => cluster.HoldersOf(Group).SequenceEqual(["s1"]), 3 * Second);
            Assert.True(took < TimeSpan.FromMilliseconds(50), $"{took} at phase {phase} ms\n{cluster.Transcript}");
        }
    }

    [Fact]
    public void NothingWasLostForUs_WhenACutHeals()
    {
        var cluster = Running();
        cluster.CutBoth("s1", "s2");
        cluster.Run(8 * Second);
        var before = cluster["s1"].Carried.Count;
        cluster.HealAll();
        cluster.Run(3 * Second);
        // What was said meanwhile was said to nobody: nobody asks for it.
        Assert.DoesNotContain("NS_rexmit", cluster["s1"].Carried.Skip(before));
        Assert.DoesNotContain(cluster["s2"].Events, one => one.Kind == EventKind.PacketsLost);
    }

    [Fact]
    public void PeerIsDead_StatusesGoOutFourTimesAsOften_ForAMinute()
    {
        var cluster = Running();
        Assert.InRange(StatusesWithin(cluster, 4 * Second), 39, 42);
        cluster["s2"].PowerOff();
        cluster.Run(2 * Second);
        Assert.InRange(StatusesWithin(cluster, 4 * Second), 155, 162);
        cluster.Run(55 * Second);
        Assert.InRange(StatusesWithin(cluster, 4 * Second), 39, 42);
    }

    [Fact]
    public void PeerHasSaidGoodBye_StatusesKeepTheirPace()
    {
        var cluster = Running();
        cluster["s2"].Stop();
        cluster.RunUntil(() => cluster["s1"].Snapshot.View!.Members.Length == 1, 2 * Second);
        cluster.Run(Second);
        Assert.InRange(StatusesWithin(cluster, 4 * Second), 39, 42);
    }

    // Found by the simulator, seed 219924:
    // whoever left its view to join the other half waited initdead for a dead node.
    [Fact]
    public void CutHealsSoonAfterTheStartWhileAThirdNodeIsDead_OneOwnerAfterItsDeadtime()
    {
        var cluster = WithoutQuorum(AutoFailback.On);
        cluster.StartAll();
        cluster.RunUntil(() => cluster.HoldersOf(Proxy).SequenceEqual(["s1"]), Second);
        cluster.CutBoth("s1", "s3");
        cluster.CutBoth("s2", "s3");
        cluster.Run(TimeSpan.FromMilliseconds(200));
        cluster["s2"].PowerOff();
        cluster.RunUntil(() => cluster["s3"].Runs(Group), Second);
        Assert.DoesNotContain(cluster["s1"].Events, one => one is { Kind: EventKind.NodeDead, Subject: "s2" });
        cluster.HealAll();

        cluster.RunUntil(() => cluster.HoldersOf(Group).Count() == 1, TimeSpan.FromMilliseconds(500));
    }

    // Found by the simulator, seed 20035 of --profile checks: who joined through a third node did not know the holder.
    [Fact]
    public void CoordinatorLeavesAndItsSuccessorHasNotReceivedTheHolderYet_HolderIsWaitedFor()
    {
        var cluster = WithoutQuorum(AutoFailback.Off);
        cluster.StartAll();
        cluster.RunUntil(() => cluster.HoldersOf(Proxy).SequenceEqual(["s1"]), Second);
        cluster["s2"].Stop();
        cluster.Run(Second);
        cluster["s1"].Stop();
        cluster.RunUntil(() => cluster.HoldersOf(Proxy).SequenceEqual(["s3"]), Second);
        cluster["s1"].Start();
        cluster.Run(Second);
        cluster.CutBoth("s2", "s3");
        cluster["s2"].Start();
        cluster.RunUntil(() => cluster["s2"].Snapshot.View?.Members.Length == 3, Second);

        cluster["s1"].Stop();
        cluster.Run(TimeSpan.FromMilliseconds(300));
        Assert.False(cluster["s2"].Runs(Group));
        cluster.HealAll();
        cluster.Run(Second);

        Assert.Equal(["s3"], cluster.HoldersOf(Group));
        Assert.DoesNotContain(cluster["s2"].Operations,
            one => one.Text.StartsWith("start", StringComparison.OrdinalIgnoreCase));
    }

    private static ScenarioCluster WithoutQuorum(AutoFailback failback) => new(failback, "s1", "s2", "s3")
    {
        Reconfigure = configuration => configuration with
        {
            Model = configuration.Model with
            {
                Options = configuration.Model.Options with { NoQuorumPolicy = NoQuorumPolicy.Ignore },
            },
        },
    };
}
