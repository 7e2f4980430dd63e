using Ha.Core.Catalog;
using Ha.Core.Compatibility.HeartbeatPeer;
using static Ha.Core.Compatibility.HeartbeatPeer.HeldSets;
using static Ha.Core.Compatibility.HeartbeatPeer.ResourceMessageKind;

namespace Ha.Core.Tests.HeartbeatPeer;

/// <summary>Who holds what beside a Heartbeat: joining, dying, stopping, and what both or neither hold.</summary>
public sealed class SharingScenarios
{
    private readonly SharingScenario story = new();

    [Fact]
    public void BothStart_EachTakesItsOwnGroups_WithoutTheTenSecondsOfTwoHeartbeats()
    {
        story.PeerIsActive = false;
        story.Advance();
        Assert.False(story.Sharing.MayDecide);

        story.PeerIsActive = true;
        story.Advance();
        story.Hear(Starting);
        Assert.Equal("Holds None stable", story.Said);
        story.Holds(Local, isStable: true);

        Assert.True(story.Sharing.MayDecide);
        Assert.Equal((Local, Foreign), (story.Sharing.Ours, story.Sharing.Theirs));
        Assert.Contains("Holds Local stable", story.Said, StringComparison.Ordinal);
    }

    [Fact]
    public void HeartbeatHadAskedBeforeThisNodeListened_ItNeedNotWaitEither()
    {
        story.Advance();
        Assert.Equal("Starting None", story.Said);

        story.Holds(None, isStable: false);

        Assert.Equal("Holds None stable", story.Said);
    }

    [Fact]
    public void PeerStartsAndDoesNotBecomeActive_OwnGroupsAreTakenAfterTenSeconds()
    {
        story.PeerIsActive = false;
        story.Advance();
        story.Advance(9.9);
        Assert.False(story.Sharing.MayDecide);

        story.Advance(0.1);

        Assert.Equal(Local, story.Sharing.Ours);
    }

    [Fact]
    public void HeartbeatHoldsAllWhenThisNodeStarts_ItIsAsked_AndNothingIsTaken()
    {
        story.Advance();
        Assert.Equal("Starting None", story.Said);

        story.Holds(All, isStable: true);

        Assert.True(story.Sharing.MayDecide);
        Assert.Equal((None, All), (story.Sharing.Ours, story.Sharing.Theirs));
    }

    [Fact]
    public void ActiveHeartbeatSaysNothing_NothingIsTaken()
    {
        story.Advance();

        for (var second = 0; second < 60; second++) story.Advance(1);

        Assert.False(story.Sharing.MayDecide);
        Assert.True(story.Sharing.IsUnanswered);
    }

    [Fact]
    public void AgentIsBackBeforeItWasMissed_WhatRunsHereGoesOn()
    {
        story.Running = All;
        story.Advance();

        story.Holds(None, isStable: true);

        Assert.Equal(All, story.Sharing.Ours);
    }

    [Fact]
    public void AgentIsBackAfterHeartbeatHasTakenOver_ThisNodeYields()
    {
        story.Running = All;
        story.Advance();

        story.Holds(All, isStable: true);

        Assert.Equal(None, story.Sharing.Ours);
        Assert.True(Assert.Single(story.Notes).Is(nameof(HandoverMessages.HandoverConflict)));
    }

    [Fact]
    public void HeartbeatHasHeldThisNodeForDeadAndTakenOver_ThisNodeYields()
    {
        Settle();

        story.Hear(new ResourceMessage(Holds, Foreign));

        Assert.Equal((None, All), (story.Sharing.Ours, story.Sharing.Theirs));
    }

    [Fact]
    public void HeartbeatDies_EverythingBelongsHere()
    {
        Settle();

        story.Sharing.PeerGone();

        Assert.Equal((All, None), (story.Sharing.Ours, story.Sharing.Theirs));
    }

    [Fact]
    public void HeartbeatReturns_AutoFailbackOn_ItsGroupsAreOffered()
    {
        Settle();
        story.Sharing.PeerGone();
        story.Obey();
        story.FailsBack = true;
        Return();
        Assert.Equal("Holds All stable, Holds All stable, Offers Foreign", story.Said);

        story.Hear(Accepts, Foreign);
        Assert.Equal("Holds Local unstable standby", story.Said);
        Assert.Equal(Local, story.Sharing.Ours);
        story.Obey();
        Assert.Equal("Done Foreign", story.Said);
        story.Holds(Local, isStable: true);
        story.Hear(Done, Foreign);

        Assert.Equal((Local, Foreign), (story.Sharing.Ours, story.Sharing.Theirs));
        story.Advance(60);
        Assert.DoesNotContain("Offers", story.Said, StringComparison.Ordinal);
    }

    [Fact]
    public void HeartbeatReturnsToANodeInStandby_ItNeedNotWaitForGroupsThatRunNowhere()
    {
        Settle();
        story.Sharing.PeerGone();
        (story.MayTake, story.Running) = (false, None);

        Return();

        Assert.Equal(None, story.Sharing.Ours);
        Assert.Contains("Holds None stable", story.Said, StringComparison.Ordinal);
    }

    [Fact]
    public void HeartbeatReturns_AutoFailbackOff_EverythingStays()
    {
        Settle();
        story.Sharing.PeerGone();
        story.Obey();
        Return();

        story.Advance(60);

        Assert.Equal(All, story.Sharing.Ours);
    }

    [Fact]
    public void HeartbeatMachineThatHeldAllRestartsWithoutBeingMissed_NobodysGroupsAreTaken()
    {
        story.Advance();
        story.Holds(All, isStable: true);

        Return();

        Assert.Equal(Local, story.Sharing.Ours);
        story.Holds(None, isStable: true);
        story.Advance(0.1);
        story.Advance(2);
        Assert.Equal(All, story.Sharing.Ours);
    }

    [Fact]
    public void HeartbeatIsStopped_NothingIsTakenBeforeItHasGivenUp()
    {
        Settle();
        story.Hear(new ResourceMessage(Holds, None) { IsFull = true, IsStable = false, IsShutdown = true });

        story.Advance(60);

        Assert.Equal((Local, Foreign), (story.Sharing.Ours, story.Sharing.Theirs));
    }

    [Fact]
    public void ThisNodeIsStopped_ItSaysSo_AndTakesNothingMore()
    {
        Settle();

        story.Sharing.Leave();
        story.Advance();

        Assert.Equal("Holds None unstable shutdown", story.Said);
        story.Holds(All, isStable: true);
        Assert.Equal("", story.Said);
    }

    [Fact]
    public void StatementThatWasLostAndSentAgain_DoesNotUndoANewerOne()
    {
        Settle();
        story.Holds(None, isStable: true);

        story.Hear(new ResourceMessage(Holds, All) { IsFull = true, IsStable = true, Sequence = 1 });

        Assert.Equal(None, story.Sharing.Theirs);
    }

    [Fact]
    public void HeartbeatHoldsGroupsThatItNeverStarted_AStartIsRequested_AndAgainLater()
    {
        Settle();
        story.Unserved = Foreign;
        story.Advance();
        story.Advance(9);
        Assert.Equal("", story.Said);

        story.Advance(1);
        Assert.Equal("Offers Foreign", story.Said);
        story.Hear(Accepts, Foreign.FromTheOtherSide());

        Assert.Equal("Holds Local unstable standby, Done Foreign", story.Said);
        Assert.Equal(Local, story.Sharing.Ours);
        story.Holds(Local, isStable: true);
        _ = story.Said;
        story.Advance(8);
        Assert.Equal("", story.Said);
        story.Advance(12);
        Assert.Equal("Offers Foreign", story.Said);
    }

    [Fact]
    public void HeartbeatsAddressRespondsAgain_NothingIsRequested()
    {
        Settle();
        story.Unserved = Foreign;
        story.Advance();
        story.Advance(9);
        story.Unserved = None;
        story.Advance();
        story.Unserved = Foreign;
        story.Advance();

        story.Advance(9);

        Assert.Equal("", story.Said);
    }

    private void Settle()
    {
        story.Advance();
        story.Holds(Local, isStable: true);
        story.Obey();
        Assert.Equal((Local, Foreign), (story.Sharing.Ours, story.Sharing.Theirs));
        _ = story.Said;
    }

    // A new life: it starts, asks, and finds its groups taken or not.
    private void Return()
    {
        _ = story.Said;
        story.Life++;
        story.PeerIsActive = false;
        story.Advance(1);
        story.PeerIsActive = true;
        story.Advance();
        story.Hear(Starting);
        story.Holds(None, isStable: true);
    }
}
