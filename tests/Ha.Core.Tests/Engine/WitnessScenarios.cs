using Ha.Core.Contracts;
using static Ha.Core.Tests.Engine.HaproxyCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>A pair with HAProxy on both nodes and a witness, whose nodes cannot reach each other.</summary>
public sealed class WitnessScenarios
{
    private readonly ScenarioCluster cluster = Warm(static document => document with
    {
        Fencing = new() { Witness = new() { Address = "w1", SharedKey = new string('a', 64) } },
    });

    [Fact]
    public void OwnerKeepsTheGrant_TheStandbyKeepsItsHaproxy_AndStartsNoAddress()
    {
        Partition(holder: "s1");

        cluster.Run(Long);

        Assert.Equal(["s1"], cluster.HoldersOf(Address));
        Assert.Equal(["s1", "s2"], cluster.HoldersOf(Haproxy));
        Assert.DoesNotContain(cluster["s2"].Events, static one => one.Kind == EventKind.AuthorityLost);
    }

    [Fact]
    public void StandbyGetsTheGrant_ItTakesOverWithTheHaproxyThatRuns()
    {
        Partition(holder: null);
        cluster.Run(2 * Second);
        Assert.Empty(cluster.HoldersOf(Address));
        Assert.Equal(["s1", "s2"], cluster.HoldersOf(Haproxy));

        Grant("s2");
        cluster.RunUntil(() => cluster["s2"].Runs(Address), Long);

        Assert.Equal(["s2"], cluster.HoldersOf(Address));
        Assert.DoesNotContain(cluster["s2"].Events, static one => one.Kind == EventKind.AuthorityLost);
    }

    [Fact]
    public void ThirdNode_LeavesTheWitnessUnused()
    {
        Assert.True(cluster["s1"].Snapshot is { Arbiter.Witness: "w1:8694", UnusedWitness: null });

        cluster["s1"].KillAgent();
        cluster["s1"].Lists = ["s1", "s2", "s3"];
        cluster["s1"].Start();

        Assert.True(cluster["s1"].Snapshot is { Arbiter: null, UnusedWitness: "w1:8694" });
    }

    private void Partition(string? holder)
    {
        Grant(holder);
        cluster.Run(2 * Second);
        cluster.CutBoth("s1", "s2");
    }

    private void Grant(string? holder) => cluster.Arbiter = (name, _) =>
        holder is null ? ArbiterGrant.Unknown : name == holder ? ArbiterGrant.Mine : ArbiterGrant.Others;
}
