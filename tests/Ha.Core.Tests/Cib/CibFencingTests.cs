using Ha.Core.Compatibility.Pacemaker.Import;
using Ha.Core.Model;

namespace Ha.Core.Tests.Cib;

/// <summary>Fence devices that cannot protect the data here are reported as lost protection.</summary>
public sealed class CibFencingTests
{
    private const string Unfencing =
        "<meta_attributes id='m'><nvpair id='p' name='provides' value='unfencing'/></meta_attributes>";

    [Theory]
    [InlineData("fence_scsi", Unfencing)]
    [InlineData("fence_scsi", "")]
    [InlineData("fence_mpath", "")]
    [InlineData("fence_watchdog", "")]
    [InlineData("fence_not_installed", Unfencing)]
    [InlineData("fence_on_target", "")]
    public void UnusableDevice_IsLeftOut_AlsoBesideAGoodOne(string agent, string inner)
    {
        var importing = Import(agent, inner);

        Assert.Equal("bmc", Assert.Single(importing.Document!.Fencing!.Devices).Id);
        Assert.Contains(agent, Assert.Single(importing.LostProtection), StringComparison.Ordinal);
    }

    [Fact]
    public void FabricDevice_IsImported()
    {
        var importing = Import("fence_ifmib");

        Assert.Equal(2, importing.Document!.Fencing!.Devices.Length);
        Assert.Empty(importing.LostProtection);
    }

    [Fact]
    public void Heuristic_NeedsALevelWithADevice()
    {
        Assert.Single(Import("fence_heuristics_ping").LostProtection);
        Assert.Empty(Import("fence_heuristics_ping",
            levels: "<fencing-level id='l' target='s1' index='1' devices='d,bmc'/>").LostProtection);
    }

    [Fact]
    public void AgentNameWithAPath_IsNotLookedUp() =>
        Assert.Empty(Import("fence_x/../fence_on_target").LostProtection);

    private static CibImportResult Import(string agent, string inner = "", string levels = "") => CibImport.Import($"""
        <cib><configuration><crm_config/><nodes><node id="1" uname="s1"/></nodes><resources>
          <primitive id="d" class="stonith" type="{agent}">{inner}</primitive>
          <primitive id="bmc" class="stonith" type="fence_ipmilan"/>
        </resources><constraints/><fencing-topology>{levels}</fencing-topology></configuration><status/></cib>
        """, static name => !name.EndsWith("on_target", StringComparison.Ordinal) ? null : AgentMetaDataReader.Read("""
        <resource-agent name="x"><actions><action name="on" on_target="1"/><action name="off"/></actions>
        </resource-agent>
        """).MetaData);
}
