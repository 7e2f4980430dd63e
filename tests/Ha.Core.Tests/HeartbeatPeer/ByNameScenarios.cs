using Ha.Core.Compatibility.HeartbeatPeer;
using static Ha.Core.Compatibility.HeartbeatPeer.HeldSets;
using static Ha.Core.Compatibility.HeartbeatPeer.ResourceMessageKind;

namespace Ha.Core.Tests.HeartbeatPeer;

/// <summary><c>auto_failback legacy</c>: groups are asked for by name.</summary>
public sealed class ByNameScenarios
{
    private readonly SharingScenario scenario = new(isByName: true) 
    {
        OwnGroups = ["10.0.0.1", "10.0.0.2"], TheirGroups = ["10.0.0.9"],
    };

    [Fact]
    public void ThisNodeJoins_ItTakesItsGroupsWhenEachHasBeenGivenUp()
    {
        scenario.Advance();
        Assert.Equal("Requests 10.0.0.1, Requests 10.0.0.2", scenario.Said);

        scenario.Receive(new ResourceMessage(Grants, None) { Group = "10.0.0.2" });
        Assert.False(scenario.Sharing.MayDecide);
        scenario.Receive(new ResourceMessage(Grants, None) { Group = "10.0.0.1" });

        Assert.True(scenario.Sharing.MayDecide);
        Assert.Equal((Local, Foreign), (scenario.Sharing.Ours, scenario.Sharing.Theirs));
        Assert.Equal("", scenario.Said);
    }

    [Fact]
    public void HeartbeatJoins_ItGetsItsGroupsWhenTheyHaveStoppedHere()
    {
        scenario.Sharing.PeerGone();
        scenario.Running = All;
        scenario.Advance();

        scenario.Receive(new ResourceMessage(Requests, None) { Group = "10.0.0.9" });
        Assert.Equal(Local, scenario.Sharing.Ours);
        Assert.Equal("", scenario.Said);
        scenario.Obey();

        Assert.Equal("Grants 10.0.0.9", scenario.Said);
    }

    [Fact]
    public void HeartbeatHeldThisNodeForDead_ItKeepsAllUntilItIsAsked()
    {
        scenario.Sharing.PeerGone();
        scenario.Running = All;
        scenario.Advance();

        scenario.Sharing.Contest();
        scenario.Obey();
        Assert.Equal(None, scenario.Sharing.Ours);
        scenario.Advance(1);

        Assert.Equal("Requests 10.0.0.1, Requests 10.0.0.2", scenario.Said);
    }

    [Fact]
    public void QuestionOfTheHeartbeatIsLost_ItGetsItsGroupsAllTheSame()
    {
        scenario.Sharing.PeerGone();
        scenario.Running = All;
        scenario.Advance();
        scenario.Advance(9);
        Assert.Equal(All, scenario.Sharing.Ours);

        scenario.Advance(1);
        Assert.Equal("", scenario.Said);
        scenario.Obey();

        Assert.Equal("Grants 10.0.0.9", scenario.Said);
        Assert.Equal((Local, Foreign), (scenario.Sharing.Ours, scenario.Sharing.Theirs));
        scenario.Advance(60);
        Assert.Equal("", scenario.Said);
    }

    [Fact]
    public void HeartbeatWasKilledAndIsBack_ItsMachineHasKeptTheAddressesOfBoth_EachGetsItsOwn()
    {
        scenario.Sharing.PeerGone();
        scenario.Advance();
        Assert.Equal("Requests 10.0.0.1, Requests 10.0.0.2", scenario.Said);

        scenario.Advance(10);

        Assert.Contains("Grants 10.0.0.9", scenario.Said, StringComparison.Ordinal);
        Assert.Equal((Local, Foreign), (scenario.Sharing.Ours, scenario.Sharing.Theirs));
    }

    [Fact]
    public void HeartbeatNeverStartedWhatItWasGiven_ItIsGivenItAgain()
    {
        scenario.Advance();
        scenario.Receive(new ResourceMessage(Grants, None) { Group = "10.0.0.1" });
        scenario.Receive(new ResourceMessage(Grants, None) { Group = "10.0.0.2" });
        scenario.Obey();
        scenario.Advance(10);
        Assert.Contains("Grants 10.0.0.9", scenario.Said, StringComparison.Ordinal);

        scenario.Unserved = Foreign;
        scenario.Advance(1);
        Assert.Equal("", scenario.Said);
        scenario.Advance(10);

        Assert.Equal("Grants 10.0.0.9", scenario.Said);
    }
}
