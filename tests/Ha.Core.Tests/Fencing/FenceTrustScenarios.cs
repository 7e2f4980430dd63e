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
        var scenario = new FenceScenario(safety ?? OneDevice).Lost();
        scenario.Request();
        scenario.Pass(10);
        Assert.True(scenario.Fencer.IsConfirmed("s2", 5));
        return scenario;
    }

    [Fact]
    public void FencedNodeComesBackInANewGeneration_TheConfirmationIsHistory()
    {
        var scenario = Fenced();
        scenario.Receive(generation: 6);
        Assert.False(scenario.Fencer.IsConfirmed("s2", 5));
        Assert.Equal(FencingEvidence.Try, scenario.Fencer.EvidenceFor("s2", 6));
        Assert.Equal(FencePhase.Idle, scenario.Fencer.States[0].Phase);
        Assert.Equal("3 Fenced s2", scenario.Timeline[^1]);
    }

    [Fact]
    public void PacketsThatWereInFlight_ProveNothing()
    {
        var scenario = new FenceScenario(OneDevice).Lost();
        scenario.Request();
        scenario.Pass(5);
        scenario.Receive();
        Assert.True(scenario.Fencer.IsConfirmed("s2", 5));
        scenario.Pass(0.1);
        scenario.Receive();
        Assert.False(scenario.Fencer.IsConfirmed("s2", 5));
    }

    [Fact]
    public void PacketsThatWereHeldBackAndLetGoLater_ProveNothing()
    {
        var scenario = new FenceScenario(OneDevice).Lost();
        var before = scenario.Now.Monotonic;
        scenario.Request();
        scenario.Pass(60);
        scenario.ReceiveFrom(before);
        Assert.True(scenario.Fencer.IsConfirmed("s2", 5));
        scenario.ReceiveFrom(scenario.Now.Monotonic);
        Assert.False(scenario.Fencer.IsConfirmed("s2", 5));
    }

    [Fact]
    public void FencedGenerationIsSeenAgain_DeviceIsUnreliable_AndNothingIsAutomaticUntilAnOperatorClears()
    {
        var safety = new SafetySettings { Devices = [Device("ipmi2", "s2", "s3"), Device("pdu", "s3")] };
        var scenario = new FenceScenario(safety, FenceAction.Reboot, "s1", "s2", "s3").Lost().Lost("s3", 8);
        scenario.Request();
        scenario.Pass(10);
        scenario.Receive();
        Assert.Equal("10 DeviceLied s2", scenario.Timeline[^1]);
        Assert.Equal(FencingEvidence.Unreachable, scenario.Fencer.EvidenceFor("s2", 5));
        Assert.Equal(FenceResponse.Frozen, scenario.Request());
        Assert.Equal("ipmi2", Assert.Single(scenario.Fencer.UnreliableDevices));
        Assert.True(scenario.Fencer.States[0].IsFrozen);
        // Other nodes are fenced by what is still believed.
        scenario.Request(node: "s3", generation: 8);
        scenario.Pass(10);
        Assert.Equal(["10 pdu Reboot s3", "13 pdu Succeeded", "13 Fenced s3"], scenario.Timeline[^3..]);

        Assert.True(scenario.Fencer.Clear("s2", "alice"));
        Assert.False(scenario.Fencer.Clear("s2", "alice"));
        Assert.Empty(scenario.Fencer.UnreliableDevices);
        Assert.Equal(FenceResponse.Accepted, scenario.Request());
    }

    [Fact]
    public void OnlyDeviceOfAnotherNodeIsUnreliable_ThatNodeCannotBeFenced()
    {
        var safety = new SafetySettings { Devices = [Device("ipmi2", "s2", "s3")] };
        var scenario = new FenceScenario(safety, FenceAction.Reboot, "s1", "s2", "s3").Lost().Lost("s3", 8);
        scenario.Request();
        scenario.Pass(10);
        scenario.Receive();
        Assert.Equal(FencingEvidence.Unreachable, scenario.Fencer.EvidenceFor("s3", 8));
        scenario.Request(node: "s3", generation: 8);
        scenario.Pass(0.5);
        Assert.Equal("10 Failure s3", scenario.Timeline[^1]);
    }

    [Fact]
    public void ThirdFencingWithinAnHour_SwitchesOffForGood_UntilAnOperatorClears()
    {
        var scenario = new FenceScenario(OneDevice);
        for (var generation = 5u; generation <= 8; generation++)
        {
            scenario.Lost(generation: generation);
            scenario.Receive(generation: generation);
            scenario.Request(generation: generation);
            scenario.Pass(600);
            Assert.Equal(generation >= 7, scenario.Fencer.IsQuarantined("s2"));
        }

        Assert.Equal(["0 ipmi2 Reboot s2", "600 ipmi2 Reboot s2", "1200 ipmi2 Off s2", "1800 ipmi2 Off s2"],
            scenario.Timeline.Where(line => line.EndsWith(" s2", StringComparison.Ordinal) && line.Contains("ipmi2")));
        Assert.Single(scenario.Timeline, "1203 Quarantined s2");
        Assert.True(scenario.Fencer.Clear("s2", "alice"));
        Assert.False(scenario.Fencer.IsQuarantined("s2"));
        scenario.Lost(generation: 9);
        scenario.Request(generation: 9);
        Assert.Equal("2400 ipmi2 Reboot s2", scenario.Timeline[^1]);
    }

    [Fact]
    public void ThreeFencingsInMoreThanAnHour_AreNoLoop()
    {
        var scenario = new FenceScenario(OneDevice);
        for (var generation = 5u; generation <= 8; generation++)
        {
            scenario.Lost(generation: generation);
            scenario.Request(generation: generation);
            scenario.Pass(1805);
        }

        Assert.DoesNotContain(scenario.Timeline, line => line.Contains("Off") || line.Contains("Quarantined"));
    }

    [Fact]
    public void OperatorConfirmsThatTheNodeIsOff_ThatGenerationIsOver()
    {
        var scenario = new FenceScenario(OneDevice).Lost();
        scenario.Answers["ipmi2"] = (1, FenceOutcome.Failed);
        scenario.Request();
        scenario.Pass(1.5);
        Assert.Null(scenario.Fencer.Acknowledge("s2", 5, "alice", scenario.Now));
        Assert.Equal(FencingEvidence.Confirmed, scenario.Fencer.EvidenceFor("s2", 5));
        Assert.True(scenario.Fencer.TryConsume("s2", 5));
        scenario.Pass(4000);
        Assert.Single(scenario.Timeline, line => line.EndsWith("Reboot s2", StringComparison.Ordinal));
        var record = scenario.Fencer.History[^1];
        Assert.Equal(("", "alice", 5u, true), (record.Device, record.Detail, record.TargetGeneration, record.Confirms));
        Assert.Matches("s2 is off.*alice", scenario.Fencer.States[0].Sentence);
    }

    [Fact]
    public void OperatorWasFaster_TheDevicesOwnConfirmationIsNotTakenASecondTime()
    {
        var scenario = new FenceScenario(OneDevice).Lost();
        scenario.Request();
        scenario.Pass(1);
        Assert.Null(scenario.Fencer.Acknowledge("s2", 5, "alice", scenario.Now));
        Assert.True(scenario.Fencer.TryConsume("s2", 5));
        scenario.Pass(10);
        Assert.True(scenario.Fencer.IsConfirmed("s2", 5));
        Assert.False(scenario.Fencer.TryConsume("s2", 5));
    }

    [Fact]
    public void NodeThatWasConfirmedOffSendsHeartbeats_TheConfirmationIsVoid()
    {
        var scenario = new FenceScenario(OneDevice).Lost();
        Assert.Null(scenario.Fencer.Acknowledge("s2", 5, "alice", scenario.Now));
        scenario.Receive();
        Assert.Equal("0 AcknowledgementVoid s2", scenario.Timeline[^1]);
        Assert.Equal(FencingEvidence.Try, scenario.Fencer.EvidenceFor("s2", 5));
        Assert.False(scenario.Fencer.States[0].IsFrozen);
    }

    [Fact]
    public void AcknowledgementIsVoidedDuringACall_TheCallStillConfirms()
    {
        var scenario = new FenceScenario(OneDevice).Lost();
        scenario.Request();
        Assert.Null(scenario.Fencer.Acknowledge("s2", 5, "alice", scenario.Now));
        scenario.Receive();
        scenario.Request();
        scenario.Pass(10);

        Assert.True(scenario.Fencer.IsConfirmed("s2", 5));
        Assert.Single(scenario.Calls);
    }

    [Fact]
    public void AcknowledgementThatNamesTheWrongGeneration_OrANodeThatSendsHeartbeats_IsRejected()
    {
        var scenario = new FenceScenario(OneDevice).Lost();
        Assert.Matches("s2 .*5, not 4", scenario.Fencer.Acknowledge("s2", 4, "alice", scenario.Now));
        scenario.Is("s2", 5, received: true, healthy: false);
        Assert.Matches("s2 .*not off", scenario.Fencer.Acknowledge("s2", 5, "alice", scenario.Now));
        Assert.Matches("s1 .*local node", scenario.Fencer.Acknowledge("s1", 7, "alice", scenario.Now));
        Assert.Empty(scenario.Fencer.History);
    }

    [Fact]
    public void NewCoordinator_LearnsWhatTheOldOneHasFenced()
    {
        var record = Fenced().Fencer.History[0] with { Id = "s3/4/1", Requester = "s3" };
        var scenario = new FenceScenario(OneDevice).Lost();
        scenario.Fencer.Learn(record, scenario.Now);
        scenario.Fencer.Learn(record, scenario.Now);
        Assert.Single(scenario.Fencer.History);
        Assert.Equal(FenceResponse.AlreadyFenced, scenario.Request());
        Assert.Empty(scenario.Timeline);
        scenario.Pass(3);
        scenario.Receive();
        Assert.Equal("3 DeviceLied s2", scenario.Timeline[^1]);
    }

    [Fact]
    public void FalseSuccessIsDetected_WhileThisNodesOwnDeviceIsAtIt_NoResultIsTrusted()
    {
        var record = Fenced().Fencer.History[0] with { Id = "s3/4/1", Requester = "s3" };
        var scenario = new FenceScenario(OneDevice).Lost();
        scenario.Request();
        scenario.Fencer.Learn(record, scenario.Now);
        scenario.Pass(2.5);
        scenario.Receive();
        scenario.Pass(10);
        Assert.False(scenario.Fencer.IsConfirmed("s2", 5));
        Assert.False(scenario.Fencer.History[^1].Confirms);
        Assert.Equal(FencingEvidence.Unreachable, scenario.Fencer.EvidenceFor("s2", 5));
        Assert.Equal(FenceMessages.FenceCanceled("s2", FenceReasonMessages.FenceDeviceUntrusted()),
            scenario.Messages[^1]);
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
        var scenario = new FenceScenario(OneDevice).Lost();
        var effects = new EffectList();
        for (var i = 0; i < 500; i++)
        {
            scenario.Fencer.Request("s2", 5, FenceReason.Silent, TimeSpan.Zero, scenario.Now, effects);
            foreach (var call in effects.Items.ToArray().Cast<FenceNode>())
                scenario.Fencer.Complete(new FenceCompleted
                {
                    Number = call.Number, Outcome = FenceOutcome.Failed, Output = new string('x', 2000),
                    Duration = TimeSpan.Zero,
                }, scenario.Now, effects);
            effects.Clear();
            scenario.Fencer.CallOff("s2", FenceReasonMessages.FenceNotRequired());
        }

        Assert.Equal(Fencer.MaxHistory, scenario.Fencer.History.Length);
        Assert.All(scenario.Fencer.History, record => Assert.Equal(256, record.Detail.Length));
        var notes = 0;
        while (scenario.Fencer.TryTakeNote(out _)) notes++;
        Assert.Equal(Fencer.MaxWaiting, notes);
    }

    [Fact]
    public void NothingToFence_CostsNothing()
    {
        var scenario = new FenceScenario(OneDevice);
        scenario.Is("s2", 5, received: true, healthy: true);
        var effects = new EffectList();
        var now = scenario.Now;
        var reason = FenceReasonMessages.FenceTargetHealthy();
        Spin();
        Assert.Equal(0, Allocated.Least(() =>
        {
            for (var i = 0; i < 1000; i++) Spin();
        }));
        Assert.Equal(MonotonicTime.Never, scenario.Fencer.NextDeadline);

        void Spin()
        {
            scenario.Fencer.NoteHeartbeat("s2", 5, now.Monotonic);
            scenario.Fencer.CallOff("s2", reason);
            scenario.Fencer.AdvanceTime(now, effects);
            scenario.Fencer.EvidenceFor("s2", 5);
            scenario.Fencer.TryConsume("s2", 5);
            scenario.Fencer.TryTakeNote(out _);
        }
    }
}
