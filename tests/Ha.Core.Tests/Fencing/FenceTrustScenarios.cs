using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Engine.Fencing;
using Ha.Core.Model.Safety;
using Ha.Core.Primitives;
using Ha.Tests;
using static Ha.Core.Tests.Fencing.FenceScenario;

namespace Ha.Core.Tests.Fencing;

/// <summary>What is believed about a fenced node, by whom, and what takes it back.</summary>
[Collection(MeasuredAlone.Name)]
public sealed class FenceTrustScenarios
{
    private static readonly SafetySettings OneDevice = new() { Devices = [Device("ipmi2", "s2")] };

    private static FenceScenario Fenced(SafetySettings? safety = null)
    {
        var story = new FenceScenario(safety ?? OneDevice).Lost();
        story.Request();
        story.Pass(10);
        Assert.True(story.Fencer.IsConfirmed("s2", 5));
        return story;
    }

    [Fact]
    public void FencedNodeComesBackInANewGeneration_TheConfirmationIsHistory()
    {
        var story = Fenced();
        story.Hear(generation: 6);
        Assert.False(story.Fencer.IsConfirmed("s2", 5));
        Assert.Equal(FencingEvidence.Try, story.Fencer.EvidenceFor("s2", 6));
        Assert.Equal(FencePhase.Idle, story.Fencer.States[0].Phase);
        Assert.Equal("3 Fenced s2", story.Timeline[^1]);
    }

    [Fact]
    public void PacketsThatWereInFlight_ProveNothing()
    {
        var story = new FenceScenario(OneDevice).Lost();
        story.Request();
        story.Pass(5);
        story.Hear();
        Assert.True(story.Fencer.IsConfirmed("s2", 5));
        story.Pass(0.1);
        story.Hear();
        Assert.False(story.Fencer.IsConfirmed("s2", 5));
    }

    [Fact]
    public void PacketsThatWereHeldBackAndLetGoLater_ProveNothing()
    {
        var story = new FenceScenario(OneDevice).Lost();
        var before = story.Now.Monotonic;
        story.Request();
        story.Pass(60);
        story.HearOf(before);
        Assert.True(story.Fencer.IsConfirmed("s2", 5));
        story.HearOf(story.Now.Monotonic);
        Assert.False(story.Fencer.IsConfirmed("s2", 5));
    }

    [Fact]
    public void FencedGenerationIsSeenAgain_DeviceIsUnreliable_AndNothingIsAutomaticUntilAnOperatorClears()
    {
        var safety = new SafetySettings { Devices = [Device("ipmi2", "s2", "s3"), Device("pdu", "s3")] };
        var story = new FenceScenario(safety, FenceAction.Reboot, "s1", "s2", "s3").Lost().Lost("s3", 8);
        story.Request();
        story.Pass(10);
        story.Hear();
        Assert.Equal("10 DeviceLied s2", story.Timeline[^1]);
        Assert.Equal(FencingEvidence.Unreachable, story.Fencer.EvidenceFor("s2", 5));
        Assert.Equal(FenceAnswer.Frozen, story.Request());
        Assert.Equal("ipmi2", Assert.Single(story.Fencer.UnreliableDevices));
        Assert.True(story.Fencer.States[0].IsFrozen);
        // Other nodes are fenced by what is still believed.
        story.Request(node: "s3", generation: 8);
        story.Pass(10);
        Assert.Equal(["10 pdu Reboot s3", "13 pdu Succeeded", "13 Fenced s3"], story.Timeline[^3..]);

        Assert.True(story.Fencer.Clear("s2", "alice"));
        Assert.False(story.Fencer.Clear("s2", "alice"));
        Assert.Empty(story.Fencer.UnreliableDevices);
        Assert.Equal(FenceAnswer.Accepted, story.Request());
    }

    [Fact]
    public void OnlyDeviceOfAnotherNodeIsUnreliable_ThatNodeCannotBeFenced()
    {
        var safety = new SafetySettings { Devices = [Device("ipmi2", "s2", "s3")] };
        var story = new FenceScenario(safety, FenceAction.Reboot, "s1", "s2", "s3").Lost().Lost("s3", 8);
        story.Request();
        story.Pass(10);
        story.Hear();
        Assert.Equal(FencingEvidence.Unreachable, story.Fencer.EvidenceFor("s3", 8));
        story.Request(node: "s3", generation: 8);
        story.Pass(0.5);
        Assert.Equal("10 Failure s3", story.Timeline[^1]);
    }

    [Fact]
    public void ThirdFencingWithinAnHour_SwitchesOffForGood_UntilAnOperatorClears()
    {
        var story = new FenceScenario(OneDevice);
        for (var generation = 5u; generation <= 8; generation++)
        {
            story.Lost(generation: generation);
            story.Hear(generation: generation);
            story.Request(generation: generation);
            story.Pass(600);
            Assert.Equal(generation >= 7, story.Fencer.IsQuarantined("s2"));
        }

        Assert.Equal(["0 ipmi2 Reboot s2", "600 ipmi2 Reboot s2", "1200 ipmi2 Off s2", "1800 ipmi2 Off s2"],
            story.Timeline.Where(line => line.EndsWith(" s2", StringComparison.Ordinal) && line.Contains("ipmi2")));
        Assert.Single(story.Timeline, "1203 Quarantined s2");
        Assert.True(story.Fencer.Clear("s2", "alice"));
        Assert.False(story.Fencer.IsQuarantined("s2"));
        story.Lost(generation: 9);
        story.Request(generation: 9);
        Assert.Equal("2400 ipmi2 Reboot s2", story.Timeline[^1]);
    }

    [Fact]
    public void ThreeFencingsInMoreThanAnHour_AreNoLoop()
    {
        var story = new FenceScenario(OneDevice);
        for (var generation = 5u; generation <= 8; generation++)
        {
            story.Lost(generation: generation);
            story.Request(generation: generation);
            story.Pass(1805);
        }

        Assert.DoesNotContain(story.Timeline, line => line.Contains("Off") || line.Contains("Quarantined"));
    }

    [Fact]
    public void OperatorConfirmsThatTheNodeIsOff_ThatGenerationIsOver()
    {
        var story = new FenceScenario(OneDevice).Lost();
        story.Answers["ipmi2"] = (1, FenceOutcome.Failed);
        story.Request();
        story.Pass(1.5);
        Assert.Null(story.Fencer.Acknowledge("s2", 5, "alice", story.Now));
        Assert.Equal(FencingEvidence.Confirmed, story.Fencer.EvidenceFor("s2", 5));
        Assert.True(story.Fencer.TryConsume("s2", 5));
        story.Pass(4000);
        Assert.Single(story.Timeline, line => line.EndsWith("Reboot s2", StringComparison.Ordinal));
        var record = story.Fencer.History[^1];
        Assert.Equal(("", "alice", 5u, true), (record.Device, record.Detail, record.TargetGeneration, record.Confirms));
        Assert.Matches("s2 is off.*alice", story.Fencer.States[0].Sentence);
    }

    [Fact]
    public void OperatorWasFaster_TheDevicesOwnConfirmationIsNotTakenASecondTime()
    {
        var story = new FenceScenario(OneDevice).Lost();
        story.Request();
        story.Pass(1);
        Assert.Null(story.Fencer.Acknowledge("s2", 5, "alice", story.Now));
        Assert.True(story.Fencer.TryConsume("s2", 5));
        story.Pass(10);
        Assert.True(story.Fencer.IsConfirmed("s2", 5));
        Assert.False(story.Fencer.TryConsume("s2", 5));
    }

    [Fact]
    public void NodeThatWasConfirmedOffSendsHeartbeats_TheConfirmationIsVoid()
    {
        var story = new FenceScenario(OneDevice).Lost();
        Assert.Null(story.Fencer.Acknowledge("s2", 5, "alice", story.Now));
        story.Hear();
        Assert.Equal("0 AcknowledgementVoid s2", story.Timeline[^1]);
        Assert.Equal(FencingEvidence.Try, story.Fencer.EvidenceFor("s2", 5));
        Assert.False(story.Fencer.States[0].IsFrozen);
    }

    [Fact]
    public void AcknowledgementIsVoidedDuringACall_TheCallStillConfirms()
    {
        var story = new FenceScenario(OneDevice).Lost();
        story.Request();
        Assert.Null(story.Fencer.Acknowledge("s2", 5, "alice", story.Now));
        story.Hear();
        story.Request();
        story.Pass(10);

        Assert.True(story.Fencer.IsConfirmed("s2", 5));
        Assert.Single(story.Calls);
    }

    [Fact]
    public void AcknowledgementThatNamesTheWrongGeneration_OrANodeThatSendsHeartbeats_IsRejected()
    {
        var story = new FenceScenario(OneDevice).Lost();
        Assert.Matches("s2 .*5, not 4", story.Fencer.Acknowledge("s2", 4, "alice", story.Now));
        story.Is("s2", 5, heard: true, healthy: false);
        Assert.Matches("s2 .*not off", story.Fencer.Acknowledge("s2", 5, "alice", story.Now));
        Assert.Matches("s1 .*local node", story.Fencer.Acknowledge("s1", 7, "alice", story.Now));
        Assert.Empty(story.Fencer.History);
    }

    [Fact]
    public void NewCoordinator_LearnsWhatTheOldOneHasFenced()
    {
        var record = Fenced().Fencer.History[0] with { Id = "s3/4/1", Requester = "s3" };
        var story = new FenceScenario(OneDevice).Lost();
        story.Fencer.Learn(record, story.Now);
        story.Fencer.Learn(record, story.Now);
        Assert.Single(story.Fencer.History);
        Assert.Equal(FenceAnswer.AlreadyFenced, story.Request());
        Assert.Empty(story.Timeline);
        story.Pass(3);
        story.Hear();
        Assert.Equal("3 DeviceLied s2", story.Timeline[^1]);
    }

    [Fact]
    public void FalseSuccessIsDetected_WhileThisNodesOwnDeviceIsAtIt_NoResultIsTrusted()
    {
        var record = Fenced().Fencer.History[0] with { Id = "s3/4/1", Requester = "s3" };
        var story = new FenceScenario(OneDevice).Lost();
        story.Request();
        story.Fencer.Learn(record, story.Now);
        story.Pass(2.5);
        story.Hear();
        story.Pass(10);
        Assert.False(story.Fencer.IsConfirmed("s2", 5));
        Assert.False(story.Fencer.History[^1].Confirms);
        Assert.Equal(FencingEvidence.Unreachable, story.Fencer.EvidenceFor("s2", 5));
        Assert.Equal(FenceMessages.FenceCanceled("s2", FenceReasonMessages.FenceDeviceUntrusted()), story.Messages[^1]);
    }

    [Fact]
    public void NewCoordinator_DoesNotLearnStaleRecords()
    {
        var record = Fenced().Fencer.History[0] with { Id = "s3/4/1", Requester = "s3" };
        var back = new FenceScenario(OneDevice).Lost(generation: 6);
        back.Fencer.Learn(record, back.Now);
        Assert.False(back.Fencer.IsConfirmed("s2", 5));
        var failed = new FenceScenario(OneDevice).Lost();
        failed.Fencer.Learn(record with { Outcome = FenceOutcome.TimedOut, Confirms = false }, failed.Now);
        Assert.False(failed.Fencer.IsConfirmed("s2", 5));
    }

    [Fact]
    public void Everything_IsBounded()
    {
        var story = new FenceScenario(OneDevice).Lost();
        var effects = new EffectList();
        for (var i = 0; i < 500; i++)
        {
            story.Fencer.Request("s2", 5, FenceReason.Silent, TimeSpan.Zero, story.Now, effects);
            foreach (var call in effects.Items.ToArray().Cast<FenceNode>())
                story.Fencer.Complete(new FenceCompleted
                {
                    Number = call.Number, Outcome = FenceOutcome.Failed, Output = new string('x', 2000),
                    Duration = TimeSpan.Zero,
                }, story.Now, effects);
            effects.Clear();
            story.Fencer.CallOff("s2", FenceReasonMessages.FenceNotRequired());
        }

        Assert.Equal(Fencer.MaxHistory, story.Fencer.History.Length);
        Assert.All(story.Fencer.History, record => Assert.Equal(256, record.Detail.Length));
        var notes = 0;
        while (story.Fencer.TryTakeNote(out _)) notes++;
        Assert.Equal(Fencer.MaxWaiting, notes);
    }

    [Fact]
    public void NothingToFence_CostsNothing()
    {
        var story = new FenceScenario(OneDevice);
        story.Is("s2", 5, heard: true, healthy: true);
        var effects = new EffectList();
        var now = story.Now;
        var reason = FenceReasonMessages.FenceTargetHealthy();
        Spin();
        Assert.Equal(0, Allocated.Least(() =>
        {
            for (var i = 0; i < 1000; i++) Spin();
        }));
        Assert.Equal(MonotonicTime.Never, story.Fencer.NextDeadline);

        void Spin()
        {
            story.Fencer.NoteHeartbeat("s2", 5, now.Monotonic);
            story.Fencer.CallOff("s2", reason);
            story.Fencer.AdvanceTime(now, effects);
            story.Fencer.EvidenceFor("s2", 5);
            story.Fencer.TryConsume("s2", 5);
            story.Fencer.TryTakeNote(out _);
        }
    }
}
