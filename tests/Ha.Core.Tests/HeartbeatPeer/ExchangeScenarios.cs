using Ha.Core.Catalog;
using Ha.Core.Compatibility.HeartbeatPeer;
using static Ha.Core.Compatibility.HeartbeatPeer.HeldSets;
using static Ha.Core.Compatibility.HeartbeatPeer.ResourceMessageKind;

namespace Ha.Core.Tests.HeartbeatPeer;

/// <summary>Standby and takeover between this node and a Heartbeat, in both directions.</summary>
public sealed class ExchangeScenarios
{
    private readonly SharingScenario scenario = new();

    public ExchangeScenarios()
    {
        scenario.Advance();
        scenario.Holds(Local, isStable: true);
        scenario.Obey();
        _ = scenario.Said;
    }

    [Fact]
    public void HeartbeatGoesStandby_ItsGroupsStartHere_AndItLearnsWhenTheyRun()
    {
        scenario.Receive(Offers, All);
        Assert.Equal("Accepts All", scenario.Said);
        scenario.Receive(new ResourceMessage(Holds, None) { IsFull = true, IsStable = false, IsStandby = true });
        Assert.Equal(Local, scenario.Sharing.Ours);

        scenario.Receive(Done, All);
        Assert.Equal(All, scenario.Sharing.Ours);
        Assert.Equal("", scenario.Said);
        scenario.Obey();

        Assert.Equal("Done All, Holds All stable", scenario.Said);
        scenario.Holds(None, isStable: true);
        Assert.True(scenario.Sharing.IsAtRest);
    }

    [Fact]
    public void HeartbeatDemandsEverything_ItIsOffered()
    {
        scenario.Receive(Demands, Foreign);

        Assert.Equal("Offers Local", scenario.Said);
    }

    [Fact]
    public void OperatorGivesGroups_TheOperationEndsWhenHeartbeatHasThem()
    {
        scenario.Sharing.Give(All, "op");
        scenario.Advance();
        Assert.Equal("Offers All", scenario.Said);
        scenario.Receive(Accepts, All);
        Assert.True(scenario.Sharing.IsInProgress("op"));
        scenario.Obey();
        Assert.Equal("Holds None unstable standby, Done All", scenario.Said);

        // The second leaves before the first (docs/internals/wire-format.md).
        scenario.Holds(All, isStable: true);
        scenario.Receive(Done, All);

        Assert.Equal(new HandoverResult("op", null), scenario.End);
        Assert.Equal((None, All), (scenario.Sharing.Ours, scenario.Sharing.Theirs));
    }

    [Fact]
    public void OperatorTakesGroups_TheOperationEndsWhenTheyRunHere()
    {
        scenario.Sharing.Take(Foreign, "op");
        scenario.Advance();
        Assert.Equal("Demands Foreign", scenario.Said);
        scenario.Receive(Offers, Local);
        scenario.Receive(Done, Local);
        Assert.Null(scenario.End);

        scenario.Obey();

        Assert.Equal(new HandoverResult("op", null), scenario.End);
        Assert.Equal(All, scenario.Sharing.Ours);
    }

    [Fact]
    public void HeartbeatDoesNotRespond_TheOperationFailsAndNothingHasMoved()
    {
        scenario.Sharing.Give(All, "op");

        scenario.Advance(10);

        Assert.Equal(HandoverMessages.HandoverTimedOut("s1").Text, scenario.End?.Problem);
        Assert.Equal(Local, scenario.Sharing.Ours);
    }

    [Fact]
    public void GroupsDoNotStopHere_ThePeerDoesNotGetThem()
    {
        scenario.Sharing.Give(Local, "op");
        scenario.Advance();
        scenario.Receive(Accepts, Local);

        scenario.Advance(150);

        Assert.Equal(Local, scenario.Sharing.Ours);
        Assert.Equal(
            HandoverMessages.HandoverStopFailed(HandoverMessages.HandoverSetLocal()).Text, scenario.End?.Problem);
        Assert.DoesNotContain("Done", scenario.Said, StringComparison.Ordinal);
    }

    [Fact]
    public void BothOfferAtTheSameTime_ThisNodeWithdrawsItsOffer()
    {
        scenario.Sharing.Give(All, "op");
        scenario.Advance();

        scenario.Receive(Offers, All);

        Assert.Equal("Offers All, Accepts All", scenario.Said);
        Assert.NotNull(scenario.End?.Problem);
    }

    [Fact]
    public void HeartbeatDiesWhileItGives_EverythingBelongsHere()
    {
        scenario.Receive(Offers, All);

        scenario.Sharing.PeerGone();

        Assert.Equal(All, scenario.Sharing.Ours);
    }
}
