using System.Collections.Immutable;
using Ha.Core.Compatibility.Pacemaker.Import;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;

namespace Ha.Core.Tests.Cib;

/// <summary>CIBs as clusters of the last twenty years have them.</summary>
public class CibOfOtherTimesTests
{
    private const string Nodes = "<nodes><node id='a' uname='s1' type='normal'/><node id='b' uname='s2'/></nodes>";

    [Theory]
    [InlineData("<nvpair id='x' name='delay' value='15'/>", 15)]
    [InlineData("<nvpair id='x' name='delay' value='5s'/><nvpair id='y' name='pcmk_delay_base' value='10s'/>", 15)]
    public void DelayOfTheFenceAgentItself_IsTheDelayOfTheDevice(string pairs, int seconds)
    {
        var importing = Import($"""
            {Nodes}<resources>
              <primitive class="stonith" id="off-s1" type="fence_ipmilan"><instance_attributes id="a1">
                <nvpair id="a1-1" name="ip" value="10.0.0.11"/><nvpair id="a1-2" name="pcmk_host_list" value="s1"/>
                {pairs}
              </instance_attributes></primitive>
              <primitive class="stonith" id="off-s2" type="fence_ipmilan"><instance_attributes id="a2">
                <nvpair id="a2-1" name="ip" value="10.0.0.12"/><nvpair id="a2-2" name="pcmk_host_list" value="s2"/>
              </instance_attributes></primitive>
            </resources><constraints/>
            """);

        Assert.Equal([TimeSpan.FromSeconds(seconds), null],
            importing.Document!.Fencing!.Devices.Select(one => one.Delay));
        Assert.All(importing.Document.Fencing.Devices, one => Assert.Equal(["ip"], one.Parameters.Keys));
        Assert.Empty(Check(importing));
    }

    [Fact]
    public void CibOfHeartbeatTwo_IsReadWithItsParametersAndConstraints()
    {
        var importing = Import($"""
            <crm_config><cluster_property_set id="p"><attributes>
              <nvpair id="p1" name="no_quorum_policy" value="ignore"/>
              <nvpair id="p2" name="default_resource_stickiness" value="100"/>
              <nvpair id="p3" name="stonith_enabled" value="false"/>
            </attributes></cluster_property_set></crm_config>{Nodes}
            <resources>
              <group id="web" ordered="true">
                <primitive id="address" class="ocf" provider="heartbeat" type="IPaddr">
                  <instance_attributes id="address-p">
                    <attributes><nvpair id="address-ip" name="ip" value="10.0.0.50"/></attributes>
                  </instance_attributes>
                  <operations><op id="m" name="monitor" interval="5s" timeout="5s" on_fail="restart"/></operations>
                </primitive>
                <primitive id="server" class="lsb" provider="heartbeat" type="apache2"/>
              </group>
              <primitive id="disk" class="heartbeat" provider="heartbeat" type="drbddisk" is_managed="false">
                <instance_attributes id="d"><attributes>
                  <nvpair id="d1" name="1" value="r0"/><nvpair id="d2" name="target_role" value="started"/>
                </attributes></instance_attributes>
              </primitive>
            </resources>
            <constraints>
              <rsc_order id="o" from="web" to="disk"/>
              <rsc_colocation id="c" from="web" to="disk" score="infinity"/>
              <rsc_location id="l" rsc="web"><rule id="r" score="50">
                <expression id="e" attribute="#uname" operation="eq" value="s1"/></rule></rsc_location>
            </constraints>
            """, "have_quorum='true' cib_feature_revision='1.3'");

        var document = importing.Document!;
        Assert.Equal(["ocf:heartbeat:IPaddr", "lsb:apache2", "heartbeat:drbddisk"],
            document.Resources.Select(one => one.Type));
        Assert.Equal("10.0.0.50", document.Resources[0].Parameters["ip"]);
        Assert.Equal(["r0"], document.Resources[2].Arguments.ToArray());
        Assert.False(document.Resources[2].Meta!.IsManaged);
        Assert.Equal(100, document.ResourceDefaults!.Stickiness);
        Assert.Equal(("disk", "web"), (document.Orders[0].First, document.Orders[0].Then));
        Assert.Equal(("web", "disk"), (document.Colocations[0].Resource, document.Colocations[0].With));
        Assert.Contains(importing.Lines, one => one.Message.Contains("Heartbeat 2", StringComparison.Ordinal));
        Assert.Empty(importing.LostProtection);
        Assert.Empty(Check(importing));
    }

    [Theory]
    [InlineData("<rsc_colocation id='c' rsc='fs' with-rsc='ms' with-rsc-role='Master' score='INFINITY'/>",
        "only where 'ms' is promoted")]
    [InlineData("<rsc_order id='o' first='ms' first-action='promote' then='fs' then-action='start'/>",
        "only after 'ms' is promoted")]
    [InlineData("<rsc_ticket id='t' ticket='site' rsc='fs' loss-policy='fence'/>",
        "holds the ticket")]
    public void FileSystemThatIsNoLongerTiedToItsPrimary_IsReportedFirst(string constraint, string says)
    {
        var importing = ImportDrbd(constraint);

        var text = Assert.Single(importing.LostProtection);
        Assert.StartsWith("fs", text, StringComparison.Ordinal);
        Assert.Contains(says, text, StringComparison.Ordinal);
    }

    [Fact]
    public void OptionalConstraints_ProtectNothing() => Assert.Empty(ImportDrbd(
        "<rsc_colocation id='c' rsc='fs' with-rsc='ms' with-rsc-role='Master' score='100'/>").LostProtection);

    private static CibImportResult ImportDrbd(string constraint) => Import($"""
        {Nodes}<resources>
          <master id="ms"><primitive id="drbd" class="ocf" provider="linbit" type="drbd"/></master>
          <primitive id="fs" class="ocf" provider="heartbeat" type="Filesystem"/>
        </resources><constraints>{constraint}</constraints>
        """);

    private static CibImportResult Import(string configuration, string attributes = "") =>
        CibImport.Import($"<cib {attributes}><configuration>{configuration}</configuration><status/></cib>");

    private static ImmutableArray<DocumentFinding> Check(CibImportResult importing) => ConfigurationReader.Read(
        ConfigurationText.Write(importing.Document!),
        new ClusterFacts(importing.Nodes, TimeSpan.FromSeconds(30), TimeSpan.FromSeconds(1))).Findings;
}
