using Ha.Core.Catalog;
using Ha.Core.Compatibility.HeartbeatPeer;
using static Ha.Core.Compatibility.HeartbeatPeer.HeldSets;
using static Ha.Core.Compatibility.HeartbeatPeer.ResourceMessageKind;

namespace Ha.Core.Tests.HeartbeatPeer;

/// <summary>Who holds what beside a Heartbeat: joining, dying, stopping, and what both or neither hold.</summary>
public sealed class SharingScenarios
{
    private readonly SharingScenario scenario = new();

    [Fact]
    public void BothStart_EachTakesItsOwnGroups_WithoutTheTenSecondsOfTwoHeartbeats()
    {
        scenario.PeerIsActive = false;
        scenario.Advance();
        Assert.False(scenario.Sharing.MayDecide);

        scenario.PeerIsActive = true;
        scenario.Advance();
        scenario.Receive(Starting);
        Assert.Equal("Holds None stable", scenario.Said);
        scenario.Holds(Local, isStable: true);

        Assert.True(scenario.Sharing.MayDecide);
        Assert.Equal((Local, Foreign), (scenario.Sharing.Ours, scenario.Sharing.Theirs));
        Assert.Contains("Holds Local stable", scenario.Said, StringComparison.Ordinal);
    }

    [Fact]
    public void HeartbeatHadAskedBeforeThisNodeListened_ItNeedNotWaitEither()
    {
        scenario.Advance();
        Assert.Equal("Starting None", scenario.Said);

        scenario.Holds(None, isStable: false);

        Assert.Equal("Holds None stable", scenario.Said);
    }

    [Fact]
    public void PeerStartsAndDoesNotBecomeActive_OwnGroupsAreTakenAfterTenSeconds()
    {
        scenario.PeerIsActive = false;
        scenario.Advance();
        scenario.Advance(9.9);
        Assert.False(scenario.Sharing.MayDecide);

        scenario.Advance(0.1);

        Assert.Equal(Local, scenario.Sharing.Ours);
    }

    [Fact]
    public void HeartbeatHoldsAllWhenThisNodeStarts_ItIsAsked_AndNothingIsTaken()
    {
        scenario.Advance();
        Assert.Equal("Starting None", scenario.Said);

        scenario.Holds(All, isStable: true);

        Assert.True(scenario.Sharing.MayDecide);
        Assert.Equal((None, All), (scenario.Sharing.Ours, scenario.Sharing.Theirs));
    }

    [Fact]
    public void ActiveHeartbeatSaysNothing_NothingIsTaken()
    {
        scenario.Advance();

        for (var second = 0; second < 60; second++) scenario.Advance(1);

        Assert.False(scenario.Sharing.MayDecide);
        Assert.True(scenario.Sharing.IsUnanswered);
    }

    [Fact]
    public void AgentIsBackBeforeItWasMissed_WhatRunsHereGoesOn()
    {
        scenario.Running = All;
        scenario.Advance();

        scenario.Holds(None, isStable: true);

        Assert.Equal(All, scenario.Sharing.Ours);
    }

    [Fact]
    public void AgentIsBackAfterHeartbeatHasTakenOver_ThisNodeYields()
    {
        scenario.Running = All;
        scenario.Advance();

        scenario.Holds(All, isStable: true);

        Assert.Equal(None, scenario.Sharing.Ours);
        Assert.True(Assert.Single(scenario.Notes).Is(nameof(HandoverMessages.HandoverConflict)));
    }

    [Fact]
    public void HeartbeatHasHeldThisNodeForDeadAndTakenOver_ThisNodeYields()
    {
        Settle();

        scenario.Receive(new ResourceMessage(Holds, Foreign));

        Assert.Equal((None, All), (scenario.Sharing.Ours, scenario.Sharing.Theirs));
    }

    [Fact]
    public void HeartbeatDies_EverythingBelongsHere()
    {
        Settle();

        scenario.Sharing.PeerGone();

        Assert.Equal((All, None), (scenario.Sharing.Ours, scenario.Sharing.Theirs));
    }

    [Fact]
    public void HeartbeatReturns_AutoFailbackOn_ItsGroupsAreOffered()
    {
        Settle();
        scenario.Sharing.PeerGone();
        scenario.Obey();
        scenario.FailsBack = true;
        Return();
        Assert.Equal("Holds All stable, Holds All stable, Offers Foreign", scenario.Said);

        scenario.Receive(Accepts, Foreign);
        Assert.Equal("Holds Local unstable standby", scenario.Said);
        Assert.Equal(Local, scenario.Sharing.Ours);
        scenario.Obey();
        Assert.Equal("Done Foreign", scenario.Said);
        scenario.Holds(Local, isStable: true);
        scenario.Receive(Done, Foreign);

        Assert.Equal((Local, Foreign), (scenario.Sharing.Ours, scenario.Sharing.Theirs));
        scenario.Advance(60);
        Assert.DoesNotContain("Offers", scenario.Said, StringComparison.Ordinal);
    }

    [Fact]
    public void HeartbeatReturnsToANodeInStandby_ItNeedNotWaitForGroupsThatRunNowhere()
    {
        Settle();
        scenario.Sharing.PeerGone();
        (scenario.MayTake, scenario.Running) = (false, None);

        Return();

        Assert.Equal(None, scenario.Sharing.Ours);
        Assert.Contains("Holds None stable", scenario.Said, StringComparison.Ordinal);
    }

    [Fact]
    public void HeartbeatReturns_AutoFailbackOff_EverythingStays()
    {
        Settle();
        scenario.Sharing.PeerGone();
        scenario.Obey();
        Return();

        scenario.Advance(60);

        Assert.Equal(All, scenario.Sharing.Ours);
    }

    [Fact]
    public void HeartbeatMachineThatHeldAllRestartsWithoutBeingMissed_NobodysGroupsAreTaken()
    {
        scenario.Advance();
        scenario.Holds(All, isStable: true);

        Return();

        Assert.Equal(Local, scenario.Sharing.Ours);
        scenario.Holds(None, isStable: true);
        scenario.Advance(0.1);
        scenario.Advance(2);
        Assert.Equal(All, scenario.Sharing.Ours);
    }

    [Fact]
    public void HeartbeatIsStopped_NothingIsTakenBeforeItHasGivenUp()
    {
        Settle();
        scenario.Receive(new ResourceMessage(Holds, None) { IsFull = true, IsStable = false, IsShutdown = true });

        scenario.Advance(60);

        Assert.Equal((Local, Foreign), (scenario.Sharing.Ours, scenario.Sharing.Theirs));
    }

    [Fact]
    public void ThisNodeIsStopped_ItSaysSo_AndTakesNothingMore()
    {
        Settle();

        scenario.Sharing.Leave();
        scenario.Advance();

        Assert.Equal("Holds None unstable shutdown", scenario.Said);
        scenario.Holds(All, isStable: true);
        Assert.Equal("", scenario.Said);
    }

    [Fact]
    public void StatementThatWasLostAndSentAgain_DoesNotUndoANewerOne()
    {
        Settle();
        scenario.Holds(None, isStable: true);

        scenario.Receive(new ResourceMessage(Holds, All) { IsFull = true, IsStable = true, Sequence = 1 });

        Assert.Equal(None, scenario.Sharing.Theirs);
    }

    [Fact]
    public void HeartbeatHoldsGroupsThatItNeverStarted_AStartIsRequested_AndAgainLater()
    {
        Settle();
        scenario.Unserved = Foreign;
        scenario.Advance();
        scenario.Advance(9);
        Assert.Equal("", scenario.Said);

        scenario.Advance(1);
        Assert.Equal("Offers Foreign", scenario.Said);
        scenario.Receive(Accepts, Foreign.FromTheOtherSide());

        Assert.Equal("Holds Local unstable standby, Done Foreign", scenario.Said);
        Assert.Equal(Local, scenario.Sharing.Ours);
        scenario.Holds(Local, isStable: true);
        _ = scenario.Said;
        scenario.Advance(8);
        Assert.Equal("", scenario.Said);
        scenario.Advance(12);
        Assert.Equal("Offers Foreign", scenario.Said);
    }

    [Fact]
    public void HeartbeatsAddressRespondsAgain_NothingIsRequested()
    {
        Settle();
        scenario.Unserved = Foreign;
        scenario.Advance();
        scenario.Advance(9);
        scenario.Unserved = None;
        scenario.Advance();
        scenario.Unserved = Foreign;
        scenario.Advance();

        scenario.Advance(9);

        Assert.Equal("", scenario.Said);
    }

    private void Settle()
    {
        scenario.Advance();
        scenario.Holds(Local, isStable: true);
        scenario.Obey();
        Assert.Equal((Local, Foreign), (scenario.Sharing.Ours, scenario.Sharing.Theirs));
        _ = scenario.Said;
    }

    // A new life: it starts, asks, and finds its groups taken or not.
    private void Return()
    {
        _ = scenario.Said;
        scenario.Life++;
        scenario.PeerIsActive = false;
        scenario.Advance(1);
        scenario.PeerIsActive = true;
        scenario.Advance();
        scenario.Receive(Starting);
        scenario.Holds(None, isStable: true);
    }
}
