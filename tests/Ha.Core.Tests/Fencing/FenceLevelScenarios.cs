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
        var scenario = new FenceScenario(IpmiThenPdus).Lost();
        scenario.Answers["ipmi2"] = (60, FenceOutcome.TimedOut);
        scenario.Request();
        scenario.Pass(66.5);
        // Confirmed when all is off: recovery need not wait until it is on again.
        Assert.True(scenario.Fencer.IsConfirmed("s2", 5));
        Assert.Equal(FencePhase.PoweringOn, scenario.Fencer.States[0].Phase);
        scenario.Pass(20);
        Assert.Equal(
        [
            "0 ipmi2 Reboot s2", "60 ipmi2 TimedOut", "60 Failure s2",
            "60 pdu1 Off s2", "63 pdu1 Succeeded", "63 pdu2 Off s2", "66 pdu2 Succeeded", "66 Fenced s2",
            "66 pdu1 On s2", "69 pdu1 Succeeded", "69 pdu2 On s2", "72 pdu2 Succeeded",
        ], scenario.Timeline);
        Assert.Equal(FencePhase.Fenced, scenario.Fencer.States[0].Phase);
    }

    [Fact]
    public void OneOutletOfTwoFails_TheNodeIsNotFenced()
    {
        var scenario = new FenceScenario(TwoOutlets).Lost();
        scenario.Answers["pdu2"] = (1, FenceOutcome.Failed);
        scenario.Request();
        scenario.Pass(4.5);
        Assert.Equal(FencingEvidence.Unreachable, scenario.Fencer.EvidenceFor("s2", 5));
        Assert.False(scenario.Fencer.IsConfirmed("s2", 5));
        Assert.Equal(
            ["0 pdu1 Off s2", "3 pdu1 Succeeded", "3 pdu2 Off s2", "4 pdu2 Failed", "4 Failure s2", "4 Failure s2"],
            scenario.Timeline);
    }

    [Fact]
    public void CalledOffBetweenTwoOutlets_TheFirstIsSwitchedOnAgain()
    {
        var scenario = new FenceScenario(TwoOutlets).Lost();
        scenario.Request();
        scenario.Pass(1);
        scenario.CallOff();
        scenario.Pass(20);
        Assert.Equal(["0 pdu1 Off s2", "3 pdu1 Succeeded", "3 pdu1 On s2", "6 pdu1 Succeeded", "6 CalledOff s2"],
            scenario.Timeline);
        Assert.Equal(FencePhase.Idle, scenario.Fencer.States[0].Phase);
        Assert.False(scenario.Fencer.IsConfirmed("s2", 5));
    }

    [Fact]
    public void OutletDoesNotComeOn_ItIsFencedNevertheless_AndThatIsReported()
    {
        var scenario = new FenceScenario(TwoOutlets).Lost();
        scenario.Answers["pdu1 On"] = (1, FenceOutcome.Failed);
        scenario.Request();
        scenario.Pass(20);
        Assert.True(scenario.Fencer.IsConfirmed("s2", 5));
        Assert.Contains(FenceMessages.FencePowerOnFailed("pdu1", "s2", FenceReasonMessages.FenceOutcomeError()),
            scenario.Messages);
        Assert.Equal("10 pdu2 Succeeded", scenario.Timeline[^1]);
    }

    [Fact]
    public void ActionOff_IsNeverFollowedByOn()
    {
        var scenario = new FenceScenario(TwoOutlets, FenceAction.Off).Lost();
        scenario.Request();
        scenario.Pass(20);
        Assert.Equal(["0 pdu1 Off s2", "3 pdu1 Succeeded", "3 pdu2 Off s2", "6 pdu2 Succeeded", "6 Fenced s2"],
            scenario.Timeline);
    }

    [Fact]
    public void WithoutLevels_EachDeviceIsALevel_InConfiguredOrder()
    {
        var safety = new SafetySettings { Devices = [Device("pdu9", "s2"), Device("ipmi2", "s2"), Device("x", "s1")] };
        var scenario = new FenceScenario(safety).Lost();
        scenario.Answers["pdu9"] = (1, FenceOutcome.NotInstalled);
        scenario.Request();
        scenario.Pass(10);
        Assert.Equal(["0 pdu9 Reboot s2", "1 pdu9 NotInstalled", "1 Failure s2", "1 ipmi2 Reboot s2",
            "4 ipmi2 Succeeded", "4 Fenced s2"], scenario.Timeline);
        Assert.Equal(FenceMessages.FenceCallFailed("pdu9", "s2", FenceReasonMessages.FenceOutcomeNoAgent(), ""),
            scenario.Messages[2]);
    }

    [Fact]
    public void LateSuccessOfOneOutletOfTwo_ConfirmsNothing()
    {
        var scenario = new FenceScenario(TwoOutlets).Lost();
        scenario.Answers["pdu1"] = (-1, FenceOutcome.Succeeded);
        scenario.Request();
        scenario.Pass(72.5);
        scenario.Answer(1, FenceOutcome.Succeeded);
        Assert.False(scenario.Fencer.IsConfirmed("s2", 5));
        Assert.True(scenario.Fencer.History[^1].IsLate);
    }

    [Fact]
    public void DriverNeverResponds_TheCallTimesOut_AndCountsAsFailed()
    {
        var scenario = new FenceScenario(IpmiThenPdus).Lost();
        scenario.Answers["ipmi2"] = (-1, FenceOutcome.Succeeded);
        scenario.Request();
        scenario.Pass(73);
        Assert.Equal(["0 ipmi2 Reboot s2", "72 Failure s2", "72 pdu1 Off s2"], scenario.Timeline);
    }

    [Fact]
    public void CalledOffInFlight_AndFailed_NextLevelIsNotTried()
    {
        var scenario = new FenceScenario(IpmiThenPdus).Lost();
        scenario.Answers["ipmi2"] = (3, FenceOutcome.Failed);
        scenario.Request();
        scenario.Pass(1);
        scenario.CallOff();
        scenario.Pass(100);
        Assert.Equal(["0 ipmi2 Reboot s2", "3 ipmi2 Failed", "3 Failure s2", "3 CalledOff s2"], scenario.Timeline);
    }
}
