using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Engine.Fencing;
using Ha.Core.Model.Safety;
using static Ha.Core.Tests.Fencing.FenceScenario;

namespace Ha.Core.Tests.Fencing;

/// <summary>How a node is fenced by several devices: one after the other, or all together.</summary>
public sealed class FenceLevelScenarios
{
    private static readonly SafetySettings IpmiThenPdus = new()
    {
        Devices = [Device("ipmi2", "s2"), Device("pdu1", "s1", "s2"), Device("pdu2", "s1", "s2")],
        Levels = [new FenceLevel("s2", 2, ["pdu1", "pdu2"]), new FenceLevel("s2", 1, ["ipmi2"])],
    };

    private static readonly SafetySettings TwoOutlets = new()
    {
        Devices = [Device("pdu1", "s2"), Device("pdu2", "s2")],
        Levels = [new FenceLevel("s2", 1, ["pdu1", "pdu2"])],
    };

    [Fact]
    public void FirstLevelFails_SecondLevelSwitchesEveryOutletOff_ThenOn()
    {
        var story = new FenceScenario(IpmiThenPdus).Lost();
        story.Answers["ipmi2"] = (60, FenceOutcome.TimedOut);
        story.Request();
        story.Pass(66.5);
        // Confirmed when all is off: recovery need not wait until it is on again.
        Assert.True(story.Fencer.IsConfirmed("s2", 5));
        Assert.Equal(FencePhase.PoweringOn, story.Fencer.States[0].Phase);
        story.Pass(20);
        Assert.Equal(
        [
            "0 ipmi2 Reboot s2", "60 ipmi2 TimedOut", "60 Failure s2",
            "60 pdu1 Off s2", "63 pdu1 Succeeded", "63 pdu2 Off s2", "66 pdu2 Succeeded", "66 Fenced s2",
            "66 pdu1 On s2", "69 pdu1 Succeeded", "69 pdu2 On s2", "72 pdu2 Succeeded",
        ], story.Timeline);
        Assert.Equal(FencePhase.Fenced, story.Fencer.States[0].Phase);
    }

    [Fact]
    public void OneOutletOfTwoFails_TheNodeIsNotFenced()
    {
        var story = new FenceScenario(TwoOutlets).Lost();
        story.Answers["pdu2"] = (1, FenceOutcome.Failed);
        story.Request();
        story.Pass(4.5);
        Assert.Equal(FencingEvidence.Unreachable, story.Fencer.EvidenceFor("s2", 5));
        Assert.False(story.Fencer.IsConfirmed("s2", 5));
        Assert.Equal(
            ["0 pdu1 Off s2", "3 pdu1 Succeeded", "3 pdu2 Off s2", "4 pdu2 Failed", "4 Failure s2", "4 Failure s2"],
            story.Timeline);
    }

    [Fact]
    public void CalledOffBetweenTwoOutlets_TheFirstIsSwitchedOnAgain()
    {
        var story = new FenceScenario(TwoOutlets).Lost();
        story.Request();
        story.Pass(1);
        story.CallOff();
        story.Pass(20);
        Assert.Equal(["0 pdu1 Off s2", "3 pdu1 Succeeded", "3 pdu1 On s2", "6 pdu1 Succeeded", "6 CalledOff s2"],
            story.Timeline);
        Assert.Equal(FencePhase.Idle, story.Fencer.States[0].Phase);
        Assert.False(story.Fencer.IsConfirmed("s2", 5));
    }

    [Fact]
    public void OutletDoesNotComeOn_ItIsFencedNevertheless_AndThatIsReported()
    {
        var story = new FenceScenario(TwoOutlets).Lost();
        story.Answers["pdu1 On"] = (1, FenceOutcome.Failed);
        story.Request();
        story.Pass(20);
        Assert.True(story.Fencer.IsConfirmed("s2", 5));
        Assert.Contains(FenceMessages.FencePowerOnFailed("pdu1", "s2", FenceReasonMessages.FenceOutcomeError()),
            story.Messages);
        Assert.Equal("10 pdu2 Succeeded", story.Timeline[^1]);
    }

    [Fact]
    public void ActionOff_IsNeverFollowedByOn()
    {
        var story = new FenceScenario(TwoOutlets, FenceAction.Off).Lost();
        story.Request();
        story.Pass(20);
        Assert.Equal(["0 pdu1 Off s2", "3 pdu1 Succeeded", "3 pdu2 Off s2", "6 pdu2 Succeeded", "6 Fenced s2"],
            story.Timeline);
    }

    [Fact]
    public void WithoutLevels_EachDeviceIsALevel_InConfiguredOrder()
    {
        var safety = new SafetySettings { Devices = [Device("pdu9", "s2"), Device("ipmi2", "s2"), Device("x", "s1")] };
        var story = new FenceScenario(safety).Lost();
        story.Answers["pdu9"] = (1, FenceOutcome.NotInstalled);
        story.Request();
        story.Pass(10);
        Assert.Equal(["0 pdu9 Reboot s2", "1 pdu9 NotInstalled", "1 Failure s2", "1 ipmi2 Reboot s2",
            "4 ipmi2 Succeeded", "4 Fenced s2"], story.Timeline);
        Assert.Equal(FenceMessages.FenceCallFailed("pdu9", "s2", FenceReasonMessages.FenceOutcomeNoAgent(), ""),
            story.Messages[2]);
    }

    [Fact]
    public void LateSuccessOfOneOutletOfTwo_ConfirmsNothing()
    {
        var story = new FenceScenario(TwoOutlets).Lost();
        story.Answers["pdu1"] = (-1, FenceOutcome.Succeeded);
        story.Request();
        story.Pass(72.5);
        story.Answer(1, FenceOutcome.Succeeded);
        Assert.False(story.Fencer.IsConfirmed("s2", 5));
        Assert.True(story.Fencer.History[^1].IsLate);
    }

    [Fact]
    public void DriverNeverResponds_TheCallTimesOut_AndCountsAsFailed()
    {
        var story = new FenceScenario(IpmiThenPdus).Lost();
        story.Answers["ipmi2"] = (-1, FenceOutcome.Succeeded);
        story.Request();
        story.Pass(73);
        Assert.Equal(["0 ipmi2 Reboot s2", "72 Failure s2", "72 pdu1 Off s2"], story.Timeline);
    }

    [Fact]
    public void CalledOffInFlight_AndFailed_NextLevelIsNotTried()
    {
        var story = new FenceScenario(IpmiThenPdus).Lost();
        story.Answers["ipmi2"] = (3, FenceOutcome.Failed);
        story.Request();
        story.Pass(1);
        story.CallOff();
        story.Pass(100);
        Assert.Equal(["0 ipmi2 Reboot s2", "3 ipmi2 Failed", "3 Failure s2", "3 CalledOff s2"], story.Timeline);
    }
}
