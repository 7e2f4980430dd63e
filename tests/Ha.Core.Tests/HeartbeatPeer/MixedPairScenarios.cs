using Ha.Core.Catalog;
using Ha.Core.Compatibility.HeartbeatPeer;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using Ha.Core.Tests.Engine;
using static Ha.Core.Compatibility.HeartbeatPeer.HeldSets;
using static Ha.Core.Compatibility.HeartbeatPeer.ResourceMessageKind;
using static Ha.Core.Tests.Engine.ScenarioCluster;

namespace Ha.Core.Tests.HeartbeatPeer;

/// <summary>This product on s1, whose groups these are, and a Heartbeat on s2.</summary>
public sealed class MixedPairScenarios
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly ScenarioCluster cluster = new();
    private readonly FakeHeartbeat heartbeat;
    private ScenarioNode Ours => cluster["s1"];

    public MixedPairScenarios() => heartbeat = new(cluster);

    [Fact]
    public void BothStartTogether_ThePreferredNodeServes()
    {
        heartbeat.Start("up");
        Ours.Start();
        cluster.Run(Second);
        Assert.False(Ours.Runs(Group));

        heartbeat.Status = "active";
        heartbeat.Says(new(Starting, None));
        heartbeat.Holds(Local);
        cluster.Run(Second);

        Assert.True(Ours.Runs(Group));
        Assert.True(Ours.Runs(Proxy));
        Assert.Equal(new ResourceMessage(Holds, Local) { IsFull = true, IsStable = true }, heartbeat.Heard[^1]);
    }

    [Fact]
    public void ServiceDiesBesideHeartbeat_ItIsStartedAgain()
    {
        Serve();

        Ours.TakeAway(Proxy);
        cluster.Run(Second);

        Assert.True(Ours.Runs(Proxy));
    }

    [Fact]
    public void ServiceCannotRunHere_HeartbeatGetsIt()
    {
        Serve();
        Ours.Fate = run => run is { Kind: OperationKind.Start, Resource.Id: Proxy } ? OperationOutcome.Failed : null;

        Ours.TakeAway(Proxy);
        cluster.Run(3 * Second);

        Assert.Contains(new ResourceMessage(Offers, Local), heartbeat.Heard);
    }

    [Fact]
    public void ServiceWaitsForWhatIsMissingHere_HeartbeatIsAskedForIt_ThenGetsIt()
    {
        heartbeat.Start();
        Ours.Start();
        cluster.Run(Second);
        // Its machine has kept the address of an earlier life.
        Ours.Misses(Group, WaitMessages.WaitForAddressRelease("192.168.1.100", "02:00:00:00:00:02", "s2"));
        heartbeat.Holds(None);
        cluster.Run(TimeSpan.FromMilliseconds(300));
        Assert.DoesNotContain(heartbeat.Heard, one => one.Kind is Demands or Offers);

        cluster.Run(2 * Second);
        Assert.Contains(new ResourceMessage(Demands, Local), heartbeat.Heard);
        Assert.DoesNotContain(heartbeat.Heard, one => one.Kind is Offers);
        cluster.Run(45 * Second);

        Assert.Contains(new ResourceMessage(Offers, Local), heartbeat.Heard);
    }

    [Fact]
    public void HeartbeatIsAMember_ConfigurationThatItDoesNotSupportIsRejected()
    {
        Serve();
        var document = cluster.Imported() with { Locations = [] };

        Ours.Ask(Command(CommandKind.Configure, "s1") with
        {
            Document = ConfigurationText.Write(document), ExpectedVersion = "1.0",
        });

        Assert.Equal(RejectionCode.InvalidConfiguration, Ours.LastAnswer?.Rejection?.Code);
        Assert.Contains(HandoverMessages.HandoverObstacleNoPreferredNode(Group).Text,
            Ours.LastAnswer?.Rejection?.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public void HeartbeatServes_TheSnapshotSaysWhere()
    {
        heartbeat.Start();
        Ours.Start();
        cluster.Run(Second);
        heartbeat.Holds(All);
        cluster.Run(Second);

        var group = Assert.Single(Ours.Snapshot.Groups);
        Assert.Equal(GroupState.Active, group.State);
        Assert.Equal("s2", Assert.Single(group.ActiveOn));
        Assert.False(Ours.Runs(Group));
        Assert.DoesNotContain(Ours.Events, one => one.Severity == EventSeverity.Critical);
    }

    [Fact]
    public void VirtualIpThatHeartbeatHoldsDoesNotRespond_AStartIsRequested()
    {
        heartbeat.Start();
        Ours.Start();
        cluster.Run(Second);
        heartbeat.Holds(All);
        Ours.Sees(Group, "");
        cluster.Run(9 * Second);
        Assert.DoesNotContain(heartbeat.Heard, one => one.Kind == Offers);

        cluster.Run(3 * Second);

        Assert.Contains(new ResourceMessage(Offers, Local), heartbeat.Heard);
    }

    [Fact]
    public void HeartbeatDies_ThisNodeTakesOver()
    {
        heartbeat.Start();
        Ours.Start();
        cluster.Run(Second);
        heartbeat.Holds(All);
        cluster.Run(Second);

        heartbeat.Die();
        cluster.Run(Second);

        Assert.True(Ours.Runs(Proxy));
    }

    [Fact]
    public void HeartbeatIsStopped_ThisNodeTakesOverAtItsGoodBye()
    {
        heartbeat.Start();
        Ours.Start();
        cluster.Run(Second);
        heartbeat.Holds(All);
        cluster.Run(Second);

        heartbeat.Says(new(Holds, None) { IsFull = true, IsStable = false, IsShutdown = true });
        cluster.Run(Second);
        Assert.False(Ours.Runs(Group));
        heartbeat.SaysGoodBye();
        cluster.Run(TimeSpan.FromMilliseconds(100));

        Assert.True(Ours.Runs(Proxy));
    }

    [Fact]
    public void OperatorSendsThisNodeToStandby_HeartbeatGetsTheGroups()
    {
        Serve();

        Ours.Ask(Command(CommandKind.Standby, "s1"));
        cluster.Run(Second);
        heartbeat.Says(new(Accepts, All));
        cluster.Run(Second);
        Assert.False(Ours.Runs(Group));
        heartbeat.Holds(All);
        heartbeat.Says(new(Done, All));
        cluster.Run(Second);

        Assert.Equal(CommandState.Succeeded, Ours.Snapshot.Operations[0].State);
        Assert.Equal("s2", Assert.Single(Ours.Snapshot.Groups[0].ActiveOn));
    }

    [Fact]
    public void OperatorTakesWhatHeartbeatHolds_OnlyWhenItIsAtRest()
    {
        heartbeat.Start();
        Ours.Start();
        cluster.Run(Second);
        heartbeat.Holds(All);
        cluster.Run(Second);

        Ours.Ask(Command(CommandKind.Move, "s1") with { Group = Group, To = "s1" });
        cluster.Run(Second);
        Assert.Equal(new ResourceMessage(Demands, Local), heartbeat.Heard[^1]);
        Ours.Ask(Command(CommandKind.Takeover, "s1") with { Id = "second" });
        Assert.Equal(RejectionCode.Busy, Ours.LastAnswer?.Rejection?.Code);
        heartbeat.Says(new(Offers, Foreign));
        heartbeat.Says(new(Done, Foreign));
        cluster.Run(Second);

        Assert.True(Ours.Runs(Proxy));
        Assert.Equal(CommandState.Succeeded, Ours.Snapshot.Operations[0].State);
    }

    [Fact]
    public void ThisNodeIsStopped_HeartbeatReceivesItStepByStep()
    {
        Serve();

        Ours.Stop();
        cluster.Run(Second);
        Assert.Null(Ours.Halted);
        heartbeat.Says(new(Holds, Foreign) { IsTakenOver = true });
        cluster.Run(TimeSpan.FromMilliseconds(100));

        Assert.True(Ours.Halted?.Clean);
        Assert.False(Ours.Runs(Group));
        Assert.True(heartbeat.Heard[^1].IsShutdown);
        Assert.Equal("shutdone", Ours.Carried[^1]);
        Assert.Single(heartbeat.GoodByes.Distinct());
    }

    [Fact]
    public void ThisNodeIsStopped_ASilentHeartbeatIsWaitedForHalfAMinuteAtMost()
    {
        Serve();

        Ours.Stop();
        cluster.Run(TimeSpan.FromSeconds(31));

        Assert.True(Ours.Halted?.Clean);
    }

    [Fact]
    public void AgentIsBackWhileBothHoldTheAddress_ThisNodeYields()
    {
        Serve();
        Ours.KillAgent();
        cluster.Run(Second);

        Ours.Start();
        cluster.Run(TimeSpan.FromMilliseconds(200));
        Assert.True(Ours.Runs(Group));
        heartbeat.Holds(All);
        cluster.Run(TimeSpan.FromMilliseconds(100));

        Assert.False(Ours.Runs(Group));
    }

    private void Serve()
    {
        heartbeat.Start();
        Ours.Start();
        cluster.Run(Second);
        heartbeat.Holds(Local);
        cluster.Run(Second);
        Assert.True(Ours.Runs(Proxy));
    }

    private static OperatorCommand Command(CommandKind kind, string node) => new()
    {
        Id = "first", Kind = kind, Node = node, Actor = "anna", Reason = "", Set = GroupSet.All,
    };
}
