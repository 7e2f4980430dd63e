using Ha.Core.Catalog;
using Ha.Core.Contracts;
using static Ha.Core.Tests.Engine.ScenarioCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>Several machines, or several states of one, under one name.</summary>
public sealed class IdentityScenarios
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private static readonly Guid Stranger = new(99, 0, 0, new byte[8]);

    private static ScenarioCluster Running(params string[] names)
    {
        var cluster = new ScenarioCluster(names: names);
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Runs(Proxy) && cluster["s2"].Snapshot.View is not null, 5 * Second);
        cluster.Run(Second);
        return cluster;
    }

    private static List<ClusterEvent> Doubles(ScenarioNode node) =>
        [.. node.Events.Where(one => one.Kind == EventKind.DuplicateNode)];

    // comes-back/12 and 13: the clock of that machine is behind as well.
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void NodeIsSetBackToASnapshot_ItJoinsAgain(bool hasSaidGoodBye)
    {
        var cluster = Running();
        cluster["s2"].Generation = 5000;
        cluster["s2"].KillAgent();
        cluster["s2"].Start();
        cluster.RunUntil(
            () => cluster["s1"].Snapshot.Nodes[1] is { State: NodeState.Online, Generation: 5001 }, Second);
        if (hasSaidGoodBye) cluster["s2"].Stop();
        else cluster["s2"].PowerOff();
        cluster.Run(3 * Second);

        cluster["s2"].Generation = 120;
        cluster["s2"].Start();
        cluster.RunUntil(
            () => cluster["s1"].Snapshot.Nodes[1] is { State: NodeState.Online, Generation: 121 }, 3 * Second);
        cluster.Run(Second);
        Assert.Equal(2, cluster["s2"].Snapshot.View!.Members.Length);
        Assert.DoesNotContain(cluster["s1"].Events, one => one.Kind == EventKind.ReplayRejected);
    }

    [Fact]
    public void PacketsOfTheLaterGenerationArePlayedAgainAfterTheNodeWasSetBack_NothingHappens()
    {
        var cluster = Running();
        var overheard = new List<byte[]>();
        cluster.Overhears = (from, datagram) =>
        {
            if (from == "s2") overheard.Add(datagram);
        };
        cluster.Run(Second);
        cluster.Overhears = (_, _) => { };
        cluster["s2"].PowerOff();
        cluster.Run(Second);
        cluster["s2"].Generation = 50;
        cluster["s2"].Start();
        cluster.RunUntil(
            () => cluster["s1"].Snapshot.Nodes[1] is { State: NodeState.Online, Generation: 51 }, 3 * Second);

        foreach (var datagram in overheard) cluster["s1"].Receive(datagram, cluster["s2"].Address);
        cluster.Run(Second);
        Assert.True(cluster["s1"].Snapshot.Nodes[1] is { State: NodeState.Online, Generation: 51 });
        Assert.Contains(cluster["s1"].Events, one => one.Kind == EventKind.ReplayRejected);
    }

    // comes-back/14 (a copied disk, so the same uuid) and 15 (a machine of its own).
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void SecondMachineBootsWithAMembersName_TheMemberStays_AndTheDuplicateIsRejected(bool copied)
    {
        var cluster = Running();
        var copy = cluster.AddMachine("copy", "s1", copied ? null : Stranger);
        copy.Address = ((System.UInt128)0xFFFF << 32) | 0xC0A801CC;
        copy.Start();
        cluster.Run(30 * Second);

        Assert.Equal(["s1"], cluster.HoldersOf(Group));
        Assert.True(cluster["s2"].Snapshot.Nodes[0] is { State: NodeState.Online, Generation: 101 },
            cluster.Transcript.ToString());
        Assert.All(cluster.Names, name => Assert.Contains(
            "192.168.1.204", Assert.Single(Doubles(cluster[name])).Fact("machine"), StringComparison.Ordinal));
        Assert.Contains(Doubles(copy), one => one.Is(nameof(DuplicateNodeMessages.DuplicateNodeCannotJoin)));
        Assert.Equal(SnapshotMessages.SnapshotNodeRejected().Text, copy.Snapshot.Nodes[0].Reason);

        copy.PowerOff();
        cluster.Run(3 * Second);
        Assert.Equal(["s1"], cluster.HoldersOf(Group));
        Assert.Equal(2, cluster["s2"].Snapshot.View!.Members.Length);
        Assert.Contains(Doubles(cluster["s2"]), one => one.Is(nameof(DuplicateNodeMessages.DuplicateNodeGone)));
        Assert.DoesNotContain(cluster["s2"].Events, one => one.Kind is EventKind.NodeDead or EventKind.NodeRestarted);
    }

    [Fact]
    public void MemberStartsAgainWhileTheOtherMachineIsOn_ItIsTheMemberStill()
    {
        var cluster = Running();
        cluster.AddMachine("copy", "s1").Start();
        cluster.Run(3 * Second);
        cluster["s1"].Generation += 10;
        cluster["s1"].KillAgent();
        cluster.Run(TimeSpan.FromMilliseconds(150));
        cluster["s1"].Start();
        cluster.RunUntil(
            () => cluster["s2"].Snapshot.Nodes[0] is { State: NodeState.Online, Generation: 112 }, 2 * Second);
        cluster.Run(3 * Second);
        Assert.Equal(["s1"], cluster.HoldersOf(Group));
    }

    [Fact]
    public void TheMemberIsSwitchedOff_TheOtherMachineOfItsNameTakesItsPlace()
    {
        var cluster = Running();
        var other = cluster.AddMachine("other", "s1", Stranger);
        other.Start();
        cluster.Run(3 * Second);
        cluster["s1"].PowerOff();
        cluster.RunUntil(
            () => cluster["s2"].Snapshot.Nodes[0] is { State: NodeState.Online, Generation: 102 }, 5 * Second);
        cluster.RunUntil(() => cluster.HoldersOf(Group).SequenceEqual(["other"]), 5 * Second);
    }

    // Its address is the member's own, so it looks like a restart, until the member goes on.
    [Fact]
    public void CopyHasEvenTheAddressOfTheMember_TheMemberIsTakenBack()
    {
        var cluster = Running();
        var copy = cluster.AddMachine("copy", "s1");
        copy.Address = cluster["s1"].Address;
        copy.Start();
        cluster.Run(5 * Second);
        Assert.True(cluster["s2"].Snapshot.Nodes[0] is { State: NodeState.Online, Generation: 101 },
            cluster.Transcript.ToString());
        Assert.Equal(["s1"], cluster.HoldersOf(Group));
    }

    [Fact]
    public void AgentStartsAgainWithANewAddress_ItIsTakenBeforeItIsMissed()
    {
        var cluster = Running();
        cluster["s1"].KillAgent();
        cluster["s1"].Address += 7;
        cluster["s1"].Start();
        cluster.RunUntil(() => cluster["s2"].Snapshot.Nodes[0] is { State: NodeState.Online, Generation: 102 }, Second);
        Assert.Equal(["s1"], cluster.HoldersOf(Group));
        Assert.Empty(Doubles(cluster["s2"]));
        Assert.DoesNotContain(cluster["s2"].Events, one => one.Kind == EventKind.NodeDead);
    }
}
