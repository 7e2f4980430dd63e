using Ha.Agent.Safety.Fencing;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Model.Safety;
using static Ha.Agent.Tests.Fencing.FencePlace;

namespace Ha.Agent.Tests.Fencing;

/// <summary>An agent that no list knows is driven by its metadata alone.</summary>
public sealed class DeclaredActionsTests : IDisposable
{
    private readonly FencePlace place = new();

    public void Dispose() => place.Dispose();

    [Theory]
    [InlineData("on|off|reboot|status", null, "off status on status", FenceEffect.AsRequested)]
    [InlineData("on|off|reboot|status", "cycle", "reboot status", FenceEffect.AsRequested)]
    [InlineData("on|off|reboot|monitor", null, "off on monitor", FenceEffect.AsRequested)]
    [InlineData("on|off|status", null, "off status status", FenceEffect.Isolated)]
    [InlineData("on|off|status", "cycle", "off status status", FenceEffect.Isolated)]
    [InlineData("on automatic='1'|off|reboot|status", null, "off status status", FenceEffect.Isolated)]
    [InlineData("off|reboot|status", null, "reboot status", FenceEffect.AsRequested)]
    [InlineData("reboot|monitor", null, "reboot monitor", FenceEffect.AsRequested)]
    [InlineData("off", null, "off", FenceEffect.LeftOff)]
    [InlineData("", null, "off status on status", FenceEffect.AsRequested)]
    public void RebootAndCheck_UseTheDeclaredActions(string actions, string? method, string sent, FenceEffect effect)
    {
        place.AddRecording("fence_test", MetaData(actions));
        var device = Device("fence_test", ("log", place.File("log")), ("method", method ?? "onoff"));

        var fenced = place.Fence(device, FenceAction.Reboot);
        var check = place.Fence(device, FenceAction.Monitor);

        Assert.Equal((FenceOutcome.Succeeded, FenceOutcome.Succeeded), (fenced.Outcome, check.Outcome));
        Assert.Equal((sent, effect), (place.Actions(), fenced.Effect));
    }

    [Theory]
    [InlineData("on on_target='1'|off|status", FenceAction.Reboot)]
    [InlineData("on on_target='1'|off|status", FenceAction.Monitor)]
    [InlineData("on|status", FenceAction.Reboot)]
    [InlineData("on|off|status", FenceAction.On)]
    [InlineData("reboot|monitor", FenceAction.Off)]
    public void UnsafeOrUndeclaredAction_FailsWithoutCallingTheAgent(string actions, FenceAction action)
    {
        place.AddRecording("fence_test", MetaData(actions));

        var response = place.Fence(Device("fence_test", ("log", place.File("log"))), action);

        Assert.Equal((FenceOutcome.Failed, ""), (response.Outcome, place.Actions()));
    }

    [Fact]
    public void MetadataIsCutShort_TheNodeIsFenced_ButOnIsNotSent()
    {
        place.AddRecording("fence_test", MetaData("on|off|reboot|status")[..40]);
        var device = Device("fence_test", ("log", place.File("log")));

        var fenced = place.Fence(device, FenceAction.Reboot);
        place.Fence(device, FenceAction.On);

        Assert.Equal((FenceOutcome.Succeeded, FenceEffect.LeftOff), (fenced.Outcome, fenced.Effect));
        Assert.Equal("off status", place.Actions());
    }

    [Fact]
    public void Watch_ReportsIsolatingAgents_AndAHeuristicWithoutADevice()
    {
        place.AddRecording("fence_test", MetaData("on|off|status"));
        place.AddRecording("fence_heuristics_test", MetaData("on|off|reboot|monitor"));
        using var watch = new DeviceWatch("s2", place.Programs, place.Take);
        var fabric = Device("fence_test", ("log", place.File("log")));
        var safety = new SafetySettings
        {
            Devices = [fabric with { Id = "ping", Agent = "fence_heuristics_test" }, fabric],
            Levels = [new("s1", 1, ["ping", "bmc"])],
        };

        watch.Configure(safety);
        var seen = place.Next<FenceDevicesSeen>();
        Assert.Equal("fence_test", Assert.Single(seen.IsolatingAgents));
        Assert.Equal([true, true], seen.Devices.Select(static state => state.Answers));

        watch.Configure(safety with { Levels = [] });
        Assert.Equal([false, true], place.Next<FenceDevicesSeen>().Devices.Select(static state => state.Answers));
    }
}
