using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Engine.Fencing;
using Ha.Core.Model.Safety;
using static Ha.Core.Tests.Fencing.FenceScenario;

namespace Ha.Core.Tests.Fencing;

/// <summary>How a node is fenced: when, how often, and when not.</summary>
public sealed class FencerScenarios
{
    private static readonly SafetySettings OneDevice = new() { Devices = [Device("ipmi2", "s2")] };

    [Fact]
    public void UnreachableNode_IsFencedOnce_AndTheConfirmationIsTakenOnce()
    {
        var scenario = new FenceScenario(OneDevice).Lost();
        Assert.Equal(FencingEvidence.Try, scenario.Fencer.EvidenceFor("s2", 5));
        Assert.Equal(FenceResponse.Accepted, scenario.Request());
        Assert.Equal(FenceResponse.UnderWay, scenario.Request());
        Assert.False(scenario.Fencer.TryConsume("s2", 5));
        scenario.Pass(10);
        Assert.Equal(["0 ipmi2 Reboot s2", "3 ipmi2 Succeeded", "3 Fenced s2"], scenario.Timeline);
        Assert.Equal(FencingEvidence.Confirmed, scenario.Fencer.EvidenceFor("s2", 5));
        Assert.Equal(FenceResponse.AlreadyFenced, scenario.Request());
        Assert.False(scenario.Fencer.TryConsume("s2", 6));
        Assert.True(scenario.Fencer.TryConsume("s2", 5));
        Assert.False(scenario.Fencer.TryConsume("s2", 5));
        Assert.Equal(FencePhase.Fenced, scenario.Fencer.States[0].Phase);
        Assert.Equal(
        [
            FenceMessages.FenceRequested("s2", 5, FenceReasonMessages.FenceTargetUnreachable()),
            FenceMessages.FenceCallStarted("s2", 5, FenceAction.Reboot, "ipmi2", level: 1, attempt: 1),
            FenceMessages.FenceConfirmed("s2", 5, ["ipmi2"], Message.None),
        ], scenario.Messages);
    }

    [Fact]
    public void Record_NamesRequesterTargetAndBothGenerations()
    {
        var scenario = new FenceScenario(OneDevice).Lost();
        scenario.Request();
        scenario.Pass(10);
        var record = Assert.Single(scenario.Fencer.History);
        Assert.Equal(("s1/7/1", "s2", 5u, FenceOutcome.Succeeded, true, "ipmi2", 1),
            (record.Id, record.Target, record.TargetGeneration, record.Outcome, record.Confirms, record.Device,
                record.Level));
        Assert.Equal(3000, record.EndedUnixMs - record.StartedUnixMs);
        Assert.Equal(Seconds(3), scenario.Fencer.LongestCall);
    }

    [Fact]
    public void NodeThatHoldsNothing_WaitsTheDevicesDelayAndTheRaceMargin()
    {
        var safety = OneDevice with { Devices = [Device("ipmi2", "s2") with { Delay = Seconds(2) }] };
        var scenario = new FenceScenario(safety).Lost();
        scenario.Request(extraDelay: 5);
        scenario.Pass(20);
        Assert.Equal("7 ipmi2 Reboot s2", scenario.Timeline[0]);
    }

    [Fact]
    public void RaceMargin_FavoursTheHolder_AndNeverBothSides()
    {
        var margin = FenceDelay.RaceMargin(Seconds(4), Seconds(-1), Seconds(0.5));
        Assert.Equal(Seconds(9.5), margin);
        Assert.Equal(Seconds(5), FenceDelay.RaceMargin(Seconds(1), TimeSpan.Zero, TimeSpan.Zero));
        foreach (var (mine, theirs) in new[] { (false, false), (true, false), (false, true), (true, true) })
        {
            var first = FenceDelay.Extra(mine, theirs, comesFirst: true, margin);
            var second = FenceDelay.Extra(theirs, mine, comesFirst: false, margin);
            Assert.Equal(margin, (first - second).Duration());
            if (mine != theirs) Assert.Equal(mine, first < second);
        }
    }

    [Theory]
    [InlineData(0.1)]
    [InlineData(3)]
    [InlineData(6)]
    [InlineData(9.9)]
    public void BothSidesFenceEachOther_TheHolderIsConfirmedTheWinner_BeforeTheOtherFires(double call)
    {
        var safety = new SafetySettings { Devices = [Device("pdu", "s1", "s2")] };
        var margin = FenceDelay.RaceMargin(Seconds(5), TimeSpan.Zero, Seconds(0.25));
        var holder = new FenceScenario(safety).Lost();
        holder.Answers["pdu"] = (call, FenceOutcome.Succeeded);
        var other = new FenceScenario(safety).Lost();
        holder.Request(extraDelay: FenceDelay.Extra(true, peerHeld: false, comesFirst: false, margin).TotalSeconds);
        other.Request(extraDelay: FenceDelay.Extra(false, peerHeld: true, comesFirst: true, margin).TotalSeconds);
        holder.Pass(call);
        other.Pass(call);
        Assert.True(holder.Fencer.IsConfirmed("s2", 5));
        Assert.Empty(other.Timeline);
    }

    [Fact]
    public void PeerIsBackBeforeItFires_NothingIsFired()
    {
        var scenario = new FenceScenario(OneDevice).Lost();
        scenario.Request(extraDelay: 5);
        scenario.Pass(4.9);
        scenario.Is("s2", 5, received: true, healthy: true);
        scenario.Pass(5);
        Assert.Equal(["5 CalledOff s2"], scenario.Timeline);
        Assert.Equal(FenceResponse.NotNeeded, scenario.Request());
        Assert.Equal(FencePhase.Idle, scenario.Fencer.States[0].Phase);
    }

    [Fact]
    public void TableForbidsIt_WhatWaitsIsCalledOff()
    {
        var scenario = new FenceScenario(OneDevice).Lost();
        scenario.Request(extraDelay: 5);
        scenario.Pass(1);
        scenario.CallOff(FenceReasonMessages.FenceNotRequired());
        scenario.Pass(10);
        Assert.Equal(["1 CalledOff s2"], scenario.Timeline);
        Assert.Equal(FenceMessages.FenceCanceled("s2", FenceReasonMessages.FenceNotRequired()), scenario.Messages[^1]);
    }

    [Fact]
    public void CalledOffInFlight_ResultStillCounts()
    {
        var scenario = new FenceScenario(OneDevice).Lost();
        scenario.Request();
        scenario.Pass(1);
        scenario.CallOff();
        scenario.Pass(10);
        Assert.Equal(["0 ipmi2 Reboot s2", "3 ipmi2 Succeeded", "3 Fenced s2"], scenario.Timeline);
        Assert.True(scenario.Fencer.IsConfirmed("s2", 5));
    }

    [Fact]
    public void HealthyMemberWithAFailedStop_IsFencedAllTheSame_ButItsNextGenerationIsNot()
    {
        var scenario = new FenceScenario(OneDevice);
        scenario.Is("s2", 5, received: true, healthy: true);
        Assert.Equal(FenceResponse.NotNeeded, scenario.Request());
        Assert.Equal(FenceResponse.Accepted, scenario.Request(FenceReason.StopFailed, extraDelay: 2));
        scenario.Is("s2", 6, received: true, healthy: true);
        scenario.Pass(10);
        Assert.Equal(["2 CalledOff s2"], scenario.Timeline);
        Assert.Equal(FenceMessages.FenceCanceled("s2", FenceReasonMessages.FenceTargetRejoined(6)),
            scenario.Messages[^1]);
    }

    [Fact]
    public void EverythingFails_TenAttemptsInARow_ThenThePauseDoublesUpToAnHour()
    {
        var scenario = new FenceScenario(OneDevice).Lost();
        scenario.Answers["ipmi2"] = (0, FenceOutcome.Failed);
        scenario.Request();
        scenario.Pass(24 * 3600);
        var fired = scenario.Timeline.Where(line => line.EndsWith("Reboot s2", StringComparison.Ordinal))
            .Select(line => decimal.Parse(line.Split(' ')[0])).ToArray();
        var pauses = fired.Zip(fired.Skip(1), (a, b) => b - a).ToArray();
        Assert.Equal([1m, 1, 1, 1, 1, 1, 1, 1, 1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 1024, 2048, 3600, 3600],
            pauses[..22]);
        Assert.All(pauses[20..], pause => Assert.Equal(3600m, pause));
        Assert.Equal(Fencer.MaxHistory < fired.Length ? Fencer.MaxHistory : fired.Length,
            scenario.Fencer.History.Length);
    }

    [Fact]
    public void DeviceWorksAgain_TheRetryFences()
    {
        var scenario = new FenceScenario(OneDevice).Lost();
        scenario.Answers["ipmi2"] = (0, FenceOutcome.Failed);
        scenario.Request();
        scenario.Pass(0.5);
        Assert.Equal(FencingEvidence.Unreachable, scenario.Fencer.EvidenceFor("s2", 5));
        Assert.Equal(FenceResponse.UnderWay, scenario.Request());
        scenario.Answers["ipmi2"] = (2, FenceOutcome.Succeeded);
        scenario.Pass(10);
        Assert.Equal("3 Fenced s2", scenario.Timeline[^1]);
        Assert.Equal(FencingEvidence.Confirmed, scenario.Fencer.EvidenceFor("s2", 5));
    }

    [Fact]
    public void LateSuccess_IsRecordedOnce_AndConfirms()
    {
        var scenario = new FenceScenario(OneDevice).Lost();
        scenario.Answers["ipmi2"] = (-1, FenceOutcome.Succeeded);
        scenario.Request();
        scenario.Pass(72.5);
        Assert.Equal(FencingEvidence.Unreachable, scenario.Fencer.EvidenceFor("s2", 5));
        scenario.Answer(1, FenceOutcome.Succeeded);
        scenario.Answer(1, FenceOutcome.Succeeded);
        Assert.True(scenario.Fencer.IsConfirmed("s2", 5));
        Assert.Equal([(false, false), (true, true)],
            scenario.Fencer.History.Select(record => (record.IsLate, record.Confirms)));
        scenario.Pass(4000);
        Assert.Single(scenario.Timeline, line => line.EndsWith("Reboot s2", StringComparison.Ordinal));
    }

    [Fact]
    public void UnexpectedResponse_ChangesNothing()
    {
        var scenario = new FenceScenario(OneDevice).Lost();
        scenario.Answer(99, FenceOutcome.Succeeded);
        Assert.False(scenario.Fencer.IsConfirmed("s2", 5));
        Assert.Empty(scenario.Fencer.History);
    }

    [Fact]
    public void NewerGenerationSendsHeartbeatsWhileADeviceIsAtIt_ThatOneIsFencedToo()
    {
        var scenario = new FenceScenario(OneDevice).Lost();
        scenario.Request();
        scenario.Pass(1);
        scenario.Lost(generation: 6);
        Assert.Equal(FenceResponse.Accepted, scenario.Request(generation: 6));
        scenario.Pass(2);
        // What the device confirmed is about the life that it was called for.
        Assert.False(scenario.Fencer.IsConfirmed("s2", 6));
        scenario.Pass(10);
        Assert.True(scenario.Fencer.IsConfirmed("s2", 6));
        Assert.Equal(2, scenario.Timeline.Count(line => line.EndsWith("Fenced s2", StringComparison.Ordinal)));
    }

    [Fact]
    public void OwnPause_DoesNotShortenTheDelayThatFavoursTheHolder()
    {
        var scenario = new FenceScenario(OneDevice).Lost();
        scenario.Request(extraDelay: 5);
        scenario.Pass(1);
        scenario.Fencer.DiscountStall(Seconds(10));
        scenario.Pass(13.9);
        Assert.Empty(scenario.Timeline);
        scenario.Pass(0.1);
        Assert.Equal("15 ipmi2 Reboot s2", Assert.Single(scenario.Timeline));
    }

    [Fact]
    public void RejectedRequests_SayWhy()
    {
        var scenario = new FenceScenario(OneDevice, FenceAction.Reboot, "s1", "s2", "s3").Lost();
        Assert.Equal(FenceResponse.NotAPeer, scenario.Request(node: "s1"));
        Assert.Equal(FenceResponse.NotAPeer, scenario.Request(node: "s9"));
        Assert.Equal(FenceResponse.NoDevice, scenario.Request(node: "s3"));
        Assert.Equal(FencingEvidence.NotConfigured, scenario.Fencer.EvidenceFor("s3", 5));
        Assert.Throws<ArgumentException>(() => scenario.Fencer.Configure(OneDevice, FenceAction.Monitor));
        Assert.Empty(scenario.Timeline);
    }
}
