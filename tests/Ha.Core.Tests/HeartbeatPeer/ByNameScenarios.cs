using Ha.Core.Compatibility.HeartbeatPeer;
using static Ha.Core.Compatibility.HeartbeatPeer.HeldSets;
using static Ha.Core.Compatibility.HeartbeatPeer.ResourceMessageKind;

namespace Ha.Core.Tests.HeartbeatPeer;

/// <summary><c>auto_failback legacy</c>: groups are asked for by name.</summary>
public sealed class ByNameScenarios
{
    private readonly SharingScenario story = new(isByName: true) 
    {
        OwnGroups = ["10.0.0.1", "10.0.0.2"], TheirGroups = ["10.0.0.9"],
    };

    [Fact]
    public void ThisNodeJoins_ItTakesItsGroupsWhenEachHasBeenGivenUp()
    {
        story.Advance();
        Assert.Equal("Requests 10.0.0.1, Requests 10.0.0.2", story.Said);

        story.Hear(new ResourceMessage(Grants, None) { Group = "10.0.0.2" });
        Assert.False(story.Sharing.MayDecide);
        story.Hear(new ResourceMessage(Grants, None) { Group = "10.0.0.1" });

        Assert.True(story.Sharing.MayDecide);
        Assert.Equal((Local, Foreign), (story.Sharing.Ours, story.Sharing.Theirs));
        Assert.Equal("", story.Said);
    }

    [Fact]
    public void HeartbeatJoins_ItGetsItsGroupsWhenTheyHaveStoppedHere()
    {
        story.Sharing.PeerGone();
        story.Running = All;
        story.Advance();

        story.Hear(new ResourceMessage(Requests, None) { Group = "10.0.0.9" });
        Assert.Equal(Local, story.Sharing.Ours);
        Assert.Equal("", story.Said);
        story.Obey();

        Assert.Equal("Grants 10.0.0.9", story.Said);
    }

    [Fact]
    public void HeartbeatHeldThisNodeForDead_ItKeepsAllUntilItIsAsked()
    {
        story.Sharing.PeerGone();
        story.Running = All;
        story.Advance();

        story.Sharing.Contest();
        story.Obey();
        Assert.Equal(None, story.Sharing.Ours);
        story.Advance(1);

        Assert.Equal("Requests 10.0.0.1, Requests 10.0.0.2", story.Said);
    }

    [Fact]
    public void QuestionOfTheHeartbeatIsLost_ItGetsItsGroupsAllTheSame()
    {
        story.Sharing.PeerGone();
        story.Running = All;
        story.Advance();
        story.Advance(9);
        Assert.Equal(All, story.Sharing.Ours);

        story.Advance(1);
        Assert.Equal("", story.Said);
        story.Obey();

        Assert.Equal("Grants 10.0.0.9", story.Said);
        Assert.Equal((Local, Foreign), (story.Sharing.Ours, story.Sharing.Theirs));
        story.Advance(60);
        Assert.Equal("", story.Said);
    }

    [Fact]
    public void HeartbeatWasKilledAndIsBack_ItsMachineHasKeptTheAddressesOfBoth_EachGetsItsOwn()
    {
        story.Sharing.PeerGone();
        story.Advance();
        Assert.Equal("Requests 10.0.0.1, Requests 10.0.0.2", story.Said);

        story.Advance(10);

        Assert.Contains("Grants 10.0.0.9", story.Said, StringComparison.Ordinal);
        Assert.Equal((Local, Foreign), (story.Sharing.Ours, story.Sharing.Theirs));
    }

    [Fact]
    public void HeartbeatNeverStartedWhatItWasGiven_ItIsGivenItAgain()
    {
        story.Advance();
        story.Hear(new ResourceMessage(Grants, None) { Group = "10.0.0.1" });
        story.Hear(new ResourceMessage(Grants, None) { Group = "10.0.0.2" });
        story.Obey();
        story.Advance(10);
        Assert.Contains("Grants 10.0.0.9", story.Said, StringComparison.Ordinal);

        story.Unserved = Foreign;
        story.Advance(1);
        Assert.Equal("", story.Said);
        story.Advance(10);

        Assert.Equal("Grants 10.0.0.9", story.Said);
    }
}
