using System.Collections.Immutable;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Model;
using Ha.Core.Model.Safety;

namespace Ha.Core.Tests.Fencing;

/// <summary>The stonith lines of ha.cf as fence devices.</summary>
public sealed class StonithDevicesTests
{
    private static readonly ImmutableArray<string> Nodes = ["s1", "s2"];

    [Fact]
    public void EachNodeHasItsOwnBmc_EachIsFencedByTheOneThatNamesIt()
    {
        var document = Import(
            new StonithLine(null, "external/ipmi", null, "s1 10.0.0.1 admin sesame lan"),
            new StonithLine(null, "external/ipmi", null, "s2 10.0.0.2 admin sesame lan"));

        var safety = DocumentCompiler.Compile(document, Nodes).Safety;
        Assert.Equal("stonith-1", FenceTopology.Of(safety, "s1").Single().Names);
        Assert.Equal("stonith-2", FenceTopology.Of(safety, "s2").Single().Names);
        Assert.True(safety.WaitForAll);
    }

    [Fact]
    public void SerialSwitchAtOneNode_FencesOnlyTheOther()
    {
        var device = Import(new StonithLine("s1", "rps10", null, "/dev/ttyS1 s2 0")).Fencing!.Devices.Single();

        Assert.Equal(["s2"], device.Plugs.Keys);
    }

    [Fact]
    public void ParametersInAFile_TheDeviceMayControlEveryNode()
    {
        var device = Import(new StonithLine(null, "apcmaster", "/etc/ha.d/apc.cfg", "")).Fencing!.Devices.Single();

        Assert.Equal(["s1", "s2"], device.Plugs.Keys);
        Assert.Equal("/etc/ha.d/apc.cfg", device.Parameters[StonithDevices.File]);
    }

    [Fact]
    public void PasswordsOfALine_StandInASecretParameter() =>
        Assert.True(SecretParameters.IsSecret(StonithDevices.Values));

    [Fact]
    public void NoLines_FencingIsDisabled() => Assert.False(Import().Fencing!.Enabled);

    private static ConfigurationDocument Import(params StonithLine[] lines) =>
        StonithDevices.AddTo(HaresourcesImport.Import([], Nodes, AutoFailback.On), [.. lines], Nodes);
}
