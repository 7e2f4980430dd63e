using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Engine.Fencing;
using Ha.Core.Model.Safety;
using Ha.Core.Policy.Model;
using static Ha.Core.Tests.Fencing.FenceScenario;

namespace Ha.Core.Tests.Fencing;

/// <summary>Devices that do not switch the power: fabric switches, heuristics and reset lines.</summary>
public sealed class FenceEffectTests
{
    [Theory]
    [InlineData("ifmib", FenceAction.Off)]
    [InlineData("unknown", FenceAction.Reboot)]
    public void IsolatingDevice_IsRecordedAsOff_AndTheNodeIsNotCalledOff(string device, FenceAction requested)
    {
        var scenario = Fence(Level(device), (device, FenceEffect.Isolated));

        Assert.Equal([(device, requested)], Calls(scenario));
        Assert.True(scenario.Fencer.IsConfirmed("s2", 5));
        Assert.Equal(FenceAction.Off, Assert.Single(scenario.Fencer.History).Action);
        Assert.True(scenario.Fencer.IsOnlyIsolated("s2"));
    }

    [Theory]
    [InlineData(FenceEffect.Isolated)]
    [InlineData(FenceEffect.LeftOff)]
    public void LevelOfSeveralDevices_SwitchesOnlyThePowerOnAgain(FenceEffect effect)
    {
        var scenario = Fence(Level("port", "pdu", "other"), ("port", effect), ("other", effect));

        Assert.Equal(
            [("port", FenceAction.Off), ("pdu", FenceAction.Off), ("other", FenceAction.Off), ("pdu", FenceAction.On)],
            Calls(scenario));
        Assert.Equal((FencePhase.Fenced, false),
            (scenario.Fencer.States[0].Phase, scenario.Fencer.IsOnlyIsolated("s2")));
    }

    [Theory]
    [InlineData(FenceEffect.LeftOff, true)]
    [InlineData(FenceEffect.AsRequested, false)]
    public void DeviceLeavesTheNodeOff_TheOperatorIsAskedToStartIt(FenceEffect effect,
        bool isRequested) => Assert.Equal(
        isRequested, Fence(Level("sbd"), ("sbd", effect)).Messages.Exists(
            static message => message.Fact("note") == Message.CodeOf(nameof(FenceMessages.FenceNeedsPowerOn))));

    [Theory]
    [InlineData("external/ipmi", true, true)]
    [InlineData("ssh", true, false)]
    [InlineData("external/sbd", true, false)]
    [InlineData("external/ssh", false, false)]
    [InlineData("external/hetzner", false, false)]
    [InlineData("rcd_serial", false, false)]
    [InlineData("drac3", false, false)]
    [InlineData("meatware", false, false)]
    public void StonithPlugin_Resets_AndIsOnlySwitchedWhereItSupportsThat(string plugin, bool off, bool on)
    {
        var abilities = FenceAbilities.OfStonithPlugin(plugin);

        Assert.Equal((true, off, on), (abilities.Resets, abilities.CanSwitchOff, abilities.CanSwitchOn));
    }

    [Fact]
    public void LevelOfTwoFabricSwitches_EndsWithoutOn()
    {
        var scenario = Fence(Level("a", "b"), ("a", FenceEffect.Isolated), ("b", FenceEffect.Isolated));

        Assert.Equal([("a", FenceAction.Off), ("b", FenceAction.Off)], Calls(scenario));
        Assert.Equal(FencePhase.Fenced, scenario.Fencer.States[0].Phase);
    }

    [Fact]
    public void CalledOffAfterAPortWasDisabled_ThePortStaysDisabled_AndThatIsReported()
    {
        var scenario = new FenceScenario(Level("port", "pdu")).Lost();
        scenario.Effects["port"] = FenceEffect.Isolated;
        scenario.Request();
        scenario.CallOff();
        scenario.Pass(20);

        Assert.Equal(["0 port Off s2", "3 port Succeeded", "3 Failure s2", "3 CalledOff s2"], scenario.Timeline);
    }

    [Fact]
    public void IsolatedNodeSendsHeartbeats_TheDeviceStaysTrusted_AndFencingResumesAfterTheReboot()
    {
        var scenario = Fence(Level("ifmib"), ("ifmib", FenceEffect.Isolated));

        scenario.Receive();
        Assert.Empty(scenario.Fencer.UnreliableDevices);
        Assert.False(scenario.Fencer.IsConfirmed("s2", 5));
        Assert.Equal(FenceResponse.Frozen, scenario.Request());

        scenario.Receive(generation: 6);
        Assert.Equal(FenceResponse.Accepted, scenario.Lost(generation: 6).Request(generation: 6));
    }

    [Fact]
    public void HeuristicBeforeOneDevice_ThatDeviceGetsTheReboot() => Assert.Equal(
        [("heuristics_ping", FenceAction.Off), ("sbd", FenceAction.Reboot)],
        Calls(Fence(Level("heuristics_ping", "sbd"))));

    [Fact]
    public void HeuristicAlone_ConfirmsNothing()
    {
        var scenario = Fence(Level("heuristics_ping"));

        Assert.Empty(scenario.Calls);
        Assert.Equal(FencingEvidence.Unreachable, scenario.Fencer.EvidenceFor("s2", 5));
    }

    [Theory]
    [InlineData(FenceAction.Reboot, true)]
    [InlineData(FenceAction.Off, false)]
    public void Quarantine_AllowsAResetInsteadOfOff_UnlessOffIsConfigured(FenceAction configured, bool mayReset)
    {
        var scenario = new FenceScenario(Level("line"), configured);
        for (var generation = 5u; generation <= 7; generation++)
        {
            scenario.Receive(generation: generation);
            scenario.Lost(generation: generation).Request(generation: generation);
            if (generation == 7 && mayReset) scenario.Effects["line"] = FenceEffect.Reset;
            scenario.Pass(10);
        }

        Assert.Equal((FenceAction.Off, mayReset), (scenario.Calls[^1].Action, scenario.Calls[^1].MayReset));
        Assert.Equal(configured, scenario.Fencer.History[^1].Action);
    }

    [Theory]
    [InlineData(true, "ifmib", "pdu")]
    [InlineData(true, "heuristics_ping", "pdu")]
    [InlineData(false, "ifmib")]
    [InlineData(false, "reported")]
    [InlineData(false, "heuristics_ping", "brocade")]
    [InlineData(false, "heuristics_ping")]
    [InlineData(false, "scsi", "pdu")]
    public void FullGuarantee_NeedsALevelThatStopsTheNode(bool isFull, params string[] level)
    {
        var fencer = new FenceScenario(new()).Fencer;
        fencer.SetIsolatingAgents(["fence_reported"]);
        SafetyGuarantee Of(SafetySettings safety, params string[] nodes) =>
            SafetyGuarantee.Of([.. nodes], safety, NoQuorumPolicy.Stop, Seconds(5), false, fencer.Isolates);

        Assert.Equal(isFull, Of(Level(level), "s1", "s2").Guaranteed == Of(Level("pdu"), "s1", "s2").Guaranteed);
        Assert.Equal(isFull,
            Of(Level(level), "s1", "s2", "s3").Description == Of(Level("pdu"), "s1", "s2", "s3").Description);
    }

    private static SafetySettings Level(params string[] ids) => new()
    {
        Devices = [.. ids.Select(static id => Device(id, "s1", "s2", "s3"))],
        Levels = [new("s1", 1, [.. ids]), new("s2", 1, [.. ids]), new("s3", 1, [.. ids])],
    };

    private static FenceScenario Fence(SafetySettings safety, params (string Device, FenceEffect Effect)[] effects)
    {
        var scenario = new FenceScenario(safety).Lost();
        foreach (var (device, effect) in effects) scenario.Effects[device] = effect;
        scenario.Request();
        scenario.Pass(30);
        return scenario;
    }

    private static IEnumerable<(string, FenceAction)> Calls(FenceScenario scenario) =>
        scenario.Calls.Select(static call => (call.Device.Id, call.Action));
}
