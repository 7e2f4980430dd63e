using System.Collections.Immutable;
using Ha.Agent.Safety.Fencing;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Primitives;

namespace Ha.Agent.Tests.Fencing;

/// <summary>Fence devices of a document against the meta-data of Debian's agents.</summary>
public sealed class FenceDeviceCheckTests : IDisposable
{
    private readonly FencePlace place = new();

    public void Dispose() => place.Dispose();

    [Fact]
    public void MisspeltPassword_IsAnErrorWithTheRightName()
    {
        var finding = Assert.Single(Check("fence_ipmilan", ("ip", "10.0.0.1"), ("pasword", "x")));

        Assert.Equal(
            (FindingSeverity.Error, "/fencing/devices/0/parameters/pasword"), (finding.Severity, finding.Pointer));
        Assert.Contains("password", finding.Advice, StringComparison.Ordinal);
    }

    [Fact]
    public void MissingParameter_IsAnError_ButNotWhatTheClusterSets() => Assert.Equal(
        ["/fencing/devices/0/parameters/ip", "/fencing/devices/0/parameters/username"],
        Check("fence_apc").Select(static one => one.Pointer).Order());

    [Fact]
    public void OlderNamesOfParameters_AreEnough() => Assert.DoesNotContain(
        Check("fence_apc", ("ipaddr", "10.0.0.1"), ("login", "apc")),
        static one => one.Severity == FindingSeverity.Error);

    [Fact]
    public void ActionInTheParameters_IsRejected() =>
        Assert.Contains("set by the cluster", Assert.Single(Check("fence_dummy", ("action", "off"))).Problem,
            StringComparison.Ordinal);

    [Fact]
    public void AgentThatIsNotHere_IsAWarning() =>
        Assert.Equal(FindingSeverity.Warning, Assert.Single(Check("fence_nobody")).Severity);

    [Theory]
    [InlineData("fence_scsi", FindingSeverity.Error)]
    [InlineData("fence_mpath", FindingSeverity.Error)]
    [InlineData("fence_heuristics_ping", FindingSeverity.Error)]
    [InlineData("fence_ifmib", FindingSeverity.Warning)]
    [InlineData("fence_sbd", null)]
    [InlineData("fence_kdump", null)]
    public void DebianAgent_IsRejectedWhenItCannotFence_AndAWarningWhenItOnlyIsolates(
        string agent, FindingSeverity? severity) => Assert.Equal(severity, SeverityOf(Fencing(Device(agent))));

    [Theory]
    [InlineData("on on_target='1'|off|status", FindingSeverity.Error)]
    [InlineData("on|off|status", FindingSeverity.Warning)]
    [InlineData("on|off|reboot|status", null)]
    public void OwnAgent_IsEvaluatedByItsMetadata(string actions, FindingSeverity? severity)
    {
        place.AddRecording("fence_test", FencePlace.MetaData(actions));

        Assert.Equal(severity, SeverityOf(Fencing(Device("fence_test"))));
    }

    [Fact]
    public void UnusableDeviceOfTheActiveConfiguration_IsOnlyAWarning_UnlessFencingIsBeingEnabled()
    {
        var scsi = Fencing(Device("fence_scsi"));

        Assert.Equal(FindingSeverity.Warning, SeverityOf(scsi, before: scsi));
        Assert.Equal(FindingSeverity.Error, SeverityOf(scsi, before: scsi with { Enabled = false }));
    }

    [Theory]
    [InlineData("fence_rcd_serial")]
    [InlineData(StonithDevices.Agent)]
    public void DeviceThatOnlyResets_IsRejectedWhereOffIsNeeded(string agent)
    {
        var alone = Fencing(Device(agent, (StonithDevices.Plugin, "external/ssh")),
            Device("fence_dummy") with { Id = "pdu" }, Device("fence_heuristics_ping") with { Id = "ping" });
        ConfiguredFencing Level(params string[] ids) =>
            alone with { Levels = [new ConfiguredLevel { Node = "s1", Index = 1, Devices = [.. ids] }] };

        Assert.Null(SeverityOf(Level("ping", "bmc"), before: alone));
        Assert.Equal(FindingSeverity.Error, SeverityOf(Level("pdu", "bmc"), before: alone));
        Assert.Equal(FindingSeverity.Error, SeverityOf(alone with { Action = FencingGoal.Off }, before: alone));
    }

    [Fact]
    public void CycleInPlaceOfAVerifiedOff_IsAWarning()
    {
        var finding = Assert.Single(Check("fence_ipmilan", ("ip", "10.0.0.1"), ("method", "cycle")));

        Assert.Equal(
            (FindingSeverity.Warning, "/fencing/devices/0/parameters/method"), (finding.Severity, finding.Pointer));
    }

    private FindingSeverity? SeverityOf(ConfiguredFencing fencing, ConfiguredFencing? before = null) =>
        new FenceDeviceCheck(place.Agents).Check(new() { Fencing = fencing }, new() { Fencing = before })
            .SingleOrDefault(static finding => finding.Pointer == "/fencing/devices/0/agent")?.Severity;

    private ImmutableArray<DocumentFinding> Check(string agent, params (string Name, string Value)[] parameters) =>
        new FenceDeviceCheck(place.Agents).Check(new() { Fencing = Fencing(Device(agent, parameters)) }, null);

    private static ConfiguredFencing Fencing(params ConfiguredDevice[] devices) => new() { Devices = [.. devices] };

    private static ConfiguredDevice Device(string agent, params (string Name, string Value)[] parameters) => new()
    {
        Id = "bmc", Agent = agent, Plugs = FencePlace.Device(agent).Plugs,
        Parameters = FencePlace.Device(agent, parameters).Parameters,
    };
}
