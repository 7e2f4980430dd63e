using Ha.Core.Catalog;
using Ha.Core.Compatibility.HeartbeatPeer;
using static Ha.Core.Compatibility.HeartbeatPeer.HeldSets;
using static Ha.Core.Compatibility.HeartbeatPeer.ResourceMessageKind;

namespace Ha.Core.Tests.HeartbeatPeer;

/// <summary>Standby and takeover between this node and a Heartbeat, in both directions.</summary>
public sealed class ExchangeScenarios
{
    private readonly SharingScenario story = new();

    public ExchangeScenarios()
    {
        story.Advance();
        story.Holds(Local, isStable: true);
        story.Obey();
        _ = story.Said;
    }

    [Fact]
    public void HeartbeatGoesStandby_ItsGroupsStartHere_AndItLearnsWhenTheyRun()
    {
        story.Hear(Offers, All);
        Assert.Equal("Accepts All", story.Said);
        story.Hear(new ResourceMessage(Holds, None) { IsFull = true, IsStable = false, IsStandby = true });
        Assert.Equal(Local, story.Sharing.Ours);

        story.Hear(Done, All);
        Assert.Equal(All, story.Sharing.Ours);
        Assert.Equal("", story.Said);
        story.Obey();

        Assert.Equal("Done All, Holds All stable", story.Said);
        story.Holds(None, isStable: true);
        Assert.True(story.Sharing.IsAtRest);
    }

    [Fact]
    public void HeartbeatDemandsEverything_ItIsOffered()
    {
        story.Hear(Demands, Foreign);

        Assert.Equal("Offers Local", story.Said);
    }

    [Fact]
    public void OperatorGivesGroups_TheOperationEndsWhenHeartbeatHasThem()
    {
        story.Sharing.Give(All, "op");
        story.Advance();
        Assert.Equal("Offers All", story.Said);
        story.Hear(Accepts, All);
        Assert.True(story.Sharing.IsInProgress("op"));
        story.Obey();
        Assert.Equal("Holds None unstable standby, Done All", story.Said);

        // The second leaves before the first (docs/wire-format.md).
        story.Holds(All, isStable: true);
        story.Hear(Done, All);

        Assert.Equal(new HandoverResult("op", null), story.End);
        Assert.Equal((None, All), (story.Sharing.Ours, story.Sharing.Theirs));
    }

    [Fact]
    public void OperatorTakesGroups_TheOperationEndsWhenTheyRunHere()
    {
        story.Sharing.Take(Foreign, "op");
        story.Advance();
        Assert.Equal("Demands Foreign", story.Said);
        story.Hear(Offers, Local);
        story.Hear(Done, Local);
        Assert.Null(story.End);

        story.Obey();

        Assert.Equal(new HandoverResult("op", null), story.End);
        Assert.Equal(All, story.Sharing.Ours);
    }

    [Fact]
    public void HeartbeatDoesNotRespond_TheOperationFailsAndNothingHasMoved()
    {
        story.Sharing.Give(All, "op");

        story.Advance(10);

        Assert.Equal(HandoverMessages.HandoverTimedOut("s1").Text, story.End?.Problem);
        Assert.Equal(Local, story.Sharing.Ours);
    }

    [Fact]
    public void GroupsDoNotStopHere_ThePeerDoesNotGetThem()
    {
        story.Sharing.Give(Local, "op");
        story.Advance();
        story.Hear(Accepts, Local);

        story.Advance(150);

        Assert.Equal(Local, story.Sharing.Ours);
        Assert.Equal(
            HandoverMessages.HandoverStopFailed(HandoverMessages.HandoverSetLocal()).Text, story.End?.Problem);
        Assert.DoesNotContain("Done", story.Said, StringComparison.Ordinal);
    }

    [Fact]
    public void BothOfferAtTheSameTime_ThisNodeWithdrawsItsOffer()
    {
        story.Sharing.Give(All, "op");
        story.Advance();

        story.Hear(Offers, All);

        Assert.Equal("Offers All, Accepts All", story.Said);
        Assert.NotNull(story.End?.Problem);
    }

    [Fact]
    public void HeartbeatDiesWhileItGives_EverythingBelongsHere()
    {
        story.Hear(Offers, All);

        story.Sharing.PeerGone();

        Assert.Equal(All, story.Sharing.Ours);
    }
}
